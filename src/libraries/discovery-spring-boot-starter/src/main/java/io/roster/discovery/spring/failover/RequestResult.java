package io.roster.discovery.spring.failover;

import java.time.Duration;

import io.roster.discovery.balance.Outcome;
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

	private Outcome outcome = Outcome.UNKNOWN;

	private int status;

	private boolean reported;

	/**
	 * Records the start of an attempt and resets the outcome.
	 * @param instance the instance that receives the attempt
	 * @param listener the listener to notify of the final result
	 */
	public synchronized void sent(ServiceInstance instance, Listener listener) {
		this.destination = new Destination(instance, listener, System.nanoTime());
		ended(Outcome.UNKNOWN, 0);
	}

	/**
	 * Records the end of an attempt.
	 * @param outcome the outcome of the attempt
	 * @param status the HTTP status, or 0 if there was no response
	 */
	public synchronized void ended(Outcome outcome, int status) {
		this.outcome = outcome;
		this.status = status;
	}

	/**
	 * Passes the result of the last attempt to the listener, at most once. Unknown
	 * outcomes and early cancellations are skipped, because they reveal nothing about the
	 * service.
	 */
	public synchronized void report() {
		Destination last = this.destination;
		if (this.reported || last == null) {
			return;
		}
		this.reported = true;
		boolean cancelled = this.outcome == Outcome.CANCELLED;
		boolean cancelledEarly = cancelled && System.nanoTime() - last.sentAt() < SHORTEST_TIMEOUT;
		if (this.outcome != Outcome.UNKNOWN && !cancelledEarly) {
			boolean failed = cancelled || this.outcome == Outcome.FAILED || this.outcome.isOfConnection();
			last.listener().finished(last.instance(), failed, this.status);
		}
	}

	/**
	 * Transfers the running attempt to another result. This result is then never
	 * reported.
	 * @param other the result that reports the attempt instead
	 */
	public synchronized void moveTo(RequestResult other) {
		if (this.destination != null) {
			other.sent(this.destination.instance(), this.destination.listener());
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
