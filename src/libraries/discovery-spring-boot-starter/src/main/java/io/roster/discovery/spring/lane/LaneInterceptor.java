package io.roster.discovery.spring.lane;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

import io.grpc.ForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.roster.discovery.lane.Baggage;

/** Serves a gRPC call in its lane. Each of its events may come on another thread. */
final class LaneInterceptor implements ServerInterceptor {

	private final Metadata.Key<String> baggage = Metadata.Key.of(Baggage.HEADER, Metadata.ASCII_STRING_MARSHALLER);

	private final LaneEntry entry;

	LaneInterceptor(LaneEntry entry) {
		this.entry = entry;
	}

	@Override
	public <Q, A> ServerCall.Listener<Q> interceptCall(ServerCall<Q, A> call, Metadata headers,
			ServerCallHandler<Q, A> next) {
		List<String> lines = new ArrayList<>();
		Objects.requireNonNullElse(headers.getAll(this.baggage), List.<String>of()).forEach(lines::add);
		LaneEntry.Decision decision = this.entry.decide(lines,
				(name) -> headers.get(Metadata.Key.of(name, Metadata.ASCII_STRING_MARSHALLER)), (name) -> null);
		if (decision.baggage() != null) {
			headers.discardAll(this.baggage);
			decision.baggage().forEach((line) -> headers.put(this.baggage, line));
		}
		if (decision.lane() == null) {
			return next.startCall(call, headers);
		}
		String before = CurrentLane.enter(decision.lane());
		try {
			return new InLane<>(next.startCall(call, headers), decision.lane());
		}
		finally {
			CurrentLane.enter(before);
		}
	}

	private static final class InLane<Q> extends ForwardingServerCallListener.SimpleForwardingServerCallListener<Q> {

		private final String lane;

		InLane(ServerCall.Listener<Q> listener, String lane) {
			super(listener);
			this.lane = lane;
		}

		@Override
		public void onMessage(Q message) {
			run(() -> super.onMessage(message));
		}

		@Override
		public void onHalfClose() {
			run(super::onHalfClose);
		}

		@Override
		public void onReady() {
			run(super::onReady);
		}

		private void run(Runnable event) {
			String before = CurrentLane.enter(this.lane);
			try {
				event.run();
			}
			finally {
				CurrentLane.enter(before);
			}
		}

	}

}
