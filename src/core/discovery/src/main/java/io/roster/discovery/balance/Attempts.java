package io.roster.discovery.balance;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;

import org.jspecify.annotations.Nullable;

/**
 * The attempts of one request: whether it gets another one, and which candidates are
 * left. The attempts follow each other, so one thread uses this object at a time.
 */
public final class Attempts {

	/** So many connections that are refused at once do not count as attempts. */
	private static final int FREE_REFUSALS = 32;

	/** So many failures in one zone or place suggest a common cause. */
	private static final int COMMON_CAUSE = 2;

	private final int most;

	private final boolean idempotent;

	private final List<Target> failed = new ArrayList<>();

	/** The refusals that did not count as attempts. */
	private final List<Target> refused = new ArrayList<>();

	/** The target of the running attempt, unless another load balancer has chosen it. */
	private @Nullable Target current;

	private int counted;

	private int uploads;

	private int retryableAnswers;

	/**
	 * Begins a request.
	 * @param most to how many instances the request is sent at most
	 * @param idempotent whether instances may process it twice
	 */
	public Attempts(int most, boolean idempotent) {
		this.most = most;
		this.idempotent = idempotent;
	}

	/**
	 * Where the next attempt looks for a usable instance. More instances may be silent
	 * than a request has attempts, so the last attempt leaves a place of several
	 * failures.
	 * @param inLane whether the lane of the request has a registered instance
	 * @param registeredAtHome whether an instance at home is no suspect
	 * @return the places, the best one first
	 */
	public List<Place> places(boolean inLane, boolean registeredAtHome) {
		List<Place> all = registeredAtHome ? List.of(Place.LANE, Place.HOME, Place.RESERVE)
				: List.of(Place.LANE, Place.RESERVE, Place.HOME);
		List<Place> places = inLane ? all : List.of(all.get(1), all.get(2));
		if (this.counted > 0 && this.counted + 1 == this.most) {
			places = new ArrayList<>(places);
			places.sort(Comparator.comparing((place) -> failures((each) -> each.place() == place) >= COMMON_CAUSE));
		}
		return places;
	}

	/**
	 * Counts a failed attempt.
	 * @param outcome how it ended
	 * @param nanos how long it took
	 * @return whether the request goes to another instance
	 */
	public boolean repeatAfter(Outcome outcome, long nanos) {
		count(outcome, nanos);
		return this.counted < this.most && switch (outcome.repeat) {
			case ALWAYS -> true;
			case IF_IDEMPOTENT -> this.idempotent;
			case ONCE_IF_IDEMPOTENT -> this.idempotent && this.uploads++ == 0;
			case NEVER -> false;
		};
	}

	/**
	 * Counts an attempt whose status the application has declared retryable.
	 * @param maxRetries how often a request may be repeated because of its status
	 * @return whether the request goes to another instance
	 */
	public boolean repeatAfterRetryableStatus(int maxRetries) {
		count(Outcome.FAILED, 0);
		this.retryableAnswers++;
		return this.idempotent && this.counted < this.most && this.retryableAnswers <= maxRetries;
	}

	private void count(Outcome outcome, long nanos) {
		boolean atOnce = outcome == Outcome.REFUSED && nanos < Pause.SHORTEST;
		boolean isLastResort = this.current == null || this.current.place() == null;
		boolean isFree = atOnce && !isLastResort && this.most > 1 && this.refused.size() < FREE_REFUSALS;
		if (!isFree) {
			this.counted++;
		}
		if (this.current != null) {
			List<Target> targets = isFree ? this.refused : this.failed;
			targets.add(this.current);
		}
		this.current = null;
	}

	void chosen(@Nullable Place place, Candidate instance, boolean probe) {
		this.current = new Target(place, instance, probe);
	}

	/** A request loses at most one attempt in each place to an ejected instance. */
	boolean mayProbe(@Nullable Place place) {
		return this.failed.isEmpty() || failures((each) -> each.probe() && each.place() == place) == 0;
	}

	boolean hasTried(Candidate instance) {
		return contains(this.failed, instance) || contains(this.refused, instance);
	}

	private static boolean contains(List<Target> targets, Candidate instance) {
		for (Target target : targets) {
			if (target.instance().identity().equals(instance.identity())) {
				return true;
			}
		}
		return false;
	}

	/** Returns whether several attempts have failed in the zone of an instance. */
	boolean avoidsZoneOf(Candidate instance) {
		return !this.failed.isEmpty() && failures((each) -> each.instance().isIn(instance.zone())) >= COMMON_CAUSE;
	}

	private long failures(Predicate<Target> kind) {
		return this.failed.stream().filter(kind).count();
	}

	/** Where instances of a service run. Each place has its own {@link LeastRequests}. */
	public enum Place {

		LANE, HOME, RESERVE

	}

	private record Target(@Nullable Place place, Candidate instance, boolean probe) {
	}

}
