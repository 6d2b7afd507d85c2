package io.roster.locks.lease;

import java.util.HashMap;
import java.util.Map;

import io.roster.locks.AcquireResult;
import io.roster.locks.lease.LeaseProtocol.Step;
import io.roster.locks.queue.LockNamesSize;
import io.roster.locks.queue.LockQueue;
import io.roster.locks.queue.Queues;
import org.jspecify.annotations.Nullable;

/**
 * How many locks there may be, and how many nodes in each. No principal may use more than
 * three quarters of the locks.
 * <p>
 * This also keeps the lists short that a replica must read when it connects: the names of
 * all locks, and those of the nodes in one lock. A list that is longer than one answer of
 * ZooKeeper ends the connection, each time. Confined to the serial executor.
 */
public final class LockQuota {

	/** The rest of an answer is for what other replicas do at the same time. */
	public static final int MAX_BYTES = Integer.getInteger("jute.maxbuffer", 0xfffff) / 8 * 7;

	/** The name of a node has up to 58 bytes, and four in front. */
	private static final int NODE = 64;

	private final int maxLocks;

	private final int maxOwnLocks;

	private final int maxWaiters;

	/** By lock, the creates on their way. */
	private final Map<String, Creates> underway = new HashMap<>();

	/** The new locks among them. */
	private LockNamesSize added = LockNamesSize.NONE;

	private final Map<String, LockNamesSize> addedBy = new HashMap<>();

	/**
	 * Nothing is on its way yet.
	 * @param maxLocks how many locks may be used or declared at once
	 * @param maxWaiters how many nodes may wait for one lock
	 */
	public LockQuota(int maxLocks, int maxWaiters) {
		this.maxLocks = maxLocks;
		this.maxOwnLocks = maxLocks - maxLocks / 4;
		this.maxWaiters = maxWaiters;
	}

	/**
	 * Whether a new node in a lock would break a limit.
	 * @return the answer to its request; {@code null} if the node may be created
	 */
	@Nullable AcquireResult refusal(Queues queues, String lock, @Nullable String principal) {
		LockQueue queue = queues.find(lock);
		boolean isUsed = queue != null && queue.isUsed();
		if (!isUsed && queues.used() >= this.maxLocks) {
			return new AcquireResult.TooManyLocks(this.maxLocks);
		}
		if (queue != null && queue.waiters() >= this.maxWaiters) {
			return new AcquireResult.QueueFull(this.maxWaiters);
		}
		Creates others = this.underway.get(lock);
		int nodes = ((queue != null) ? queue.line().size() + queue.released().size() : 0)
				+ ((others != null) ? others.count : 0);
		if (nodes >= MAX_BYTES / NODE) {
			return new AcquireResult.QueueFull(MAX_BYTES / NODE);
		}
		if (isUsed || others != null) {
			return null;
		}
		// Another replica may add as many at the same time.
		LockNamesSize all = queues.listed().plus(this.added).plus(this.added);
		if (queue == null && all.plus(lock).bytes() > MAX_BYTES) {
			return new AcquireResult.TooManyLocks(all.count());
		}
		LockNamesSize own = (principal != null) ? queues.share(principal).plus(addedBy(principal)) : LockNamesSize.NONE;
		boolean isOverShare = own.count() >= this.maxOwnLocks || own.plus(lock).bytes() > MAX_BYTES / 4 * 3;
		return isOverShare ? new AcquireResult.TooManyOwnLocks(own.count()) : null;
	}

	private LockNamesSize addedBy(String principal) {
		return this.addedBy.getOrDefault(principal, LockNamesSize.NONE);
	}

	/**
	 * A create is about to be sent.
	 * @param queues the queues
	 * @param step the create
	 */
	public void begin(Queues queues, Step.Create step) {
		for (String lock : step.prefixes().keySet()) {
			LockQueue queue = queues.find(lock);
			Creates creates = this.underway.computeIfAbsent(lock,
					(name) -> new Creates(step.data().principal(), queue == null || !queue.isUsed()));
			if (++creates.count == 1 && creates.isNew) {
				this.added = this.added.plus(lock);
				if (creates.principal != null) {
					this.addedBy.put(creates.principal, addedBy(creates.principal).plus(lock));
				}
			}
		}
	}

	/**
	 * The reply to a create has come.
	 * @param step the create
	 */
	public void end(Step.Create step) {
		for (String lock : step.prefixes().keySet()) {
			Creates creates = this.underway.get(lock);
			if (creates != null && --creates.count == 0) {
				this.underway.remove(lock);
				if (creates.isNew) {
					this.added = this.added.minus(lock);
					if (creates.principal != null) {
						this.addedBy.computeIfPresent(creates.principal,
								(principal, size) -> (size.count() > 1) ? size.minus(lock) : null);
					}
				}
			}
		}
	}

	/** The creates of nodes in one lock. */
	private static final class Creates {

		/** Who has begun. */
		private final @Nullable String principal;

		private final boolean isNew;

		private int count;

		Creates(@Nullable String principal, boolean isNew) {
			this.principal = principal;
			this.isNew = isNew;
		}

	}

}
