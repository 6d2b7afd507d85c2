package io.roster.discovery.spring.failover;

import java.time.Duration;

import io.roster.discovery.balance.Outcome;
import org.jspecify.annotations.Nullable;

import org.springframework.cloud.client.ServiceInstance;

/**
 * What the caller of one request finally gets. Each attempt replaces the result of the
 * previous attempt, and the last result is counted once for the service. Thread-safe.
 */
public final class RequestResult {

	/** As for ejections, a cancellation after this time counts as a timeout. */
	private static final long SHORTEST_TIMEOUT = Duration.ofMillis(500).toNanos();

	private @Nullable Destination destination;

	private Outcome outcome = Outcome.UNKNOWN;

	private int status;

	private boolean reported;

	/**
	 * Notes the beginning of an attempt.
	 * @param instance gets the attempt
	 * @param listener gets the result
	 */
	public synchronized void sent(ServiceInstance instance, Listener listener) {
		this.destination = new Destination(instance, listener, System.nanoTime());
		ended(Outcome.UNKNOWN, 0);
	}

	/**
	 * Notes the end of an attempt.
	 * @param outcome what happened
	 * @param status as in HTTP; 0 without an answer
	 */
	public synchronized void ended(Outcome outcome, int status) {
		this.outcome = outcome;
		this.status = status;
	}

	/**
	 * Counts the result, unless it says nothing about the service. Only the first call
	 * has an effect.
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
	 * Hands over the running attempt.
	 * @param other reports the attempt in place of this result
	 */
	public synchronized void moveTo(RequestResult other) {
		if (this.destination != null) {
			other.sent(this.destination.instance(), this.destination.listener());
		}
		this.reported = true;
	}

	/** Gets the final result, on the thread that ends the request. */
	public interface Listener {

		/**
		 * Counts a request.
		 * @param instance the instance of the last attempt
		 * @param failed whether the request got a server error, or no answer
		 * @param status as in HTTP; 0 without an answer
		 */
		void finished(ServiceInstance instance, boolean failed, int status);

	}

	private record Destination(ServiceInstance instance, Listener listener, long sentAt) {
	}

}
