package io.roster.locks.replica;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import org.jspecify.annotations.Nullable;

/**
 * Holds back the requests that come right after the loss of the connection. Mostly the
 * ensemble elects a leader then: no other replica could serve them, and this one can in a
 * moment. If it takes longer, they are refused, so that their clients try another
 * replica. Nothing is done for a request while it is held. Confined to the serial
 * executor.
 */
final class HeldRequests {

	static final Duration LONGEST = Duration.ofSeconds(2);

	private final Replica replica;

	private final List<Runnable> held = new ArrayList<>();

	/** {@code null} while nothing is held back. */
	private SerialExecutor.@Nullable Timer end;

	HeldRequests(Replica replica) {
		this.replica = replica;
	}

	/**
	 * The replica was in sync until now.
	 * @param answerWithin no request is held for longer
	 */
	void begin(Duration answerWithin) {
		this.end = this.replica.after((answerWithin.compareTo(LONGEST) < 0) ? answerWithin : LONGEST, this::end);
	}

	/** Takes up or refuses a request, now or at the {@link #end()}. */
	void take(Runnable request) {
		if (this.end != null) {
			this.held.add(request);
		}
		else {
			request.run();
		}
	}

	/** Lets the requests go on, in the order in which they came. */
	void end() {
		if (this.end != null) {
			this.end.cancel();
			this.end = null;
			this.held.forEach(SerialExecutor::isolated);
			this.held.clear();
		}
	}

}
