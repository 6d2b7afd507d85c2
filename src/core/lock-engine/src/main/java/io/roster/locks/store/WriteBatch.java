package io.roster.locks.store;

import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * The transactions that are sent behind each other without waiting for an answer.
 */
final class WriteBatch {

	/** A common transaction ends here, far below ZooKeeper's {@code jute.maxbuffer}. */
	static final int MAX_BYTES = 64 * 1024;

	static final int MAX_WRITES = 250;

	/** The rest goes with the next batch. */
	static final int MAX_TRANSACTIONS = 100;

	private final List<Transaction> common = new ArrayList<>();

	private final List<List<NodeWrite>> alone = new ArrayList<>();

	/** By the path of a lock, the first transaction that may have its next create. */
	private final Map<String, Integer> creates = new HashMap<>();

	private WriteBatch() {
	}

	/**
	 * Packs writes, each into the first transaction in which it may be. A create of a
	 * lock that is not known goes alone: where that has no znode yet it is refused, and
	 * would take the others with it.
	 * @param collected in the order in which they came; those that are packed are taken
	 * out
	 * @param known whether the znode of a lock is known to be there
	 * @return the transactions in the order in which they are to be sent, one at least
	 */
	static List<List<NodeWrite>> of(Deque<NodeWrite> collected, Predicate<String> known) {
		WriteBatch batch = new WriteBatch();
		while (!collected.isEmpty() && batch.add(collected.peek(), known)) {
			collected.remove();
		}
		return batch.transactions();
	}

	private boolean add(NodeWrite write, Predicate<String> known) {
		boolean full = this.common.size() + this.alone.size() >= MAX_TRANSACTIONS;
		String lock = write.createsIn();
		if (lock != null && !known.test(lock)) {
			return !full && this.alone.add(List.of(write));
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

	private List<List<NodeWrite>> transactions() {
		List<List<NodeWrite>> all = new ArrayList<>(this.common.size() + this.alone.size());
		this.common.forEach((transaction) -> all.add(transaction.writes));
		all.addAll(this.alone);
		return all;
	}

	private static final class Transaction {

		private final List<NodeWrite> writes = new ArrayList<>();

		private int bytes;

		/** What often fails has transactions of its own. */
		boolean hasRoomFor(NodeWrite write) {
			return this.writes.isEmpty() || (this.writes.get(0).isRaced() == write.isRaced()
					&& this.writes.size() < MAX_WRITES && this.bytes + write.bytes() <= MAX_BYTES);
		}

		void add(NodeWrite write) {
			this.writes.add(write);
			this.bytes += write.bytes();
		}

	}

}
