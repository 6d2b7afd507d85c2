package io.roster.acceptance.cluster;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;

import io.fabric8.kubernetes.api.model.EnvVar;
import io.roster.acceptance.cluster.load.Summary;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * One release on one cluster, the load that is put on it, and what the run remembers from
 * step to step.
 */
final class Scene implements AutoCloseable {

	private static final String CONSUMER = "demo-consumer";

	/** Lets the load write, which is not one of Roster's own applications. */
	static final Map<String, Object> SHARED_ROOT = Map.of("registryServer.env.ROSTER_ZOOKEEPER_SHAREDROOTS",
			"/cluster-test");

	private static final String COUNTER = "/cluster-test/counter";

	private final Settings settings;

	private final Cluster cluster;

	private final Release release;

	private final Report report;

	private final int user = ThreadLocalRandom.current().nextInt(1_000_000_000, 2_000_000_000);

	private int pieces;

	private int loads;

	private long highestToken;

	private long lastWritten = -1;

	private boolean tls;

	Scene(Settings settings) {
		this(settings, Path.of("target/cluster-report.md"));
	}

	Scene(Settings settings, Path report) {
		this.report = new Report(report);
		this.settings = settings;
		this.cluster = new Cluster(settings);
		this.release = new Release(settings, this.cluster);
	}

	Cluster cluster() {
		return this.cluster;
	}

	Release release() {
		return this.release;
	}

	Report report() {
		return this.report;
	}

	void begin() {
		this.report.cluster("Kubernetes", this.cluster.version());
		this.report.cluster("Helm", this.release.helmVersion());
		this.report.cluster("nodes", Integer.toString(this.cluster.nodes().size()));
		if (!this.settings.demos()) {
			this.report.missing("a consumer of services", "-Dcluster.demos=false");
		}
		this.cluster.createNamespace();
		this.pieces = LoadPod.upload(this.cluster);
	}

	/**
	 * Takes a step, and writes down how long it took.
	 * @param what the step
	 * @param body says what it has shown
	 */
	void step(String what, Step body) throws Exception {
		long began = System.nanoTime();
		String shown = "FAILED";
		try {
			shown = body.take();
		}
		finally {
			this.report.step(what, Duration.ofNanos(System.nanoTime() - began), shown);
		}
	}

	/**
	 * Takes a step under load: no call may fail, and what was written and granted before
	 * is there.
	 * @param what the step
	 * @param avoid a node that the load must not run on, empty for none
	 * @param withRides whether rides are asked for, too
	 * @param body the step
	 * @return what the load saw
	 */
	Summary underLoad(String what, String avoid, boolean withRides, Step body) throws Exception {
		long writtenBefore = this.lastWritten;
		Summary summary = run(what, avoid, targets(withRides), body);
		this.lastWritten = summary.lastWritten();
		assertNoFailures(summary);
		// The writer found what the one before it wrote last.
		assertThat(summary.firstRead()).isEqualTo(writtenBefore);
		return summary;
	}

	/**
	 * Takes a step under a load of only the lock clients. No call may fail.
	 * @param what the step
	 * @param body the step
	 * @return what the load saw
	 */
	Summary underLoadOfLocks(String what, Step body) throws Exception {
		List<EnvVar> targets = targets(false);
		targets.removeIf((variable) -> List.of("CONNECT_STRING", "REGISTRY_URL").contains(variable.getName()));
		Summary summary = run(what, "", targets, body);
		assertNoFailures(summary);
		return summary;
	}

	private Summary run(String what, String avoid, List<EnvVar> targets, Step body) throws Exception {
		Summary summary;
		this.loads++;
		try (LoadPod load = LoadPod.start(this.cluster, "load-" + this.loads, this.pieces, targets, avoid)) {
			body.take();
			summary = load.stop();
		}
		this.report.load(what, summary);
		return summary;
	}

	/** Asserts that no call has failed, and that the fencing tokens go on growing. */
	private void assertNoFailures(Summary summary) {
		long tokenBefore = this.highestToken;
		this.highestToken = summary.highestToken();
		assertThat(summary.parts()).allSatisfy((name, part) -> {
			assertThat(part.failures()).as(name).isEmpty();
			assertThat(part.done()).as(name).isPositive();
		});
		assertThat(summary.highestToken()).isGreaterThan(tokenBefore);
	}

	/** Whether further loads use TLS, with the certificates of the chart. */
	void callByTls(boolean tls) {
		this.tls = tls;
	}

	private List<EnvVar> targets(boolean withRides) {
		Access access = Access.of(this.cluster);
		List<EnvVar> variables = new ArrayList<>(List.of(
				LoadPod.variable("LOCK_SERVICE_URL",
						this.tls ? "https://lock-service:8773" : "http://lock-service:8770"),
				LoadPod.variable("REGISTRY_URL",
						this.tls ? "https://registry-server:8763" : "http://registry-server:8760"),
				LoadPod.variable("CONNECT_STRING", connectString()), LoadPod.variable("ZNODE", COUNTER),
				LoadPod.variable("CLIENT_KEY", access.key("client")),
				LoadPod.variable("ZOOKEEPER_LOGIN", access.clientLogin())));
		if (this.tls) {
			variables.addAll(LoadPod.tls(
					Certificate.read(this.cluster, "roster-zookeeper-tls").issuer()
							+ Certificate.read(this.cluster, "roster-http-tls").issuer(),
					Certificate.read(this.cluster, "roster-applications-tls")));
		}
		if (withRides && this.cluster.parts().contains(CONSUMER)) {
			variables.add(LoadPod.variable("CONSUMER_URL", "http://" + CONSUMER + ":8780"));
		}
		return variables;
	}

	/** As the chart tells it to its own applications. */
	private String connectString() {
		return this.cluster.variable("registry-server", "SPRING_CLOUD_ZOOKEEPER_CONNECT_STRING");
	}

	/** What the run adds to the chart's values. */
	Map<String, Object> values() {
		Map<String, Object> values = new HashMap<>();
		values.putAll(SHARED_ROOT);
		// As OpenShift chooses a user.
		values.putAll(Map.of("podSecurityContext.runAsUser", this.user, "podSecurityContext.fsGroup", this.user,
				"podSecurityContext.runAsNonRoot", true, "podSecurityContext.seccompProfile.type", "RuntimeDefault"));
		if (this.settings.demos()) {
			values.put("demos.enabled", true);
			values.put("demos.consumer.replicas", 2);
		}
		return values;
	}

	/** The same, changed so that every pod is made anew. */
	Map<String, Object> changedValues() {
		Map<String, Object> values = new HashMap<>(values());
		int heap = Integer.parseInt(this.cluster.ensemble()
			.getSpec()
			.getTemplate()
			.getSpec()
			.getContainers()
			.get(0)
			.getEnv()
			.stream()
			.filter((variable) -> variable.getName().equals("ZK_SERVER_HEAP"))
			.findFirst()
			.orElseThrow()
			.getValue());
		values.put("zookeeper.heapMiB", heap + 8);
		Stream.of("registryServer", "lockService", "demos.bikesvc", "demos.consumer")
			.forEach((part) -> values.put(part + ".env.CLUSTER_TEST", "upgraded"));
		return values;
	}

	static String gaps(Summary summary) {
		return "longest gap of the locks " + seconds(summary, "locks") + " s, of the writes "
				+ seconds(summary, "writes") + " s"
				+ (summary.parts().containsKey("rides") ? ", of the rides " + seconds(summary, "rides") + " s" : "");
	}

	private static String seconds(Summary summary, String part) {
		return Report.seconds(summary.part(part).longestGapMs());
	}

	@Override
	public void close() {
		try (Cluster closed = this.cluster) {
			if (!this.settings.keep()) {
				closed.deleteNamespace();
			}
		}
	}

	/**
	 * What is done in a step.
	 */
	interface Step {

		/** Does it, and says what it has shown. */
		String take() throws Exception;

	}

}
