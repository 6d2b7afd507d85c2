package io.roster.acceptance.lockfaults;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.roster.acceptance.lockfaults.Acquisition.Hold;
import io.roster.acceptance.lockfaults.Checker.Report;
import io.roster.acceptance.lockfaults.Event.Declared;
import io.roster.acceptance.lockfaults.TransactionLogs.LockState;
import io.roster.acceptance.lockfaults.Violation.Rule;

/**
 * What the locks were declared as: by the calls, which have times, and by the members'
 * logs, which have the order.
 */
final class Permits {

	private final Map<String, List<Declared>> calls;

	private final Map<String, List<LockState>> states;

	/** By the number of their acquisition. */
	private final Map<Integer, List<Place>> places;

	Permits(List<Event> events, List<Place> places, List<LockState> states) {
		this.calls = events.stream()
			.flatMap((event) -> (event instanceof Declared call) ? Stream.of(call) : Stream.empty())
			.collect(Collectors.groupingBy(Declared::lock));
		this.states = states.stream().collect(Collectors.groupingBy(LockState::lock));
		this.places = places.stream().collect(Collectors.groupingBy(Place::acquisition));
	}

	/**
	 * How many others can have held a semaphore with this holder, when it learned that it
	 * holds, and itself: no more than anybody had asked for by then.
	 */
	int at(String lock, long time) {
		return this.calls.getOrDefault(lock, List.of())
			.stream()
			.filter((call) -> call.sentAt() <= time)
			.mapToInt(Declared::permits)
			.max()
			.orElse(1);
	}

	/** The same by what the lock was when its place ended, if the logs are known. */
	int of(Hold hold, String lock) {
		return this.places.getOrDefault(hold.acquisition().number(), List.of())
			.stream()
			.filter((place) -> place.lock().equals(lock) && Checker.isOf(hold.token(), place))
			.mapToInt(Place::permits)
			.findFirst()
			.orElse(Integer.MAX_VALUE);
	}

	void check(Report report) {
		this.calls.forEach((lock, all) -> {
			checkAnswers(lock, all, report);
			if (!this.states.isEmpty()) {
				checkStay(lock, all, this.states.getOrDefault(lock, List.of()), report);
			}
		});
	}

	/**
	 * More permits are always given; anything else only where the queue is empty. A call
	 * without an answer may be carried out at any time.
	 */
	private static void checkAnswers(String lock, List<Declared> calls, Report report) {
		int declared = Integer.MAX_VALUE;
		int unanswered = 0;
		for (Declared call : calls) {
			if (call.isDone()) {
				declared = call.permits();
			}
			else if (call.isUnknown()) {
				unanswered = Math.max(unanswered, call.permits());
			}
			else if (call.status() != 409 || call.permits() > Math.max(declared, unanswered)) {
				report.broken(Rule.EXPECTED_ANSWERS, lock, "%s", call);
			}
		}
	}

	/**
	 * Each that was answered was written, in their order, and the last one stands. Only
	 * one that nobody has answered may come after it, whenever that is.
	 */
	private static void checkStay(String lock, List<Declared> calls, List<LockState> states, Report report) {
		List<Declared> done = calls.stream().filter(Declared::isDone).toList();
		if (done.isEmpty()) {
			return;
		}
		Declared last = done.get(done.size() - 1);
		int end = states.isEmpty() ? LockState.UNDECLARED : states.get(states.size() - 1).permits();
		boolean stands = calls.stream()
			.filter((call) -> call.isUnknown() || call.equals(last))
			.anyMatch((call) -> call.permits() == end);
		if (!stands || !haveStood(done, states) || wasSwept(states)) {
			report.broken(Rule.DECLARATIONS_STAY, lock, "%s, but the znode was %s", last, states);
		}
	}

	private static boolean haveStood(List<Declared> done, List<LockState> states) {
		int at = 0;
		for (Declared call : done) {
			while (at < states.size() && states.get(at).permits() != call.permits()) {
				at++;
			}
		}
		return at < states.size();
	}

	/** Nothing but another declaration takes one away. */
	private static boolean wasSwept(List<LockState> states) {
		return states.stream()
			.dropWhile((state) -> state.permits() == LockState.UNDECLARED)
			.anyMatch((state) -> state.permits() == LockState.UNDECLARED);
	}

}
