package io.roster.locks.queue;

import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;

import io.roster.locks.InvalidLockRequestException;
import org.jspecify.annotations.Nullable;

/**
 * Fencing tokens: epoch x 2^48 + base + czxid of the node. They grow from each exclusive
 * holder to the next, also when the lock's znode was removed and made again, because
 * every node is created by a later transaction. The upper half of a zxid counts
 * elections, so that 65,536 of them reach 2^48; then tokens would run into those of the
 * next epoch.
 *
 * @param epoch the part that an operator raises when the ensemble was rebuilt
 * @param bases the last one is added to each token. There is one for each restore of a
 * backup of another ensemble, because the transactions of this one began at 1 again: the
 * seconds from 2026 to the restore x 2^32. It is greater than all tokens before, as long
 * as there are fewer elections than seconds
 */
public record FencingTokens(int epoch, SortedSet<Long> bases) {

	/**
	 * The name of a znode beside those of the locks, with the number of seconds. The name
	 * of a lock has no space at an end, so this is none. What is in a name is known as
	 * soon as the znode is, and with it before all later transactions.
	 */
	private static final Pattern BASE = Pattern.compile(" fencing-base-\\d{1,10}");

	private static final int ELECTION_BITS = 32;

	private static final int CZXID_BITS = 48;

	private static final long LIMIT = 1L << CZXID_BITS;

	private static final int MAX_EPOCH = Short.MAX_VALUE;

	/**
	 * Checks the epoch.
	 */
	public FencingTokens {
		checkEpoch(epoch);
	}

	/**
	 * Those of an ensemble into which nobody has restored anything.
	 * @param epoch the part that an operator raises
	 */
	public FencingTokens(int epoch) {
		this(epoch, new TreeSet<>(Set.of(0L)));
	}

	/**
	 * Whether a znode beside those of the locks is none.
	 * @param name its name
	 * @return whether it raises the tokens
	 */
	public static boolean isBase(String name) {
		return BASE.matcher(name).matches();
	}

	/**
	 * Takes a znode that {@linkplain #isBase raises} the tokens.
	 * @param name its name
	 * @return greater tokens, or these if others have raised them more
	 */
	public FencingTokens raisedBy(String name) {
		SortedSet<Long> all = new TreeSet<>(this.bases);
		all.add(Long.parseLong(name.substring(name.lastIndexOf('-') + 1)) << ELECTION_BITS);
		return new FencingTokens(this.epoch, all);
	}

	/**
	 * Checks an epoch.
	 * @param epoch a number
	 * @throws IllegalArgumentException if it is not from 0 to 32,767
	 */
	public static void checkEpoch(int epoch) {
		if (epoch < 0 || epoch > MAX_EPOCH) {
			throw new IllegalArgumentException(
					"the fencing epoch is a number from 0 to " + MAX_EPOCH + ", this one is " + epoch);
		}
	}

	/**
	 * Whether a token was given to the holder in a node, in this epoch or an earlier one,
	 * before a restore or after it.
	 * @param token the token
	 * @param czxid the transaction that created the node
	 * @return whether it was
	 */
	public boolean isOf(long token, long czxid) {
		return this.bases.stream().anyMatch((base) -> ((token - base) & (LIMIT - 1)) == czxid);
	}

	/**
	 * Whether tokens can be made at a transaction.
	 * @param zxid the transaction
	 * @return {@code false} from 2^48 on
	 */
	public static boolean reaches(long zxid) {
		return zxid < LIMIT;
	}

	/**
	 * The token of a holder.
	 * @param czxid the transaction that created its node
	 * @return the token
	 */
	public long of(long czxid) {
		if (czxid < 0 || !reaches(czxid)) {
			throw new IllegalStateException(
					"no fencing token can be made of czxid " + czxid + ", it is not below 2^48");
		}
		try {
			return Math.addExact(((long) this.epoch << CZXID_BITS) + czxid, this.bases.last());
		}
		catch (ArithmeticException ex) {
			throw new IllegalStateException("no fencing token can be made: the fencing epoch " + this.epoch
					+ " is too great for an ensemble into which a backup was restored", ex);
		}
	}

	/**
	 * The token of a holder in decimal.
	 * @param czxid the transaction that created its node
	 * @return the token
	 */
	public String text(long czxid) {
		return Long.toString(of(czxid));
	}

	/**
	 * Reads a token.
	 * @param token a decimal number, or {@code null}
	 * @return the number, or {@code null}
	 * @throws InvalidLockRequestException if it is none
	 */
	public static @Nullable Long parse(@Nullable String token) {
		if (token == null) {
			return null;
		}
		try {
			long value = Long.parseLong(token);
			if (value >= 0) {
				return value;
			}
		}
		catch (NumberFormatException ex) {
			// told below
		}
		throw new InvalidLockRequestException("fencingToken",
				"a fencing token is a decimal string of a 64-bit number, this one is '" + token + "'");
	}

}
