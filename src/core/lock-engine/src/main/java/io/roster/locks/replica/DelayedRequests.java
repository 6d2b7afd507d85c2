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

	static final Duration MAX_DELAY = Duration.ofSeconds(2);

	private final Replica replica;

	private final List<Runnable> delayed = new ArrayList<>();

	/**
	 * The timer that ends the delay, or {@code null} if requests are not being delayed.
	 */
	private SerialExecutor.@Nullable Timer endTimer;

	DelayedRequests(Replica replica) {
		this.replica = replica;
	}

	/**
	 * Starts delaying requests, for at most {@link #MAX_DELAY}. Called when a replica
	 * that was in sync loses its connection.
	 * @param answerWithin a further upper bound for the delay
	 */
	void startDelaying(Duration answerWithin) {
		Duration delay = (answerWithin.compareTo(MAX_DELAY) < 0) ? answerWithin : MAX_DELAY;
		this.endTimer = this.replica.schedule(delay, this::stopDelaying);
	}

	/**
	 * Runs the action that accepts or refuses a request, or queues it until
	 * {@link #stopDelaying()} if requests are being delayed.
	 */
	void runOrDelay(Runnable request) {
		if (this.endTimer != null) {
			this.delayed.add(request);
		}
		else {
			request.run();
		}
	}

	/**
	 * Stops delaying, and runs the delayed requests in their order of arrival. An
	 * exception from one of them is logged, and does not affect the others.
	 */
	void stopDelaying() {
		if (this.endTimer != null) {
			this.endTimer.cancel();
			this.endTimer = null;
			this.delayed.forEach(SerialExecutor::runLoggingFailure);
			this.delayed.clear();
		}
	}

}
