package io.roster.discovery.balance;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

import io.roster.discovery.balance.Ejection.Cause;
import io.roster.discovery.balance.Outcome.Verdict;

/**
 * Decides which instances of one service are ejected. Guarded by the lock of its
 * {@link LeastRequests}. All times are nanoseconds.
 *
 * @param <T> the type of an instance
 */
final class Ejector<T> {

	/** An attempt that is cancelled after this time counts as a timeout. */
	private static final long SHORTEST_TIMEOUT = Duration.ofMillis(500).toNanos();

	/** Fewer drops may be caused by a request, or by an idle connection. */
	private static final int DROPS_IN_A_ROW = 3;

	/** After this many failures in a row, the instances in use are no better. */
	private static final int FAILURES_IN_A_ROW = 10;

	private final EjectionListener<? super T> listener;

	private final List<Runnable> notifications = new ArrayList<>();

	private List<Entry<T>> listed = List.of();

	private boolean countsFailures = true;

	/** The start of the newest attempt that has succeeded, at any instance. */
	private long succeededAt;

	/** The failures of all instances since the last success or ejection. */
	private int failuresInARow;

	Ejector(EjectionListener<? super T> listener, long now) {
		this.listener = listener;
		this.succeededAt = now;
	}

	void listed(List<Entry<T>> entries) {
		this.listed = entries;
	}

	void ignoreFailures() {
		this.countsFailures = false;
	}

	/** Applies the outcome of an attempt to its instance. */
	void ended(Exchange<T> exchange, Outcome outcome, int status, long now) {
		InstanceLoad load = exchange.load();
		if (load.pause().beganAfter(exchange.begunAt())) {
			// A server that shuts down still answers the requests that it has accepted.
			return;
		}
		load.pause().requestEnded(now);
		boolean isEarly = outcome.verdict == Verdict.FAILURE_IF_LATE && now - exchange.begunAt() < SHORTEST_TIMEOUT;
		// A request that loses its connection again and again may itself be the cause.
		boolean isDroppedAgain = exchange.routing() == Routing.REPEATED && outcome.isOfConnection()
				&& outcome.verdict == Verdict.FAILURE && !load.isEjected();
		if (outcome.verdict == Verdict.NONE || isEarly || isDroppedAgain) {
			return;
		}
		if (outcome.verdict == Verdict.ALIVE || (outcome == Outcome.FAILED && !this.countsFailures)) {
			succeeded(exchange, now);
			return;
		}
		if (status > 0) {
			load.reached(exchange.begunAt());
		}
		load.streak().failed(status, load.isEjected(), now);
		if (load.pause().lasts(now)) {
			return;
		}
		if (isUnreachable(exchange, outcome)) {
			ejectAsUnreachable(exchange, now);
		}
		else if (outcome.verdict != Verdict.UNREACHABLE && this.countsFailures) {
			failed(exchange, now);
		}
	}

	private void succeeded(Exchange<T> exchange, long now) {
		InstanceLoad load = exchange.load();
		load.reached(exchange.begunAt());
		load.streak().answered();
		if (exchange.begunAt() - this.succeededAt > 0) {
			this.succeededAt = exchange.begunAt();
		}
		this.failuresInARow = 0;
		if (exchange.routing() != Routing.STICKY) {
			load.failures().add(false, now);
		}
		if (load.isEjectedFor(Cause.CONNECTION)) {
			probeUnreachable(now);
		}
		if (load.isEjected()) {
			readmit(exchange.instance(), load, "it has answered", now);
		}
	}

	/**
	 * Ends an outage for all instances, so that the first one does not get the whole
	 * load.
	 */
	private void probeUnreachable(long now) {
		for (Entry<T> entry : this.listed) {
			if (entry.load().isEjectedFor(Cause.CONNECTION)) {
				entry.load().pause().expire(now);
			}
		}
	}

	private boolean isUnreachable(Exchange<T> exchange, Outcome outcome) {
		InstanceLoad load = exchange.load();
		if (outcome == Outcome.FAILED || load.wasReachedAfter(exchange.begunAt())) {
			return false;
		}
		if (outcome.verdict == Verdict.UNREACHABLE || load.isEjectedFor(Cause.CONNECTION)) {
			return true;
		}
		return outcome == Outcome.DROPPED && load.countDrop() >= DROPS_IN_A_ROW;
	}

	/** Keeps the pause short while the caller's own network may be the cause. */
	private void ejectAsUnreachable(Exchange<T> exchange, long now) {
		Pause pause = exchange.load().pause();
		long failingSince = exchange.load().isEjected() ? pause.begunAt() : exchange.begunAt();
		long length = Pause.SHORTEST;
		if (this.succeededAt - failingSince > 0) {
			boolean hasWaited = now - exchange.begunAt() >= Pause.SHORTEST;
			length = pause.nextLength(hasWaited ? Pause.AFTER_HARM : Pause.SHORTEST, now);
		}
		eject(exchange, Cause.CONNECTION, "it refused a connection, or dropped it without an answer", length, now);
	}

	private void failed(Exchange<T> exchange, long now) {
		InstanceLoad load = exchange.load();
		if (load.isEjectedFor(Cause.FAILURES)) {
			ejectForFailures(exchange, "it still fails", now);
			return;
		}
		if (load.isEjected()) {
			readmit(exchange.instance(), load, "it accepts connections", now);
		}
		if (++this.failuresInARow == FAILURES_IN_A_ROW) {
			readmitFailing(now);
		}
		// No other instance gets the requests of a session, so they cannot be compared.
		if (exchange.routing() == Routing.STICKY) {
			return;
		}
		RecentFailures failures = load.failures();
		failures.add(true, now);
		if (failures.isOutlier(load.pause().isOnProbation(now))) {
			ejectForFailures(exchange, failures.describeComparison(), now);
		}
		else if (failures.failsMost() && hasCleanAlternatives(load, now)) {
			ejectForFailures(exchange, failures.describeLastRequests(), now);
		}
	}

	/**
	 * Returns whether a fifth of the instances have no recent failure. The comparison
	 * with all others misses that if most of them fail too, or get no requests. Much
	 * lighter instances do not count, because their few requests prove little.
	 */
	private boolean hasCleanAlternatives(InstanceLoad failing, long now) {
		long since = failing.failures().failingSince();
		int clean = 0;
		for (Entry<T> entry : this.listed) {
			InstanceLoad other = entry.load();
			boolean isLight = other.weight() < failing.weight() / 2.0;
			// Errors often arrive sooner than answers, so open requests prove nothing
			// yet.
			boolean isUndecided = other.requests().all() > 0 && !other.wasReachedAfter(since);
			if (!isLight && !isUndecided && !other.isEjected() && other.failures().isCleanSince(since, now)) {
				clean++;
			}
		}
		return 5 * clean >= this.listed.size();
	}

	private void ejectForFailures(Exchange<T> exchange, String reason, long now) {
		InstanceLoad load = exchange.load();
		if (staysHalfInUseWithout(load)) {
			this.failuresInARow = 0;
			load.failures().reset();
			eject(exchange, Cause.FAILURES, reason, load.pause().nextLength(Pause.AFTER_HARM, now), now);
		}
		else if (load.isEjected()) {
			readmit(exchange.instance(), load, "too few other instances are left", now);
		}
	}

	/**
	 * Returns whether half of the reachable instances are in use without the given one.
	 */
	private boolean staysHalfInUseWithout(InstanceLoad load) {
		int failing = 0;
		int inUse = 0;
		for (Entry<T> entry : this.listed) {
			if (entry.load() == load || entry.load().isEjectedFor(Cause.FAILURES)) {
				failing++;
			}
			else if (!entry.load().isEjected()) {
				inUse++;
			}
		}
		return inUse >= failing;
	}

	private void readmitFailing(long now) {
		for (Entry<T> entry : this.listed) {
			if (entry.load().isEjectedFor(Cause.FAILURES)) {
				readmit(entry.instance(), entry.load(), "the other instances fail requests, too", now);
			}
		}
	}

	private void eject(Exchange<T> exchange, Cause cause, String reason, long length, long now) {
		Pause pause = exchange.load().pause();
		pause.begin(cause, reason, length, now);
		Ejection ejection = Objects.requireNonNull(pause.describe(now));
		this.notifications.add(() -> this.listener.ejected(exchange.instance(), ejection));
	}

	private void readmit(T instance, InstanceLoad load, String reason, long now) {
		load.pause().end(now);
		this.notifications.add(() -> this.listener.readmitted(instance, reason));
	}

	/** Returns the pending calls of the listener, which must run outside of the lock. */
	List<Runnable> takeNotifications() {
		if (this.notifications.isEmpty()) {
			return List.of();
		}
		List<Runnable> taken = List.copyOf(this.notifications);
		this.notifications.clear();
		return taken;
	}

	/** One attempt at one instance. */
	record Exchange<T>(T instance, InstanceLoad load, long begunAt, Routing routing) {
	}

}
