package io.roster.config.spring;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;

import io.roster.config.spring.snapshot.ValuesFile;
import io.roster.config.spring.trial.ConfigState;
import io.roster.config.spring.values.StoredValues;
import io.roster.config.spring.values.ValueAddress;
import io.roster.coordination.ConnectionProblem;
import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.cloud.zookeeper.ZookeeperProperties;

/**
 * Finds the stored values with which an application starts.
 * <p>
 * If ZooKeeper does not answer, the start waits once, for the connection timeout. Then
 * the application starts with its {@link ValuesFile}. Without that file, only a test, or
 * an application whose imports are all optional, starts. A test does not wait if the
 * connection is refused.
 * <p>
 * If ZooKeeper has lost its data, the file has the values of the imports that are empty.
 * Any other path that a required import writes out must exist, except in a test.
 *
 * @param requiredImports the imports without {@code optional:}
 * @param log a log that keeps its messages until the logging system has started
 */
record FirstRead(ConfigState config, ConfigMirrors mirrors, List<ZnodeConfigResource> requiredImports,
		ZookeeperProperties properties, @Nullable ValuesFile file, Log log) {

	/**
	 * The property source with which Spring Cloud runs the start again, to refresh an
	 * application that has a bootstrap context.
	 */
	private static final String REFRESH_SOURCE = "refreshArgs";

	/**
	 * Blocks while reading.
	 * @throws RuntimeException if the application must not start
	 */
	StoredValues read() {
		boolean inTest = new TestEnvironment(this.config.environment()).isTest();
		String address = this.mirrors.coordination().client().getZookeeperClient().getCurrentConnectionString();
		if (inTest && ConnectString.isRefused(address)) {
			// Most tests are meant to run without stored values.
			this.log.warn(notRead(findConnectionProblem()));
			return StoredValues.NONE;
		}
		if (!awaitConnection()) {
			return readWithoutZooKeeper(findConnectionProblem(), inTest);
		}
		List<Map.Entry<String, String>> denials = new ArrayList<>();
		ValuesFile.Content saved = readSnapshot();
		StoredValues read;
		try {
			read = this.mirrors.readFirst((saved != null) ? saved.values() : StoredValues.NONE,
					(context, reason) -> denials.add(Map.entry(context, reason)));
		}
		catch (IllegalStateException ex) {
			return readWithoutZooKeeper("The ZooKeeper ensemble at %s has stopped answering (%s)"
				.formatted(this.properties.getConnectString(), ex.getCause()), inTest);
		}
		denials.forEach((denial) -> onDenied(denial.getKey(), denial.getValue()));
		boolean isRefresh = this.config.environment().getPropertySources().contains(REFRESH_SOURCE);
		if (!inTest && !isRefresh) {
			requireWrittenPaths(read.lost().isEmpty() ? null : saved);
		}
		logLostValues(read);
		return read;
	}

	/** Exempts the imports of a snapshot that stands in for ZooKeeper's lost data. */
	private void requireWrittenPaths(ValuesFile.@Nullable Content supplied) {
		List<String> missing = this.requiredImports.stream()
			.filter((resource) -> resource.isWrittenOut)
			.map(ZnodeConfigResource::context)
			.filter((context) -> !this.mirrors.exists(context))
			.filter((context) -> supplied == null || supplied.missingContexts().contains(context))
			.sorted()
			.toList();
		if (!missing.isEmpty()) {
			throw new IllegalStateException(("spring.config.import names %s, which ZooKeeper at %s does not have. "
					+ "Correct the path, or store a value there with 'roster config set'. "
					+ "If the application may start without these values, import optional:zookeeper:%s")
				.formatted(String.join(" and ", missing), this.properties.getConnectString(),
						String.join(";", missing)));
		}
	}

	private boolean awaitConnection() {
		try {
			return this.mirrors.coordination().awaitConnected(this.properties.getConnectionTimeout());
		}
		catch (InterruptedException _) {
			Thread.currentThread().interrupt();
			return false;
		}
	}

	private String findConnectionProblem() {
		String address = this.properties.getConnectString();
		return Objects.requireNonNullElse(ConnectionProblem.find(address, this.mirrors.coordination().tls()),
				"No ZooKeeper ensemble answers at " + address);
	}

	private static String notRead(String problem) {
		return "The configuration in ZooKeeper was not read. " + problem + " (" + ConnectString.PROPERTY + ")";
	}

	private ValuesFile.@Nullable Content readSnapshot() {
		try {
			return (this.file != null) ? this.file.read() : null;
		}
		catch (IOException ex) {
			this.log.debug("The snapshot is not used: " + ex.getMessage());
			return null;
		}
	}

	private void onDenied(String context, String reason) {
		String message = "The configuration in znode " + context + " was not read. " + reason;
		if (this.requiredImports.stream().anyMatch((resource) -> resource.context().equals(context))) {
			throw new IllegalStateException(message);
		}
		this.log.error(message);
		this.config.markIncomplete(context);
	}

	private void logLostValues(StoredValues read) {
		if (this.file != null && !read.lost().isEmpty()) {
			List<String> contexts = read.lost().stream().map(ValueAddress::context).distinct().sorted().toList();
			this.log.warn(("ZooKeeper has lost its data, so the application starts with the values of %s in %s. "
					+ "Restore the values. To give them up, stop the application, and delete the file")
				.formatted(contexts, this.file.path()));
		}
	}

	private StoredValues readWithoutZooKeeper(String problem, boolean inTest) {
		this.log.error(notRead(problem));
		String remedy = "Set roster.config.snapshot-file for a start with the last values.";
		if (this.file != null) {
			try {
				return readWholeSnapshot(this.file);
			}
			catch (IOException ex) {
				// A failed start prints only its exception, and not this log.
				remedy = "The snapshot %s is not used: %s.".formatted(this.file.path(), ex.getMessage());
				this.log.warn(remedy);
			}
		}
		if (inTest || this.requiredImports.isEmpty()) {
			return StoredValues.NONE;
		}
		throw new InvalidConfigurationPropertyValueException(ConnectString.PROPERTY, this.properties.getConnectString(),
				problem + ", and spring.config.import=zookeeper: needs its values. "
						+ "Correct the address, or start the application when ZooKeeper is back. " + remedy);
	}

	private StoredValues readWholeSnapshot(ValuesFile snapshot) throws IOException {
		ValuesFile.Content content = snapshot.read();
		if (!content.missingContexts().isEmpty()) {
			throw new IOException("it lacks the imports " + content.missingContexts());
		}
		long minutes = Math.max(0, Duration.between(content.savedAt(), Instant.now()).toMinutes());
		this.log.warn("The application starts with the values in %s, which were saved %d h %d min ago"
			.formatted(snapshot.path(), minutes / 60, minutes % 60));
		return content.values();
	}

}
