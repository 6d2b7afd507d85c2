package io.roster.lockservice.tasks;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicBoolean;

import io.roster.coordination.thread.TaskThread;
import io.roster.locks.LocksUnavailableException;
import lombok.extern.slf4j.Slf4j;

/**
 * Writes runs on one thread, so that they have at most one transaction in flight beside
 * those of the locks. Runs that arrive meanwhile share the next transaction. Thread-safe.
 */
@Slf4j
final class RunWriter implements AutoCloseable {

	private static final int MAX_WAITING_CALLS = 1000;

	private static final int MAX_WAITING_LOSSES = 10_000;

	/**
	 * A transaction with this many runs takes no further call. With the 100 runs of the
	 * last call, it stays below ZooKeeper's 1 MB.
	 */
	private static final int FULL_TRANSACTION = 50;

	private final RunStore store;

	private final Queue<Call> calls = new LinkedBlockingQueue<>(MAX_WAITING_CALLS);

	/** No client repeats these runs, so they stay here during an outage. */
	private final Queue<StoredRun> losses = new LinkedBlockingQueue<>(MAX_WAITING_LOSSES);

	private final AtomicBoolean isWriteQueued = new AtomicBoolean();

	private final TaskThread thread = new TaskThread("roster-task-runs");

	/** Confined to the thread. */
	private boolean isFailing;

	RunWriter(RunStore store) {
		this.store = store;
		this.thread.repeat(this::writeLosses, Duration.ofSeconds(1));
	}

	/**
	 * Stores the runs that a client has reported.
	 * @return the ids of those of their tasks for which there was no room
	 */
	CompletableFuture<List<String>> write(List<StoredRun> runs) {
		Call call = new Call(runs, new CompletableFuture<>());
		if (!this.calls.offer(call)) {
			throw LocksUnavailableException.because("too many reports of runs wait at this replica");
		}
		requestWrite();
		return call.refused();
	}

	/** Stores a lost run as soon as the ensemble can be reached. Does not block. */
	void writeLoss(StoredRun run) {
		if (this.losses.offer(run)) {
			requestWrite();
		}
	}

	void repeat(Runnable work, Duration pause) {
		this.thread.repeat(work, pause);
	}

	private void requestWrite() {
		if (this.isWriteQueued.compareAndSet(false, true)) {
			this.thread.execute(() -> {
				this.isWriteQueued.set(false);
				writeCalls();
				writeLosses();
				if (!this.calls.isEmpty()) {
					requestWrite();
				}
			});
		}
	}

	private void writeCalls() {
		List<Call> taken = new ArrayList<>();
		List<StoredRun> runs = new ArrayList<>();
		while (runs.size() < FULL_TRANSACTION && !this.calls.isEmpty()) {
			Call call = this.calls.remove();
			taken.add(call);
			runs.addAll(call.runs());
		}
		if (taken.isEmpty()) {
			return;
		}
		try {
			Set<String> refused = this.store.add(runs);
			for (Call call : taken) {
				call.refused()
					.complete(call.runs().stream().map(StoredRun::task).filter(refused::contains).distinct().toList());
			}
		}
		catch (RuntimeException ex) {
			taken.forEach((call) -> call.refused().completeExceptionally(ex));
		}
	}

	private void writeLosses() {
		try {
			while (!this.losses.isEmpty()) {
				List<StoredRun> runs = this.losses.stream().limit(FULL_TRANSACTION).toList();
				var _ = this.store.add(runs);
				runs.forEach((_) -> this.losses.remove());
				this.isFailing = false;
			}
		}
		catch (RuntimeException ex) {
			if (!this.isFailing) {
				log.warn("Lost runs of tasks cannot be stored yet: {}", ex.getMessage());
			}
			this.isFailing = true;
		}
	}

	/** Waits for up to two seconds for the writes that are queued. */
	@Override
	public void close() {
		var _ = this.thread.finish(Duration.ofSeconds(2));
		this.thread.close();
	}

	private record Call(List<StoredRun> runs, CompletableFuture<List<String>> refused) {
	}

}
