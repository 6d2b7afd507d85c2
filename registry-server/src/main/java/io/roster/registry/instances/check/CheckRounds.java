package io.roster.registry.instances.check;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;

import io.roster.coordination.Subscription;
import io.roster.registry.instances.registration.ClientStates;
import io.roster.registry.instances.registration.ClientStates.ClientState;
import io.roster.registry.instances.registration.HealthCheck;
import io.roster.registry.instances.registration.Probe;
import io.roster.registry.instances.registration.Registrations;
import lombok.extern.slf4j.Slf4j;
import org.jspecify.annotations.Nullable;

import org.springframework.context.SmartLifecycle;
import org.springframework.scheduling.concurrent.CustomizableThreadFactory;

/**
 * Runs the health checks assigned to this replica, each at its own interval. A result is
 * stored only if it is the first result or changes the state of the check.
 * <p>
 * Each call occupies a thread and a connection until it ends. Slow instances use a
 * separate thread pool: a call that takes longer than a second is repeated in that pool,
 * so that other checks wait for at most a second. An instance that is both slow and
 * failing is called less and less often, until its client registers it again.
 * {@link CallThreads} divides the threads among the principals. The pause after a call is
 * at least as long as the call itself.
 * <p>
 * <b>Mass failures are stored with a delay.</b> If more than two instances, and more than
 * a quarter of the healthy instances, fail within the grace period, the cause may be this
 * replica, its network, or a dependency of all health endpoints, such as another replica
 * of registry-server. Each further failure is stored only after it has lasted for the
 * grace period.
 */
@Slf4j
final class CheckRounds implements SmartLifecycle {

	/**
	 * The duration above which a call counts as slow.
	 */
	private static final Duration QUICK = Duration.ofSeconds(1);

	/**
	 * The period after registration in which a failing instance is called more often.
	 */
	private static final Duration START = Duration.ofMinutes(1);

	private static final Duration LONGEST_REST = Duration.ofMinutes(5);

	/**
	 * The backoff of a slow instance is the duration of its failure divided by this
	 * value.
	 */
	private static final int REST_PART = 4;

	private final ClientStates states;

	private final Registrations registrations;

	private final CheckingReplicas replicas;

	private final ScheduledThreadPoolExecutor timer = new ScheduledThreadPoolExecutor(1, threads("roster-checks-"));

	private final CallThreads quick = new CallThreads(threads("roster-check-"), this.timer);

	private final CallThreads slow = new CallThreads(threads("roster-slow-check-"), this.timer);

	private final ProbeCalls calls;

	/**
	 * The scheduled checks, keyed by registration id and check id. Confined to the timer
	 * thread.
	 */
	private final Map<String, Map<String, Round>> rounds = new HashMap<>();

	private final MassFailure<Round> massFailure = new MassFailure<>(System::nanoTime);

	private volatile @Nullable Subscription subscription;

	CheckRounds(ClientStates states, Registrations registrations, CheckingReplicas replicas, ProbeAddresses addresses) {
		this.states = states;
		this.registrations = registrations;
		this.replicas = replicas;
		this.timer.setRemoveOnCancelPolicy(true);
		this.calls = new ProbeCalls(addresses, this.timer);
	}

	private static ThreadFactory threads(String prefix) {
		CustomizableThreadFactory threads = new CustomizableThreadFactory(prefix);
		threads.setDaemon(true);
		return threads;
	}

	/**
	 * Subscribes to the registrations, and thereby starts their checks. Runs in the last
	 * lifecycle phase, when the web server already responds, because the health of an
	 * instance may depend on this server. For the same reason, the checks stop first.
	 */
	@Override
	public void start() {
		this.subscription = this.states.subscribe((id, state) -> inTurn(() -> changed(id, state)));
	}

	/**
	 * Aligns the scheduled checks with the current state of a registration. Keeps the
	 * checks whose probe is unchanged, schedules new checks, and cancels all others.
	 */
	private void changed(String id, Supplier<@Nullable ClientState> read) {
		ClientState state = read.get();
		Map<String, Round> before = this.rounds.getOrDefault(id, Map.of());
		Map<String, Round> after = new HashMap<>();
		if (state != null) {
			String principal = Objects.requireNonNullElse(state.principal(), "");
			for (HealthCheck check : state.checks()) {
				Probe probe = check.probe();
				if (probe == null) {
					continue;
				}
				Round round = before.get(check.id());
				if (round != null && round.probe.equals(probe)) {
					after.put(check.id(), round.knowing(check));
				}
				else {
					after.put(check.id(), new Round(id, principal, check, probe));
				}
			}
		}
		for (Round round : before.values()) {
			if (!after.containsValue(round)) {
				round.end();
			}
		}
		if (after.isEmpty()) {
			this.rounds.remove(id);
		}
		else {
			this.rounds.put(id, after);
		}
	}

	/**
	 * Runs a task on the timer thread, and logs any failure. After {@link #close()}, the
	 * task is discarded.
	 */
	private void inTurn(Runnable task) {
		try {
			this.timer.execute(() -> {
				try {
					task.run();
				}
				catch (RuntimeException | Error ex) {
					log.error("The result of a check could not be processed", ex);
				}
			});
		}
		catch (RejectedExecutionException ex) {
			log.debug("No more checks are processed, because this replica is stopping", ex);
		}
	}

	/**
	 * Returns the backoff for an instance that is slow and failing, for example because
	 * its host is gone. Each call to such an instance occupies a thread until the
	 * timeout.
	 * @param failing how long the instance has been failing
	 * @return the pause between two calls: a quarter of that time, up to five minutes
	 */
	static Duration rest(Duration failing) {
		Duration rest = failing.dividedBy(REST_PART);
		return (rest.compareTo(LONGEST_REST) < 0) ? rest : LONGEST_REST;
	}

	@Override
	public boolean isRunning() {
		return this.subscription != null;
	}

	/**
	 * Unsubscribes from the registrations and cancels all checks, but keeps the threads.
	 */
	@Override
	public void stop() {
		Subscription ended = this.subscription;
		this.subscription = null;
		if (ended != null) {
			ended.close();
		}
		inTurn(() -> {
			this.rounds.values().forEach((checks) -> checks.values().forEach(Round::end));
			this.rounds.clear();
		});
	}

	/**
	 * Shuts down the timer and both thread pools.
	 */
	void close() {
		this.timer.shutdownNow();
		this.quick.close();
		this.slow.close();
	}

	/**
	 * A health check that schedules itself repeatedly, starting when it is created.
	 * Confined to the timer thread, except for the network calls.
	 */
	private final class Round {

		private final String registrationId;

		private final String principal;

		private final Probe probe;

		private final long begun = System.nanoTime();

		/**
		 * The check as it is stored in the registration.
		 */
		private HealthCheck check;

		private HealthCheck.@Nullable State last;

		/**
		 * The number of consecutive calls with the latest result.
		 */
		private int row;

		/**
		 * The {@link System#nanoTime()} of the first of these consecutive results.
		 */
		private long since;

		/**
		 * Whether the latest call was slow, so that the next call uses the slow pool.
		 */
		private boolean late;

		/**
		 * Whether the next call is delayed by a backoff.
		 */
		private boolean rests;

		private volatile boolean ended;

		private ScheduledFuture<?> next;

		Round(String registrationId, String principal, HealthCheck check, Probe probe) {
			this.registrationId = registrationId;
			this.principal = principal;
			this.check = check;
			this.probe = probe;
			// A client waits for the first result, so a new check runs immediately.
			// Other checks are spread over their interval.
			long delayMillis = 0;
			if (check.reports() != 0) {
				delayMillis = ThreadLocalRandom.current().nextLong(probe.intervalMs());
			}
			this.next = schedule(delayMillis);
		}

		/**
		 * Schedules one run of this check after the given delay.
		 */
		private ScheduledFuture<?> schedule(long millis) {
			return CheckRounds.this.timer.schedule(() -> {
				try {
					begin();
				}
				catch (RuntimeException | Error ex) {
					failed(ex);
				}
			}, millis, TimeUnit.MILLISECONDS);
		}

		/**
		 * Logs an internal error and schedules the next run, unless the check is
		 * cancelled. Such an error does not indicate the health of the instance, and must
		 * not stop the check.
		 */
		private void failed(Throwable ex) {
			log.error("The check {} could not be made", this.probe, ex);
			if (!this.ended) {
				this.next = schedule(this.probe.intervalMs());
			}
		}

		/**
		 * Replaces the stored state of the check. If a backoff is in progress, ends it
		 * and runs the check immediately.
		 * @return this object
		 */
		Round knowing(HealthCheck check) {
			this.check = check;
			// The registration was rewritten, for example by a client that restarted.
			if (this.rests && this.next.cancel(false)) {
				this.rests = false;
				this.next = schedule(0);
			}
			return this;
		}

		/**
		 * Cancels this check permanently, and removes it from the mass failure detection.
		 */
		void end() {
			this.ended = true;
			CheckRounds.this.massFailure.forget(this);
			this.next.cancel(false);
		}

		/**
		 * Starts a call if this replica is responsible for the registration. Otherwise,
		 * discards the latest result and tries again after the interval. The call is
		 * limited to a second, unless the previous call was slow.
		 */
		private void begin() {
			if (!CheckRounds.this.replicas.hold(this.registrationId)) {
				this.last = null;
				CheckRounds.this.massFailure.forget(this);
				this.next = schedule(this.probe.intervalMs());
				return;
			}
			Duration limit = Duration.ofMillis(this.probe.timeoutMs());
			if (!this.late && limit.compareTo(QUICK) > 0) {
				limit = QUICK;
			}
			call(this.late, limit, System.nanoTime());
		}

		/**
		 * Calls the instance on a pool thread, and passes the result to the timer thread.
		 * @param slow whether to use the pool for slow instances
		 * @param limit the timeout of this call
		 * @param due the {@link System#nanoTime()} at which this run began
		 */
		private void call(boolean slow, Duration limit, long due) {
			CallThreads pool = slow ? CheckRounds.this.slow : CheckRounds.this.quick;
			pool.execute(this.principal, () -> {
				if (this.ended) {
					return;
				}
				try {
					// Time spent in the queue must not make the instance count as slow.
					long begin = System.nanoTime();
					ProbeResult result = CheckRounds.this.calls.call(this.probe, limit);
					Duration took = Duration.ofNanos(System.nanoTime() - begin);
					inTurn(() -> found(result, took, limit, due));
				}
				catch (RuntimeException | Error ex) {
					inTurn(() -> failed(ex));
				}
			});
		}

		/**
		 * Processes the result of a call. A call that exceeded a shortened timeout is
		 * repeated in the slow pool. Otherwise, schedules the next run, and stores the
		 * result if it is new, has occurred often enough in a row, and is not part of a
		 * mass failure.
		 */
		private void found(ProbeResult result, Duration took, Duration limit, long due) {
			if (this.ended) {
				return;
			}
			if (result.late() && limit.toMillis() < this.probe.timeoutMs()) {
				call(true, Duration.ofMillis(this.probe.timeoutMs()), due);
				return;
			}
			this.late = took.compareTo(QUICK) > 0;
			boolean critical = result.state() == HealthCheck.State.CRITICAL;
			if (result.state() == this.last) {
				this.row++;
			}
			else {
				this.row = 1;
				this.since = System.nanoTime();
				count(critical);
			}
			this.last = result.state();
			scheduleNextRun(critical, took, due);
			int needed = critical ? this.probe.failures() : this.probe.successes();
			boolean news = this.check.state() != result.state() || this.check.reports() == 0;
			if (this.row >= needed && news && !CheckRounds.this.massFailure.includes(this)) {
				write(result);
			}
		}

		/**
		 * Schedules the run that follows a completed call. A failing instance is called
		 * more often just after its registration. Later, it is called less often if it is
		 * also slow.
		 */
		private void scheduleNextRun(boolean critical, Duration took, long due) {
			boolean stillFailing = critical && this.check.fails();
			boolean startingUp = stillFailing && System.nanoTime() - this.begun < START.toNanos();
			this.rests = stillFailing && this.late && !startingUp;
			long backoffMillis = 0;
			if (this.rests) {
				backoffMillis = rest(Duration.ofNanos(System.nanoTime() - this.since)).toMillis();
			}
			long intervalMillis = startingUp ? Probe.SHORTEST.toMillis() : this.probe.intervalMs();
			long elapsedMillis = Duration.ofNanos(System.nanoTime() - due).toMillis();
			long pauseMillis = Math.max(intervalMillis - elapsedMillis, took.toMillis());
			this.next = schedule(Math.max(backoffMillis, pauseMillis));
		}

		/**
		 * Reports a changed result to the mass failure detection. A failure that is
		 * already stored counts neither as passing nor as a new failure.
		 */
		private void count(boolean critical) {
			if (!critical) {
				CheckRounds.this.massFailure.passes(this);
			}
			else if (this.check.fails()) {
				CheckRounds.this.massFailure.forget(this);
			}
			else {
				CheckRounds.this.massFailure.beginsToFail(this);
			}
		}

		/**
		 * Stores the result in the registration asynchronously. A failed write is only
		 * logged, because the next run detects the difference again.
		 */
		private void write(ProbeResult result) {
			String id = this.check.id();
			Predicate<HealthCheck> isThis = (each) -> each.id().equals(id) && this.probe.equals(each.probe());
			CompletableFuture<Void> unused = CheckRounds.this.registrations
				.report(this.registrationId, isThis, result.state(), result.output())
				.whenComplete((done, failure) -> {
					if (failure == null) {
						log.info("Check {}: {}", result.state(), result.output());
					}
					else {
						log.debug("The result of a check could not be written", failure);
					}
				});
		}

	}

}
