package io.roster.ensemble;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

import org.apache.zookeeper.ZooKeeper;

/** Gives one member of a real ensemble other data than the rest. */
public final class DamagedData {

	private static final String VALUE = "value-ccc";

	/** Has the same Adler-32 checksum, so ZooKeeper accepts the changed file. */
	private static final String DAMAGED = "value-dad";

	private DamagedData() {
	}

	/** Changes a value in the files of a follower, and writes until checksums show it. */
	public static void cause(LocalEnsemble ensemble, Path directory) throws Exception {
		int id = ensemble.followerIds().get(0);
		Clients.write(ensemble.connectString(id), "/damaged", VALUE.getBytes(StandardCharsets.UTF_8));
		writeChecksums(ensemble.connectString(id));
		ensemble.stop(id);
		try (Stream<Path> files = Files.walk(directory.resolve("member-" + id))) {
			for (Path log : files.filter((file) -> file.getFileName().toString().startsWith("log.")).toList()) {
				String content = Files.readString(log, StandardCharsets.ISO_8859_1);
				Files.writeString(log, content.replace(VALUE, DAMAGED), StandardCharsets.ISO_8859_1);
			}
		}
		ensemble.start(id, false);
	}

	/** Writes often enough for two checksums. */
	public static void writeChecksums(String connectString) throws Exception {
		try (ZooKeeper client = Clients.connect(connectString)) {
			for (int i = 0; i < 300; i++) {
				client.setData("/", new byte[0], -1);
			}
		}
	}

}
