package io.roster.command.backup;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.Random;
import java.util.zip.Adler32;

import com.grack.nanojson.JsonObject;
import com.grack.nanojson.JsonParser;
import io.roster.command.Run;
import io.roster.command.StubServer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

class BackupCommandTests {

	private static final String CALL = "GET /ensemble/backup";

	@RegisterExtension
	final StubServer server = new StubServer();

	@TempDir
	private Path folder;

	@Test
	void aWholeBackupIsSaved() throws Exception {
		Path file = this.folder.resolve("backup");
		this.server.answer(CALL, 200, snapshot(), Map.of());
		assertThat(this.server.run("backup", file.toString(), "--json").json()).containsEntry("znodes", 1);
		assertThat(file).hasBinaryContent(snapshot());
		assertThat(this.folder.toFile().list()).containsExactly("backup");
	}

	@ParameterizedTest
	@ValueSource(ints = { 0, 5, 100_000 })
	void aTruncatedBackupDoesNotReplaceTheOldFile(int length) throws IOException {
		Path file = Files.writeString(this.folder.resolve("backup"), "old");
		this.server.answer(CALL, 200, Arrays.copyOf(snapshot(), length), Map.of());
		this.server.run("backup", file.toString()).assertFailed(69, "ended in the middle");
		assertThat(file).hasContent("old");
		assertThat(this.folder.toFile().list()).containsExactly("backup");
	}

	@Test
	void aRefusedBackupLeavesNoFile() {
		this.server.answer(CALL, 403, "{'detail':'Needs a role.'}");
		this.server.run("backup", this.folder.resolve("backup").toString()).assertFailed(1, "Needs a role.");
		assertThat(this.folder).isEmptyDirectory();
	}

	@Test
	void aPartialBackupIsSavedOnlyOnRequestAndNamesTheMissingZnodes() throws IOException {
		Path file = Files.writeString(this.folder.resolve("backup"), "old");
		this.server.answer(CALL, 409, "{'type':'urn:roster:problem:backup-partial','detail':'Cannot read /billing.'}");
		this.server.answer(CALL + "?partial=true", 200, snapshot(), Map.of("Roster-Left-Out", "1"));
		this.server.run("backup", file.toString()).assertFailed(1, "/billing");
		assertThat(file).hasContent("old");
		Run partial = this.server.run("backup", "--partial", file.toString());
		assertThat(partial.code()).isZero();
		assertThat(partial.err()).contains("/billing");
		assertThat(file).hasBinaryContent(snapshot());
	}

	@Test
	void aBackupIsCheckedAndListedWithoutAServer() throws IOException {
		byte[] backup = snapshot();
		Path file = Files.write(this.folder.resolve("backup"), backup);
		assertThat(this.server.run("inspect", "--list", file.toString()).out()).contains("150000  /a\\u001b",
				"1 znodes");
		backup[1000] ^= 1;
		Files.write(file, backup);
		this.server.run("inspect", file.toString()).assertFailed(1, "checksum is wrong");
	}

	@Test
	void anInterruptedRestoreAdvisesRepeatingTheRestore() throws IOException {
		Path file = Files.write(this.folder.resolve("backup"), snapshot());
		this.server.answer("GET /caller", 200, "{'role':'operator'}");
		this.server.answer("POST /ensemble/restore?dryRun=false", 503, "{'detail':'The connection was lost.'}");
		this.server.run("restore", "--yes", file.toString()).assertFailed(69, "Repeat the same restore");
	}

	@ParameterizedTest
	@ValueSource(strings = { "--dry-run", "--yes" })
	void aGapInTheLogIsOnlyAWarning(String option) throws IOException {
		Path file = Files.write(this.folder.resolve("backup"), snapshot());
		String plan = "{'logGap':true,'created':{'count':0},'changed':{'count':0},'refused':{'count':0}}";
		this.server.answer("GET /caller", "{'role':'operator'}");
		this.server.answer("POST /ensemble/restore?dryRun=true&all=true", plan);
		this.server.answer("POST /ensemble/restore?dryRun=false", plan);
		Run run = this.server.run("restore", option, file.toString());
		assertThat(run.code()).isZero();
		assertThat(run.err()).contains("has a gap");
	}

	@Test
	void aRestoreWarnsOfValuesThatNeedSeveralTransactions() throws IOException {
		Path file = Files.write(this.folder.resolve("backup"), snapshot());
		this.server.answer("GET /caller", "{'role':'operator'}");
		this.server.answer("POST /ensemble/restore?dryRun=false",
				"{'split':['/config/shop'],'created':{'count':0},'changed':{'count':0},'refused':{'count':0}}");
		Run run = this.server.run("restore", "--yes", file.toString());
		assertThat(run.code()).isZero();
		assertThat(run.err()).contains("/config/shop do not fit into one transaction");
	}

	@Test
	void thePreviewOfARestoreListsWhatIsDeleted() throws IOException {
		Path file = Files.write(this.folder.resolve("backup"), snapshot());
		this.server.answer("GET /caller", "{'role':'operator'}");
		this.server.answer("POST /ensemble/restore?dryRun=true&all=true",
				"{'created':{'count':0},'changed':{'count':0},"
						+ "'deleted':{'count':1,'paths':['/config/shop/hosts[2]']},'refused':{'count':0}}");
		assertThat(this.server.run("restore", "--dry-run", file.toString()).out())
			.contains("1 would be deleted", "/config/shop/hosts[2]")
			.doesNotContain("No znode needs");
	}

	@Test
	void theJsonOfARestoreDistinguishesPlanAndResultAndOmitsThePrompt() throws Exception {
		Path file = Files.write(this.folder.resolve("backup"), snapshot());
		String plan = "{'fingerprint':'f1','created':{'count':1,'paths':['/a']},'changed':{'count':0},'refused':{'count':0}}";
		this.server.answer("GET /caller", "{'role':'operator'}");
		this.server.answer("POST /ensemble/restore?dryRun=true", plan);
		this.server.answer("POST /ensemble/restore?dryRun=false&fingerprint=f1", plan);
		InputStream keyboard = System.in;
		System.setIn(new ByteArrayInputStream("yes\n".getBytes(StandardCharsets.UTF_8)));
		try {
			Run run = this.server.run("restore", "--json", file.toString());
			String documents = String.join("", run.lines()).replace("}{", "},{");
			assertThat(JsonParser.array().from("[" + documents + "]")).map(JsonObject.class::cast)
				.map((document) -> document.get("dryRun"))
				.containsExactly(true, false);
			assertThat(run.err()).contains("Restore them? Type yes:");
		}
		finally {
			System.setIn(keyboard);
		}
	}

	/** One znode with more data than a buffer, then the checksum and the text "/". */
	private static byte[] snapshot() {
		byte[] data = new byte[150_000];
		new Random(1).nextBytes(data);
		ByteBuffer all = ByteBuffer.allocate(data.length + 200);
		all.put("ZKSN".getBytes(StandardCharsets.UTF_8)).putInt(2).putLong(-1).putInt(0).putInt(0);
		all.putInt(3)
			.put("/a\u001b".getBytes(StandardCharsets.UTF_8))
			.putInt(data.length)
			.put(data)
			.putLong(-1)
			.put(new byte[60]);
		all.putInt(1).put((byte) '/');
		Adler32 checksum = new Adler32();
		checksum.update(all.array(), 0, all.position());
		all.putLong(checksum.getValue()).putInt(1).put((byte) '/');
		return Arrays.copyOf(all.array(), all.position());
	}

}
