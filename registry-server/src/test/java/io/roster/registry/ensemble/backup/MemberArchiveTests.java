package io.roster.registry.ensemble.backup;

import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.zip.GZIPOutputStream;

import io.roster.http.problem.InvalidRequestException;
import io.roster.registry.ensemble.backup.MemberArchive.LogState;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.server.DataTree;
import org.apache.zookeeper.server.Request;
import org.apache.zookeeper.server.persistence.FileSnap;
import org.apache.zookeeper.server.persistence.FileTxnLog;
import org.apache.zookeeper.txn.ErrorTxn;
import org.apache.zookeeper.txn.TxnHeader;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

class MemberArchiveTests {

	@TempDir
	private Path folder;

	private int measurements;

	private final HeapShare heap = new HeapShare(() -> {
		this.measurements++;
		return 6 * 1024 * 1024;
	});

	@ParameterizedTest
	@CsvSource(textBlock = """
			roster/version-2/snapshot.0, roster/unused-1/snapshot.0
			version-2/snapshot.0,        version-2.old/snapshot.ff
			saved/snapshot.0,            unused-1/snapshot.ff
			snapshot.0,                  myid
			""")
	void dataThatWasSetAsideIsIgnored(String data, String other) throws Exception {
		assertThat(replay(archiveOf(other, data))).isEqualTo(data);
	}

	@Test
	void anArchiveOfTwoMembersIsRefused() throws Exception {
		Path archive = archiveOf("a/version-2/snapshot.0", "b/version-2/snapshot.0");
		assertThatExceptionOfType(InvalidRequestException.class).isThrownBy(() -> replay(archive))
			.withMessageContaining("must be of one member");
	}

	@ParameterizedTest
	@CsvSource({ "snapshot.0, 100, 0", "snapshot.0, 500000, 1", "snapshot.0.gz, 500000, 1" })
	void onlyALargeSnapshotNeedsAMeasurement(String name, int bytes, int expected) throws Exception {
		assertThat(MemberArchive.replay(archiveWithZnode(name, bytes), this.heap)).isEqualTo(LogState.ABSENT);
		assertThat(this.measurements).isEqualTo(expected);
	}

	@ParameterizedTest
	@ValueSource(strings = { "snapshot.0", "snapshot.0.gz" })
	void aSnapshotAboveTheShareOfTheHeapIsRefused(String name) throws Exception {
		Path archive = archiveWithZnode(name, 800_000);
		assertThatExceptionOfType(InvalidRequestException.class).isThrownBy(() -> replay(archive))
			.withMessageContaining("more heap");
	}

	@ParameterizedTest
	@ValueSource(strings = { "snapshot.1", "snapshot.1.gz", "snapshot.1.snappy" })
	void aFileThatIsNoSnapshotIsSkipped(String name) throws Exception {
		File data = Files.createDirectory(this.folder.resolve("data")).toFile();
		new FileSnap(data).serialize(new DataTree(), new HashMap<>(), new File(data, "snapshot.2"), false);
		Files.write(data.toPath().resolve(name), new byte[] { -1, -1, -1, -1, 7, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0 });
		assertThat(MemberArchive.replay(archiveWithoutPadding(data), this.heap)).isEqualTo(LogState.ABSENT);
	}

	private Path archiveWithZnode(String name, int bytes) throws Exception {
		DataTree tree = new DataTree();
		tree.createNode("/zeros", new byte[bytes], Ids.OPEN_ACL_UNSAFE, 0, -1, 0, 0);
		Path snapshot = this.folder.resolve("entry");
		new FileSnap(this.folder.toFile()).serialize(tree, new HashMap<>(), snapshot.toFile(), false);
		ByteArrayOutputStream content = new ByteArrayOutputStream();
		try (OutputStream out = name.endsWith(".gz") ? new GZIPOutputStream(content) : content) {
			Files.copy(snapshot, out);
		}
		Files.write(snapshot, content.toByteArray());
		Path archive = this.folder.resolve("member.tar");
		try (TarArchiveOutputStream tar = new TarArchiveOutputStream(Files.newOutputStream(archive))) {
			tar.putArchiveEntry(new TarArchiveEntry(snapshot, name));
			Files.copy(snapshot, tar);
			tar.closeArchiveEntry();
		}
		return archive;
	}

	@ParameterizedTest
	@CsvSource(textBlock = """
			# snapshot, torn snapshot, log, state
			0,         ,          1 2 3,                         CONTINUOUS
			0,         2,         1 2 3,                         CONTINUOUS
			3,         ,          1 4 5,                         CONTINUOUS
			0,         400000000, 100000001 100000002 400000001, CONTINUOUS
			200000000, ,          100000001 200000001,           CONTINUOUS
			0,         ,          1 3,                           WITH_GAP
			1,         ,          3 4,                           WITH_GAP
			0,         3,         1 2,                           WITH_GAP
			0,         ,          100000001 200000002,           WITH_GAP
			0,         100000005, 100000001 200000001,           WITH_GAP
			""")
	@Tag("slow")
	void onlyMissingTransactionsAreAGap(String snapshot, String torn, String zxids, LogState state) throws Exception {
		File data = Files.createDirectory(this.folder.resolve("data")).toFile();
		new FileSnap(data).serialize(new DataTree(), new HashMap<>(), new File(data, "snapshot." + snapshot), false);
		if (torn != null) {
			Files.write(data.toPath().resolve("snapshot." + torn), new byte[300]);
		}
		try (FileTxnLog log = new FileTxnLog(data)) {
			for (String zxid : zxids.split(" ")) {
				TxnHeader header = new TxnHeader(1, 1, Long.parseLong(zxid, 16), 0, OpCode.error);
				log.append(new Request(1, 1, OpCode.error, header, new ErrorTxn(-101), header.getZxid()));
			}
			log.commit();
		}
		assertThat(MemberArchive.replay(archiveWithoutPadding(data), this.heap)).isEqualTo(state);
	}

	private Path archiveWithoutPadding(File data) throws IOException {
		Path archive = this.folder.resolve("member.tar");
		try (TarArchiveOutputStream tar = new TarArchiveOutputStream(Files.newOutputStream(archive))) {
			for (File file : data.listFiles()) {
				try (FileChannel channel = FileChannel.open(file.toPath(), StandardOpenOption.WRITE)) {
					channel.truncate(4096);
				}
				tar.putArchiveEntry(new TarArchiveEntry(file, file.getName()));
				Files.copy(file.toPath(), tar);
				tar.closeArchiveEntry();
			}
		}
		return archive;
	}

	/** Each entry is a snapshot that has the entry's name in the znode /source. */
	private Path archiveOf(String... names) throws Exception {
		Path archive = this.folder.resolve("member.tar");
		Path snapshot = this.folder.resolve("entry");
		try (TarArchiveOutputStream tar = new TarArchiveOutputStream(Files.newOutputStream(archive))) {
			for (String name : names) {
				DataTree tree = new DataTree();
				tree.createNode("/source", name.getBytes(UTF_8), Ids.OPEN_ACL_UNSAFE, 0, -1, 0, 0);
				new FileSnap(this.folder.toFile()).serialize(tree, new HashMap<>(), snapshot.toFile(), false);
				tar.putArchiveEntry(new TarArchiveEntry(snapshot, name));
				Files.copy(snapshot, tar);
				tar.closeArchiveEntry();
			}
		}
		return archive;
	}

	private String replay(Path archive) throws IOException {
		MemberArchive.replay(archive, this.heap);
		Files.move(archive, this.folder.resolve("snapshot.0"));
		DataTree tree = new DataTree();
		new FileSnap(this.folder.toFile()).deserialize(tree, new HashMap<>());
		return new String(tree.getNode("/source").getData(), UTF_8);
	}

}
