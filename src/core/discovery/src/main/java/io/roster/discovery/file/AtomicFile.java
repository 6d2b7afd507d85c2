package io.roster.discovery.file;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;

/**
 * Replaces a file so that readers never see partial content, even after a power cut.
 */
public final class AtomicFile {

	private AtomicFile() {
	}

	/**
	 * Replaces a file, creating its parent directories if necessary. On a POSIX file
	 * system, only the owner can read the new file. Blocks until the content is on disk.
	 * @param path the absolute path of the file
	 * @param content the new content
	 * @throws IOException if the file cannot be written, in which case the old file is
	 * unchanged
	 */
	public static void replace(Path path, byte[] content) throws IOException {
		Path folder = path.getParent();
		if (folder == null) {
			throw new IOException(path + " is not a file");
		}
		Files.createDirectories(folder);
		Path tempFile = Files.createTempFile(folder, path.getFileName().toString(), ".tmp");
		try {
			try (FileChannel channel = FileChannel.open(tempFile, StandardOpenOption.WRITE);
					OutputStream out = Channels.newOutputStream(channel)) {
				out.write(content);
				channel.force(true);
			}
			Files.move(tempFile, path, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
		}
		finally {
			Files.deleteIfExists(tempFile);
		}
	}

}
