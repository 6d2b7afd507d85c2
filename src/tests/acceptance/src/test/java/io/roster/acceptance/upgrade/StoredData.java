package io.roster.acceptance.upgrade;

import java.io.IOException;
import java.net.URLEncoder;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import io.roster.acceptance.Http;
import io.roster.acceptance.RunningApplication;
import io.roster.ensemble.FreePorts;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.RetryOneTime;
import org.apache.zookeeper.CreateMode;
import org.awaitility.Awaitility;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Writes everything that Roster stores, as its users do: over HTTP, and with
 * applications.
 */
final class StoredData {

	static final String TEAM = "green";

	static final String LANES = "/api/v1/lanes";

	static final String RESERVES = "/api/v1/reserves";

	static final String TASKS = "/api/v1/tasks?runs=true";

	private static final String CALLS = "/api/v1/calls";

	private static final String EVENTS = "/api/v1/events?limit=1000";

	/** The lock with the claims of a scheduled task. */
	static final String TASK = "task:Subscriptions.charge:5f0c7c2e";

	/** The occurrence of the task that is claimed. */
	static final Instant DUE = Instant.parse("2026-01-05T04:00:00Z");

	/** A lease and an instance stay for so long without a sign of life. */
	private static final String TTL = "24h";

	private final RunningApplication server;

	/** The calls whose answers show what is stored. */
	private final List<String> reads = new ArrayList<>(List.of("/api/v1/services", EVENTS, "/api/v1/changes?limit=1000",
			"/api/v1/ensemble/elections", "/api/v1/config", "/api/v1/locks", "/api/v1/audit?limit=1000", "/eureka/apps",
			"/v1/agent/services", "/v1/agent/checks"));

	private StoredData(RunningApplication server) {
		this.server = server;
	}

	/**
	 * Writes the data.
	 * @param build the release
	 * @param server its server
	 * @param west the server of the data centre that it imports
	 * @param connectString the server's ZooKeeper
	 * @param folder where an application saves its lists
	 * @param logs where the logs of the applications go
	 * @return the calls whose answers show the data
	 */
	static List<String> write(Build build, RunningApplication server, RunningApplication west, String connectString,
			DataFolder folder, Path logs) throws Exception {
		StoredData data = new StoredData(server);
		data.writeConfiguration();
		data.writeStep();
		data.writeUndo();
		data.writeRollback();
		data.writeInstances();
		data.writeFailedCheck();
		data.writeDrainedHost();
		data.runPlainClient(connectString);
		data.writeLocks();
		data.writeClaim(build);
		data.writeOwnClaim(build);
		data.writeTaskRuns();
		data.writeTeam();
		data.writeLanes();
		data.writeReserves(new StoredData(west));
		data.runApplications(build, connectString, folder, logs);
		data.runUnhealthyApplication(build, connectString, folder, logs);
		return data.reads;
	}

	private void writeConfiguration() {
		for (String price : List.of("2.50", "2.75", "3.00")) {
			send("PUT", "/api/v1/config/bikesvc/ride.price",
					"{\"value\":\"" + price + "\",\"reason\":\"tariff " + price + "\"}");
		}
		send("PUT", "/api/v1/config/application/greeting", "{\"value\":\"Grüezi\"}");
		send("PUT", "/api/v1/config/bikesvc,dev/ride.price", "{\"value\":\"0\"}");
		send("PUT", "/api/v1/config/bikesvc/old.key", "{\"value\":\"gone\"}");
		send("DELETE", "/api/v1/config/bikesvc/old.key?reason=unused", "");
		this.reads.addAll(List.of("/api/v1/config/bikesvc", "/api/v1/config/application", "/api/v1/config/bikesvc,dev",
				"/api/v1/config/bikesvc/ride.price/versions", "/api/v1/config/bikesvc/old.key/versions"));
	}

	private void writeStep() {
		send("POST", "/api/v1/config/maps", """
				{"changes":[{"key":"zoom","value":"3"},{"key":"style","value":"dark"}],"reason":"night"}""");
		this.reads.addAll(List.of("/api/v1/config/maps", "/api/v1/config/maps/zoom/versions",
				"/api/v1/config/maps/style/versions"));
	}

	private void writeUndo() {
		send("PUT", "/api/v1/config/tariffs/base", "{\"value\":\"1\"}");
		send("POST", "/api/v1/config/tariffs", """
				{"changes":[{"key":"base","value":"2"},{"key":"night","value":"3"}],"reason":"release"}""");
		String steps = "/api/v1/config/tariffs/history/steps";
		String release = Awaitility.await("the steps")
			.until(() -> send("GET", steps, "").path("steps"), (found) -> found.size() == 2)
			.at("/0/version")
			.asString();
		send("POST", "/api/v1/config/tariffs/history/undo", "{\"version\":\"" + release + "\"}");
		this.reads.addAll(List.of("/api/v1/config/tariffs", steps));
	}

	private void writeRollback() {
		send("PUT", "/api/v1/config/fleet/size", "{\"value\":\"10\"}");
		send("PUT", "/api/v1/config/fleet/size", "{\"value\":\"20\"}");
		send("PUT", "/api/v1/config/fleet,dev/size", "{\"value\":\"1\"}");
		String steps = "/api/v1/config/fleet/history/steps";
		String first = Awaitility.await("the steps")
			.until(() -> send("GET", steps, "").path("steps"), (found) -> found.size() == 3)
			.at("/2/version")
			.asString();
		send("POST", "/api/v1/config/fleet/history/rollback",
				"{\"version\":\"" + first + "\",\"force\":true,\"reason\":\"too many\"}");
		this.reads.addAll(List.of("/api/v1/config/fleet", steps));
	}

	private void writeFailedCheck() {
		send("PUT", "/v1/agent/service/register", """
				{"ID":"mail-1","Name":"mail","Address":"10.0.0.14","Port":2525,
				"Check":{"CheckID":"mail-ttl","TTL":"24h","Status":"passing"}}""");
		send("PUT", "/v1/agent/check/fail/mail-ttl?note=queue%20is%20full", "");
		this.reads.addAll(List.of("/api/v1/services/mail", "/api/v1/status-reasons?service=mail"));
		awaitEventWithReason("mail", "reported by the instance");
	}

	private void awaitEventWithReason(String service, String detail) {
		Awaitility.await("the reason in an event of " + service)
			.atMost(Duration.ofMinutes(1))
			.until(() -> send("GET", EVENTS, "").path("events")
				.valueStream()
				.anyMatch((event) -> event.path("service").asString().equals(service)
						&& event.at("/reason/detail").asString("").contains(detail)));
	}

	/** A plain client does not announce its stop, so its event has {@code mayBeStop}. */
	private void runPlainClient(String connectString) throws Exception {
		try (CuratorFramework client = CuratorFrameworkFactory.builder()
			.connectString(connectString)
			.retryPolicy(new RetryOneTime(100))
			.authorization("digest", (DataFolder.USERNAME + ":" + DataFolder.PASSWORD).getBytes(StandardCharsets.UTF_8))
			.build()) {
			client.start();
			client.create()
				.withMode(CreateMode.EPHEMERAL_SEQUENTIAL)
				.forPath("/servers/scripts", "10.0.0.15:8080".getBytes(StandardCharsets.UTF_8));
			Awaitility.await("the plain client").until(() -> !instances("scripts").isEmpty());
		}
		Awaitility.await("the possible stop")
			.atMost(Duration.ofMinutes(1))
			.until(() -> send("GET", EVENTS, "").path("events")
				.valueStream()
				.anyMatch((event) -> event.path("mayBeStop").asBoolean(false)));
	}

	private void writeDrainedHost() {
		for (String host : List.of("10.0.0.12", "10.0.0.13")) {
			for (String service : List.of("routes", "tiles")) {
				register(service, "{\"address\":\"" + host + "\",\"port\":8080,\"ttl\":\"" + TTL + "\"}");
			}
		}
		send("POST", "/api/v1/hosts/10.0.0.12/drain", "{\"reason\":\"patch day\"}");
		this.reads.addAll(List.of("/api/v1/hosts/10.0.0.12", "/api/v1/services/routes", "/api/v1/services/tiles"));
		this.reads.add("/api/v1/hosts/10.0.0.12/history");
	}

	/** The instance is an application's: see {@link #runApplications}. */
	private void writeLanes() {
		send("PUT", LANES + "/canary/share", "{\"percent\":2.5,\"reason\":\"new version\"}");
		this.reads.add(LANES);
	}

	/** One service also runs at home, and the other lives on its reserve. */
	private void writeReserves(StoredData west) {
		for (String service : List.of("plain", "rentals")) {
			west.register(service, "{\"address\":\"10.1.0.7\",\"port\":8080,\"ttl\":\"" + TTL + "\"}");
		}
		Awaitility.await("the reserves")
			.atMost(Duration.ofMinutes(1))
			.until(() -> DataFolder.read(this.server, RESERVES).at("/centres/0/services").size() >= 2
					&& !DataFolder.read(this.server, "/api/v1/services/rentals").path("instances").isEmpty());
		this.reads.addAll(List.of(RESERVES, "/api/v1/services/rentals"));
	}

	private void writeTeam() {
		send("POST", "/api/v1/teams", "{\"name\":\"" + TEAM + "\",\"maxZnodes\":500,\"maxBytes\":2000000}");
		this.reads.add("/api/v1/teams");
	}

	private void writeInstances() {
		String maps = register("maps", "{\"address\":\"10.0.0.7\",\"port\":8080,\"secure\":true,\"ttl\":\"" + TTL
				+ "\",\"metadata\":{\"zone\":\"a\"}}");
		setStatus("maps", maps, "OUT_OF_SERVICE");
		register("checked", "{\"address\":\"127.0.0.1\",\"port\":1,\"check\":{\"tcp\":true,\"interval\":\"1h\"}}");
		String gone = register("maps", "{\"address\":\"10.0.0.8\",\"port\":8080}");
		send("DELETE", "/api/v1/services/maps/instances/" + gone, "");
		send("POST", "/eureka/apps/LEGACY", """
				{"instance":{"instanceId":"legacy-1","app":"LEGACY","ipAddr":"10.0.0.9","hostName":"legacy.example",
				"vipAddress":"legacy","status":"UP","port":{"$":9410,"@enabled":"true"},
				"securePort":{"$":443,"@enabled":"false"},"dataCenterInfo":{"@class":
				"com.netflix.appinfo.InstanceInfo$DefaultDataCenterInfo","name":"MyOwn"},
				"leaseInfo":{"renewalIntervalInSecs":30,"durationInSecs":3600},"lastDirtyTimestamp":1797522502980,
				"metadata":{"zone":"b"}}}""");
		send("PUT", "/eureka/apps/LEGACY/legacy-1/status?value=OUT_OF_SERVICE", "");
		send("PUT", "/v1/agent/service/register", """
				{"ID":"web-1","Name":"web","Address":"10.0.0.10","Port":9001,"Tags":["v2"],"Meta":{"team":"shop"},
				"Check":{"CheckID":"web-ttl","TTL":"24h","Status":"passing"}}""");
		send("PUT", "/v1/agent/service/maintenance/web-1?enable=true&reason=disk", "");
		create("/servers/plain", "PERSISTENT_SEQUENTIAL", "10.0.0.11:8080");
		List.of("maps", "checked", "legacy", "web", "plain")
			.forEach((service) -> this.reads.add("/api/v1/services/" + service));
		this.reads.add("/v1/health/service/web");
	}

	private String register(String service, String instance) {
		return send("POST", "/api/v1/services/" + service + "/instances", instance).path("id").asString();
	}

	private void setStatus(String service, String id, String status) {
		send("PATCH", "/api/v1/services/" + service + "/instances/" + id,
				"{\"status\":\"" + status + "\",\"reason\":\"new disk\"}");
	}

	private void writeLocks() {
		assertThat(children("/locks").toString()).as("the floor of the tokens").contains(" fencing-base-");
		send("PUT", "/api/v1/locks/printers", "{\"kind\":\"SEMAPHORE\",\"permits\":2}");
		send("PUT", "/api/v1/locks/stock", "{\"kind\":\"READ_WRITE\"}");
		send("PUT", "/api/v1/locks/plain", "{\"kind\":\"MUTEX\"}");
		acquire("printers", 1, "EXCLUSIVE");
		acquire("stock", 2, "SHARED");
		acquire("stock", 3, "SHARED");
		acquire("stock", 4, "EXCLUSIVE");
		acquire("invoice", 5, "EXCLUSIVE");
		acquire("invoice", 6, "EXCLUSIVE");
		acquire("revoked", 7, "EXCLUSIVE");
		send("POST", "/api/v1/locks/revoked/leases/" + lease(7) + "/revoke", "{\"reason\":\"the job hangs\"}");
		acquire("forced", 8, "EXCLUSIVE");
		send("DELETE", "/api/v1/locks/forced/leases/" + lease(8) + "?force=true&reason=broken", "");
		send("POST", "/api/v1/multi-locks", "{\"lease\":\"" + lease(9)
				+ "\",\"locks\":[\"account-1\",\"account-2\"],\"owner\":\"transfer\",\"ttl\":\"" + TTL + "\"}");
		this.reads.add("/api/v1/multi-locks/" + lease(9));
		List.of("printers", "stock", "plain", "invoice", "revoked", "account-1")
			.forEach((lock) -> this.reads.add("/api/v1/locks/" + lock));
	}

	/** Without a free place, the lease waits for a moment and keeps its place. */
	private void acquire(String lock, int lease, String mode) {
		String path = "/api/v1/locks/" + lock + "/leases/" + lease(lease);
		send("PUT", path, "{\"owner\":\"job-" + lease + "\",\"ttl\":\"" + TTL + "\",\"wait\":\"100ms\",\"mode\":\""
				+ mode + "\",\"metadata\":{\"step\":\"" + lease + "\"}}");
		this.reads.add(path);
	}

	private void writeClaim(Build build) throws IOException, InterruptedException {
		assertThat(claim(build, this.server, DUE)).as("the first claim").containsExactly(true);
		this.reads.add("/api/v1/locks/" + TASK);
	}

	private void writeOwnClaim(Build build) throws IOException, InterruptedException {
		assertThat(claimOwnTask(build, this.server, DUE)).as("the first claim of an own task").containsExactly(true);
		String lock = "/api/v1/locks/" + OwnClaimProgram.LOCK;
		Awaitility.await("the application of the claim")
			.until(() -> DataFolder.read(this.server, lock).has("application"));
		this.reads.add(lock);
	}

	/** Stores a run with each result. One task ends with a failure. */
	private void writeTaskRuns() {
		reportRun("Subscriptions.charge", 1, "\"result\":\"SUCCEEDED\"");
		reportRun("Subscriptions.charge", 2, "\"result\":\"LOST\"");
		reportRun("Subscriptions.charge", 3, "\"result\":\"FAILED\",\"exception\":\"java.io.IOException\"");
		reportRun("Subscriptions.charge", 4, "\"result\":\"SKIPPED\",\"reason\":\"BUSY\",\"holder\":\"shop-2\"");
		reportRun("cleanup", 5, "\"result\":\"ENDED\"");
		Awaitility.await("the runs").until(() -> send("GET", TASKS, "").findValues("runs").size() == 2);
		this.reads.addAll(List.of(TASKS, "/api/v1/tasks/cleanup-5f0c7c2e"));
	}

	/** Runs expire 40 days after the next due time, so that time is far away. */
	private void reportRun(String task, int day, String result) {
		Instant due = DUE.minus(Duration.ofDays(10 - day));
		send("POST", "/api/v1/task-runs", """
				{"runs":[{"task":"%1$s-5f0c7c2e","name":"%1$s","id":"%2$s","due":"%3$s","start":"%4$s",
				"durationMs":1500,"nextDue":"2999-01-01T04:00:00Z","nextDueBy":"2999-01-02T04:00:00Z",
				"application":"shop","owner":"shop-1","service":"shop","endpoint":"10.0.0.16:8080",%5$s}]}"""
			.formatted(task, lease(100 + day), due, due.plusMillis(20), result));
	}

	/**
	 * Claims occurrences of the task with the lock client of a build.
	 * @return for each occurrence, whether the claim has won
	 */
	static List<Boolean> claim(Build build, RunningApplication server, Instant... occurrences)
			throws IOException, InterruptedException {
		return runClaims(build, ClaimProgram.class, List.of(server.uri("").toString(), TASK), occurrences);
	}

	/**
	 * Claims occurrences of an application's own task with the lock client of a build.
	 * @return for each occurrence, whether the claim has won
	 */
	static List<Boolean> claimOwnTask(Build build, RunningApplication server, Instant... occurrences)
			throws IOException, InterruptedException {
		return runClaims(build, OwnClaimProgram.class, List.of(server.uri("").toString()), occurrences);
	}

	private static List<Boolean> runClaims(Build build, Class<?> program, List<String> firstArguments,
			Instant... occurrences) throws IOException, InterruptedException {
		List<String> arguments = new ArrayList<>(firstArguments);
		Stream.of(occurrences).map(Instant::toString).forEach(arguments::add);
		return Build.run(build.root(), build.java(program, arguments).toArray(String[]::new))
			.lines()
			.filter((line) -> line.startsWith(ClaimProgram.RESULT))
			.map((line) -> Boolean.valueOf(line.substring(ClaimProgram.RESULT.length())))
			.toList();
	}

	static String lease(int number) {
		return "00000000-0000-4000-8000-%012d".formatted(number);
	}

	/**
	 * The instance and the reports of an application end with its session. So their data
	 * is stored in znodes that stay.
	 */
	private void runApplications(Build build, String connectString, DataFolder folder, Path logs) throws IOException {
		String zookeeper = "spring.cloud.zookeeper.connect-string=" + connectString;
		Path snapshot = folder.snapshot();
		send("PUT", "/api/v1/config/bikesvc/bikesvc.max-wait", "{\"value\":\"soon\"}");
		try (RunningApplication bikes = RunningApplication.launchJar(build.jar("demo-bikesvc"), FreePorts.next(), logs,
				folder.properties(zookeeper, "roster.discovery.register-in=both",
						"roster.config.snapshot-file=" + folder.values(),
						"roster.locks.client.urls=" + this.server.uri("")))) {
			bikes.awaitReady();
			Awaitility.await("the instance").until(() -> !instances("bikesvc").isEmpty());
			setStatus("bikesvc", instances("bikesvc").get(0).path("id").asString(), "DRAINING");
			String inLane;
			String callReport;
			String calls;
			try (RunningApplication consumer = RunningApplication.launchJar(build.jar("demo-consumer"),
					FreePorts.next(), logs,
					folder.properties(zookeeper, "roster.lane=canary", "spring.application.name=rider",
							"spring.cloud.zookeeper.discovery.register=true",
							"roster.discovery.snapshot-file=" + snapshot))) {
				consumer.awaitReady();
				// An application saves only the services for which it has asked.
				Http.get(consumer.uri("/servers"));
				Awaitility.await("the snapshot file")
					.atMost(Duration.ofMinutes(1))
					.until(() -> Files.exists(snapshot) && Files.readString(snapshot).contains("bikesvc"));
				inLane = data(Awaitility.await("the instance in the lane")
					.until(() -> instances("rider@canary"), (found) -> !found.isEmpty())
					.get(0)
					.path("path")
					.asString());
				String dead = register("bikesvc",
						"{\"address\":\"127.0.0.1\",\"port\":" + FreePorts.next() + ",\"ttl\":\"" + TTL + "\"}");
				callUntilFailuresAreReported(consumer);
				callReport = report("rider", "\"calls\"");
				calls = data(callReport);
				consumer.stop();
				send("DELETE", "/api/v1/services/bikesvc/instances/" + dead, "");
				Awaitility.await("the deregistration").until(() -> instances("bikesvc").size() == 1);
			}
			String sequential = data(instances("bikesvc").get(0).path("path").asString());
			String id = children("/services/bikesvc").get(0).asString();
			String byService = data("/services/bikesvc/" + id);
			Awaitility.await("the refusal")
				.until(() -> send("GET", "/api/v1/config", "").at("/refused/count").asInt() > 0);
			String report = report("max-wait");
			String refusal = data(report);
			assertThat(refusal).contains("max-wait", "revision", "contexts");
			assertThat(folder.values()).content().contains("ride.price", "greeting", "\"hosts\"");
			bikes.stop();
			create("/servers/rider@canary", "PERSISTENT_SEQUENTIAL", inLane);
			create(report.replaceFirst("[^/]+$", "stored"), "PERSISTENT", refusal);
			create(callReport + "-stored", "PERSISTENT", calls);
			create("/servers/bikesvc", "PERSISTENT_SEQUENTIAL", sequential);
			create("/services/bikesvc/" + id, "PERSISTENT", byService);
		}
		this.reads.addAll(List.of("/api/v1/services/bikesvc", CALLS));
	}

	/** Its metadata says since when it is not ready, and names the failing indicator. */
	private void runUnhealthyApplication(Build build, String connectString, DataFolder folder, Path logs)
			throws IOException {
		String notReady;
		try (RunningApplication uploads = RunningApplication.launchJar(build.jar("demo-consumer"), FreePorts.next(),
				logs,
				folder.properties("spring.cloud.zookeeper.connect-string=" + connectString,
						"spring.application.name=uploads", "spring.cloud.zookeeper.discovery.register=true",
						"management.endpoint.health.group.readiness.include=readinessState,diskSpace",
						"management.health.diskspace.threshold=1000000TB"))) {
			awaitEventWithReason("uploads", "diskSpace");
			notReady = data(instances("uploads").get(0).path("path").asString());
			assertThat(notReady).contains("instance_status_at", "instance_status_reason", "diskSpace");
			uploads.stop();
		}
		Awaitility.await("the deregistration").until(() -> instances("uploads").isEmpty());
		create("/servers/uploads", "PERSISTENT_SEQUENTIAL", notReady);
		this.reads.addAll(List.of("/api/v1/services/uploads", "/api/v1/status-reasons?service=uploads"));
	}

	private void callUntilFailuresAreReported(RunningApplication consumer) {
		Awaitility.await("the failure rate in the report").atMost(Duration.ofMinutes(2)).until(() -> {
			Http.get(consumer.uri("/rides"));
			return below("/roster/reports").flatMap(this::below)
				.anyMatch((path) -> data(path).contains("\"percent\":100"));
		});
	}

	/** Returns the path of a report that contains all the words. */
	private String report(String... words) {
		return below("/roster/reports").flatMap(this::below)
			.filter((path) -> Stream.of(words).allMatch(data(path)::contains))
			.findFirst()
			.orElseThrow();
	}

	private JsonNode instances(String service) {
		return send("GET", "/api/v1/services/" + service, "").path("instances");
	}

	private JsonNode children(String path) {
		return znode(path).path("children");
	}

	private Stream<String> below(String path) {
		return children(path).valueStream().map((name) -> path + "/" + name.asString());
	}

	private String data(String path) {
		return znode(path).path("data").asString();
	}

	private JsonNode znode(String path) {
		return send("GET", "/api/v1/znodes?path=" + URLEncoder.encode(path, StandardCharsets.UTF_8), "");
	}

	private void create(String path, String mode, String data) {
		send("POST", "/api/v1/znodes?force=true",
				JsonMapper.shared()
					.createObjectNode()
					.put("path", path)
					.put("mode", mode)
					.put("data", data)
					.toString());
	}

	private JsonNode send(String method, String path, String body) {
		Http.Answer answer = Http.send(HttpRequest.newBuilder(this.server.uri(path))
			.header("Content-Type", "application/json")
			.header("Accept", "application/json")
			.method(method, BodyPublishers.ofString(body)));
		if (answer.status() / 100 != 2) {
			throw new AssertionError(method + " " + path + " was answered with " + answer);
		}
		return answer.body().startsWith("{") ? answer.json() : JsonMapper.shared().createObjectNode();
	}

}
