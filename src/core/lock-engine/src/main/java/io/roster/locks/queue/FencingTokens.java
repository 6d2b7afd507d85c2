package io.roster.locks.queue;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.ToLongFunction;

import io.roster.locks.InvalidLockRequestException;
import org.jspecify.annotations.Nullable;

/**
 * Fencing tokens: the czxid of a node, plus the floor at the time of the grant. They grow
 * from each exclusive holder to the next, also when the lock's znode was removed and made
 * again, because every node is created by a later transaction.
 *
 * @param floor the floor now
 * @param history the znodes of the floor that the ensemble stores
 * @param kept the tokens of the leases that were held when the floor rose. If a replica
 * does not know such a token, it reports a higher one, which is still below the token of
 * the next holder. A holder that shows its token always gets that token back
 */
public record FencingTokens(FencingFloor floor, FloorHistory history, Map<UUID, Long> kept) {

	/** The amount that one step of the base adds to a token. */
	private static final long STEP = 1L << FencingFloor.ELECTION_BITS;

	/**
	 * The tokens of an ensemble that stores no floor.
	 * @param epoch the configured epoch
	 */
	public FencingTokens(int epoch) {
		this(new FencingFloor(epoch, 0), FloorHistory.NONE, Map.of());
	}

	/**
	 * Takes a change of the floor's znodes. The floor does not fall.
	 * @param stored the znodes now
	 * @param queues the queues before the change. Their holders keep their tokens, and
	 * their waiters get higher ones
	 * @return the tokens from now on
	 */
	public FencingTokens with(FloorHistory stored, Queues queues) {
		FencingFloor next = this.floor.atLeast(stored.highest());
		return new FencingTokens(next, stored, next.equals(this.floor) ? this.kept : ofHolders(queues, this::of));
	}

	/**
	 * Adds the tokens of holders whose grant this replica has not seen. A holder has held
	 * its lock at least since the last change of the queue, so it gets the base of that
	 * transaction. No earlier holder can have had a higher base.
	 * @param queues the queues
	 * @param changedAt the last transaction that changed a lock or its queue, for the
	 * locks where that is known
	 * @return the tokens from now on
	 */
	public FencingTokens withHolders(Queues queues, Map<String, Long> changedAt) {
		if (!this.floor.equals(this.history.highest())) {
			// Earlier holders may have got a floor that is not stored.
			return this;
		}
		return new FencingTokens(this.floor, this.history, ofHolders(queues, (node) -> {
			Long base = this.history.baseAt(changedAt.getOrDefault(node.lock(), -1L));
			if (base == null || keptOf(node) != null) {
				return of(node);
			}
			return new FencingFloor(this.floor.epoch(), base).height() * STEP + node.czxid();
		}));
	}

	/**
	 * Returns the tokens of all leases that are held. A lease of several locks is held
	 * only if it holds each of them, and has the greatest token of its nodes. A repeated
	 * acquire may have created a second node in a queue. Only the oldest node counts.
	 */
	private Map<UUID, Long> ofHolders(Queues queues, ToLongFunction<QueueNode> token) {
		Map<UUID, Long> tokens = new HashMap<>();
		Set<UUID> waiters = new HashSet<>();
		for (LockQueue queue : queues.locks().values()) {
			Set<UUID> seen = new HashSet<>();
			for (QueueNode node : queue.line().values()) {
				UUID lease = node.name().lease();
				if (lease == null || !seen.add(lease)) {
					continue;
				}
				if (!queue.holds(node.name())) {
					waiters.add(lease);
				}
				else if (canMake(node.czxid())) {
					tokens.merge(lease, token.applyAsLong(node), Math::max);
				}
			}
		}
		tokens.keySet().removeAll(waiters);
		return tokens;
	}

	/**
	 * Whether a token can have been given to the holder in a node. The token's floor need
	 * not be stored any more. But it is not below the floor at the node's creation, which
	 * excludes the tokens of older nodes whose czxid has the same lower half.
	 * @param token the token
	 * @param czxid the transaction that created the node
	 * @return whether it can
	 */
	public boolean isOf(long token, long czxid) {
		if (token < czxid || (token - czxid) % STEP != 0) {
			return false;
		}
		long height = (token - czxid) / STEP;
		// 0.1.0-preview adds its epoch, and no base.
		return height % FencingFloor.ELECTIONS == 0 || height >= this.history.atLeastAt(czxid).height();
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
		Long token = keptOf(node);
		return (token != null) ? token : of(node.czxid());
	}

	private @Nullable Long keptOf(QueueNode node) {
		UUID lease = node.name().lease();
		Long token = (lease != null) ? this.kept.get(lease) : null;
		return (token != null && isOf(token, node.czxid())) ? token : null;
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
