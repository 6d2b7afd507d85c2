package io.roster.acceptance.upgrade;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

import io.roster.acceptance.Http;
import io.roster.acceptance.RunningApplication;
import io.roster.ensemble.FreePorts;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import static org.assertj.core.api.Assertions.assertThat;

/** This build opens everything that was stored with any release. */
@Tag("upgrade")
@Tag("compatibility")
class StoredDataIT {

	private static final Duration BOUND = Duration.ofSeconds(30);

	private static final String TEAMS = "/api/v1/teams";

	@TempDir
	private Path temporary;

	static List<Release> releases() {
		return Release.withTestedData();
	}

	@ParameterizedTest
	@MethodSource("releases")
	void theDataOfEachReleaseIsCompleteAndUsable(Release release) throws Exception {
		DataFolder data = unpack(release);
		try (RunningApplication server = data.serve(Build.present(), this.temporary)) {
			for (var answer : data.readAnswers().properties()) {
				JsonNode expected = corrected(release, answer.getKey(), answer.getValue());
				long leastRevision = takeRevisionOfLocks(answer.getKey(), expected);
				Awaitility.await().atMost(BOUND).untilAsserted(() -> {
					JsonNode present = DataFolder.read(server, answer.getKey());
					assertThat(Answers.contains(present, expected))
						.as("%s%nanswers  %s%nexpected %s", answer.getKey(), present, expected)
						.isTrue();
					if (leastRevision > 0) {
						assertThat(present.required("revision").asLong()).isGreaterThanOrEqualTo(leastRevision);
					}
				});
			}
			aHolderKeepsItsLockAndTheNextOneFollows(server);
			aNewLeaseGetsATokenAboveAFloor(server);
			if (data.readAnswers().has("/api/v1/locks/" + StoredData.TASK)) {
				aClaimedOccurrenceIsSkippedAndTheNextOneRuns(server);
			}
			if (data.readAnswers().has("/api/v1/locks/" + OwnClaimProgram.LOCK)) {
				anApplicationFindsTheClaimOfItsOwnTask(server);
			}
			if (data.readAnswers().has(TEAMS)) {
				theTeamIsRemoved(server);
			}
			server.stop();
		}
	}

	/**
	 * Removes the revision from an answer about locks, and returns it, or 0. The revision
	 * is the newest change below the root of the locks, and each start stores a new floor
	 * there. So it may rise, but must not fall.
	 */
	private static long takeRevisionOfLocks(String path, JsonNode answer) {
		if (!path.startsWith("/api/v1/locks") || !answer.has("revision")) {
			return 0;
		}
		return ((ObjectNode) answer).remove("revision").asLong();
	}

	/** Applies the lines {@code answer RELEASE PATH POINTER FIELD JSON}. */
	private static JsonNode corrected(Release release, String path, JsonNode answer) throws IOException {
		Files.readAllLines(release.folder().resolveSibling("corrections.txt"))
			.stream()
			.filter((line) -> line.startsWith("answer " + release.folder().getFileName() + " " + path + " "))
			.map((line) -> line.split(" ", 6))
			.forEach((words) -> ((ObjectNode) answer.requiredAt(words[3])).set(words[4],
					JsonMapper.shared().readTree(words[5])));
		return answer;
	}

	private static void aHolderKeepsItsLockAndTheNextOneFollows(RunningApplication server) {
		String leases = "/api/v1/locks/invoice/leases/";
		JsonNode held = DataFolder.read(server, leases + StoredData.lease(5));
		Http.Answer renewed = Http.post(server.uri(leases + StoredData.lease(5) + "/renew"),
				"{\"fencingToken\":\"" + held.path("fencingToken").asString() + "\"}");
		assertThat(renewed.status()).as(renewed.body()).isEqualTo(200);
		assertThat(Http.delete(server.uri(leases + StoredData.lease(5))).status()).isEqualTo(200);
		Http.Answer next = Http.put(server.uri(leases + StoredData.lease(6)), "{\"wait\":\"30s\",\"ttl\":\"24h\"}");
		assertThat(next.status()).as(next.body()).isEqualTo(200);
		assertThat(next.json().path("fencingToken").asLong()).isGreaterThan(held.path("fencingToken").asLong());
	}

	/**
	 * The oldest data has no floor, and its tokens are plain zxids. Only a floor makes a
	 * token of this size.
	 */
	private static void aNewLeaseGetsATokenAboveAFloor(RunningApplication server) {
		Http.Answer granted = Http.post(server.uri("/api/v1/locks/after-the-upgrade/leases"), "{\"wait\":\"30s\"}");
		assertThat(granted.status()).as(granted.body()).isEqualTo(201);
		assertThat(granted.json().path("fencingToken").asLong()).isGreaterThan(1L << 53);
	}

	private static void aClaimedOccurrenceIsSkippedAndTheNextOneRuns(RunningApplication server) throws Exception {
		assertThat(StoredData.claim(Build.present(), server, StoredData.DUE, StoredData.DUE.plus(Duration.ofDays(1))))
			.containsExactly(false, true);
	}

	private static void anApplicationFindsTheClaimOfItsOwnTask(RunningApplication server) throws Exception {
		Instant next = StoredData.DUE.plus(Duration.ofDays(1));
		assertThat(StoredData.claimOwnTask(Build.present(), server, StoredData.DUE, next)).containsExactly(false, true);
	}

	/** The removal needs the stored passwords of the team. */
	private static void theTeamIsRemoved(RunningApplication server) {
		Http.Answer removed = Http.delete(server.uri(TEAMS + "/" + StoredData.TEAM));
		assertThat(removed.status()).as(removed.body()).isEqualTo(204);
	}

	static Stream<Release> releasesWithBackups() {
		return releases().stream().filter((release) -> Files.exists(release.folder().resolve(DataFolder.BACKUP)));
	}

	@ParameterizedTest
	@MethodSource("releasesWithBackups")
	void aBackupIsRestoredIntoANewEnsemble(Release release) throws Exception {
		JsonNode before = unpack(release).readAnswers();
		try (RunningApplication server = DataFolder.withUser(this.temporary.resolve("new"))
			.serve(Build.present(), this.temporary)) {
			new RosterCommand(Build.present(), server.uri(""), this.temporary).output("restore",
					release.folder().resolve(DataFolder.BACKUP).toString(), "--yes");
			assertRestored(server, before, "/api/v1/config/bikesvc", "/properties/ride.price/value");
			assertRestored(server, before, "/api/v1/config/application", "/properties/greeting/value");
			assertRestored(server, before, "/api/v1/locks/printers", "/permits");
			assertRestored(server, before, TEAMS, "/teams/0/maxZnodes");
			if (before.has(StoredData.LANES)) {
				assertRestored(server, before, StoredData.LANES, "/lanes/0/percent");
				assertRestored(server, before, "/api/v1/config/maps", "/properties/zoom/value");
				assertRestored(server, before, "/api/v1/config/maps", "/properties/style/value");
			}
			String lease = "/api/v1/locks/invoice/leases/" + StoredData.lease(5);
			assertThat(Http.put(server.uri(lease), "{}").json().path("fencingToken").asLong())
				.isGreaterThan(before.required(lease).required("fencingToken").asLong());
			theTeamIsRemoved(server);
		}
	}

	private static void assertRestored(RunningApplication server, JsonNode before, String call, String field) {
		JsonNode expected = before.required(call).requiredAt(field);
		Awaitility.await(call).atMost(BOUND).until(() -> DataFolder.read(server, call).at(field), expected::equals);
	}

	@ParameterizedTest
	@MethodSource("releases")
	void anApplicationStartsWithItsSnapshotFile(Release release) throws Exception {
		DataFolder data = unpack(release);
		try (RunningApplication consumer = RunningApplication.launchJar(Build.present().jar("demo-consumer"),
				FreePorts.next(), this.temporary, "spring.cloud.zookeeper.connect-string=127.0.0.1:" + FreePorts.next(),
				"roster.discovery.snapshot-file=" + data.snapshot())) {
			consumer.awaitReady();
			JsonNode instances = Http.get(consumer.uri("/servers")).json().path("instances");
			assertThat(instances).as("the instances of the file; the log: %s", consumer.output()).isNotEmpty();
			String saved = Files.readString(data.snapshot());
			instances.forEach((instance) -> assertThat(List.of("id", "path", "address", "port", "status")).allSatisfy(
					(field) -> assertThat(saved).contains(instance.path(field).asString(field + " is missing"))));
		}
	}

	static Stream<Release> releasesWithSavedValues() {
		return releases().stream()
			.filter((release) -> Archive.contains(release.folder().resolve(DataFolder.ARCHIVE), DataFolder.VALUES));
	}

	@ParameterizedTest
	@MethodSource("releasesWithSavedValues")
	void anApplicationStartsWithItsSavedValues(Release release) throws Exception {
		DataFolder data = unpack(release);
		String price = data.readAnswers()
			.required("/api/v1/config/bikesvc")
			.at("/properties/ride.price/value")
			.asString();
		// A file counts only for the hosts that it names, whose ports may be in use now.
		String stopped = "127.0.0.1:" + FreePorts.next();
		Files.writeString(data.values(),
				Files.readString(data.values()).replaceAll("127\\.0\\.0\\.\\d+:\\d+", stopped));
		try (RunningApplication bikes = RunningApplication.launchJar(Build.present().jar("demo-bikesvc"),
				FreePorts.next(), this.temporary, "spring.cloud.zookeeper.connect-string=" + stopped,
				"spring.cloud.zookeeper.connection-timeout=200ms",
				"roster.locks.client.urls=http://127.0.0.1:" + FreePorts.next(),
				"roster.config.snapshot-file=" + data.values())) {
			bikes.awaitReady();
			assertThat(Http.get(bikes.uri("/bikes")).json().path("price").asString()).as(bikes.output())
				.isEqualTo(price);
		}
	}

	@ParameterizedTest
	@MethodSource("releases")
	void theFencingGuardReadsTheTokensOfEachRelease(Release release) throws Exception {
		DataFolder data = unpack(release);
		assertThat(data.fencing()).exists();
		data.runFencingGuard(Build.present());
	}

	private DataFolder unpack(Release release) throws Exception {
		Path folder = this.temporary.resolve("data");
		Archive.unpack(release.folder().resolve(DataFolder.ARCHIVE), folder);
		return new DataFolder(folder);
	}

}
