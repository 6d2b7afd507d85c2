package io.roster.command;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.Random;
import java.util.zip.Adler32;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

class BackupCommandTest {

	private static final String CALL = "GET /ensemble/backup";

	@RegisterExtension
	final StubServer server = new StubServer();

	@TempDir
	private Path folder;

	@Test
	void aWholeBackupIsSaved() throws Exception {
		Path file = this.folder.resolve("backup");
		this.server.answer(CALL, 200, snapshot(), Map.of("Roster-Znodes", "42"));
		assertThat(this.server.run("backup", file.toString(), "--json").json()).containsEntry("znodes", 42);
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

	/** More data than one buffer, then the checksum and the text "/". */
	private static byte[] snapshot() {
		byte[] data = new byte[150_000];
		new Random(1).nextBytes(data);
		Adler32 checksum = new Adler32();
		checksum.update(data);
		return ByteBuffer.allocate(data.length + 13)
			.put(data)
			.putLong(checksum.getValue())
			.putInt(1)
			.put((byte) '/')
			.array();
	}

}
