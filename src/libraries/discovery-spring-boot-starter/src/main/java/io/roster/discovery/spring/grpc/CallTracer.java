package io.roster.discovery.spring.grpc;

import io.grpc.ClientStreamTracer;
import io.grpc.Status;
import io.roster.discovery.spring.loadbalancer.Attempt;

/**
 * Reports the end of a call as that of an HTTP request. A call is in progress until its
 * answer begins, so an open stream does not count.
 */
final class CallTracer extends ClientStreamTracer {

	private final Attempt attempt;

	CallTracer(Attempt attempt) {
		this.attempt = attempt;
	}

	@Override
	public void inboundMessage(int number) {
		this.attempt.answered(200);
	}

	@Override
	public void streamClosed(Status status) {
		switch (status.getCode()) {
			case OK -> this.attempt.answered(200);
			case CANCELLED -> this.attempt.close();
			case UNKNOWN, INTERNAL, DATA_LOSS, UNAVAILABLE, UNIMPLEMENTED, DEADLINE_EXCEEDED ->
				this.attempt.answered(500);
			default -> this.attempt.answered(400);
		}
	}

}
