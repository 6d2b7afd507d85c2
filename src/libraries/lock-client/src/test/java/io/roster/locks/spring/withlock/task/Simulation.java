package io.roster.locks.spring.withlock.task;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

import io.roster.locks.client.ClientAccess;
import io.roster.locks.spring.withlock.task.SkippedOccurrences.Reason;
import org.jspecify.annotations.Nullable;

import org.springframework.scheduling.concurrent.ConcurrentTaskScheduler;

/**
 * Runs real {@link LockedTask tasks} and {@link Occurrence occurrences} on one thread,
 * with a simulated clock, scheduler and lock service. Times are in milliseconds.
 */
final class Simulation {

	static final long PERIOD = 10_000;

	static final long END = 30 * PERIOD;

	final List<Trace> traces = new ArrayList<>();

	private final Random random;

	private final boolean hasFaults;

	private final Queue<Event> events = new PriorityQueue<>(
			Comparator.comparingLong(Event::time).thenComparingLong(Event::number));

	private final Queue<Runnable> lockWaiters = new ArrayDeque<>();

	private long eventCount;

	private long now;

	private long outageUntil;

	private long latestClaim = -1;

	private @Nullable Object holder;

	Simulation(long seed, boolean hasFaults) {
		this.random = new Random(seed);
		this.hasFaults = hasFaults;
	}

	void run(int instances, boolean isSingleThreaded) {
		for (int i = 0; i < instances; i++) {
			new Instance(isSingleThreaded).start();
		}
		for (long time = 0; this.hasFaults && time < END; time += this.random.nextLong(8 * PERIOD)) {
			after(time, this.random.nextBoolean() ? this::beginOutage : this::holdInOtherCode);
		}
		while (!this.events.isEmpty()) {
			Event event = this.events.remove();
			this.now = event.time();
			event.action().run();
		}
	}

	private void after(long delay, Runnable action) {
		this.events.add(new Event(this.now + delay, this.eventCount++, action));
	}

	/** Returns the short time, or a fault's time of up to the given number of periods. */
	private long duration(long usual, int periods) {
		return (this.hasFaults && this.random.nextInt(6) == 0) ? this.random.nextLong(periods * PERIOD) : usual;
	}

	private void beginOutage() {
		this.outageUntil = this.now + this.random.nextLong(2 * PERIOD);
	}

	private void holdInOtherCode() {
		if (this.holder == null) {
			this.holder = this;
			after(this.random.nextLong(2 * PERIOD), () -> release(this));
		}
	}

	private void release(Object lease) {
		if (lease.equals(this.holder)) {
			this.holder = null;
			while (this.holder == null && !this.lockWaiters.isEmpty()) {
				this.lockWaiters.remove().run();
			}
		}
	}

	private record Event(long time, long number, Runnable action) {
	}

	/** An application with a cron. A killed one is replaced. */
	private final class Instance extends ConcurrentTaskScheduler {

		private final boolean isSingleThreaded;

		private final Queue<Runnable> queued = new ArrayDeque<>();

		private final LockedTask task = new LockedTask(this::call, new Schedule.Once(), this::dueTime, this);

		private boolean isBusy;

		private boolean isKilled;

		private long lastFired;

		Instance(boolean isSingleThreaded) {
			super(null);
			this.isSingleThreaded = isSingleThreaded;
		}

		void start() {
			scheduleNextFiring();
			scheduleOtherTask();
			if (Simulation.this.hasFaults && Simulation.this.random.nextBoolean()) {
				later(Simulation.this.random.nextLong(END), () -> {
					this.isKilled = true;
					if (Simulation.this.holder instanceof Trace trace && trace.instance.equals(this)) {
						after(PERIOD, () -> release(trace));
					}
					new Instance(this.isSingleThreaded).start();
				});
			}
		}

		void later(long delay, Runnable action) {
			after(delay, () -> {
				if (!this.isKilled) {
					action.run();
				}
			});
		}

		/** With one thread, Spring asks the trigger only after the call has returned. */
		private void scheduleNextFiring() {
			long due = (Simulation.this.now / PERIOD + 1) * PERIOD;
			if (due > END) {
				return;
			}
			later(due - Simulation.this.now + Simulation.this.random.nextLong(50), () -> onThread(() -> {
				this.lastFired = due;
				if (this.isSingleThreaded) {
					this.queued.add(() -> {
						scheduleNextFiring();
						freeThread();
					});
				}
				else {
					scheduleNextFiring();
				}
				this.task.run();
			}));
		}

		private void scheduleOtherTask() {
			if (Simulation.this.now < END) {
				later(Simulation.this.random.nextLong(6 * PERIOD),
						() -> onThread(() -> later(Simulation.this.random.nextLong(3 * PERIOD), () -> {
							scheduleOtherTask();
							freeThread();
						})));
			}
		}

		private void onThread(Runnable work) {
			if (this.isSingleThreaded && this.isBusy) {
				this.queued.add(work);
			}
			else {
				this.isBusy = true;
				work.run();
			}
		}

		void freeThread() {
			this.isBusy = false;
			if (!this.queued.isEmpty()) {
				onThread(this.queued.remove());
			}
		}

		private DueTime dueTime() {
			Instant next = Instant.ofEpochMilli(this.lastFired + PERIOD);
			return new DueTime(Instant.ofEpochMilli(this.lastFired), next, Duration.ZERO, next, (_) -> next);
		}

		private void call() {
			Occurrence occurrence = Objects.requireNonNull(CallOrigin.currentOccurrence());
			occurrence.bind(Trace.class, () -> new Trace(this, occurrence)).call();
		}

		@Override
		public Clock getClock() {
			return Clock.fixed(Instant.ofEpochMilli(Simulation.this.now), ZoneOffset.UTC);
		}

		@Override
		@SuppressWarnings("NullAway") // A task does not use the future.
		public ScheduledFuture<?> schedule(Runnable call, Instant start) {
			later(0, () -> onThread(call));
			return null;
		}

	}

	/** What has happened to one occurrence in one instance. */
	final class Trace implements Occurrence.Service {

		final long due;

		final List<Reason> skips = new ArrayList<>();

		boolean isClaimed;

		int runs;

		boolean hasStartedAfterLaterOne;

		long startDelay;

		private final Instance instance;

		private final Occurrence occurrence;

		private boolean hasGrant;

		private Trace(Instance instance, Occurrence occurrence) {
			this.instance = instance;
			this.occurrence = occurrence;
			this.due = Objects.requireNonNull(occurrence.due()).instant().toEpochMilli();
			Simulation.this.traces.add(this);
		}

		boolean isKilled() {
			return this.instance.isKilled;
		}

		/** Takes the steps of a locked call. */
		private void call() {
			try {
				if (this.occurrence.claim()) {
					this.instance.later(duration(5, 1), this::requestLock);
					return;
				}
			}
			catch (InterruptedException ex) {
				throw new IllegalStateException(ex);
			}
			this.instance.freeThread();
		}

		private void requestLock() {
			if (!isReachable()) {
				this.occurrence.postpone(ClientAccess.unavailable("outage"));
			}
			else if (this.hasGrant || Simulation.this.holder == null) {
				this.hasGrant = false;
				Simulation.this.holder = this;
				var _ = this.occurrence.start().thenAccept(this::runIf);
				return;
			}
			else if (Simulation.this.holder instanceof Trace) {
				this.occurrence.skip(Reason.BUSY, "behind its own task");
			}
			else {
				this.occurrence.resumeAfterWait(waitForLock());
			}
			this.instance.freeThread();
		}

		private CompletableFuture<Boolean> waitForLock() {
			CompletableFuture<Boolean> wait = new CompletableFuture<>();
			Simulation.this.lockWaiters.add(() -> {
				if (!wait.isDone() && !isKilled()) {
					Simulation.this.holder = this;
					this.hasGrant = true;
					this.instance.later(1_000, this::releaseGrant);
					wait.complete(true);
				}
			});
			this.instance.later(Math.max(0, this.due + PERIOD - Simulation.this.now), () -> wait.complete(false));
			return wait;
		}

		private void runIf(boolean starts) {
			if (starts) {
				this.runs++;
				this.startDelay = Simulation.this.now - this.due;
				this.hasStartedAfterLaterOne |= Math.max(this.instance.lastFired,
						Simulation.this.latestClaim) > this.due;
			}
			this.instance.later(starts ? duration(100, 9) : 0, () -> {
				release(this);
				this.instance.freeThread();
			});
		}

		/** Answers at once, or after an outage or a slow request. */
		private CompletableFuture<Boolean> answer(long pause, Supplier<Boolean> result) {
			long delay = Math.max(pause, Simulation.this.outageUntil - Simulation.this.now) + duration(0, 2);
			if (delay == 0) {
				return CompletableFuture.completedFuture(result.get());
			}
			CompletableFuture<Boolean> answer = new CompletableFuture<>();
			this.instance.later(delay, () -> answer.complete(result.get()));
			return answer;
		}

		@Override
		public CompletableFuture<Boolean> claim(BooleanSupplier isWanted) {
			return answer(0, () -> {
				this.isClaimed = this.due > Simulation.this.latestClaim;
				Simulation.this.latestClaim = Math.max(this.due, Simulation.this.latestClaim);
				return this.isClaimed;
			});
		}

		@Override
		public CompletableFuture<Boolean> awaitAnswer(Duration pause, BooleanSupplier isWanted) {
			return answer(pause.toMillis(), () -> true);
		}

		@Override
		public CompletableFuture<Boolean> isOvertaken() {
			return answer(0, () -> Simulation.this.latestClaim > this.due);
		}

		@Override
		public Instant nextClaimAfter(DueTime dueTime) {
			return dueTime.waitUntil();
		}

		@Override
		public boolean needsClaim() {
			return true;
		}

		@Override
		public boolean isReachable() {
			return Simulation.this.now >= Simulation.this.outageUntil;
		}

		@Override
		public boolean awaitWhileReachable(CompletableFuture<?> future, Instant deadline) {
			return future.isDone();
		}

		@Override
		public void releaseGrant() {
			if (this.hasGrant) {
				this.hasGrant = false;
				release(this);
			}
		}

		@Override
		public void recordSkip(Reason reason, String detail) {
			this.skips.add(reason);
		}

	}

}
