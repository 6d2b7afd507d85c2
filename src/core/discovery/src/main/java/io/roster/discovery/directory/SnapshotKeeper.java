package io.roster.discovery.directory;

import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;

import io.roster.coordination.thread.TaskThread;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes changed instance lists to the snapshot file, at most once every few seconds.
 * Writes run on a dedicated thread, so a hanging or full disk does not affect the
 * directory. Consecutive failures are only logged once.
 */
final class SnapshotKeeper implements AutoCloseable {

	private static final Logger log = LoggerFactory.getLogger(SnapshotKeeper.class);

	private static final Duration WRITE_INTERVAL = Duration.ofSeconds(5);

	private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(2);

	private final SnapshotFile file;

	private final LongSupplier ticker;

	private final Clock clock;

	private final TaskThread thread = new TaskThread("roster-snapshot");

	private final AtomicBoolean writing = new AtomicBoolean();

	private final AtomicBoolean failing = new AtomicBoolean();

	/**
	 * The latest index. Set by the directory's thread, and finally by the thread that
	 * closes the directory.
	 */
	private volatile @Nullable ServiceIndex latestIndex;

	private volatile @Nullable Long writtenRevision;

	/** The earliest time of the next write, on the ticker. */
	private volatile long dueAt;

	private volatile Instant lastContactAt = Instant.EPOCH;

	/**
	 * Creates a keeper and starts its thread. The first write is due immediately.
	 */
	SnapshotKeeper(SnapshotFile file, LongSupplier ticker, Clock clock) {
		this.file = file;
		this.ticker = ticker;
		this.clock = clock;
		this.dueAt = ticker.getAsLong();
	}

	/**
	 * Reads the file. Called once, before the first write.
	 * @return the content, or {@code null} if the file is missing or unusable; the latter
	 * is logged
	 */
	SnapshotFile.@Nullable Content read() {
		try {
			return this.file.read();
		}
		catch (IOException ex) {
			log.warn("the snapshot {} is ignored: {}", this.file.path(), ex.toString());
			return null;
		}
	}

	/**
	 * Records the latest index and the time of the last contact. Starts a background
	 * write if the index has changed, the write interval has elapsed and no write is in
	 * progress.
	 * @param index the current instance lists
	 * @param age the time since the last contact with the ensemble
	 */
	void saveIfDue(ServiceIndex index, Duration age) {
		this.latestIndex = index;
		this.lastContactAt = this.clock.instant().minus(age);
		boolean due = this.ticker.getAsLong() - this.dueAt >= 0;
		if (due && hasUnsavedChanges(index) && this.writing.compareAndSet(false, true)) {
			this.thread.execute(this::write);
		}
	}

	private boolean hasUnsavedChanges(ServiceIndex index) {
		Long savedRevision = this.writtenRevision;
		return savedRevision == null || savedRevision != index.revision();
	}

	private void write() {
		ServiceIndex index = this.latestIndex;
		try {
			if (index != null && hasUnsavedChanges(index)) {
				this.dueAt = this.ticker.getAsLong() + WRITE_INTERVAL.toNanos();
				this.file.write(index, this.lastContactAt);
				this.writtenRevision = index.revision();
				if (this.failing.getAndSet(false)) {
					log.info("the snapshot {} is written again", this.file.path());
				}
			}
		}
		catch (IOException | RuntimeException ex) {
			if (!this.failing.getAndSet(true)) {
				log.warn("the snapshot {} cannot be written, so a restart while ZooKeeper is unreachable "
						+ "will begin with an older snapshot or none", this.file.path(), ex);
			}
		}
		finally {
			this.writing.set(false);
		}
	}

	/**
	 * Writes any unsaved changes and stops the thread. Waits for up to two seconds, and
	 * logs a warning if that is not enough.
	 */
	@Override
	public void close() {
		this.thread.execute(this::write);
		if (!this.thread.finish(CLOSE_TIMEOUT)) {
			log.warn("the snapshot {} was not written in {}", this.file.path(), CLOSE_TIMEOUT);
		}
	}

}
