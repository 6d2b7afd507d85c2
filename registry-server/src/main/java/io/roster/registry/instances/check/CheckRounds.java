package io.roster.registry.instances.check;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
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
 * Makes the checks of this replica, each at its interval. Whatever changes a result is
 * written, and nothing else.
 * <p>
 * Each call takes a thread and a connection for as long as it lasts. Slow instances have
 * threads of their own: a call that takes longer than a second is made again there, so
 * that others wait a second at most. One that is slow and fails is called less and less
 * often, until its client registers it again. {@link CallThreads} divides the threads
 * among the principals, and between two calls of a check is at least as much time as the
 * first one took.
 * <p>
 * <b>Mass failure is written late.</b> If more than a quarter of the healthy instances
 * fail within the grace period, and more than two, the cause may be this replica, its
 * network, or something that all instances ask for their health, such as another replica
 * of registry-server. Each further one is written when it has failed for the grace
 * period.
 */
@Slf4j
final class CheckRounds implements SmartLifecycle {

	private static final Duration QUICK = Duration.ofSeconds(1);

	/** So long an instance that has just registered is called more often. */
	private static final Duration START = Duration.ofMinutes(1);

	private static final Duration LONGEST_REST = Duration.ofMinutes(5);

	/** The rest of a slow instance is such a part of the time for which it has failed. */
	private static final int REST_PART = 4;

	private final ClientStates states;

	private final Registrations registrations;

	private final CheckingReplicas replicas;

	private final ScheduledThreadPoolExecutor timer = new ScheduledThreadPoolExecutor(1, threads("roster-checks-"));

	private final CallThreads quick = new CallThreads(threads("roster-check-"), this.timer);

	private final CallThreads slow = new CallThreads(threads("roster-slow-check-"), this.timer);

	private final ProbeCalls calls;

	/** By registration and check. Confined to the timer's thread. */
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
	 * In the last phase, when the web server answers: the health of an instance may
	 * depend on that. For the same reason it ends first.
	 */
	@Override
	public void start() {
		this.subscription = this.states.subscribe((id, state) -> inTurn(() -> changed(id, state)));
	}

	private void changed(String id, Supplier<@Nullable ClientState> read) {
		ClientState state = read.get();
		Map<String, Round> before = this.rounds.getOrDefault(id, Map.of());
		Map<String, Round> after = new HashMap<>();
		String principal = (state != null) ? Objects.requireNonNullElse(state.principal(), "") : "";
		for (HealthCheck check : (state != null) ? state.checks() : List.<HealthCheck>of()) {
			Probe probe = check.probe();
			if (probe != null) {
				Round round = before.get(check.id());
				after.put(check.id(), (round != null && round.probe.equals(probe)) ? round.knowing(check)
						: new Round(id, principal, check, probe));
			}
		}
		before.values().stream().filter((round) -> !after.containsValue(round)).forEach(Round::end);
		this.rounds.compute(id, (key, old) -> after.isEmpty() ? null : after);
	}

	/** After the end, nothing runs any more. */
	private void inTurn(Runnable task) {
		try {
			this.timer.execute(() -> {
				try {
					task.run();
				}
				catch (RuntimeException | Error ex) {
					log.error("The result of a check could not be looked at", ex);
				}
			});
		}
		catch (RejectedExecutionException ex) {
			log.debug("nothing is checked here any more: this replica stops", ex);
		}
	}

	/**
	 * How long an instance is not called that is slow and fails, as one does whose host
	 * is gone. Each call takes a thread until its time limit.
	 * @param failing for how long it has failed
	 * @return the time from the end of one call to the next one
	 */
	static Duration rest(Duration failing) {
		Duration rest = failing.dividedBy(REST_PART);
		return (rest.compareTo(LONGEST_REST) < 0) ? rest : LONGEST_REST;
	}

	@Override
	public boolean isRunning() {
		return this.subscription != null;
	}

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

	/** Ends the threads. */
	void close() {
		this.timer.shutdownNow();
		this.quick.close();
		this.slow.close();
	}

	/**
	 * The calls of one check. Confined to the timer's thread, but for the calls
	 * themselves.
	 */
	private final class Round {

		private final String registrationId;

		private final String principal;

		private final Probe probe;

		private final long begun = System.nanoTime();

		private HealthCheck check;

		private HealthCheck.@Nullable State last;

		/** How often the last result was found in a row. */
		private int row;

		private long since;

		private boolean late;

		private boolean rests;

		private volatile boolean ended;

		private ScheduledFuture<?> next;

		Round(String registrationId, String principal, HealthCheck check, Probe probe) {
			this.registrationId = registrationId;
			this.principal = principal;
			this.check = check;
			this.probe = probe;
			// Somebody waits for the first result. Afterwards the checks are spread.
			this.next = schedule((check.reports() == 0) ? 0 : ThreadLocalRandom.current().nextLong(probe.intervalMs()));
		}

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
		 * What fails here says nothing of the instance, and must not be the last call.
		 */
		private void failed(Throwable ex) {
			log.error("The check {} could not be made", this.probe, ex);
			if (!this.ended) {
				this.next = schedule(this.probe.intervalMs());
			}
		}

		Round knowing(HealthCheck check) {
			this.check = check;
			// Somebody has written the record, as a client does that has started again.
			if (this.rests && this.next.cancel(false)) {
				this.rests = false;
				this.next = schedule(0);
			}
			return this;
		}

		void end() {
			this.ended = true;
			CheckRounds.this.massFailure.forget(this);
			this.next.cancel(false);
		}

		private void begin() {
			if (!CheckRounds.this.replicas.hold(this.registrationId)) {
				this.last = null;
				CheckRounds.this.massFailure.forget(this);
				this.next = schedule(this.probe.intervalMs());
				return;
			}
			Duration limit = Duration.ofMillis(this.probe.timeoutMs());
			call(this.late, (this.late || limit.compareTo(QUICK) < 0) ? limit : QUICK, System.nanoTime());
		}

		private void call(boolean slow, Duration limit, long due) {
			(slow ? CheckRounds.this.slow : CheckRounds.this.quick).execute(this.principal, () -> {
				if (this.ended) {
					return;
				}
				try {
					// Not since the call was due: who waits for others is not slow.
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
			boolean fails = critical && this.check.fails();
			boolean starts = fails && System.nanoTime() - this.begun < START.toNanos();
			this.rests = fails && this.late && !starts;
			long rest = this.rests ? rest(Duration.ofNanos(System.nanoTime() - this.since)).toMillis() : 0;
			long interval = starts ? Probe.SHORTEST.toMillis() : this.probe.intervalMs();
			long since = Duration.ofNanos(System.nanoTime() - due).toMillis();
			this.next = schedule(Math.max(rest, Math.max(interval - since, took.toMillis())));
			int needed = critical ? this.probe.failures() : this.probe.successes();
			boolean news = this.check.state() != result.state() || this.check.reports() == 0;
			if (this.row >= needed && news && !CheckRounds.this.massFailure.includes(this)) {
				write(result);
			}
		}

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

		/** What cannot be written now is found again. */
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
