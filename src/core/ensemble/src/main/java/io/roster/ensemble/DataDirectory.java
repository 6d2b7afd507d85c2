package io.roster.ensemble;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashSet;
import java.util.Set;

import io.roster.ensemble.MemberStartException.Reason;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The data directory of a running member, protected by an exclusive file lock. The
 * operating system releases the lock whenever the process ends, so a member that was
 * killed can be restarted immediately.
 */
final class DataDirectory implements AutoCloseable {

	static final String ID_FILE = "myid";

	static final String LOCK_FILE = "roster-member.lock";

	/**
	 * The byte of the lock file that is locked. It lies far beyond the content, because
	 * Windows lets no other process read a locked range.
	 */
	private static final long LOCKED_BYTE = 1L << 30;

	private static final Logger log = LoggerFactory.getLogger(DataDirectory.class);

	/**
	 * The directories that this JVM has locked. On POSIX systems, closing any channel of
	 * a file releases all of the process's locks on that file, so the lock files of these
	 * directories must not be opened again.
	 */
	private static final Set<Path> lockedDirectories = new HashSet<>();

	private final Path directory;

	private final FileChannel channel;

	private DataDirectory(Path directory, FileChannel channel) {
		this.directory = directory;
		this.channel = channel;
	}

	/**
	 * Creates any missing directories and locks the data directory. Unless the member is
	 * standalone, also verifies or writes {@code myid}, and releases the lock if that
	 * fails.
	 * @param config the member's configuration
	 * @return the locked directory
	 * @throws MemberStartException if the directory is in use, is unusable, or belongs to
	 * another member
	 */
	static DataDirectory open(MemberConfig config) {
		DataDirectory directory = lock(config.storage());
		try {
			directory.requireId(config);
			return directory;
		}
		catch (RuntimeException ex) {
			directory.close();
			throw ex;
		}
	}

	/**
	 * Creates the data and transaction log directories if they are missing, checks that
	 * both are writable, and locks the data directory.
	 * @param storage the member's directories
	 * @return the locked directory
	 * @throws MemberStartException if the directory is in use or unusable
	 */
	static DataDirectory lock(MemberStorage storage) {
		Path directory = storage.dataDir();
		try {
			Files.createDirectories(directory);
			requireWritable(Files.createDirectories(storage.dataLogDir()));
			requireWritable(directory);
			return lock(directory.toRealPath());
		}
		catch (IOException ex) {
			throw unusableException(directory, ex);
		}
	}

	/**
	 * Verifies that {@code myid} contains the configured id, or writes the file if it is
	 * missing or empty. Does nothing for a standalone member.
	 * @param config the member's configuration
	 * @throws MemberStartException if the directory belongs to another member, or the
	 * file cannot be read or written
	 */
	void requireId(MemberConfig config) {
		if (!config.isDistributed()) {
			return;
		}
		try {
			verifyOrWriteId(this.directory.resolve(ID_FILE), config.id());
		}
		catch (IOException ex) {
			throw unusableException(this.directory, ex);
		}
	}

	private static MemberStartException unusableException(Path directory, IOException cause) {
		return new MemberStartException(Reason.DATA_DIRECTORY_NOT_WRITABLE,
				"The data directory " + directory + " cannot be used (" + cause
						+ "): give the user that runs the member the right to write there, or name another dataDir",
				cause);
	}

	private static void requireWritable(Path directory) {
		if (!Files.isWritable(directory)) {
			throw new MemberStartException(Reason.DATA_DIRECTORY_NOT_WRITABLE, "The directory " + directory
					+ " is not writable for this user: give the user that runs the member the right to write there, or name another one",
					null);
		}
	}

	private static DataDirectory lock(Path directory) throws IOException {
		synchronized (lockedDirectories) {
			if (lockedDirectories.contains(directory)) {
				throw inUseException(directory,
						"by another member in this process (pid " + ProcessHandle.current().pid() + ")");
			}
			FileChannel channel = FileChannel.open(directory.resolve(LOCK_FILE), StandardOpenOption.CREATE,
					StandardOpenOption.READ, StandardOpenOption.WRITE);
			try {
				if (channel.tryLock(LOCKED_BYTE, 1, false) == null) {
					throw inUseException(directory, "by the process with pid " + readHolderPid(channel));
				}
				channel.truncate(0).write(StandardCharsets.UTF_8.encode(ProcessHandle.current().pid() + "\n"), 0);
			}
			catch (IOException | RuntimeException ex) {
				channel.close();
				throw ex;
			}
			lockedDirectories.add(directory);
			return new DataDirectory(directory, channel);
		}
	}

	private static MemberStartException inUseException(Path directory, String holder) {
		return new MemberStartException(Reason.DATA_DIRECTORY_IN_USE, "The data directory " + directory + " is in use "
				+ holder + ": stop that member, or give this one a dataDir of its own", null);
	}

	private static String readHolderPid(FileChannel channel) throws IOException {
		ByteBuffer bytes = ByteBuffer.allocate(32);
		channel.read(bytes, 0);
		return new String(bytes.array(), 0, bytes.position(), StandardCharsets.UTF_8).strip();
	}

	private static void verifyOrWriteId(Path file, int id) throws IOException {
		// A power cut or a full disk may have left an empty file.
		String found = "";
		if (!Files.notExists(file)) {
			found = Files.readString(file).strip();
		}
		if (found.isEmpty()) {
			Files.writeString(file, id + "\n");
		}
		else if (!found.equals(String.valueOf(id))) {
			throw new MemberStartException(Reason.WRONG_ID,
					file + " says " + found + ", but the configuration says that this is member " + id
							+ ": give this member a dataDir of its own"
							+ ", or correct the id (the data there is that of member " + found + ")",
					null);
		}
	}

	/**
	 * Releases the lock on the directory. Subsequent calls have no effect.
	 */
	@Override
	public void close() {
		synchronized (lockedDirectories) {
			if (!this.channel.isOpen()) {
				return;
			}
			lockedDirectories.remove(this.directory);
			try {
				this.channel.close();
			}
			catch (IOException ex) {
				log.warn("Could not release the lock on {}; it will be released when this process exits",
						this.directory, ex);
			}
		}
	}

}
