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
 * ZooKeeper's transaction log, which refuses all writes after the first write error.
 * <p>
 * A write error, such as that of a full disk, leaves a torn record in the file. A member
 * of an ensemble then joins the ensemble again, and by itself would append to the same
 * file. ZooKeeper stops reading a file at a torn record, so the next start would lose all
 * transactions behind it. A member that is started again begins a new file.
 * <p>
 * This class writes nothing itself, and can only keep a member from acknowledging.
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
			throw failed(ex);
		}
	}

	@Override
	public void commit() throws IOException {
		requireIntact();
		try {
			super.commit();
		}
		catch (IOException ex) {
			throw failed(ex);
		}
	}

	@Override
	public void rollLog() throws IOException {
		requireIntact();
		try {
			super.rollLog();
		}
		catch (IOException ex) {
			throw failed(ex);
		}
	}

	/**
	 * Writes a snapshot. ZooKeeper copes without a periodic snapshot. But a member that
	 * cannot store the leader's snapshot would request it again without a pause.
	 */
	@Override
	public File save(DataTree znodes, ConcurrentHashMap<Long, Integer> sessions, boolean isFromLeader)
			throws IOException {
		try {
			return super.save(znodes, sessions, isFromLeader);
		}
		catch (IOException ex) {
			throw isFromLeader ? failed(ex) : ex;
		}
	}

	/**
	 * Closes an intact log. After an error, closing would write the buffer a second time,
	 * behind the torn record. The garbage collector closes such a file.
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

	private IOException failed(IOException error) {
		if (this.failure.compareAndSet(null, error)) {
			this.onWriteError.accept(error);
		}
		return error;
	}

}
