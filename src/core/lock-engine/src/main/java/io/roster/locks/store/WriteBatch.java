package io.roster.locks.store;

import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * A group of transactions that are sent back to back, without waiting for replies.
 */
final class WriteBatch {

	/**
	 * The maximum size of a shared transaction, far below ZooKeeper's
	 * {@code jute.maxbuffer}.
	 */
	static final int MAX_BYTES = 64 * 1024;

	static final int MAX_WRITES = 250;

	/**
	 * The maximum number of transactions per batch. Remaining writes go into the next
	 * batch.
	 */
	static final int MAX_TRANSACTIONS = 100;

	private final List<Transaction> common = new ArrayList<>();

	private final List<List<NodeWrite>> alone = new ArrayList<>();

	/**
	 * Map from a lock path to the index of the first transaction that may contain the
	 * lock's next create.
	 */
	private final Map<String, Integer> creates = new HashMap<>();

	private WriteBatch() {
	}

	/**
	 * Packs writes into transactions, placing each write in the first transaction that
	 * can accept it. A create for an unknown lock gets its own transaction, because it
	 * fails if the lock has no znode yet, which would abort the other writes.
	 * @param collected the pending writes in arrival order. Packed writes are removed
	 * @param known tests whether the znode of a lock is known to exist
	 * @return at least one transaction, in sending order
	 */
	static List<List<NodeWrite>> of(Deque<NodeWrite> collected, Predicate<String> known) {
		WriteBatch batch = new WriteBatch();
		while (!collected.isEmpty() && batch.add(collected.peek(), known)) {
			collected.remove();
		}
		return batch.transactions();
	}

	/**
	 * Adds a write to the first suitable transaction, starting a new transaction if
	 * necessary. A create always goes into a later transaction than the previous create
	 * for the same lock.
	 * @return {@code false} if the batch is full and the write was not added
	 */
	private boolean add(NodeWrite write, Predicate<String> known) {
		boolean full = this.common.size() + this.alone.size() >= MAX_TRANSACTIONS;
		String lock = write.createsIn();
		if (lock != null && !known.test(lock)) {
			if (full) {
				return false;
			}
			this.alone.add(List.of(write));
			return true;
		}
		int place = (lock != null) ? this.creates.getOrDefault(lock, 0) : 0;
		while (place < this.common.size() && !this.common.get(place).hasRoomFor(write)) {
			place++;
		}
		if (place == this.common.size()) {
			if (full) {
				return false;
			}
			this.common.add(new Transaction());
		}
		this.common.get(place).add(write);
		if (lock != null) {
			this.creates.put(lock, place + 1);
		}
		return true;
	}

	/**
	 * Returns the shared transactions, followed by the writes that are sent alone.
	 */
	private List<List<NodeWrite>> transactions() {
		List<List<NodeWrite>> all = new ArrayList<>(this.common.size() + this.alone.size());
		for (Transaction transaction : this.common) {
			all.add(transaction.writes);
		}
		all.addAll(this.alone);
		return all;
	}

	private static final class Transaction {

		private final List<NodeWrite> writes = new ArrayList<>();

		private int bytes;

		/**
		 * Returns whether this transaction is empty, or can accept the write within its
		 * limits. Raced writes often fail, so they are never mixed with other writes.
		 */
		boolean hasRoomFor(NodeWrite write) {
			if (this.writes.isEmpty()) {
				return true;
			}
			if (this.writes.size() >= MAX_WRITES || this.bytes + write.bytes() > MAX_BYTES) {
				return false;
			}
			boolean hasRacedWrites = this.writes.get(0).isRaced();
			if (write.isRaced()) {
				return hasRacedWrites;
			}
			return !hasRacedWrites;
		}

		void add(NodeWrite write) {
			this.writes.add(write);
			this.bytes += write.bytes();
		}

	}

}
