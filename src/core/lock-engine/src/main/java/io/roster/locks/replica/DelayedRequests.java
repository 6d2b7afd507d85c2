package io.roster.locks.replica;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import org.jspecify.annotations.Nullable;

/**
 * Delays the requests that come right after the loss of the connection. Mostly the
 * ensemble elects a leader then: no other replica could serve them, and this one can in a
 * moment. If it takes longer, they are refused, so that their clients try another
 * replica. Nothing is done for a request while it is delayed. Confined to the serial
 * executor.
 */
final class DelayedRequests {

	static final Duration LONGEST = Duration.ofSeconds(2);

	private final Replica replica;

	private final List<Runnable> delayed = new ArrayList<>();

	/** {@code null} while nothing is delayed. */
	private SerialExecutor.@Nullable Timer end;

	DelayedRequests(Replica replica) {
		this.replica = replica;
	}

	/**
	 * The replica was in sync until now.
	 * @param answerWithin no request is delayed for longer
	 */
	void begin(Duration answerWithin) {
		this.end = this.replica.after((answerWithin.compareTo(LONGEST) < 0) ? answerWithin : LONGEST, this::end);
	}

	/** Takes up or refuses a request, now or at the {@link #end()}. */
	void take(Runnable request) {
		if (this.end != null) {
			this.delayed.add(request);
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
			this.delayed.forEach(SerialExecutor::isolated);
			this.delayed.clear();
		}
	}

}
