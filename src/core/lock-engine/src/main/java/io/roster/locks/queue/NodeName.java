package io.roster.locks.queue;

import java.util.UUID;

import io.roster.locks.LockKind;
import io.roster.locks.LockNames;
import io.roster.locks.Mode;
import org.jspecify.annotations.Nullable;

/**
 * The name of a node in a queue. Nodes are ordered by their ten-digit suffix, as
 * Curator's {@code StandardLockInternalsDriver} orders them; the name breaks a tie,
 * because Curator's downgrade makes its read node with its write node's number.
 *
 * @param text the name of the znode
 * @param sequence the number at its end
 * @param kind the kind of lock whose nodes are named so
 * @param shared whether the node shares the lock with its like
 * @param lease the lease whose node would be named so, if its data says that it is one;
 * Curator's recipes make such names too
 */
public record NodeName(String text, long sequence, LockKind kind, boolean shared,
		@Nullable UUID lease) implements Comparable<NodeName> {

	/** How many digits the ensemble puts at the end. */
	private static final int DIGITS = 10;

	private static final String PROTECTED = "_c_";

	private static final int END_OF_LEASE = PROTECTED.length() + 36;

	private static final String MUTEX = "lock-";

	private static final String READ = "__READ__";

	private static final String WRITE = "__WRIT__";

	/**
	 * Reads a name.
	 * @param text the name of a znode
	 * @return the name, or {@code null} if it has no sequence number and so no place in
	 * the order
	 */
	public static @Nullable NodeName parse(String text) {
		int end = text.length() - DIGITS;
		long sequence = 0;
		for (int i = end; i < text.length(); i++) {
			int digit = (i >= 0) ? text.charAt(i) - '0' : -1;
			if (digit < 0 || digit > 9) {
				return null;
			}
			sequence = sequence * 10 + digit;
		}
		String prefix = text.substring(0, end);
		boolean shared = prefix.endsWith(READ);
		LockKind kind = (shared || prefix.endsWith(WRITE)) ? LockKind.READ_WRITE : LockKind.MUTEX;
		return new NodeName(text, sequence, kind, shared, lease(prefix));
	}

	private static @Nullable UUID lease(String prefix) {
		if (!prefix.startsWith(PROTECTED) || prefix.length() <= END_OF_LEASE || prefix.charAt(END_OF_LEASE) != '-') {
			return null;
		}
		String id = prefix.substring(PROTECTED.length(), END_OF_LEASE);
		String side = prefix.substring(END_OF_LEASE + 1);
		boolean isMade = side.equals(MUTEX) || side.equals(WRITE) || side.equals(READ);
		return (isMade && LockNames.isLease(id)) ? UUID.fromString(id) : null;
	}

	/**
	 * The name of a lease's node up to the number that the ensemble adds.
	 * @param lease the id of the lease
	 * @param kind what the lock is
	 * @param mode how it is wanted
	 * @return the prefix
	 */
	public static String prefix(UUID lease, LockKind kind, Mode mode) {
		String side = (mode == Mode.SHARED) ? READ : WRITE;
		return PROTECTED + lease + "-" + ((kind == LockKind.READ_WRITE) ? side : MUTEX);
	}

	/**
	 * How the name says that the lock is wanted.
	 * @return the mode
	 */
	public Mode mode() {
		return this.shared ? Mode.SHARED : Mode.EXCLUSIVE;
	}

	@Override
	public int compareTo(NodeName other) {
		int bySequence = Long.compare(this.sequence, other.sequence);
		return (bySequence != 0) ? bySequence : this.text.compareTo(other.text);
	}

}
