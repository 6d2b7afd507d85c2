package io.roster.coordination.connection;

import java.lang.reflect.Field;

import org.apache.zookeeper.ClientCnxn;
import org.apache.zookeeper.ZooKeeper;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Notices changes of leader by the zxids that pass by, and logs each of them once for all
 * mirrors of a process.
 * <p>
 * ZooKeeper tells its clients of no election. A client sees the zxid of each event, the
 * zxids in each stat, and the zxid at which its server stood with each answer. The high
 * 32 bits of a zxid are the epoch of the leader that gave it (ZooKeeper's
 * {@code ZxidUtils}). ZooKeeper's client keeps the zxid of the last answer in its
 * {@link ClientCnxn}, which a handle shows only to subclasses. Applications bring their
 * own handles, so this class reads the field. If that fails, the events remain. This
 * cannot affect safety: the field is only read, and the value only numbers log lines,
 * meters and the revisions of an application's own znodes. No lock depends on it.
 * <p>
 * An election is no transaction: a new epoch shows with its first transaction that the
 * server of this connection has, or at once where that server leads. Mirrors that hear
 * nothing look once a heartbeat. So an election may be noticed late, and two elections
 * that nothing was written between are noticed as one.
 */
public final class Elections {

	private static final Logger logger = LoggerFactory.getLogger(ConnectionLog.LOGGER_NAME);

	private static final long NONE = -1;

	/** Written under the lock, read by anybody. */
	private volatile long epoch = NONE;

	private volatile long count;

	private long rebuiltSession;

	public long epoch() {
		return this.epoch;
	}

	public long count() {
		return this.count;
	}

	/** Takes the zxid of an event or a stat. */
	public void saw(long zxid) {
		if (zxid > 0 && epochOf(zxid) > this.epoch) {
			sawGreater(epochOf(zxid));
		}
	}

	/** Takes the zxid at which the server stood when it answered last. */
	public void answered(ZooKeeper handle) {
		saw(lastZxid(handle));
	}

	private synchronized void sawGreater(long seen) {
		long before = this.epoch;
		this.epoch = Math.max(before, seen);
		if (seen > before && before != NONE) {
			this.count++;
			logger.info("A new leader was elected: epoch {} (was {})", seen, before);
		}
	}

	/**
	 * The ensemble stands lower than before, after a sync. Each mirror finds that for
	 * itself; it is logged once for each session, as a server refuses a session that has
	 * seen more than it has.
	 */
	public synchronized void rebuilt(ZooKeeper handle, long newest, long before) {
		if (this.rebuiltSession != handle.getSessionId()) {
			this.rebuiltSession = handle.getSessionId();
			this.epoch = epochOf(Math.max(newest, lastZxid(handle)));
			logger.warn("The ensemble stands at zxid 0x{}, and stood at 0x{} before: it lost its data or was restored",
					Long.toHexString(newest), Long.toHexString(before));
		}
	}

	public static long lastZxid(ZooKeeper handle) {
		try {
			Field connection = ZooKeeper.class.getDeclaredField("cnxn");
			connection.setAccessible(true);
			return ((ClientCnxn) connection.get(handle)).getLastZxid();
		}
		catch (ReflectiveOperationException | RuntimeException | LinkageError ex) {
			logger.debug("This version of ZooKeeper's client does not show the zxid of its last answer", ex);
			return 0;
		}
	}

	private static long epochOf(long zxid) {
		return zxid >>> Integer.SIZE;
	}

}
