package io.roster.locks.replica;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import org.jspecify.annotations.Nullable;

/**
 * Delays the requests that arrive just after the connection has been lost. Usually the
 * ensemble is electing a leader, so no other replica could serve them, and this replica
 * will be able to shortly. If the outage lasts longer, the requests are refused, so that
 * their clients try another replica. A request is not processed in any way while it is
 * delayed. Confined to the serial executor.
 */
final class DelayedRequests {

	static final Duration LONGEST = Duration.ofSeconds(2);

	private final Replica replica;

	private final List<Runnable> delayed = new ArrayList<>();

	/**
	 * The timer that ends the delay, or {@code null} if requests are not being delayed.
	 */
	private SerialExecutor.@Nullable Timer end;

	DelayedRequests(Replica replica) {
		this.replica = replica;
	}

	/**
	 * Starts delaying requests, for at most {@link #LONGEST}. Called when a replica that
	 * was in sync loses its connection.
	 * @param answerWithin a further upper bound for the delay
	 */
	void begin(Duration answerWithin) {
		Duration delay = (answerWithin.compareTo(LONGEST) < 0) ? answerWithin : LONGEST;
		this.end = this.replica.after(delay, this::end);
	}

	/**
	 * Runs the action that accepts or refuses a request, or queues it until
	 * {@link #end()} if requests are being delayed.
	 */
	void take(Runnable request) {
		if (this.end != null) {
			this.delayed.add(request);
		}
		else {
			request.run();
		}
	}

	/**
	 * Stops delaying, and runs the delayed requests in their order of arrival.
	 */
	void end() {
		if (this.end != null) {
			this.end.cancel();
			this.end = null;
			this.delayed.forEach(SerialExecutor::isolated);
			this.delayed.clear();
		}
	}

}
