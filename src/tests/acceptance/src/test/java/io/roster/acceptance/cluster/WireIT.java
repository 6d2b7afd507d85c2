package io.roster.acceptance.cluster;

import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * What the network of the cluster shows of an installation, from its first connection on.
 * An application registers and takes a lock. An operator writes configuration, takes a
 * lock, and reads all this. Skipped without the commands for a {@link Recording}.
 */
@Tag("cluster")
class WireIT {

	private static final Duration BOUND = Duration.ofMinutes(1);

	private static final String REGISTRY = "registry-server";

	private static final String LOCKS = "lock-service";

	private final String value = marker();

	private final String lock = marker();

	private final String metadata = marker();

	/** What nobody shall read, by names that a failure may show. */
	private final Map<String, String> confidential = new HashMap<>(Map.of("value of a property", this.value,
			"name of a lock", this.lock, "metadata of an instance", this.metadata));

	@TempDir
	private Path folder;

	private Settings settings;

	private Cluster cluster;

	@BeforeEach
	void findTheCluster() {
		Optional<Settings> found = Settings.read();
		Assumptions.assumeTrue(found.isPresent(), "KUBECONFIG names no file");
		this.settings = found.orElseThrow();
		Assumptions.assumeTrue(this.settings.demos(), "the demo is the application");
		Assumptions.assumeTrue(Recording.isPossible(),
				"cluster.start-recording and cluster.stop-recording are not set");
		this.cluster = new Cluster(this.settings);
		this.cluster.createNamespace();
	}

	@AfterEach
	void removeTheNamespace() {
		if (this.cluster != null) {
			try (Cluster closed = this.cluster) {
				if (!this.settings.keep()) {
					closed.deleteNamespace();
				}
			}
		}
	}

	@Test
	void withoutTlsEverythingIsReadable() {
		assertThat(readable(false)).containsExactlyInAnyOrderElementsOf(this.confidential.keySet());
	}

	@Test
	void withTlsNothingIsReadable() {
		assertThat(readable(true)).isEmpty();
	}

	private Set<String> readable(boolean tls) {
		try (Recording recording = Recording.start(this.folder)) {
			Release release = new Release(this.settings, this.cluster);
			release.install(
					Map.of("tls.mode", tls ? "required" : "none", "registryServer.replicas", 1, "lockService.replicas",
							1, "demos.enabled", true, "demos.bikesvc.replicas", 1, "demos.consumer.replicas", 0,
							"demos.bikesvc.env.SPRING_CLOUD_ZOOKEEPER_DISCOVERY_METADATA_MARKER", this.metadata));
			this.cluster.awaitReady();
			Access access = Access.of(this.cluster);
			Set.of("operator", "client", "viewer")
				.forEach((role) -> this.confidential.put("API key " + role, access.key(role)));
			this.confidential.put("ZooKeeper password of Roster", access.login("password"));
			this.confidential.put("ZooKeeper password of applications", access.login("client-password"));
			use(access, tls ? "https://registry-server:8763" : "http://registry-server:8760");
			release.test();
			awaitTheLastPacket(recording);
			return recording.find(this.confidential);
		}
	}

	/** Each command runs in another pod than its server, so that it uses the network. */
	private void use(Access access, String registry) {
		String operator = "ROSTER_KEY=" + access.key("operator") + " roster --url " + registry;
		String viewer = "ROSTER_KEY=" + access.key("viewer") + " roster --url " + registry;
		this.cluster.run(LOCKS, operator + " config set bikesvc wire.marker " + this.value);
		assertThat(this.cluster.run(LOCKS, viewer + " config get bikesvc wire.marker")).contains(this.value);
		Awaitility.await("the instance")
			.atMost(BOUND)
			.untilAsserted(() -> assertThat(this.cluster.run(LOCKS, viewer + " --json services bikesvc"))
				.contains(this.metadata));
		// registry-server asks lock-service who holds the lock.
		assertThat(this.cluster.run(REGISTRY,
				"export ROSTER_KEY=%s; roster lock --owner holder-of-marker %s -- roster locks %2$s"
					.formatted(access.key("operator"), this.lock)))
			.contains("holder-of-marker");
		assertThat(this.cluster.send("demo-bikesvc", 8790, "POST /bikes/1/rentals", "{\"rider\":\"ann\"}"))
			.contains("\"lock\":\"bike-1\"");
	}

	/**
	 * The demo has no TLS. So this request also shows that the recording has not ended
	 * early.
	 */
	private void awaitTheLastPacket(Recording recording) {
		String last = marker();
		this.cluster.send("demo-bikesvc", 8790, "GET /bikes?" + last, "");
		Awaitility.await("the last request in the recording")
			.atMost(BOUND)
			.until(() -> !recording.find(Map.of("last request", last)).isEmpty());
	}

	private static String marker() {
		return "marker-" + UUID.randomUUID();
	}

}
