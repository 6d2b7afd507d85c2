package io.roster.locks.queue;

import java.util.UUID;

import io.roster.locks.LockKind;
import io.roster.locks.LockNames;
import io.roster.locks.Mode;
import org.jspecify.annotations.Nullable;

/**
 * The parsed name of a node in a lock queue.
 * <p>
 * Nodes are ordered by their ten-digit suffix, as in Curator's
 * {@code StandardLockInternalsDriver}. Ties are broken by the full name, because Curator
 * reuses the number of the write node for the read node when it downgrades a lock.
 *
 * @param text the name of the znode
 * @param sequence the sequence number at the end of the name
 * @param kind the kind of lock that uses this name format
 * @param shared whether the name denotes a shared (read) node
 * @param lease the UUID in the name, or {@code null} if the name does not have the format
 * of a lease. Curator's recipes use the same format, so only the data shows whether the
 * node is a lease
 */
public record QueueNodeName(String text, long sequence, LockKind kind, boolean shared,
		@Nullable UUID lease) implements Comparable<QueueNodeName> {

	/**
	 * The number of digits in the sequence number that ZooKeeper appends.
	 */
	private static final int DIGITS = 10;

	private static final String PROTECTED_PREFIX = "_c_";

	private static final int END_OF_LEASE = PROTECTED_PREFIX.length() + 36;

	private static final String MUTEX = "lock-";

	private static final String READ = "__READ__";

	private static final String WRITE = "__WRIT__";

	/**
	 * Parses the name of a znode. The kind is {@code READ_WRITE} if the read or write
	 * marker precedes the sequence number, and {@code MUTEX} for any other name. Returns
	 * {@code null} if the name has no sequence number, and therefore no position in the
	 * queue.
	 */
	public static @Nullable QueueNodeName parse(String text) {
		int end = text.length() - DIGITS;
		if (end < 0) {
			return null;
		}
		long sequence = 0;
		for (int i = end; i < text.length(); i++) {
			int digit = text.charAt(i) - '0';
			if (digit < 0 || digit > 9) {
				return null;
			}
			sequence = sequence * 10 + digit;
		}
		String prefix = text.substring(0, end);
		boolean shared = prefix.endsWith(READ);
		boolean isReadWrite = shared || prefix.endsWith(WRITE);
		LockKind kind = isReadWrite ? LockKind.READ_WRITE : LockKind.MUTEX;
		return new QueueNodeName(text, sequence, kind, shared, parseLeaseId(prefix));
	}

	private static @Nullable UUID parseLeaseId(String prefix) {
		if (!prefix.startsWith(PROTECTED_PREFIX) || prefix.length() <= END_OF_LEASE
				|| prefix.charAt(END_OF_LEASE) != '-') {
			return null;
		}
		String id = prefix.substring(PROTECTED_PREFIX.length(), END_OF_LEASE);
		String marker = prefix.substring(END_OF_LEASE + 1);
		boolean hasKnownMarker = marker.equals(MUTEX) || marker.equals(WRITE) || marker.equals(READ);
		if (!hasKnownMarker || !LockNames.isLease(id)) {
			return null;
		}
		return UUID.fromString(id);
	}

	/**
	 * Builds the name for the node of a lease, without the sequence number that ZooKeeper
	 * appends. The name has Curator's format, and ends with the read or write marker for
	 * a read-write lock, and with the mutex marker for any other kind.
	 */
	public static String prefix(UUID lease, LockKind kind, Mode mode) {
		String marker = MUTEX;
		if (kind == LockKind.READ_WRITE) {
			marker = (mode == Mode.SHARED) ? READ : WRITE;
		}
		return PROTECTED_PREFIX + lease + "-" + marker;
	}

	/**
	 * Returns the lock mode that the name denotes.
	 */
	public Mode mode() {
		return this.shared ? Mode.SHARED : Mode.EXCLUSIVE;
	}

	@Override
	public int compareTo(QueueNodeName other) {
		int bySequence = Long.compare(this.sequence, other.sequence);
		return (bySequence != 0) ? bySequence : this.text.compareTo(other.text);
	}

}
