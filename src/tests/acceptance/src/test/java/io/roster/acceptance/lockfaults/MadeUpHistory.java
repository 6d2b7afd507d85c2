package io.roster.acceptance.lockfaults;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

import io.roster.acceptance.lockfaults.TransactionLogs.LockState;
import io.roster.acceptance.lockfaults.Violation.Rule;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A history that a test makes up, to see what the checker finds in it.
 */
abstract class MadeUpHistory {

	static final Duration BOUND = Duration.ofNanos(1_000);

	private static final Duration WAIT = Duration.ofNanos(150);

	static final String LOCK = "bike-1";

	static final String POOL = "pool-1";

	static final int PERMITS = 3;

	final List<Event> events = new ArrayList<>();

	final List<Place> places = new ArrayList<>();

	private final List<LockState> locks = new ArrayList<>();

	static Event.Called called(int acquisition, Aim aim, long at) {
		return new Event.Called(acquisition, "client-" + acquisition, aim, WAIT, BOUND, at);
	}

	void held(int acquisition, long token, long from, long until) {
		held(acquisition, Aim.of(LOCK), token, from, until);
	}

	void held(int acquisition, Aim aim, long token, long from, long until) {
		this.events.add(called(acquisition, aim, from - 10));
		this.events.add(new Event.Granted(acquisition, lease(acquisition), token, from, until));
	}

	void declared(int permits, int status, long sentAt) {
		this.events.add(new Event.Declared(POOL, permits, status, sentAt, sentAt + 10));
	}

	void states(int... permits) {
		this.locks.clear();
		for (int each : permits) {
			this.locks.add(new LockState(POOL, each, this.locks.size()));
		}
	}

	/** Granted in an answer that came after the deadline. */
	void late(int acquisition, long token, long at) {
		held(acquisition, token, at, at - 1);
	}

	void place(int acquisition, long created, long deleted) {
		place(acquisition, LOCK, "lock-", created, deleted);
	}

	void place(int acquisition, String lock, String kind, long created, long deleted) {
		String node = "_c_%s-%s%010d".formatted(lease(acquisition), kind, created);
		this.places.add(new Place(lock, node, acquisition, created, deleted, lock.equals(POOL) ? PERMITS : 1));
	}

	static UUID lease(int acquisition) {
		return new UUID(0, acquisition);
	}

	void assertFinds(Rule... rules) {
		assertThat(Checker.check(this.events, new TransactionLogs.Content(this.places, this.locks)))
			.extracting(Violation::rule)
			.containsExactly(rules);
	}

}
