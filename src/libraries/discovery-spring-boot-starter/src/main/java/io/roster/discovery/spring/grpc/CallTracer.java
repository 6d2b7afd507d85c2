package io.roster.discovery.spring.grpc;

import java.util.function.Function;
import java.util.function.Supplier;

import io.grpc.ClientStreamTracer;
import io.grpc.Metadata;
import io.grpc.Status;
import io.roster.discovery.balance.Call;
import io.roster.discovery.balance.Outcome;
import io.roster.discovery.spring.loadbalancer.Attempt;
import org.jspecify.annotations.Nullable;

/**
 * Reports the outcome of one gRPC attempt in the same way as for an HTTP request. The
 * attempt starts with its first write, because gRPC also creates tracers for calls that
 * have already ended, and never closes those tracers. Thread-safe.
 */
final class CallTracer extends ClientStreamTracer {

	private final boolean stream;

	/**
	 * Starts a call that the load balancer counts as in flight.
	 */
	private final Supplier<Call> counts;

	/**
	 * Starts the observed attempt for a counted call.
	 */
	private final Function<Call, Attempt> observes;

	private @Nullable Call count;

	private @Nullable Attempt attempt;

	/**
	 * Whether a streaming call has received its headers, but nothing since.
	 */
	private boolean quiet;

	private boolean endedByServer;

	private boolean closed;

	CallTracer(boolean stream, Supplier<Call> counts, Function<Call, Attempt> observes) {
		this.stream = stream;
		this.counts = counts;
		this.observes = observes;
	}

	/**
	 * Starts the attempt, unless it has already started or the stream is closed.
	 */
	@Override
	public synchronized void outboundHeaders() {
		if (this.count == null && !this.closed) {
			this.count = this.counts.get();
			this.attempt = this.observes.apply(this.count);
		}
	}

	/**
	 * Starts the attempt if necessary, because the headers may still be queued for the
	 * connection's thread.
	 */
	@Override
	public void outboundMessage(int number) {
		outboundHeaders();
	}

	/**
	 * Ends the attempt of a streaming call, because an open stream does not count as
	 * load. Headers carry no status, so the outcome is reported to the load balancer
	 * later.
	 */
	@Override
	public synchronized void inboundHeaders() {
		if (this.stream && this.count != null) {
			this.count.end(Outcome.UNKNOWN);
			answered(200);
			this.quiet = true;
		}
	}

	/**
	 * Reports a successful response.
	 */
	@Override
	public void inboundMessage(int number) {
		answered(200);
	}

	@Override
	public synchronized void inboundTrailers(Metadata trailers) {
		this.endedByServer = true;
	}

	/**
	 * Reports the final status, unless a stream has received only headers and was not
	 * ended by the server. A cancelled stream does not count as a timeout, because many
	 * servers send no headers before the first event.
	 */
	@Override
	public synchronized void streamClosed(Status status) {
		this.closed = true;
		if (this.attempt != null && (this.endedByServer || !this.quiet)) {
			if (status.getCode() == Status.Code.CANCELLED) {
				Outcome outcome = this.stream ? Outcome.UNKNOWN : Outcome.CANCELLED;
				this.attempt.end(outcome);
			}
			else {
				answered(httpStatus(status));
			}
		}
	}

	/**
	 * Maps a gRPC status to an HTTP status: 200, 429, 500 for server faults and timeouts,
	 * or 400 otherwise.
	 */
	static int httpStatus(Status status) {
		return switch (status.getCode()) {
			case OK -> 200;
			case RESOURCE_EXHAUSTED -> 429;
			case UNKNOWN, INTERNAL, DATA_LOSS, UNAVAILABLE, UNIMPLEMENTED, DEADLINE_EXCEEDED -> 500;
			default -> 400;
		};
	}

	/**
	 * Reports a response with the given HTTP status to the attempt. If the attempt
	 * already ended with the headers of a stream, the outcome is reported to the load
	 * balancer as a separate call.
	 */
	private synchronized void answered(int status) {
		if (this.quiet) {
			this.quiet = false;
			this.counts.get().end(Outcome.of(status));
		}
		else if (this.attempt != null) {
			this.attempt.answered(status);
		}
	}

}
