package io.roster.locks.queue;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

import io.roster.locks.InvalidLockRequestException;
import org.jspecify.annotations.Nullable;

/**
 * Fencing tokens: the czxid of a node, plus the floor at the time of the grant. They grow
 * from each exclusive holder to the next, also when the lock's znode was removed and made
 * again, because every node is created by a later transaction.
 *
 * @param floor the floor now
 * @param bases the bases of all floors so far
 * @param kept the tokens of the leases that were held when the floor rose. A replica that
 * starts later does not know them, and returns the token that a holder shows
 */
public record FencingTokens(FencingFloor floor, Set<Long> bases, Map<UUID, Long> kept) {

	/** What one fencing epoch adds to a token. */
	private static final long EPOCH = FencingFloor.ELECTIONS << FencingFloor.ELECTION_BITS;

	/**
	 * The tokens of an ensemble that stores no floor.
	 * @param epoch the configured epoch
	 */
	public FencingTokens(int epoch) {
		this(new FencingFloor(epoch, 0), Set.of(0L), Map.of());
	}

	/**
	 * Takes a znode of the floor.
	 * @param name its path below the root of the locks
	 * @param queues the queues before the znode was known. Their holders keep their
	 * tokens, and their waiters get higher ones
	 * @return the tokens from now on
	 */
	public FencingTokens with(String name, Queues queues) {
		Set<Long> all = new HashSet<>(this.bases);
		all.add(FencingFloor.NONE.with(name).base());
		FencingFloor next = this.floor.with(name);
		return new FencingTokens(next, all, next.equals(this.floor) ? this.kept : ofHolders(queues));
	}

	private Map<UUID, Long> ofHolders(Queues queues) {
		Map<UUID, Long> tokens = new HashMap<>();
		for (LockQueue queue : queues.locks().values()) {
			for (QueueNode node : queue.holding()) {
				UUID lease = node.name().lease();
				if (lease != null && canMake(node.czxid())) {
					tokens.put(lease, of(node));
				}
			}
		}
		// A lease of several locks is held only if all its nodes are.
		queues.locks()
			.values()
			.forEach((queue) -> queue.waiting().forEach((node) -> tokens.remove(node.name().lease())));
		return tokens;
	}

	/**
	 * Whether a token was given to the holder in a node, with this floor or an earlier
	 * one.
	 * @param token the token
	 * @param czxid the transaction that created the node
	 * @return whether it was
	 */
	public boolean isOf(long token, long czxid) {
		return this.bases.stream()
			.anyMatch((base) -> (token - (base << FencingFloor.ELECTION_BITS) - czxid) % EPOCH == 0);
	}

	private boolean canMake(long czxid) {
		return czxid >= 0 && this.floor.height() <= (Long.MAX_VALUE - czxid) >>> FencingFloor.ELECTION_BITS;
	}

	/**
	 * The token of a holder.
	 * @param node its node
	 * @return the token
	 */
	public long of(QueueNode node) {
		UUID lease = node.name().lease();
		Long token = (lease != null) ? this.kept.get(lease) : null;
		return (token != null && isOf(token, node.czxid())) ? token : of(node.czxid());
	}

	/**
	 * The token of a node that is granted now.
	 * @param czxid the transaction that created the node
	 * @return the token
	 */
	public long of(long czxid) {
		if (!canMake(czxid)) {
			throw new IllegalStateException("no fencing token can be made of czxid " + czxid
					+ " with the fencing epoch " + this.floor.epoch() + ": a token is below 2^63");
		}
		return (this.floor.height() << FencingFloor.ELECTION_BITS) + czxid;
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
