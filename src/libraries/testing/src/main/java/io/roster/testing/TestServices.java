package io.roster.testing;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import io.roster.coordination.Subscription;
import io.roster.discovery.Instance;
import io.roster.discovery.InstanceData;
import io.roster.discovery.directory.Directory;
import io.roster.discovery.registration.Registrar;
import io.roster.discovery.registration.Registration;

/**
 * Registers services that the tested application calls, for example stubs on local ports.
 * Inject this bean into a test with {@link EmbeddedRoster}. The tested application needs
 * Roster's discovery.
 */
public final class TestServices {

	private static final int BOUND_SECONDS = 10;

	private final Registrar registrar;

	private final Directory directory;

	TestServices(Registrar registrar, Directory directory) {
		this.registrar = registrar;
		this.directory = directory;
	}

	/**
	 * Registers an instance on a port of 127.0.0.1. Blocks until the tested application
	 * can find the instance.
	 * @param service the name of the service
	 * @param port the port on which the instance listens
	 * @return the registration; close it to deregister the instance. The end of the
	 * application context also deregisters the instance
	 * @throws java.util.concurrent.CompletionException if the registration takes longer
	 * than 10 s, or the application does not find the instance within 10 s after that
	 */
	public Registration register(String service, int port) {
		Registration registration = this.registrar.register(service, InstanceData.at("127.0.0.1", port));
		String id = registration.registered().orTimeout(BOUND_SECONDS, TimeUnit.SECONDS).join();
		CompletableFuture<Void> found = new CompletableFuture<>();
		try (Subscription unused = this.directory.subscribe(service, (event) -> {
			if (this.directory.instances(service).instances().stream().map(Instance::id).anyMatch(id::equals)) {
				found.complete(null);
			}
		})) {
			found.orTimeout(BOUND_SECONDS, TimeUnit.SECONDS).join();
		}
		return registration;
	}

}
