package io.roster.locks.store;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

import io.roster.coordination.Mirror;
import io.roster.coordination.Snapshot;
import io.roster.coordination.thread.TaskThread;
import io.roster.coordination.znode.RequestOutcome;
import io.roster.coordination.znode.Reply;
import io.roster.coordination.znode.Znodes;
import org.jspecify.annotations.Nullable;

/**
 * Combines writes into shared transactions, because each transaction costs the ensemble
 * one proposal, one disk sync and one commit, regardless of its content. A write is sent
 * immediately if few others are in flight. Otherwise it is queued for the next batch,
 * which is sent when the outstanding replies have arrived, or after a short delay if they
 * take longer. This class is confined to the serial executor.
 * <p>
 * A large batch indicates that the number of transactions limits the replica, and many of
 * its clients write again as soon as they get their reply. The next batch therefore has a
 * longer delay, to give that reply time to arrive. After the reply, it waits for half as
 * many new writes as were answered. The other clients have acquired a lock and are using
 * it. This second wait lasts at most twice as long as the reply took. Small batches skip
 * these waits, which would only slow down a light load.
 * <p>
 * A {@link WriteBatch} consists of one transaction, directly followed by the writes that
 * must not be part of it. All nodes of a transaction share one czxid, which determines
 * the fencing token, so two creates for the same lock never share a transaction.
 * Consecutive requests share one disk sync, so the whole batch still takes a single round
 * trip.
 * <p>
 * Batching preserves these guarantees:
 * <ul>
 * <li>Each write gets its own reply. If a transaction is definitely rejected, none of its
 * writes has been applied, and each is resent individually. Deletes of expired nodes and
 * idle locks use separate transactions, because all replicas send them and all but one
 * fail.
 * <li>If the connection is lost, every write of the transaction is reported as lost. Its
 * outcome is unknown, and nothing is resent before the mirror has been reloaded.
 * <li>When a reply arrives, the mirror shows the ensemble as it was directly after the
 * transaction, including the transaction's other writes but nothing later.
 * <li>The creates for a lock are sent in arrival order. A later create can overtake an
 * earlier one only if the earlier one is resent after a rejected transaction.
 * </ul>
 */
final class WriteBatcher implements AutoCloseable {

	/**
	 * The total of queued and in-flight writes up to which a write is sent without delay.
	 */
	private static final int MAX_UNBATCHED_WRITES = 4;

	/**
	 * The number of writes in flight at which further writes wait for replies, so that
	 * reads are not delayed for long.
	 */
	private static final int MAX_WRITES_IN_FLIGHT = 250;

	private static final int LARGE_BATCH_THRESHOLD = 16;

	/**
	 * The maximum number of writes to wait for. A larger batch saves little, and the
	 * ensemble is idle while it is collected.
	 */
	private static final int MAX_AWAITED_WRITES = 24;

	private static final long DELAY_NANOS = Duration.ofMillis(3).toNanos();

	private static final long LARGE_BATCH_DELAY_NANOS = Duration.ofMillis(10).toNanos();

	private final Mirror mirror;

	private final Supplier<Znodes> znodes;

	private final Executor executor;

	/**
	 * The timer that sends delayed batches, or {@code null} if batching is disabled.
	 */
	private final @Nullable TaskThread timer;

	private final Deque<NodeWrite> pendingWrites = new ArrayDeque<>();

	private int writesInFlight;

	/**
	 * The number of writes that the next batch waits for, or 0 if it waits for replies.
	 */
	private int awaitedWrites;

	/**
	 * The deadline for sending the next batch, as a {@link System#nanoTime()} value.
	 */
	private long dueAt = System.nanoTime();

	/**
	 * The time at which the timer next checks the deadline, or {@code null} if it is not
	 * set.
	 */
	private @Nullable Long timerAt;

	/**
	 * Creates the batcher for a replica.
	 * @param mirror the mirror, used to check which locks have a znode
	 * @param znodes the supplier of the {@link Znodes} that are synchronized with the
	 * mirror
	 * @param executor the serial executor in which replies are delivered
	 * @param batchWrites whether batching is enabled
	 */
	WriteBatcher(Mirror mirror, Supplier<Znodes> znodes, Executor executor, boolean batchWrites) {
		this.mirror = mirror;
		this.znodes = znodes;
		this.executor = executor;
		this.timer = batchWrites ? new TaskThread("roster-locks-writes") : null;
	}

	/**
	 * Queues a write for the next batch, and sends that batch at once if it is ready. If
	 * batching is disabled, sends the write immediately as its own transaction.
	 */
	void send(NodeWrite write) {
		if (this.timer != null) {
			this.pendingWrites.add(write);
			sendOrSchedule();
		}
		else {
			sendTransaction(this.znodes.get(), List.of(write));
		}
	}

	private void sendOrSchedule() {
		if (!this.pendingWrites.isEmpty() && isBatchReady()) {
			sendBatch();
		}
		if (this.timer == null || this.pendingWrites.isEmpty() || this.writesInFlight >= MAX_WRITES_IN_FLIGHT) {
			return;
		}
		long deadline = this.dueAt;
		boolean needsEarlierTimer = this.timerAt == null || deadline - this.timerAt < 0;
		if (needsEarlierTimer) {
			this.timerAt = deadline;
			this.timer.runAfter(Duration.ofNanos(deadline - System.nanoTime()),
					() -> this.executor.execute(() -> onTimer(deadline)));
		}
	}

	private boolean isBatchReady() {
		if (this.awaitedWrites > 0) {
			return this.pendingWrites.size() >= this.awaitedWrites || System.nanoTime() - this.dueAt >= 0;
		}
		return this.writesInFlight == 0 || this.writesInFlight + this.pendingWrites.size() <= MAX_UNBATCHED_WRITES;
	}

	private void onTimer(long deadline) {
		if (this.timerAt == null || this.timerAt != deadline) {
			return;
		}
		this.timerAt = null;
		// Another batch may have been sent since the timer was set.
		if (System.nanoTime() - this.dueAt >= 0 && !this.pendingWrites.isEmpty()) {
			sendBatch();
		}
		sendOrSchedule();
	}

	private void sendBatch() {
		this.awaitedWrites = 0;
		long delay = (this.pendingWrites.size() > LARGE_BATCH_THRESHOLD) ? LARGE_BATCH_DELAY_NANOS : DELAY_NANOS;
		this.dueAt = System.nanoTime() + delay;
		Snapshot snapshot = this.mirror.snapshot();
		List<List<NodeWrite>> batch = WriteBatch.pack(this.pendingWrites, (lock) -> snapshot.node(lock).isPresent());
		Znodes currentZnodes = this.znodes.get();
		for (List<NodeWrite> writes : batch) {
			sendTransaction(currentZnodes, writes);
		}
	}

	private void sendTransaction(Znodes currentZnodes, List<NodeWrite> writes) {
		this.writesInFlight += writes.size();
		long sentAt = System.nanoTime();
		var _ = currentZnodes.commit(writes.stream().map(NodeWrite::op).toList())
			.thenAccept((reply) -> this.executor.execute(() -> handleReply(reply, writes, sentAt)));
	}

	/**
	 * A batch that is ready is sent before the callbacks run, to keep the ensemble busy.
	 */
	private void handleReply(Reply reply, List<NodeWrite> writes, long sentAt) {
		this.writesInFlight -= writes.size();
		boolean isRejected = !reply.isDone() && reply.outcome() != RequestOutcome.LOST;
		if (writes.size() > 1 && isRejected) {
			Znodes currentZnodes = this.znodes.get();
			for (NodeWrite write : writes) {
				sendTransaction(currentZnodes, List.of(write));
			}
			return;
		}
		if (writes.size() > LARGE_BATCH_THRESHOLD && this.awaitedWrites == 0) {
			long now = System.nanoTime();
			this.awaitedWrites = Math.min(this.pendingWrites.size() + writes.size() / 2, MAX_AWAITED_WRITES);
			this.dueAt = now + Math.min(2 * (now - sentAt), LARGE_BATCH_DELAY_NANOS);
		}
		sendOrSchedule();
		for (int i = 0; i < writes.size(); i++) {
			NodeWrite write = writes.get(i);
			Reply writeReply = replyForWrite(reply, i);
			// Run each callback as a separate task.
			this.executor.execute(() -> write.callback().accept(writeReply));
		}
	}

	private static Reply replyForWrite(Reply reply, int index) {
		if (!reply.isDone()) {
			return reply;
		}
		return Reply.done(List.of(reply.nodes().get(index)));
	}

	/**
	 * Stops the timer, if there is one. Does not send or answer the queued writes, which
	 * are reported as lost because the store closes the mirror as well.
	 */
	@Override
	public void close() {
		if (this.timer != null) {
			this.timer.close();
		}
	}

}
