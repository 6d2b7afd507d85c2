package io.roster.registry.ensemble.backup;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.zip.GZIPOutputStream;

import io.roster.ensemble.LocalEnsemble;
import io.roster.registry.AbstractServerTests;
import io.roster.registry.ApiClient;
import io.roster.registry.Nodes;
import io.roster.registry.Problems;
import org.apache.zookeeper.KeeperException.NoAuthException;
import org.apache.zookeeper.ZooDefs.Perms;
import org.apache.zookeeper.data.Stat;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

import org.springframework.test.context.TestPropertySource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

/** A backup, and its restore into the same ensemble. */
@TestPropertySource(properties = { "test.own=backup", "roster.zookeeper.own-ensemble=true" })
@Tag("slow")
class BackupTests extends AbstractServerTests {

	private final String top = "/t" + UUID.randomUUID();

	private final HttpClient http = HttpClient.newHttpClient();

	@Test
	void aRestoreBringsBackWhatIsGoneAndKeepsTheRest() throws Exception {
		String place = "/locks/lock/_c_" + UUID.randomUUID() + "-lock-0000000000";
		this.nodes.write(this.top + "/gone/deep", "old");
		this.nodes.write(this.top + "/changed", "old");
		this.nodes.write(this.top + "/same", "");
		this.nodes.write("/config/订单/价格", "3 €");
		this.nodes.write(place, "{}");
		byte[] backup = backUp();
		String instance = this.nodes.add("bikes", 8080);
		this.nodes.delete(this.top + "/gone");
		this.nodes.write(this.top + "/changed", "new");
		this.nodes.write(this.top + "/created", "since");
		this.nodes.write("/config/订单/价格", "4 €");
		this.nodes.delete(place);
		JsonNode plan = restore(backup, "?dryRun=true");
		assertThat(plan.at("/created/paths")).extracting(JsonNode::asString)
			.containsExactlyInAnyOrder(this.top + "/gone", this.top + "/gone/deep");
		assertThat(plan.at("/changed/paths")).extracting(JsonNode::asString)
			.containsExactlyInAnyOrder(this.top + "/changed", "/config/订单/价格");
		assertThat(plan.get("otherEnsemble").asBoolean()).isFalse();
		assertThat(this.nodes.exists(this.top + "/gone")).isFalse();
		Problems.assertProblem(send(backup, "?path=/confg"), 400, "invalid-request");
		Problems.assertProblem(send(backup, "?path=/roster"), 400, "invalid-request");
		JsonNode part = restore(backup, "?path=/config/");
		assertThat(part.at("/changed/count").asInt()).isOne();
		assertThat(part.at("/created/count").asInt()).isZero();
		assertThat(read("/config/订单/价格")).isEqualTo("3 €");
		assertThat(read(this.top + "/changed")).isEqualTo("new");
		restore(compressed(backup), "?reason=a+test");
		assertThat(read(this.top + "/gone/deep")).isEqualTo("old");
		assertThat(read(this.top + "/changed")).isEqualTo("old");
		assertThat(read(this.top + "/created")).isEqualTo("since");
		assertThat(this.nodes.exists("/servers/" + instance)).isTrue();
		assertThat(this.nodes.exists(place)).isFalse();
		assertThat(restore(backup, "").at("/changed/count").asInt()).isZero();
		assertThat(this.api.json("/api/v1/changes").toString()).contains("a test");
	}

	@Test
	void aRestoreIsRefusedIfItWouldWriteOtherZnodesThanItsPreview() throws Exception {
		this.nodes.write(this.top + "/shown", "old");
		this.nodes.write(this.top + "/other", "old");
		this.nodes.addMany(this.top + "/many-", 120);
		byte[] backup = backUp();
		this.nodes.deleteMany(this.top + "/many-", 120);
		this.nodes.write(this.top + "/shown", "new");
		String first = restore(backup, "?dryRun=true").get("fingerprint").asString();
		this.nodes.write(this.top + "/other", "new");
		Problems.assertProblem(send(backup, "?fingerprint=" + first), 412, "restore-changed");
		assertThat(read(this.top + "/shown")).isEqualTo("new");
		assertThat(read(this.top + "/other")).isEqualTo("new");
		String second = restore(backup, "?dryRun=true&all=true").get("fingerprint").asString();
		this.nodes.write(this.top + "/created", "stays");
		assertThat(restore(backup, "?fingerprint=" + second).at("/created/count").asInt()).isEqualTo(120);
		assertThat(read(this.top + "/other")).isEqualTo("old");
	}

	@Test
	void aRestoreBringsBackTheSharesOfLanes() throws Exception {
		assertThat(this.api.send("PUT", "/api/v1/lanes/canary/share", "{\"percent\":5}").statusCode()).isEqualTo(200);
		byte[] backup = backUp();
		this.nodes.delete("/roster/lanes");
		restore(backup, "");
		assertThat(read("/roster/lanes")).isEqualTo("{\"canary\":5}");
	}

	@Test
	void aDamagedBackupChangesNothing() throws Exception {
		this.nodes.write(this.top, "old");
		byte[] backup = backUp();
		this.nodes.write(this.top, "new");
		byte[] changed = backup.clone();
		changed[backup.length / 2] ^= 1;
		byte[] length = backup.clone();
		length[24] = 0x7f;
		byte[] text = "no snapshot".getBytes(StandardCharsets.UTF_8);
		for (byte[] damaged : new byte[][] { changed, length, Arrays.copyOf(backup, backup.length - 1),
				Arrays.copyOf(backup, 40), text, new byte[0], compressed(text) }) {
			HttpResponse<String> answer = send(damaged, "");
			Problems.assertProblem(answer, 400, "invalid-request");
			assertThat(answer.body()).contains("backup is damaged");
		}
		assertThat(read(this.top)).isEqualTo("new");
	}

	@Test
	void unreadableZnodesAreReportedAndOmittedFromAPartialBackup() throws Exception {
		this.nodes.write(this.top + "/hidden/below", "secret");
		this.nodes.permit(this.top + "/hidden", Perms.ADMIN);
		HttpResponse<String> refusal = this.api.send("GET", "/api/v1/ensemble/backup");
		Problems.assertProblem(refusal, 409, "backup-partial");
		assertThat(refusal.body()).contains(this.top + "/hidden");

		HttpResponse<byte[]> answer = get("?partial=true");
		assertThat(answer.headers().firstValue("Roster-Left-Out")).hasValue("1");
		assertThat(new String(answer.body(), StandardCharsets.ISO_8859_1)).contains(this.top).doesNotContain("secret");
		this.nodes.permit(this.top + "/hidden", Perms.ALL);
	}

	@Test
	void sequentialZnodesGetNoNumberTwice() throws Exception {
		this.nodes.write(this.top, "");
		for (int i = 0; i < 5; i++) {
			addNumbered();
		}
		this.nodes.write(this.top + "/of-1234567890", "");
		for (int i = 0; i < 5; i++) {
			this.nodes.delete(this.top + "/item-000000000" + i);
		}
		byte[] backup = backUp();
		this.nodes.delete(this.top);
		restore(backup, "");
		assertThat(addNumbered()).isEqualTo(this.top + "/item-0000000006");
	}

	@Test
	@Tag("variant")
	void wideAndLargeZnodesAreSavedAndRestored() throws Exception {
		this.nodes.write(this.top + "/wide", "");
		this.nodes.addMany(this.top + "/wide/" + "n".repeat(600), 2_000);
		for (int i = 0; i < 12; i++) {
			this.nodes.write(this.top + "/large/" + i, "x".repeat(1_000_000));
		}
		byte[] backup = backUp();
		assertThat(backup).hasSizeGreaterThan(13_000_000);
		this.nodes.delete(this.top + "/large");
		assertThat(restore(backup, "").at("/created/count").asInt()).isEqualTo(13);
		assertThat(restore(backup, "").at("/changed/count").asInt()).isZero();
		this.nodes.delete(this.top + "/large");
		this.nodes.deleteMany(this.top + "/wide/" + "n".repeat(600), 2_000);
	}

	@Test
	void theDryRunAndTheRestoreAgreeOnReadOnlyParents() throws Exception {
		int readOnly = Perms.READ | Perms.ADMIN;
		this.nodes.write(this.top + "/lost/a", "1");
		this.nodes.write(this.top + "/there/a/deep", "1");
		this.nodes.permit(this.top + "/lost", readOnly);
		byte[] backup = backUp();
		this.nodes.permit(this.top + "/lost", Perms.ALL);
		this.nodes.delete(this.top + "/lost");
		this.nodes.delete(this.top + "/there/a");
		this.nodes.permit(this.top + "/there", readOnly);

		JsonNode plan = restore(backup, "?dryRun=true&path=" + this.top);
		assertThat(plan.at("/refused/paths")).extracting(JsonNode::asString)
			.containsExactly(this.top + "/there/a", this.top + "/there/a/deep");
		assertThat(this.nodes.exists(this.top + "/lost")).isFalse();
		assertThat(restore(backup, "?path=" + this.top)).isEqualTo(plan);
		assertThat(read(this.top + "/lost/a")).isEqualTo("1");
		assertThatExceptionOfType(NoAuthException.class).isThrownBy(() -> this.nodes.write(this.top + "/lost/b", ""));
	}

	@Test
	void aLockInUseKeepsItsKindAndNoLeaseComesBack() throws Exception {
		String lock = "/locks" + this.top;
		String lease = "/_c_" + UUID.randomUUID() + "-lock-0000000000";
		String semaphore = "{\"kind\":\"SEMAPHORE\",\"permits\":3}";
		this.nodes.write(lock, semaphore);
		this.nodes.write(this.top + "/locks/job" + lease, "{}");
		this.nodes.write(this.top + "/staging/roster/events", "");
		byte[] backup = backUp();
		this.nodes.delete(this.top);
		this.nodes.write(lock, "{\"kind\":\"MUTEX\"}");
		this.nodes.write(lock + lease, "{}");

		for (String query : List.of("?dryRun=true", "")) {
			JsonNode result = restore(backup, query);
			assertThat(result.get("reasons").get(lock).asString()).contains("in use");
			assertThat(result.get("installations")).extracting(JsonNode::asString).contains(this.top + "/staging");
		}
		assertThat(read(lock)).contains("MUTEX");
		assertThat(this.nodes.exists(this.top + "/locks/job" + lease)).isFalse();

		this.nodes.delete(lock + lease);
		restore(backup, "");
		assertThat(read(lock)).isEqualTo(semaphore);
	}

	@Test
	void anInstanceWithACheckComesBackOnce() throws Exception {
		String instances = "/api/v1/services/postgres/instances";
		String body = "{\"address\":\"127.0.0.1\",\"port\":" + port() + ",\"check\":{\"tcp\":true}}";
		String id = ApiClient.json(this.api.send("POST", instances, body)).get("id").asString();
		byte[] backup = backUp();
		assertThat(this.api.send("DELETE", instances + "/" + id).statusCode()).isEqualTo(204);

		assertThat(restore(backup, "?dryRun=true").at("/created/paths")).extracting(JsonNode::asString)
			.containsExactly("/servers/" + id);
		restore(backup, "");
		awaitUp("postgres", id);
		assertThat(this.api.send("DELETE", instances + "/" + id).statusCode()).isEqualTo(204);

		String again = ApiClient.json(this.api.send("POST", instances, body)).get("id").asString();
		assertThat(restore(backup, "").at("/created/count").asInt()).isZero();
		this.api.send("DELETE", instances + "/" + again);
	}

	private void awaitUp(String service, String id) {
		await().atMost(Duration.ofSeconds(30))
			.untilAsserted(
					() -> assertThat(this.api.json("/api/v1/services/" + service).toString()).contains(id, "\"UP\""));
	}

	@Test
	void aMembersSnapshotCountsOnlyWithItsTransactionLog(@TempDir Path folder) throws Exception {
		try (LocalEnsemble ensemble = LocalEnsemble.start(1, folder, LocalEnsemble.FAST);
				Nodes other = new Nodes(ensemble.connectString())) {
			other.write(this.top + "/price", "only in the log");
		}
		HttpResponse<String> refusal = send(Files.readAllBytes(folder.resolve("member-1/version-2/snapshot.0")), "");
		Problems.assertProblem(refusal, 409, "backup-partial");

		Process tar = new ProcessBuilder("tar", "-czf", "-", "member-1").directory(folder.toFile()).start();
		assertThat(restore(tar.getInputStream().readAllBytes(), "").get("tokensRaised").asBoolean()).isTrue();
		assertThat(read(this.top + "/price")).isEqualTo("only in the log");
	}

	private String addNumbered() throws Exception {
		HttpResponse<String> answer = this.api.send("POST", "/api/v1/znodes",
				ApiClient.body("path", this.top + "/item-", "mode", "PERSISTENT_SEQUENTIAL"));
		return ApiClient.json(answer).get("path").asString();
	}

	@Test
	void zooKeeperStartsFromABackup(@TempDir Path folder) throws Exception {
		this.nodes.write(this.top + "/a/b", "of the backup");
		this.nodes.permit(this.top + "/a/b", Perms.READ | Perms.ADMIN);
		Stat before = new Stat();
		this.nodes.read(this.top + "/a/b", before);
		Path data = Files.createDirectories(folder.resolve("member-1/version-2"));
		Files.write(data.resolve("snapshot.ffffff"), backUp());
		try (LocalEnsemble ensemble = LocalEnsemble.start(1, folder, LocalEnsemble.FAST);
				Nodes other = new Nodes(ensemble.connectString())) {
			Stat after = new Stat();
			assertThat(other.read(this.top + "/a/b", after)).isEqualTo("of the backup");
			assertThat(after).isEqualTo(before);
		}
	}

	private String read(String path) throws Exception {
		return this.nodes.read(path, new Stat());
	}

	private byte[] backUp() throws IOException, InterruptedException {
		return get("").body();
	}

	private HttpResponse<byte[]> get(String query) throws IOException, InterruptedException {
		HttpResponse<byte[]> answer = this.http.send(HttpRequest.newBuilder(uri("/backup" + query)).build(),
				BodyHandlers.ofByteArray());
		assertThat(answer.statusCode()).isEqualTo(200);
		return answer;
	}

	private JsonNode restore(byte[] backup, String query) throws IOException, InterruptedException {
		HttpResponse<String> answer = send(backup, query);
		assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
		return ApiClient.json(answer);
	}

	private HttpResponse<String> send(byte[] backup, String query) throws IOException, InterruptedException {
		return this.http.send(HttpRequest.newBuilder(uri("/restore" + query))
			.header("Content-Type", "application/octet-stream")
			.POST(BodyPublishers.ofByteArray(backup))
			.build(), BodyHandlers.ofString());
	}

	private URI uri(String path) {
		return URI.create("http://127.0.0.1:" + port() + "/api/v1/ensemble" + path);
	}

	private static byte[] compressed(byte[] backup) throws IOException {
		ByteArrayOutputStream all = new ByteArrayOutputStream();
		try (GZIPOutputStream compressed = new GZIPOutputStream(all)) {
			compressed.write(backup);
		}
		return all.toByteArray();
	}

}
