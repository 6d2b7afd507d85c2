package io.roster.locks.spring.withlock.task;

import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

import io.roster.locks.Mode;
import io.roster.locks.client.AcquireOptions;
import io.roster.locks.client.ClientAccess;
import io.roster.locks.client.LockClient;
import io.roster.locks.client.task.RunRecord;
import io.roster.locks.client.task.TaskClaims;
import io.roster.locks.client.thread.Timeouts;
import io.roster.locks.spring.withlock.method.LockedMethod;
import io.roster.locks.spring.withlock.task.SkippedOccurrences.Reason;
import org.jspecify.annotations.Nullable;

/**
 * An {@link Occurrence} whose method is known. Makes its calls to the lock service, and
 * keeps what its attempts have in common. This class is thread-safe.
 */
public final class BoundOccurrence implements Occurrence.Service {

	private static final long POLL_MILLIS = 50;

	private final Occurrence occurrence;

	private final @Nullable DueTime due;

	private final @Nullable OfferedRun request;

	private final LockClient client;

	private final LockedMethod method;

	private final TaskLocks locks;

	private final String claimName;

	private final ReportedTasks reported;

	private final SkippedOccurrences skipped;

	private @Nullable String owner;

	/** The run that the next lease announces. It outlasts a wait and a postponement. */
	private @Nullable RunRecord upcomingRun;

	private boolean isFirstRun = true;

	BoundOccurrence(Occurrence occurrence, LockClient client, LockedMethod method, TaskLocks locks, String claimName,
			ReportedTasks reported, SkippedOccurrences skipped) {
		this.occurrence = occurrence;
		this.due = occurrence.due();
		this.request = occurrence.request();
		this.client = client;
		this.method = method;
		this.locks = locks;
		this.claimName = claimName;
		this.reported = reported;
		this.skipped = skipped;
	}

	public Occurrence occurrence() {
		return this.occurrence;
	}

	public TaskLocks locks() {
		return this.locks;
	}

	LockedMethod method() {
		return this.method;
	}

	/**
	 * Returns the owner that the first call has proposed. The lease of a wait has that
	 * owner, and deadlock detection needs the same one for the resumed call.
	 */
	public synchronized String agreeOnOwner(String proposed) {
		if (this.owner == null) {
			this.owner = proposed;
		}
		return this.owner;
	}

	/** Returns the run of the next attempt. */
	public synchronized RunRecord upcomingRun() {
		if (this.upcomingRun == null) {
			String className = this.method.method().getDeclaringClass().getName();
			this.upcomingRun = RunRecord.withResult(this.client, this.locks.task(), className, dueInstant(),
					this::nextStart, nextDueBy());
			if (this.request != null) {
				this.upcomingRun.answer(this.request.request, this.isFirstRun);
			}
			this.isFirstRun = false;
		}
		return this.upcomingRun;
	}

	/** Returns the {@link #upcomingRun()}, so that a retry gets a new one. */
	public synchronized RunRecord takeRun() {
		RunRecord run = upcomingRun();
		this.upcomingRun = null;
		return run;
	}

	private @Nullable Instant dueInstant() {
		return (this.due != null) ? this.due.instant() : null;
	}

	private Instant now() {
		return this.occurrence.task.now();
	}

	private Timetable timetable() {
		return this.reported.timetableOf(this.method.method());
	}

	/** The occurrence's own schedule may be behind the clock. */
	private @Nullable Instant nextStart() {
		Instant now = now();
		Schedule own = this.occurrence.task.schedule();
		Instant ownStart = (this.due != null) ? this.due.nextStart().apply(now) : own.startAfter(now);
		return timetable().earliest((schedule) -> schedule.equals(own) ? ownStart : schedule.startAfter(now))
			.orElse(ownStart);
	}

	/** Returns the end of the next period of a fixed rate. */
	private @Nullable Instant nextDueBy() {
		if (!(this.occurrence.task.schedule() instanceof Schedule.FixedRate schedule)) {
			return null;
		}
		Instant nextPeriod = (this.due != null) ? this.due.instant().plus(schedule.rate()) : schedule.dueAfter(now());
		return nextPeriod.plus(schedule.rate());
	}

	/**
	 * Returns the {@code keepAtLeast} of a run that starts now. For a claimed occurrence,
	 * the declared time is {@linkplain DueTime#limitKeepAtLeast shortened} if necessary.
	 */
	public Duration keepAtLeast() {
		if (this.request != null) {
			return Duration.ZERO;
		}
		if (this.due == null || !this.occurrence.isClaimed()) {
			return this.method.keepAtLeast();
		}
		return this.due.limitKeepAtLeast(this.method.keepAtLeast(), now());
	}

	/**
	 * Starts to wait for locks that were busy, without a thread, until the next
	 * occurrence is due, or for 24 h if that is unknown. Every occurrence waits for a
	 * task of another application, because that run does not do this application's work.
	 * @return {@code false} if this occurrence does not wait
	 */
	public boolean waitForLocks(AcquireOptions options) {
		boolean waitsForOtherCode = this.occurrence.isClaimed() && this.method.waitsUntilNextOccurrence();
		boolean waits = this.locks.isBehindOtherApplication() || (waitsForOtherCode && !this.locks.isBehindOwnTask());
		Duration maxWait = (this.due != null) ? Duration.between(now(), this.due.waitUntil()) : TaskClaims.RETENTION;
		if (!waits || !this.occurrence.canBeDeferred() || maxWait.isNegative()) {
			return false;
		}
		this.occurrence.resumeAfterWait(this.locks.awaitGrant(options.withMaxWait(maxWait)));
		return true;
	}

	/** A task with a shared lock runs in all instances. */
	@Override
	public boolean needsClaim() {
		return this.request != null || (this.due != null && this.method.mode() == Mode.EXCLUSIVE);
	}

	@Override
	public boolean isReachable() {
		return this.client.isReachable();
	}

	@Override
	public CompletableFuture<Boolean> claim(BooleanSupplier isWanted) {
		if (this.request == null) {
			Instant instant = Objects.requireNonNull(dueInstant());
			return call(this.occurrence.task.claimExecutor,
					() -> TaskClaims.claim(this.client, this.claimName, instant, isWanted));
		}
		String taskId = ReportedTasks.taskId(this.client, this.locks.task(), this.method.method());
		if (!this.request.take(taskId, this.occurrence)) {
			return CompletableFuture.completedFuture(false);
		}
		return this.reported.accept(this.request.request);
	}

	@Override
	public CompletableFuture<Boolean> awaitAnswer(Duration pause, BooleanSupplier isWanted) {
		return call(Timeouts.delayed(pause, this.occurrence.task.claimExecutor), () -> {
			TaskClaims.awaitService(this.client, this.claimName, isWanted);
			return true;
		});
	}

	@Override
	public Instant nextClaimAfter(DueTime due) {
		return timetable().earliest((schedule) -> schedule.dueAfter(due.instant()))
			.orElse(Objects.requireNonNullElse(due.next(), Instant.MAX));
	}

	@Override
	public CompletableFuture<Boolean> isOvertaken() {
		Instant instant = Objects.requireNonNull(dueInstant());
		return call(ClientAccess.of(this.client).workers(),
				() -> TaskClaims.isOvertaken(this.client, this.claimName, instant));
	}

	private static CompletableFuture<Boolean> call(Executor executor, BlockingCall call) {
		return CompletableFuture.supplyAsync(() -> {
			try {
				return call.run();
			}
			catch (InterruptedException ex) {
				Thread.currentThread().interrupt();
				throw new CompletionException(ex);
			}
		}, executor);
	}

	@Override
	public boolean awaitWhileReachable(CompletableFuture<?> future, Instant deadline) throws InterruptedException {
		CountDownLatch completed = new CountDownLatch(1);
		var _ = future.whenComplete((_, _) -> completed.countDown());
		while (this.client.isReachable() && now().isBefore(deadline)) {
			if (completed.await(POLL_MILLIS, TimeUnit.MILLISECONDS)) {
				return true;
			}
		}
		return future.isDone();
	}

	@Override
	public void releaseGrant() {
		this.locks.releaseGrant();
	}

	@Override
	public void recordSkip(Reason reason, String detail) {
		boolean isKept = reason == Reason.BUSY && this.request == null && this.locks.isKept();
		Reason actual = isKept ? Reason.KEPT : reason;
		String holder = (actual == Reason.BUSY) ? this.locks.lastHolder().owner() : null;
		boolean lacksHolder = holder != null && !detail.contains(holder);
		this.skipped.add(this.method.toString(), dueInstant(), actual,
				lacksHolder ? this.locks.lastHolder().addTo(detail) : detail);
		takeRun().skipped(agreeOnOwner(this.client.owner()), actual.name(), holder);
	}

	private interface BlockingCall {

		boolean run() throws InterruptedException;

	}

}
