package io.roster.grpctests;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.ServerInterceptor;
import io.grpc.ServerServiceDefinition;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.ServerCalls;
import io.roster.discovery.InstanceData;
import io.roster.discovery.spring.lane.CurrentLane;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.context.ApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The handlers that run at the end of a call, for example to undo its work in another
 * service, run in the lane of the call.
 */
@NullMarked
class EndOfCallLaneTests extends ChannelFixture {

	private static final Duration BOUND = Duration.ofSeconds(30);

	@ParameterizedTest
	@ValueSource(strings = { "cancel", "close" })
	void aHandlerRunsInTheLane(String end) throws Exception {
		ApplicationContext application = server("source", Map.of("spring.application.name", "source"));
		CurrentLane lane = application.getBean(CurrentLane.class);
		CompletableFuture<String> received = new CompletableFuture<>();
		CompletableFuture<String> handled = new CompletableFuture<>();
		ServerCalls.ServerStreamingMethod<String, String> method = (request, answer) -> {
			ServerCallStreamObserver<String> observer = (ServerCallStreamObserver<String>) answer;
			observer.setOnCancelHandler(() -> handled.complete("cancel in " + lane.get()));
			observer.setOnCloseHandler(() -> handled.complete("close in " + lane.get()));
			received.complete(request);
			if (request.equals("close")) {
				observer.onCompleted();
			}
		};
		serve(method, application.getBean("rosterLaneInterceptor", ServerInterceptor.class));

		ClientCall<String, String> call = sendInLane("anna", end);
		assertThat(received).succeedsWithin(BOUND);
		if (end.equals("cancel")) {
			call.cancel("The caller has left", null);
		}
		assertThat(handled).succeedsWithin(BOUND).isEqualTo(end + " in anna");
	}

	private void serve(ServerCalls.ServerStreamingMethod<String, String> method, ServerInterceptor interceptor)
			throws Exception {
		ServerServiceDefinition definition = ServerServiceDefinition.builder("Who")
			.addMethod(Who.WATCH, ServerCalls.asyncServerStreamingCall(method))
			.build();
		Server server = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
			.addService(definition)
			.intercept(interceptor)
			.build()
			.start();
		this.started.add(server::shutdownNow);
		register(this.service, InstanceData.at("127.0.0.1", server.getPort()));
	}

	private ClientCall<String, String> sendInLane(String lane, String request) {
		Metadata headers = new Metadata();
		headers.put(Metadata.Key.of("baggage", Metadata.ASCII_STRING_MARSHALLER), "lane=" + lane);
		ClientCall<String, String> call = this.channel.newCall(Who.WATCH, Who.deadline().withWaitForReady());
		call.start(new ClientCall.Listener<>() {
		}, headers);
		call.sendMessage(request);
		call.halfClose();
		return call;
	}

}
