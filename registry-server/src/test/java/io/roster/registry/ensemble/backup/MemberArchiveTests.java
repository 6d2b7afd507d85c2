package io.roster.registry.ensemble.backup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;

import io.roster.http.problem.InvalidRequestException;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.server.DataTree;
import org.apache.zookeeper.server.persistence.FileSnap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

class MemberArchiveTests {

	@TempDir
	private Path folder;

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
		MemberArchive.replay(archive);
		Files.move(archive, this.folder.resolve("snapshot.0"));
		DataTree tree = new DataTree();
		new FileSnap(this.folder.toFile()).deserialize(tree, new HashMap<>());
		return new String(tree.getNode("/source").getData(), UTF_8);
	}

}
