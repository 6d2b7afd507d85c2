package io.roster.locks.replica;

import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

import io.roster.coordination.thread.Tasks;
import io.roster.locks.LockEvent;
import io.roster.locks.LocksUnavailableException;
import io.roster.locks.audit.AuditRecords;
import io.roster.locks.deadlock.DeadlockSearch;
import io.roster.locks.lease.ReplicaState;
import io.roster.locks.lease.StateUpdates;
import io.roster.locks.queue.FencingTokens;
import io.roster.locks.queue.LockQueue;
import io.roster.locks.queue.QueueNode;
import io.roster.locks.queue.QueueViews;
import io.roster.locks.queue.Queues;
import io.roster.locks.store.LockStore;
import io.roster.locks.store.StoreEvent;
import io.roster.locks.watch.QueueWatches;
import org.jspecify.annotations.Nullable;

/**
 * The parts of one replica. All that happens runs in its serial executor: requests,
 * events and replies of the ensemble, and timers. After each of them the
 * {@link LeaseDriver} carries out what follows for the leases. Confined to the serial
 * executor, but for the methods that say otherwise.
 */
final class Replica {

	private final LockOptions options;

	private final LongSupplier ticker;

	final LockStore store;

	final SerialExecutor executor = new SerialExecutor(this::afterEachTask);

	/** Listeners to what this replica does for leases. Thread-safe. */
	final List<Consumer<LockEvent>> listeners = new CopyOnWriteArrayList<>();

	final LeaseEnds leaseEnds = new LeaseEnds();

	final CompletableFuture<Void> started = new CompletableFuture<>();

	final DelayedRequests delayed = new DelayedRequests(this);

	final ReplicaState state;

	private final StateUpdates updates;

	final LeaseDriver driver;

	final QueueReader reader;

	final QueueWatches watches;

	final DeadlockSearch deadlocks;

	final Declarations declarations;

	private final FloorKeeper floor;

	private volatile boolean isInSync;

	private volatile boolean isClosed;

	private volatile boolean isLoaded;

	private int resyncs;

	Replica(LockStore store, LockOptions options, LongSupplier ticker, Clock clock, AuditRecords records,
			long highCounter, LeaseDriver.Protocol protocol) {
		this.store = store;
		this.options = options;
		this.ticker = ticker;
		this.floor = new FloorKeeper(this, options.fencingEpoch(), clock);
		this.declarations = new Declarations(this, highCounter);
		this.state = new ReplicaState(store.root(), ticker, this::changed);
		this.updates = new StateUpdates(this.state, this::tell);
		this.reader = new QueueReader(this);
		this.deadlocks = new DeadlockSearch(this.state::queues, this.reader, ticker);
		this.driver = new LeaseDriver(this, this.updates, options, records, protocol);
		this.watches = new QueueWatches(this.state::queues, this.reader, this::views, this.state::awaitsReply);
	}

	/** Begins to follow the ensemble. */
	void open() {
		this.store.open(this.executor, this::take);
	}

	private void afterEachTask() {
		this.driver.driveAllAwake();
		this.declarations.startOver();
		this.watches.tell();
		this.leaseEnds.tell(queues(), this.executor);
	}

	private void changed(QueueNode node) {
		this.watches.changed(node);
		this.leaseEnds.changed(node);
		this.declarations.changed(node);
	}

	/** Tells the listeners when the serial executor is free again. */
	void tell(LockEvent event) {
		this.executor.afterUnlock(
				() -> this.listeners.forEach((listener) -> SerialExecutor.isolated(() -> listener.accept(event))));
	}

	private void take(StoreEvent found) {
		StoreEvent event = this.floor.take(found);
		this.updates.takeEvent(event);
		if (event instanceof StoreEvent.Disconnected) {
			if (this.isInSync) {
				this.delayed.begin(this.options.answerWithin());
			}
			this.isInSync = false;
		}
		else if (event instanceof StoreEvent.Resynced resynced) {
			this.floor.recallTokens(resynced);
			this.resyncs++;
			this.isLoaded = true;
			this.isInSync = !this.isClosed;
			this.executor.afterUnlock(() -> this.started.complete(null));
			this.declarations.resynced();
			this.watches.resynced();
			this.leaseEnds.resynced(queues(), this.executor);
			this.delayed.end();
		}
		else if (event instanceof StoreEvent.Deleted deleted && deleted.znode().node() == null) {
			this.declarations.deleted(deleted.znode().lock());
		}
		else if (event instanceof StoreEvent.Written written && written.znode().node() == null) {
			lockWritten(written.znode().lock());
		}
	}

	/** The lock may have more permits than before, which let waiters in. */
	private void lockWritten(String lock) {
		LockQueue queue = queues().find(lock);
		if (queue != null && !queue.isEmpty()) {
			this.reader.read(List.of(), List.of(lock), (answered) -> {
			});
		}
	}

	/** Runs the timers that are due. Thread-safe. */
	void tick() {
		this.executor.execute(() -> {
			this.executor.runDue(now());
			this.watches.tick(this.isInSync);
		});
	}

	SerialExecutor.Timer after(Duration pause, Runnable action) {
		return this.executor.at(now() + pause.toNanos(), action);
	}

	/**
	 * Runs a call about no single lease, and fails the call if it takes too long.
	 * Thread-safe.
	 * @param <T> the answer
	 * @param body runs in the serial executor, and must complete its future there
	 * @return the answer, which completes outside of the serial executor
	 */
	<T> CompletableFuture<T> call(Consumer<CompletableFuture<T>> body) {
		CompletableFuture<T> call = new CompletableFuture<>();
		// The empty stage takes the result, and also a failure, out of the executor.
		CompletableFuture<T> answer = Tasks.withCause(call.whenCompleteAsync((result, failure) -> {
		}, this.executor::afterUnlock));
		this.executor.execute(() -> {
			RuntimeException reason = whyUnavailable();
			if (reason != null) {
				call.completeExceptionally(reason);
				return;
			}
			SerialExecutor.Timer deadline = after(this.options.answerWithin(),
					() -> call.completeExceptionally(LocksUnavailableException
						.because("the ensemble did not answer in time; whether it did what was asked is not known")));
			CompletableFuture<T> unused = call.whenComplete((result, failure) -> deadline.cancel());
			body.accept(call);
		});
		return answer;
	}

	/**
	 * Why no new request is taken, {@code null} if it is. Thread-safe.
	 */
	@Nullable RuntimeException whyUnavailable() {
		String refusal = this.store.refusal();
		return (this.isInSync && !this.isClosed) ? null
				: LocksUnavailableException.because((refusal != null) ? refusal : "the ensemble cannot be reached");
	}

	/** Ends all requests. The leases stay what they are. Thread-safe. */
	void close() {
		this.executor.execute(() -> {
			this.isClosed = true;
			this.isInSync = false;
			this.started.completeExceptionally(LocksUnavailableException.because("the lock queues are closed"));
			this.driver.failAll(LocksUnavailableException.because("this replica of the lock service stops"));
			this.delayed.end();
			this.watches.close();
		});
	}

	/** Thread-safe. */
	long now() {
		return this.ticker.getAsLong();
	}

	/** Thread-safe. */
	Queues queues() {
		return this.state.queues();
	}

	QueueViews views() {
		return new QueueViews(queues(), tokens(), now());
	}

	/** Thread-safe. */
	boolean isInSync() {
		return this.isInSync;
	}

	/** Whether the queues were read at all. Thread-safe. */
	boolean isLoaded() {
		return this.isLoaded;
	}

	/** How often the queues were read as a whole. */
	int resyncs() {
		return this.resyncs;
	}

	FencingTokens tokens() {
		return this.floor.tokens();
	}

}
