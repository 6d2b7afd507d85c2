package io.roster.acceptance.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The packets of all pods, in the files of a folder. Two commands of the machine record
 * them: {@code cluster.start-recording} returns when it records, and writes each packet
 * at once, as {@code tcpdump -U} does. {@code cluster.stop-recording} ends it. In both,
 * {@code %s} is the folder.
 */
final class Recording implements AutoCloseable {

	private static final String START = "start-recording";

	private static final String STOP = "stop-recording";

	private final Path folder;

	private Recording(Path folder) {
		this.folder = folder;
	}

	static boolean isPossible() {
		return Settings.command(START).isPresent() && Settings.command(STOP).isPresent();
	}

	static Recording start(Path folder) {
		Settings.command(START).orElseThrow().run(folder.toString());
		return new Recording(folder);
	}

	/**
	 * Searches what was recorded until now.
	 * @param texts what to search for, by names
	 * @return the names of the texts that some packet has
	 */
	Set<String> find(Map<String, String> texts) {
		Set<String> found = new TreeSet<>();
		try (Stream<Path> listed = Files.list(this.folder)) {
			List<Path> files = listed.toList();
			for (Path file : files) {
				String packets = Files.readString(file, StandardCharsets.ISO_8859_1);
				texts.keySet().stream().filter((name) -> packets.contains(texts.get(name))).forEach(found::add);
			}
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
		return found;
	}

	@Override
	public void close() {
		Settings.command(STOP).orElseThrow().run(this.folder.toString());
	}

}
