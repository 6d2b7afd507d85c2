package io.roster.discovery.balance;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.LongUnaryOperator;

import io.roster.discovery.balance.Attempts.Place;
import io.roster.discovery.balance.InstanceGroups.Choice;
import io.roster.discovery.balance.InstanceGroups.Entry;
import io.roster.discovery.balance.Outcome.Verdict;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the instance for each request to one service. The description of the package
 * has the rules.
 * <p>
 * One object balances one service, for as long as the caller runs. What it knows of an
 * instance belongs to the instance's identity, and is forgotten when the instance is
 * gone. Thread-safe: a choice and its count are one step, so that requests which arrive
 * together are spread too. Nothing blocks.
 *
 * @param <T> what stands for an instance
 */
public final class LeastRequests<T> {

	private static final long FORGET_AFTER = Duration.ofMinutes(1).toNanos();

	private static final long SHORTEST_TIMEOUT = Duration.ofMillis(500).toNanos();

	/** The attempts that a request usually has left after its first one. */
	private static final int BETWEEN_PROBES = 4;

	private final Function<? super T, Candidate> candidate;

	private final @Nullable String zone;

	private final LongSupplier ticker;

	private final LongUnaryOperator random;

	private final Map<Object, InstanceLoad> loads = new HashMap<>();

	private final RecentFailures.Totals totals = new RecentFailures.Totals();

	private final Routes routes = new Routes();

	private final Turns turns;

	private final Ejector<T> ejector;

	private InstanceGroups<T> groups;

	private long sweptAt;

	/**
	 * So many requests go to instances that answer, if there are any, before one may try
	 * another. A request that was refused is among them, and does not fail.
	 */
	private int untilProbe;

	private volatile boolean ejectsForFailures = true;

	/**
	 * Balances by the system's monotonic clock.
	 * @param candidate what is to be known about an instance
	 * @param zone the caller's own zone; {@code null} if it has none, and prefers none
	 * @param listener is told who is ejected
	 */
	public LeastRequests(Function<? super T, Candidate> candidate, @Nullable String zone,
			EjectionListener<? super T> listener) {
		this(candidate, zone, listener, System::nanoTime, (bound) -> ThreadLocalRandom.current().nextLong(bound));
	}

	/**
	 * Balances by a clock and a chance that are given.
	 * @param candidate what is to be known about an instance
	 * @param zone the caller's own zone, or {@code null}
	 * @param listener is told who is ejected
	 * @param ticker monotonic nanoseconds
	 * @param random gives a number from 0 up to, and without, its argument
	 */
	public LeastRequests(Function<? super T, Candidate> candidate, @Nullable String zone,
			EjectionListener<? super T> listener, LongSupplier ticker, LongUnaryOperator random) {
		this.candidate = candidate;
		this.zone = zone;
		this.ticker = ticker;
		this.random = random;
		this.turns = new Turns(random);
		this.ejector = new Ejector<>(listener, this.routes);
		this.sweptAt = ticker.getAsLong();
		this.groups = new InstanceGroups<>(List.of(), List.of(), random);
	}

	/** From now on, {@link Outcome#FAILED} counts as an answer. */
	public void ignoreFailures() {
		this.ejectsForFailures = false;
	}

	/**
	 * Chooses the instance for the next attempt of a request. An immutable list, of
	 * {@link List#of} or {@link List#copyOf}, is grouped only at its first use: the cost
	 * of further calls does not grow with its size.
	 * @param instances the instances that are there now, in any order. If instances are
	 * in the list several times, these numbers are the weights
	 * @param preferred some of them, which get the request if one of them is usable
	 * @param route a hash of the method and the path, or 0 if they are unknown
	 * @param attempts what the request has tried
	 * @param place where the instances run; {@code null} if they are the last resort, so
	 * that the ejected ones take part
	 * @return empty if the request should look in its next place
	 */
	public Optional<T> choose(List<T> instances, List<T> preferred, int route, Attempts attempts,
			@Nullable Place place) {
		Entry<T> chosen;
		List<Runnable> news;
		synchronized (this) {
			long now = this.ticker.getAsLong();
			if (!this.groups.areOf(instances)) {
				this.groups = group(List.copyOf(instances), now);
				this.ejector.listed(this.groups.entries(), now);
			}
			forgetTheGone(now);
			boolean mayProbe = place == null || attempts.mayProbe(place);
			Choice<T> choice = new Choice<>(now, mayProbe && this.untilProbe == 0, mayProbe && place != null,
					this.routes.onlyTriedAt(route), attempts);
			this.untilProbe = Math.max(this.untilProbe - 1, 0);
			boolean trial = this.totals.takeTrial();
			// A single preferred instance has a session, which no trial may leave.
			if (preferred.size() < instances.size() && (!trial || preferred.size() == 1)) {
				known(preferred).offerTo(choice, false);
			}
			this.groups.offerTo(choice, trial);
			chosen = (place == null || choice.isUsable()) ? choice.take() : null;
			if (chosen != null && place != null) {
				attempts.chosen(place, chosen.candidate(), chosen.load().isEjected());
			}
			news = this.ejector.takeNews();
		}
		news.forEach(Runnable::run);
		return Optional.ofNullable(chosen).map(Entry::instance);
	}

	private InstanceGroups<T> group(List<T> instances, long now) {
		Map<Object, Integer> times = new HashMap<>();
		List<Entry<T>> entries = new ArrayList<>(instances.size());
		for (T instance : instances) {
			Candidate known = this.candidate.apply(instance);
			if (times.merge(known.identity(), 1, Integer::sum) == 1) {
				InstanceLoad load = this.loads.computeIfAbsent(known.identity(),
						(identity) -> new InstanceLoad(known.age(), this.turns.new Turn(),
								new RecentFailures(this.totals), now));
				entries.add(new Entry<>(instance, load, known, known.isIn(this.zone)));
			}
		}
		for (Entry<T> entry : entries) {
			Candidate known = entry.candidate();
			boolean byRepetition = entries.size() < instances.size() && known.weight() > 0;
			entry.load().listed(known, byRepetition ? times.getOrDefault(known.identity(), 1) : known.weight(), now);
		}
		return new InstanceGroups<>(instances, entries, this.random);
	}

	/** Groups a part of the current list. */
	private InstanceGroups<T> known(List<T> instances) {
		List<Entry<T>> entries = new ArrayList<>(instances.size());
		for (T instance : instances) {
			Candidate known = this.candidate.apply(instance);
			InstanceLoad load = this.loads.get(known.identity());
			if (load != null && !(known.suspect() && this.groups.hasRegistered())) {
				entries.add(new Entry<>(instance, load, known, known.isIn(this.zone)));
			}
		}
		return new InstanceGroups<>(instances, entries, this.random);
	}

	/**
	 * A list may be a filtered one: what is missing in it is forgotten only when it has
	 * not been chosen for a while either.
	 */
	private void forgetTheGone(long now) {
		if (this.loads.size() <= this.groups.entries().size() || now - this.sweptAt < FORGET_AFTER) {
			return;
		}
		this.sweptAt = now;
		Set<InstanceLoad> there = new HashSet<>();
		this.groups.entries().forEach((entry) -> there.add(entry.load()));
		this.loads.values().removeIf((load) -> !there.contains(load) && load.isIdleSince(now - FORGET_AFTER));
	}

	/**
	 * Counts a request as in flight.
	 * @param instance an instance that was chosen here; for any other nothing is counted
	 * @param route a hash of the method and the path, or 0 if they are unknown
	 * @return ends the count
	 */
	public synchronized Call begin(T instance, int route) {
		InstanceLoad load = loadOf(instance);
		if (load == null) {
			return (outcome, status) -> {
			};
		}
		long begunAt = this.ticker.getAsLong();
		load.begun(begunAt);
		AtomicBoolean ended = new AtomicBoolean();
		return (outcome, status) -> {
			if (ended.compareAndSet(false, true)) {
				finish(instance, load, route, begunAt, outcome, status).forEach(Runnable::run);
			}
		};
	}

	/**
	 * Ends a request.
	 * @return what the listener is to be told, outside of the lock
	 */
	private synchronized List<Runnable> finish(T instance, InstanceLoad load, int route, long begunAt, Outcome outcome,
			int status) {
		long now = this.ticker.getAsLong();
		if (outcome.verdict == Verdict.EJECT) {
			this.untilProbe = BETWEEN_PROBES;
		}
		if (!load.ended(begunAt, now)) {
			return List.of();
		}
		boolean late = outcome.verdict == Verdict.FAILURE_IF_LATE && now - begunAt >= SHORTEST_TIMEOUT;
		// A probe without an answer does not show that the instance accepts connections.
		if (outcome.verdict == Verdict.EJECT || (load.refuses() && (late || outcome.isOfConnection()))) {
			load.streak().failed(status, load.isEjected(), now);
			this.ejector.refused(instance, load, route, outcome, begunAt, now);
		}
		else if (this.ejectsForFailures && (late || outcome.verdict == Verdict.FAILURE)) {
			load.streak().failed(status, load.isEjected(), now);
			this.ejector.failed(instance, load, route, now);
		}
		else if (outcome.verdict == Verdict.ALIVE || outcome.verdict == Verdict.FAILURE) {
			load.answered(outcome);
			this.ejector.answered(instance, load, route, now);
		}
		return this.ejector.takeNews();
	}

	/**
	 * How many requests are in flight.
	 * @param instance an instance
	 * @return the requests that have begun and not ended
	 */
	public synchronized int inFlight(T instance) {
		InstanceLoad load = loadOf(instance);
		return (load != null) ? load.inFlight() : 0;
	}

	/**
	 * Whether an instance is ejected, and why.
	 * @param instance an instance
	 * @return empty for an instance that takes part
	 */
	public synchronized Optional<Ejection> ejection(T instance) {
		InstanceLoad load = loadOf(instance);
		return Optional.ofNullable((load != null) ? load.pause().describe(this.ticker.getAsLong()) : null);
	}

	/**
	 * How an instance fails.
	 * @param instance an instance
	 * @return empty if it answers, or has had no request for a minute
	 */
	public synchronized Optional<Symptom> symptom(T instance) {
		return Optional.ofNullable(loadOf(instance))
			.map((load) -> load.streak().describe(load.pause().cause(), this.ticker.getAsLong()));
	}

	private @Nullable InstanceLoad loadOf(T instance) {
		return this.loads.get(this.candidate.apply(instance).identity());
	}

	synchronized int size() {
		return this.loads.size();
	}

}
