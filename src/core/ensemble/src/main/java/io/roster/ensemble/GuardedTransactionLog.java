package io.roster.ensemble;

import java.io.File;
import java.io.IOException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

import org.apache.zookeeper.server.DataTree;
import org.apache.zookeeper.server.Request;
import org.apache.zookeeper.server.persistence.FileTxnSnapLog;
import org.jspecify.annotations.Nullable;

/**
 * A ZooKeeper transaction log that rejects all writes to the log after the first write
 * error. Snapshots can still be saved.
 * <p>
 * A write error, for example on a full disk, leaves a partial record in the file. A
 * member of an ensemble would normally rejoin and append to the same file. ZooKeeper
 * stops reading a file at a partial record, so the next start would lose all later
 * transactions. A restarted member begins a new file instead.
 * <p>
 * This class writes nothing itself. It can only prevent a member from acknowledging
 * transactions.
 */
final class GuardedTransactionLog extends FileTxnSnapLog {

	private final AtomicReference<@Nullable IOException> failure = new AtomicReference<>();

	private final Consumer<IOException> onWriteError;

	/**
	 * Opens the log.
	 * @param onWriteError called once, on the thread of ZooKeeper whose write has failed
	 */
	GuardedTransactionLog(File logDir, File snapshotDir, Consumer<IOException> onWriteError) throws IOException {
		super(logDir, snapshotDir);
		this.onWriteError = onWriteError;
	}

	@Override
	public boolean append(Request request) throws IOException {
		requireIntact();
		try {
			return super.append(request);
		}
		catch (IOException ex) {
			throw recordFailure(ex);
		}
	}

	@Override
	public void commit() throws IOException {
		requireIntact();
		try {
			super.commit();
		}
		catch (IOException ex) {
			throw recordFailure(ex);
		}
	}

	@Override
	public void rollLog() throws IOException {
		requireIntact();
		try {
			super.rollLog();
		}
		catch (IOException ex) {
			throw recordFailure(ex);
		}
	}

	/**
	 * Writes a snapshot, even after an earlier write error. A failure is always rethrown,
	 * but counts as a fatal write error only if the snapshot comes from the leader,
	 * because the member would request that snapshot again in a tight loop. ZooKeeper
	 * tolerates the failure of a periodic snapshot.
	 */
	@Override
	public File save(DataTree znodes, ConcurrentHashMap<Long, Integer> sessions, boolean isFromLeader)
			throws IOException {
		try {
			return super.save(znodes, sessions, isFromLeader);
		}
		catch (IOException ex) {
			if (isFromLeader) {
				throw recordFailure(ex);
			}
			throw ex;
		}
	}

	/**
	 * Closes the log unless a write has failed. After an error, closing would write the
	 * buffer a second time, following the partial record, so the file is left for the
	 * garbage collector to close.
	 */
	@Override
	public void close() throws IOException {
		if (this.failure.get() == null) {
			super.close();
		}
	}

	private void requireIntact() throws IOException {
		IOException earlier = this.failure.get();
		if (earlier != null) {
			throw new IOException("The transaction log is closed after a write error: " + earlier.getMessage());
		}
	}

	private IOException recordFailure(IOException error) {
		if (this.failure.compareAndSet(null, error)) {
			this.onWriteError.accept(error);
		}
		return error;
	}

}
