package io.roster.quickstart;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.StandardOpenOption;
import java.util.Optional;

/**
 * An exclusive file lock that a demo holds on its folder for as long as it runs. The
 * demo's processes and the {@code member} commands use the lock to detect a running demo.
 * <p>
 * The lock file must not be opened anywhere else in this process. On POSIX systems,
 * closing any channel of a file releases all of the process's locks on that file.
 */
final class DemoLock implements AutoCloseable {

	private final FileChannel channel;

	private DemoLock(FileChannel channel) {
		this.channel = channel;
	}

	/**
	 * Tries to acquire the lock without waiting.
	 * @return the lock, or empty if another demo or one of its remaining processes holds
	 * it
	 */
	static Optional<DemoLock> tryAcquire(DemoFolder folder) throws IOException {
		FileChannel channel = FileChannel.open(folder.lockFile(), StandardOpenOption.CREATE, StandardOpenOption.READ,
				StandardOpenOption.WRITE);
		if (channel.tryLock() == null) {
			channel.close();
			return Optional.empty();
		}
		return Optional.of(new DemoLock(channel));
	}

	/**
	 * Returns whether a demo is running in the folder, by briefly trying to acquire the
	 * lock. Must not be called from the demo's own process.
	 */
	static boolean isHeld(DemoFolder folder) throws IOException {
		try (DemoLock taken = tryAcquire(folder).orElse(null)) {
			return taken == null;
		}
	}

	/**
	 * Releases the lock, which causes any remaining demo processes to exit.
	 */
	@Override
	public void close() throws IOException {
		this.channel.close();
	}

}
