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
import io.roster.locks.lease.StoreEventHandler;
import io.roster.locks.lease.StoreReplyHandler;
import io.roster.locks.queue.FencingTokenCalculator;
import io.roster.locks.queue.LockQueue;
import io.roster.locks.queue.QueueNode;
import io.roster.locks.queue.QueueViews;
import io.roster.locks.queue.Queues;
import io.roster.locks.store.LockStore;
import io.roster.locks.store.StoreEvent;
import io.roster.locks.watch.QueueWatches;
import org.jspecify.annotations.Nullable;

/**
 * Connects the components of one replica of the lock service. All work runs in the
 * replica's serial executor: requests, timers, and the events and replies of the
 * ensemble. After each task, the {@link LeaseDriver} executes the resulting steps of the
 * leases. Confined to the serial executor, except for the methods that are marked as
 * thread-safe.
 */
final class Replica {

	private final LockOptions options;

	private final LongSupplier ticker;

	final LockStore store;

	final SerialExecutor executor = new SerialExecutor(this::afterEachTask);

	/**
	 * The listeners for the lock events of this replica. Thread-safe.
	 */
	final List<Consumer<LockEvent>> listeners = new CopyOnWriteArrayList<>();

	final LeaseEndNotifier leaseEndNotifier = new LeaseEndNotifier();

	final CompletableFuture<Void> started = new CompletableFuture<>();

	final DelayedRequests delayedRequests = new DelayedRequests(this);

	final ReplicaState state;

	private final StoreEventHandler eventHandler;

	final LeaseDriver driver;

	final QueueReader reader;

	final QueueWatches watches;

	final DeadlockSearch deadlocks;

	final Declarations declarations;

	private final SequenceCounters counters;

	private final FloorKeeper floor;

	private volatile boolean isInSync;

	private volatile boolean isClosed;

	private volatile boolean isLoaded;

	private int resyncCount;

	private Runnable tickRequest = () -> {
	};

	/**
	 * Creates and connects the components. No events are received until {@link #open()}
	 * is called.
	 */
	Replica(LockStore store, LockOptions options, LongSupplier ticker, Clock clock, AuditRecords records,
			long counterResetThreshold, LeaseDriver.Protocol protocol) {
		this.store = store;
		this.options = options;
		this.ticker = ticker;
		this.floor = new FloorKeeper(this, options.fencingEpoch(), clock);
		this.declarations = new Declarations(this);
		this.counters = new SequenceCounters(this, counterResetThreshold);
		this.state = new ReplicaState(store.root(), ticker, this::onNodeChanged);
		StoreReplyHandler replyHandler = new StoreReplyHandler(this.state, this::publishEvent);
		this.eventHandler = new StoreEventHandler(this.state, replyHandler);
		this.reader = new QueueReader(this);
		this.deadlocks = new DeadlockSearch(this.state::queues, this.reader, ticker);
		this.driver = new LeaseDriver(this, replyHandler, options, records, protocol);
		this.watches = new QueueWatches(this.state::queues, this.reader, this::views, this.state::awaitsReply);
	}

	/**
	 * Opens the store, and starts receiving the events of the ensemble.
	 */
	void open() {
		this.store.open(this.executor, this::handleEvent);
	}

	private void afterEachTask() {
		this.driver.driveAllAwake();
		this.counters.resetEmptyQueues();
		this.watches.publishPendingChanges();
		this.leaseEndNotifier.notifyEndedLeases(queues(), this.executor);
		boolean isTimerNear = this.executor.hasTimerDueBy(now() + TimerThreads.LOOKAHEAD.toNanos());
		if (isTimerNear || this.watches.needsTick()) {
			this.tickRequest.run();
		}
	}

	/**
	 * Sets the callback that runs after each task that leaves work for {@link #tick()}
	 * within {@link TimerThreads#LOOKAHEAD}. The callback runs in the serial executor.
	 * Thread-safe.
	 */
	void onTickNeeded(Runnable callback) {
		this.executor.execute(() -> this.tickRequest = callback);
	}

	private void onNodeChanged(QueueNode node) {
		this.watches.onNodeChanged(node);
		this.leaseEndNotifier.onNodeChanged(node);
		this.counters.onNodeChanged(node);
	}

	/**
	 * Publishes an event to all listeners once the serial executor has been unlocked. A
	 * failing listener does not affect the others.
	 */
	void publishEvent(LockEvent event) {
		this.executor.afterUnlock(() -> {
			for (Consumer<LockEvent> listener : this.listeners) {
				SerialExecutor.runLoggingFailure(() -> listener.accept(event));
			}
		});
	}

	private void handleEvent(StoreEvent received) {
		StoreEvent event = this.floor.applyAndFilter(received);
		this.eventHandler.handle(event);
		switch (event) {
			case StoreEvent.Disconnected _ -> onDisconnected();
			case StoreEvent.Resynced resynced -> onResynced(resynced);
			case StoreEvent.Deleted deleted when deleted.znode().node() == null ->
				this.declarations.restoreIfReplaced(deleted.znode().lock());
			case StoreEvent.Written written when written.znode().node() == null ->
				onLockWritten(written.znode().lock());
			case StoreEvent.Created _, StoreEvent.Written _, StoreEvent.Deleted _, StoreEvent.Other _ -> {
			}
		}
	}

	private void onDisconnected() {
		if (this.isInSync) {
			this.delayedRequests.startDelaying(this.options.answerWithin());
		}
		this.isInSync = false;
	}

	private void onResynced(StoreEvent.Resynced resynced) {
		this.floor.restoreHolderTokens(resynced);
		this.resyncCount++;
		this.isLoaded = true;
		this.isInSync = !this.isClosed;
		this.executor.afterUnlock(() -> this.started.complete(null));
		this.declarations.onResync();
		this.counters.onResync();
		this.watches.onResync();
		this.leaseEndNotifier.onResync(queues(), this.executor);
		this.delayedRequests.stopDelaying();
	}

	/** Additional permits may admit waiters. */
	private void onLockWritten(String lock) {
		LockQueue queue = queues().find(lock);
		if (queue != null && !queue.isEmpty()) {
			this.reader.read(List.of(), List.of(lock), (_) -> {
			});
		}
	}

	/**
	 * Runs the timers that are due, and the periodic work of the watches. Thread-safe.
	 */
	void tick() {
		this.executor.execute(() -> {
			this.executor.runDueTimers(now());
			this.watches.tick(this.isInSync);
		});
	}

	/**
	 * Schedules an action to run in the serial executor after the given delay.
	 */
	SerialExecutor.Timer schedule(Duration delay, Runnable action) {
		return this.executor.scheduleAt(now() + delay.toNanos(), action);
	}

	/**
	 * Runs a call that does not belong to a single lease. The call is never delayed: it
	 * fails immediately if this replica is out of sync or closed. It also fails if it
	 * times out. Thread-safe.
	 * @param <T> the type of the answer
	 * @param body runs in the serial executor, and must complete the given future there
	 * @return a future that completes outside of the serial executor
	 */
	<T> CompletableFuture<T> callWithTimeout(Consumer<CompletableFuture<T>> body) {
		CompletableFuture<T> call = new CompletableFuture<>();
		// The empty stage moves both normal and failed completion out of the executor.
		CompletableFuture<T> answer = Tasks.withCause(call.whenCompleteAsync((_, _) -> {
		}, this.executor::afterUnlock));
		this.executor.execute(() -> {
			RuntimeException reason = unavailableException();
			if (reason != null) {
				call.completeExceptionally(reason);
				return;
			}
			SerialExecutor.Timer deadline = schedule(this.options.answerWithin(),
					() -> call.completeExceptionally(LocksUnavailableException
						.because("the ensemble did not answer in time; whether it did what was asked is not known")));
			var _ = call.whenComplete((_, _) -> deadline.cancel());
			body.accept(call);
		});
		return answer;
	}

	/**
	 * Returns the exception with which new requests are rejected, or {@code null} if this
	 * replica is in sync and accepts them. Thread-safe.
	 */
	@Nullable RuntimeException unavailableException() {
		String refusal = this.store.refusal();
		// Below a missing chroot, the queues are in sync although nothing can be written.
		if (this.isInSync && !this.isClosed && refusal == null) {
			return null;
		}
		String reason = (refusal != null) ? refusal : "the ensemble cannot be reached";
		return LocksUnavailableException.because(reason);
	}

	/**
	 * Stops accepting requests, fails the pending and delayed ones and an incomplete
	 * {@link #started} future, and closes the watches. The store stays open, and the
	 * stored leases are not affected. Thread-safe.
	 */
	void close() {
		this.executor.execute(() -> {
			this.isClosed = true;
			this.isInSync = false;
			this.started.completeExceptionally(LocksUnavailableException.because("the lock queues are closed"));
			this.driver.failAll(LocksUnavailableException.because("this replica of the lock service stops"));
			this.delayedRequests.stopDelaying();
			this.watches.close();
		});
	}

	/**
	 * Returns the time on this replica's monotonic clock, in nanoseconds. Thread-safe.
	 */
	long now() {
		return this.ticker.getAsLong();
	}

	/**
	 * Returns the current queues. Thread-safe.
	 */
	Queues queues() {
		return this.state.queues();
	}

	/**
	 * Creates views of the current queues, with the current tokens and time.
	 */
	QueueViews views() {
		return new QueueViews(queues(), tokens(), now());
	}

	/**
	 * Returns whether the queues are in sync with the ensemble. Thread-safe.
	 */
	boolean isInSync() {
		return this.isInSync;
	}

	/**
	 * Returns whether the queues have been loaded at least once. Thread-safe.
	 */
	boolean isLoaded() {
		return this.isLoaded;
	}

	/**
	 * Returns the number of times that the queues have been fully loaded.
	 */
	int resyncCount() {
		return this.resyncCount;
	}

	/**
	 * Returns the calculator of fencing tokens for the current floor.
	 */
	FencingTokenCalculator tokens() {
		return this.floor.tokens();
	}

	/**
	 * Returns the time at which this replica started, or last saw the floor rise.
	 */
	long floorRaisedAt() {
		return this.floor.raisedAt();
	}

}
