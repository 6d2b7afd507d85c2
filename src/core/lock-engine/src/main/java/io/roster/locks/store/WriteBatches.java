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
import io.roster.coordination.znode.Outcome;
import io.roster.coordination.znode.Reply;
import io.roster.coordination.znode.Znodes;
import org.jspecify.annotations.Nullable;

/**
 * Sends writes together: the ensemble's cost is one proposal, one sync and one commit for
 * each transaction, whatever is in it. A write goes at once if few others are on their
 * way. Otherwise it is collected, and goes with the next batch: when the ensemble has
 * answered the others, or after a short pause if that takes longer. Confined to the
 * serial executor.
 * <p>
 * After a large batch, transactions are what limits the replica, and many who are
 * answered write again at once. So the next batch waits longer for the answer, and then
 * for half of these writers: the others have got a lock, and use it. It waits for them at
 * most twice as long as the answer has taken. Smaller loads would be slowed by all that.
 * <p>
 * A {@link WriteBatch} is one transaction and what must not be in it, right behind it:
 * all nodes of a transaction share one czxid, which is the fencing token, so two creates
 * of one lock never travel in the same one. Requests behind each other cost one sync
 * together, so even they wait for one round trip and not for one each.
 * <p>
 * What this does not change:
 * <ul>
 * <li>Each write has its own answer. A transaction is all or nothing: one that is refused
 * for certain is taken apart, and each of its writes is sent again alone. None of them
 * was done before. The deletes of expired nodes and idle locks have transactions of their
 * own, because all replicas send them, and all but one fail.
 * <li>Where the connection is lost, each write of the transaction is lost: nobody knows
 * if it was done, and nothing is sent again before the mirror has been read.
 * <li>When the answer comes, the mirror shows the ensemble as it was right after the
 * transaction. The other writes of the transaction are shown too, and nothing later.
 * <li>The order: the creates of a lock are sent in the order in which they came. Only if
 * a transaction was taken apart, a later create may be done before one that is sent
 * again.
 * </ul>
 */
final class WriteBatches implements AutoCloseable {

	private static final int FEW = 4;

	/** Further ones wait for answers, so that reads do not have to wait for long. */
	private static final int TOO_MANY = 250;

	/** A batch with more writes is large. */
	private static final int LARGE = 16;

	/** A larger batch saves little, and the ensemble is idle while it is collected. */
	private static final int ENOUGH = 24;

	private static final long PAUSE = Duration.ofMillis(3).toNanos();

	private static final long PAUSE_AFTER_LARGE = Duration.ofMillis(10).toNanos();

	private final Mirror mirror;

	private final Supplier<Znodes> znodes;

	private final Executor executor;

	/** Ends pauses. {@code null} if no writes share a transaction. */
	private final @Nullable TaskThread timer;

	private final Deque<NodeWrite> collected = new ArrayDeque<>();

	/** How many writes have no answer yet. */
	private int onTheirWay;

	/** How many writes the next batch waits for; 0 if it waits for answers. */
	private int awaited;

	/** When the next batch goes at the latest. */
	private long dueAt = System.nanoTime();

	/** When the timer looks at that next; {@code null} if it is not set. */
	private @Nullable Long timerAt;

	/**
	 * For one replica.
	 * @param mirror knows which locks have a znode
	 * @param znodes gives the znodes that the mirror is in step with
	 * @param executor takes the answers
	 * @param together whether writes share transactions at all
	 */
	WriteBatches(Mirror mirror, Supplier<Znodes> znodes, Executor executor, boolean together) {
		this.mirror = mirror;
		this.znodes = znodes;
		this.executor = executor;
		this.timer = together ? new TaskThread("roster-locks-writes") : null;
	}

	/** Sends a write now or soon. */
	void send(NodeWrite write) {
		if (this.timer != null) {
			this.collected.add(write);
			sendCollected();
		}
		else {
			send(this.znodes.get(), List.of(write));
		}
	}

	private void sendCollected() {
		if (!this.collected.isEmpty() && isComplete()) {
			sendBatch();
		}
		long at = this.dueAt;
		if (this.timer != null && !this.collected.isEmpty() && this.onTheirWay < TOO_MANY
				&& (this.timerAt == null || at - this.timerAt < 0)) {
			this.timerAt = at;
			this.timer.runAfter(Duration.ofNanos(at - System.nanoTime()),
					() -> this.executor.execute(() -> endPause(at)));
		}
	}

	/** Whether the batch has nothing to wait for. */
	private boolean isComplete() {
		if (this.awaited > 0) {
			return this.collected.size() >= this.awaited || System.nanoTime() - this.dueAt >= 0;
		}
		return this.onTheirWay == 0 || this.onTheirWay + this.collected.size() <= FEW;
	}

	private void endPause(long at) {
		if (this.timerAt == null || this.timerAt != at) {
			return;
		}
		this.timerAt = null;
		// Another batch may have gone since the timer was set.
		if (System.nanoTime() - this.dueAt >= 0 && !this.collected.isEmpty()) {
			sendBatch();
		}
		sendCollected();
	}

	private void sendBatch() {
		this.awaited = 0;
		this.dueAt = System.nanoTime() + ((this.collected.size() > LARGE) ? PAUSE_AFTER_LARGE : PAUSE);
		Snapshot known = this.mirror.snapshot();
		List<List<NodeWrite>> batch = WriteBatch.of(this.collected, (lock) -> known.node(lock).isPresent());
		Znodes present = this.znodes.get();
		batch.forEach((writes) -> send(present, writes));
	}

	private void send(Znodes present, List<NodeWrite> writes) {
		this.onTheirWay += writes.size();
		long sentAt = System.nanoTime();
		CompletableFuture<Void> unused = present.commit(writes.stream().map(NodeWrite::op).toList())
			.thenAccept((reply) -> this.executor.execute(() -> answered(reply, writes, sentAt)));
	}

	/** A complete batch goes before the answers are taken, so the ensemble has work. */
	private void answered(Reply reply, List<NodeWrite> writes, long sentAt) {
		this.onTheirWay -= writes.size();
		if (writes.size() > 1 && !reply.isDone() && reply.outcome() != Outcome.LOST) {
			Znodes present = this.znodes.get();
			writes.forEach((write) -> send(present, List.of(write)));
			return;
		}
		if (writes.size() > LARGE && this.awaited == 0) {
			long now = System.nanoTime();
			this.awaited = Math.min(this.collected.size() + writes.size() / 2, ENOUGH);
			this.dueAt = now + Math.min(2 * (now - sentAt), PAUSE_AFTER_LARGE);
		}
		sendCollected();
		for (int i = 0; i < writes.size(); i++) {
			NodeWrite write = writes.get(i);
			Reply own = reply.isDone() ? Reply.done(List.of(reply.nodes().get(i))) : reply;
			// Each apart from the others.
			this.executor.execute(() -> write.then().accept(own));
		}
	}

	/** What is collected is answered as lost, because the mirror is closed, too. */
	@Override
	public void close() {
		if (this.timer != null) {
			this.timer.close();
		}
	}

}
