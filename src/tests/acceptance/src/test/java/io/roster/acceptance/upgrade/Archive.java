package io.roster.acceptance.upgrade;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;

/** The data of an installation as a zip file. */
final class Archive {

	private Archive() {
	}

	static void pack(Path folder, Path archive) throws IOException {
		try (OutputStream file = Files.newOutputStream(archive); ZipOutputStream out = new ZipOutputStream(file)) {
			for (Path each : files(folder)) {
				out.putNextEntry(new ZipEntry(folder.relativize(each).toString()));
				byte[] content = Files.readAllBytes(each);
				out.write(content, 0,
						each.getFileName().toString().startsWith("log.") ? length(content) : content.length);
			}
		}
	}

	/**
	 * ZooKeeper fills its logs in advance, with 64 MB of zeros. No record ends with one.
	 */
	private static int length(byte[] log) {
		int length = log.length;
		while (length > 0 && log[length - 1] == 0) {
			length--;
		}
		return length;
	}

	private static List<Path> files(Path folder) throws IOException {
		try (Stream<Path> files = Files.walk(folder)) {
			return files.filter(Files::isRegularFile).sorted().toList();
		}
	}

	static void unpack(Path archive, Path folder) throws IOException {
		try (InputStream file = Files.newInputStream(archive); ZipInputStream in = new ZipInputStream(file)) {
			for (ZipEntry entry = in.getNextEntry(); entry != null; entry = in.getNextEntry()) {
				Path target = folder.resolve(entry.getName());
				Files.createDirectories(target.getParent());
				Files.copy(in, target);
			}
		}
	}

	static boolean contains(Path archive, String file) {
		try (ZipFile zip = new ZipFile(archive.toFile())) {
			return zip.getEntry(file) != null;
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

}
