package io.roster.discovery.balance;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;

import org.jspecify.annotations.Nullable;

/**
 * Tracks the attempts of a single request, to decide whether the request is retried and
 * which instances remain to be tried. Attempts are sequential, so only one thread uses
 * this object at a time.
 */
public final class Attempts {

	/**
	 * The maximum number of immediately refused connections that do not count as
	 * attempts.
	 */
	private static final int FREE_REFUSALS = 32;

	/**
	 * The number of failures in one zone or place that suggests a common cause.
	 */
	private static final int COMMON_CAUSE = 2;

	private final int most;

	private final boolean idempotent;

	private final List<Target> failed = new ArrayList<>();

	/**
	 * The targets whose refused connections did not count as attempts.
	 */
	private final List<Target> refused = new ArrayList<>();

	/** The target of the running attempt, unless another load balancer has chosen it. */
	private @Nullable Target current;

	private int counted;

	private int uploads;

	private int retryableAnswers;

	/**
	 * Creates the tracker for a new request.
	 * @param most the maximum number of instances to which the request is sent
	 * @param idempotent whether the request may safely be processed more than once
	 */
	public Attempts(int most, boolean idempotent) {
		this.most = most;
		this.idempotent = idempotent;
	}

	/**
	 * Returns the places in which the next attempt looks for a usable instance. A place
	 * may have more unresponsive instances than the request has attempts, so the last
	 * attempt moves places with several failures to the end.
	 * @param inLane whether the lane of the request has a registered instance
	 * @param registeredAtHome whether the local data centre has an instance that is not a
	 * suspect; if not, the reserve is preferred
	 * @return the places, in order of preference
	 */
	public List<Place> places(boolean inLane, boolean registeredAtHome) {
		List<Place> all = List.of(Place.LANE, Place.HOME, Place.RESERVE);
		if (!registeredAtHome) {
			all = List.of(Place.LANE, Place.RESERVE, Place.HOME);
		}
		List<Place> places = all;
		if (!inLane) {
			places = List.of(all.get(1), all.get(2));
		}
		boolean isLastRetry = this.counted > 0 && this.counted + 1 == this.most;
		if (isLastRetry) {
			places = new ArrayList<>(places);
			places.sort(Comparator.comparing(this::hasFailedRepeatedlyIn));
		}
		return places;
	}

	private boolean hasFailedRepeatedlyIn(Place place) {
		return failures((target) -> target.place() == place) >= COMMON_CAUSE;
	}

	/**
	 * Records a failed attempt and decides whether to retry.
	 * @param outcome the outcome of the attempt
	 * @param nanos the duration of the attempt, in nanoseconds
	 * @return whether the request should be retried on another instance
	 */
	public boolean repeatAfter(Outcome outcome, long nanos) {
		count(outcome, nanos);
		if (this.counted >= this.most) {
			return false;
		}
		return switch (outcome.repeat) {
			case ALWAYS -> true;
			case IF_IDEMPOTENT -> this.idempotent;
			case ONCE_IF_IDEMPOTENT -> retryAfterDroppedUpload();
			case NEVER -> false;
		};
	}

	/**
	 * Counts a dropped upload, and returns whether to retry. Only an idempotent request
	 * is retried, and only once.
	 */
	private boolean retryAfterDroppedUpload() {
		if (!this.idempotent) {
			return false;
		}
		this.uploads++;
		return this.uploads == 1;
	}

	/**
	 * Records an attempt whose response status the application has declared retryable,
	 * and decides whether to retry. Only idempotent requests are retried.
	 * @param maxRetries the maximum number of retries because of a response status
	 * @return whether the request should be retried on another instance
	 */
	public boolean repeatAfterRetryableStatus(int maxRetries) {
		count(Outcome.FAILED, 0);
		this.retryableAnswers++;
		return this.idempotent && this.counted < this.most && this.retryableAnswers <= maxRetries;
	}

	/**
	 * Records the current target as tried, and counts the attempt towards the limit. If
	 * retries are enabled, a limited number of immediately refused connections are not
	 * counted, unless the target was a last resort.
	 */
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

	/**
	 * Records the target of the attempt that is about to start.
	 * @param place the place of the instance, or {@code null} if it is a last resort
	 * @param instance the chosen instance
	 * @param probe whether the instance is currently ejected
	 */
	void chosen(@Nullable Place place, Candidate instance, boolean probe) {
		this.current = new Target(place, instance, probe);
	}

	/**
	 * Returns whether the request may probe an ejected instance in the given place. A
	 * request spends at most one attempt per place on a failed probe.
	 */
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

	/**
	 * A pool of instances of a service: the lane of the request, the local data centre,
	 * or the reserve in other data centres. Each place has its own {@link LeastRequests}.
	 */
	public enum Place {

		LANE, HOME, RESERVE

	}

	private record Target(@Nullable Place place, Candidate instance, boolean probe) {
	}

}
