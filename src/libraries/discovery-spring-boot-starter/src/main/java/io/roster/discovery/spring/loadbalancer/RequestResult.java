package io.roster.discovery.spring.loadbalancer;

import java.time.Duration;

import io.roster.discovery.balance.AttemptOutcome;
import org.jspecify.annotations.Nullable;

import org.springframework.cloud.client.ServiceInstance;

/**
 * The final result of a request, as its caller sees it. Each attempt replaces the result
 * of the previous attempt, and the last result is counted once for the service.
 * Thread-safe.
 */
public final class RequestResult {

	/**
	 * The time after which a cancellation counts as a timeout, as it does for ejections.
	 */
	private static final long SHORTEST_TIMEOUT = Duration.ofMillis(500).toNanos();

	private @Nullable Destination destination;

	private AttemptOutcome outcome = AttemptOutcome.UNKNOWN;

	private int status;

	private boolean reported;

	/**
	 * Records the start of an attempt and resets the outcome.
	 * @param instance the instance that receives the attempt
	 * @param listener the listener to notify of the final result
	 */
	public synchronized void attemptStarted(ServiceInstance instance, Listener listener) {
		this.destination = new Destination(instance, listener, System.nanoTime());
		attemptEnded(AttemptOutcome.UNKNOWN, 0);
	}

	/**
	 * Replaces the stored outcome and status. The listener is not notified until
	 * {@link #report()} is called.
	 * @param outcome the outcome of the attempt
	 * @param status the HTTP status, or 0 if there was no response
	 */
	public synchronized void attemptEnded(AttemptOutcome outcome, int status) {
		this.outcome = outcome;
		this.status = status;
	}

	/**
	 * Passes the result of the last attempt to the listener, at most once. Does nothing
	 * if no attempt has started. Failed attempts, connection failures and cancellations
	 * after {@link #SHORTEST_TIMEOUT} count as failures. Unknown outcomes and earlier
	 * cancellations are skipped, because they reveal nothing about the service.
	 */
	public synchronized void report() {
		Destination last = this.destination;
		if (this.reported || last == null) {
			return;
		}
		this.reported = true;
		boolean cancelled = this.outcome == AttemptOutcome.CANCELLED;
		boolean cancelledEarly = cancelled && System.nanoTime() - last.sentAt() < SHORTEST_TIMEOUT;
		if (this.outcome != AttemptOutcome.UNKNOWN && !cancelledEarly) {
			boolean failed = cancelled || this.outcome == AttemptOutcome.FAILED || this.outcome.isConnectionFailure();
			last.listener().finished(last.instance(), failed, this.status);
		}
	}

	/**
	 * Transfers the latest attempt, if any, to another result, where it counts as just
	 * started and has no outcome yet. In either case, this result is no longer reported.
	 * @param other the result that reports the attempt instead
	 */
	public synchronized void moveTo(RequestResult other) {
		if (this.destination != null) {
			other.attemptStarted(this.destination.instance(), this.destination.listener());
		}
		this.reported = true;
	}

	/**
	 * Callback for the final result, invoked on the thread that ends the request.
	 */
	public interface Listener {

		/**
		 * Records a finished request.
		 * @param instance the instance of the last attempt
		 * @param failed whether the request received a server error or no response
		 * @param status the HTTP status, or 0 if there was no response
		 */
		void finished(ServiceInstance instance, boolean failed, int status);

	}

	private record Destination(ServiceInstance instance, Listener listener, long sentAt) {
	}

}
