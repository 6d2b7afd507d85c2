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
 * Reports what happened to one attempt, as for an HTTP request. The attempt begins with
 * its first write: gRPC also makes tracers for calls that have already ended, and never
 * closes those. Thread-safe.
 */
final class CallTracer extends ClientStreamTracer {

	private final boolean stream;

	private final Supplier<Call> counts;

	private final Function<Call, Attempt> observes;

	private @Nullable Call count;

	private @Nullable Attempt attempt;

	/** Whether a stream has had its headers, and nothing after them. */
	private boolean quiet;

	private boolean endedByServer;

	private boolean closed;

	CallTracer(boolean stream, Supplier<Call> counts, Function<Call, Attempt> observes) {
		this.stream = stream;
		this.counts = counts;
		this.observes = observes;
	}

	@Override
	public synchronized void outboundHeaders() {
		if (this.count == null && !this.closed) {
			this.count = this.counts.get();
			this.attempt = this.observes.apply(this.count);
		}
	}

	/** The headers may still wait for the connection's thread. */
	@Override
	public void outboundMessage(int number) {
		outboundHeaders();
	}

	/** An open stream is no load. Headers have no status, so its outcome comes later. */
	@Override
	public synchronized void inboundHeaders() {
		if (this.stream && this.count != null) {
			this.count.end(Outcome.UNKNOWN);
			answered(200);
			this.quiet = true;
		}
	}

	@Override
	public void inboundMessage(int number) {
		answered(200);
	}

	@Override
	public synchronized void inboundTrailers(Metadata trailers) {
		this.endedByServer = true;
	}

	/**
	 * Many servers send no headers before the first event, so a cancelled stream is no
	 * timeout.
	 */
	@Override
	public synchronized void streamClosed(Status status) {
		this.closed = true;
		if (this.attempt != null && (this.endedByServer || !this.quiet)) {
			if (status.getCode() == Status.Code.CANCELLED) {
				this.attempt.end(this.stream ? Outcome.UNKNOWN : Outcome.CANCELLED);
			}
			else {
				answered(httpStatus(status));
			}
		}
	}

	static int httpStatus(Status status) {
		return switch (status.getCode()) {
			case OK -> 200;
			case RESOURCE_EXHAUSTED -> 429;
			case UNKNOWN, INTERNAL, DATA_LOSS, UNAVAILABLE, UNIMPLEMENTED, DEADLINE_EXCEEDED -> 500;
			default -> 400;
		};
	}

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
