package io.roster.registry;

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
import java.util.Arrays;
import java.util.UUID;
import java.util.zip.GZIPOutputStream;

import io.roster.ensemble.LocalEnsemble;
import org.apache.zookeeper.ZooDefs.Perms;
import org.apache.zookeeper.data.Stat;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

import org.springframework.test.context.TestPropertySource;

import static org.assertj.core.api.Assertions.assertThat;

/** A backup, and its restore into the same ensemble. */
@TestPropertySource(properties = "test.own=backup")
@Tag("slow")
class BackupTests extends ServerTest {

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
		JsonNode part = restore(backup, "?path=/config");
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
	void whatRosterMayNotReadIsLeftOutAndSaid() throws Exception {
		this.nodes.write(this.top + "/hidden/below", "secret");
		this.nodes.permit(this.top + "/hidden", Perms.ADMIN);
		HttpResponse<byte[]> answer = get();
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
		for (int i = 0; i < 4; i++) {
			this.nodes.delete(this.top + "/item-000000000" + i);
		}
		byte[] backup = backUp();
		this.nodes.delete(this.top);
		restore(backup, "");
		assertThat(addNumbered()).isEqualTo(this.top + "/item-0000000006");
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
		return get().body();
	}

	private HttpResponse<byte[]> get() throws IOException, InterruptedException {
		HttpResponse<byte[]> answer = this.http.send(HttpRequest.newBuilder(uri("/backup")).build(),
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
