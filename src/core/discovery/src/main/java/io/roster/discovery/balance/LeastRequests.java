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
import java.util.function.Predicate;

import io.roster.discovery.balance.Attempts.Place;
import io.roster.discovery.balance.Ejector.Exchange;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the instance for each request to one service. Instances take turns, and an
 * instance with many requests in progress skips its turn.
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

	private final Function<? super T, Candidate> candidate;

	private final @Nullable String zone;

	private final LongSupplier ticker;

	private final Map<Object, InstanceLoad> loads = new HashMap<>();

	private final RecentFailures.Totals totals = new RecentFailures.Totals();

	private final Turns turns;

	private final Ejector<T> ejector;

	private InstanceGroups<T> groups;

	private long sweptAt;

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
		this.turns = new Turns(random);
		this.ejector = new Ejector<>(listener, ticker.getAsLong());
		this.sweptAt = ticker.getAsLong();
		this.groups = new InstanceGroups<>(List.of(), List.of());
	}

	/** From now on, {@link Outcome#FAILED} counts as an answer. */
	public synchronized void ignoreFailures() {
		this.ejector.ignoreFailures();
	}

	/**
	 * Chooses the instance for the next attempt of a request. An immutable list, of
	 * {@link List#of} or {@link List#copyOf}, is grouped only at its first use: the cost
	 * of further calls hardly grows with its size.
	 * @param instances the instances that are there now, in any order. If instances are
	 * in the list several times, these numbers are the weights
	 * @param preferred some of them, which get the request if one of them is usable
	 * @param attempts what the request has tried
	 * @param place where the instances run; {@code null} if they are the last resort, so
	 * that the ejected ones take part
	 * @return empty if the request should look in its next place
	 */
	public synchronized Optional<T> choose(List<T> instances, List<T> preferred, Attempts attempts,
			@Nullable Place place) {
		long now = this.ticker.getAsLong();
		if (!this.groups.areOf(instances)) {
			this.groups = group(List.copyOf(instances), now);
			this.ejector.listed(this.groups.entries());
		}
		forgetTheGone(now);
		InstanceGroups<T> first = (preferred.size() < instances.size()) ? known(preferred) : null;
		boolean mayProbe = attempts.mayProbe(place);
		Entry<T> chosen = nextUntried(first, (entry) -> isUsable(entry.load(), mayProbe, now), attempts, now);
		if (chosen == null && place == null) {
			chosen = nextOfAll(first, attempts, now);
		}
		if (chosen == null) {
			return Optional.empty();
		}
		chosen.load().chosen(now);
		attempts.chosen(place, chosen.candidate(), chosen.load().isEjected());
		return Optional.of(chosen.instance());
	}

	private static boolean isUsable(InstanceLoad load, boolean mayProbe, long now) {
		return !load.isEjected() || (mayProbe && !load.pause().lasts(now));
	}

	/** Chooses as if no instance were ejected. */
	private @Nullable Entry<T> nextOfAll(@Nullable InstanceGroups<T> preferred, Attempts attempts, long now) {
		Entry<T> untried = nextUntried(preferred, (entry) -> true, attempts, now);
		return (untried != null) ? untried : next(preferred, (entry) -> true, now);
	}

	private @Nullable Entry<T> nextUntried(@Nullable InstanceGroups<T> preferred, Predicate<Entry<T>> usable,
			Attempts attempts, long now) {
		Predicate<Entry<T>> untried = usable.and((entry) -> !attempts.hasTried(entry.candidate()));
		Entry<T> inGoodZone = next(preferred, untried.and((entry) -> !attempts.avoidsZoneOf(entry.candidate())), now);
		return (inGoodZone != null) ? inGoodZone : next(preferred, untried, now);
	}

	private @Nullable Entry<T> next(@Nullable InstanceGroups<T> preferred, Predicate<Entry<T>> eligible, long now) {
		Entry<T> chosen = (preferred != null) ? preferred.next(eligible, now) : null;
		return (chosen != null) ? chosen : this.groups.next(eligible, now);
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
			entry.load().listed(known, byRepetition ? times.getOrDefault(known.identity(), 1) : known.weight());
		}
		return new InstanceGroups<>(instances, entries);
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
		return new InstanceGroups<>(instances, entries);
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
	 * @param routing why the request goes to this instance
	 * @return ends the count
	 */
	public synchronized Call begin(T instance, Routing routing) {
		InstanceLoad load = loadOf(instance);
		if (load == null) {
			return (outcome, status) -> {
			};
		}
		long begunAt = this.ticker.getAsLong();
		load.begun(begunAt);
		Exchange<T> exchange = new Exchange<>(instance, load, begunAt, routing);
		AtomicBoolean ended = new AtomicBoolean();
		return (outcome, status) -> {
			if (ended.compareAndSet(false, true)) {
				finish(exchange, outcome, status).forEach(Runnable::run);
			}
		};
	}

	/** Ends an attempt, and returns the calls of the listener. */
	private synchronized List<Runnable> finish(Exchange<T> exchange, Outcome outcome, int status) {
		exchange.load().ended(exchange.begunAt(), outcome);
		this.ejector.ended(exchange, outcome, status, this.ticker.getAsLong());
		return this.ejector.takeNotifications();
	}

	/**
	 * How many requests are in flight.
	 * @param instance an instance
	 * @return the requests that have begun and not ended
	 */
	public synchronized int inFlight(T instance) {
		InstanceLoad load = loadOf(instance);
		return (load != null) ? load.requests().all() : 0;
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
