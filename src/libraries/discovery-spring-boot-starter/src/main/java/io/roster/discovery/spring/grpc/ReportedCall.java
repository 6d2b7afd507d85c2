package io.roster.discovery.spring.grpc;

import io.grpc.ClientCall;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import io.grpc.Metadata;
import io.grpc.Status;
import io.roster.discovery.balance.AttemptOutcome;
import io.roster.discovery.spring.loadbalancer.RequestResult;

/**
 * A {@link ClientCall} that reports the final result that the caller receives after
 * gRPC's retries. A streaming call counts as successful once its first message arrives.
 *
 * @param <Q> the request type
 * @param <A> the response type
 */
final class ReportedCall<Q, A> extends SimpleForwardingClientCall<Q, A> {

	private final boolean streaming;

	private final RequestResult result;

	private volatile boolean hasHeaders;

	ReportedCall(ClientCall<Q, A> call, boolean streaming, RequestResult result) {
		super(call);
		this.streaming = streaming;
		this.result = result;
	}

	@Override
	public void start(Listener<A> listener, Metadata requestHeaders) {
		super.start(new SimpleForwardingClientCallListener<>(listener) {

			@Override
			public void onHeaders(Metadata headers) {
				ReportedCall.this.hasHeaders = true;
				super.onHeaders(headers);
			}

			@Override
			public void onMessage(A message) {
				if (ReportedCall.this.streaming) {
					report(Status.OK);
				}
				super.onMessage(message);
			}

			@Override
			public void onClose(Status status, Metadata trailers) {
				report(status);
				super.onClose(status, trailers);
			}

		}, requestHeaders);
	}

	private void report(Status status) {
		boolean isOpenStream = this.streaming && this.hasHeaders;
		int httpStatus = CallTracer.httpStatus(status);
		switch (status.getCode()) {
			case CANCELLED -> {
				AttemptOutcome outcome = this.streaming ? AttemptOutcome.UNKNOWN : AttemptOutcome.CANCELLED;
				this.result.attemptEnded(outcome, 0);
			}
			case DEADLINE_EXCEEDED -> {
				AttemptOutcome outcome = isOpenStream ? AttemptOutcome.UNKNOWN : AttemptOutcome.FAILED;
				this.result.attemptEnded(outcome, 0);
			}
			default -> this.result.attemptEnded(AttemptOutcome.of(httpStatus), httpStatus);
		}
		this.result.report();
	}

}
