package io.roster.lockcontract;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

import io.roster.acceptance.RunningApplication;
import io.roster.ensemble.FreePorts;
import io.roster.ensemble.LocalEnsemble;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

import org.springframework.util.FileSystemUtils;

/**
 * The ensemble and the lock service of all test classes. JUnit closes them after the last
 * test.
 *
 * @param ensemble the ensemble
 * @param lockService the lock service, which may still be starting
 * @param folder the folder of the service's log
 */
record SharedServers(LocalEnsemble ensemble, RunningApplication lockService, Path folder) implements AutoCloseable {

	private static SharedServers launch() {
		Path folder;
		try {
			folder = Files.createTempDirectory("lock-service");
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
		LocalEnsemble ensemble = LocalEnsemble.start(1);
		RunningApplication lockService = RunningApplication.launch("lock-service", FreePorts.next(), folder,
				"spring.cloud.zookeeper.connect-string=" + ensemble.connectString(), RunningApplication.LONG_SESSION);
		return new SharedServers(ensemble, lockService, folder);
	}

	@Override
	public void close() throws IOException {
		this.lockService.close();
		this.ensemble.close();
		FileSystemUtils.deleteRecursively(this.folder);
	}

	/** Passes the shared servers to a method that has a parameter of their type. */
	static final class Resolver implements ParameterResolver {

		@Override
		public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
			return parameter.getParameter().getType() == SharedServers.class;
		}

		@Override
		public SharedServers resolveParameter(ParameterContext parameter, ExtensionContext context) {
			return context.getRoot()
				.getStore(Namespace.GLOBAL)
				.computeIfAbsent(SharedServers.class, (_) -> launch(), SharedServers.class);
		}

	}

}
