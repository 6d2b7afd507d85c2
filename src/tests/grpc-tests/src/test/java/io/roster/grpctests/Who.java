package io.roster.grpctests;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.ServerCalls;

/**
 * A gRPC service that answers with the name of its instance. As a program, it prints its
 * port, and serves until it is killed.
 */
final class Who {

	/** Sends what the request says: "nothing", the "headers", or one "event". */
	static final MethodDescriptor<String, String> WATCH = method("Watch", MethodDescriptor.MethodType.SERVER_STREAMING);

	static final MethodDescriptor<String, String> ONCE = method("Once", MethodDescriptor.MethodType.UNARY);

	private static final MethodDescriptor<String, String> THRICE = method("Thrice",
			MethodDescriptor.MethodType.SERVER_STREAMING);

	private Who() {
	}

	public static void main(String[] args) throws IOException, InterruptedException {
		Server server = serve((request) -> args[0]);
		System.out.println(server.getPort());
		server.awaitTermination();
	}

	static Server serve(UnaryOperator<String> answers) throws IOException {
		return NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
			.addService(service(answers))
			.build()
			.start();
	}

	static ServerServiceDefinition service(UnaryOperator<String> answers) {
		return ServerServiceDefinition.builder("Who").addMethod(ONCE, ServerCalls.asyncUnaryCall((request, answer) -> {
			try {
				answer.onNext(answers.apply(request));
				answer.onCompleted();
			}
			catch (StatusRuntimeException ex) {
				answer.onError(ex);
			}
		})).addMethod(THRICE, ServerCalls.asyncServerStreamingCall((request, answer) -> {
			Executor later = CompletableFuture.delayedExecutor(20, TimeUnit.MILLISECONDS);
			Runnable part = () -> answer.onNext(answers.apply(request));
			CompletableFuture<Void> unused = CompletableFuture.runAsync(part, later)
				.thenRunAsync(part, later)
				.thenRunAsync(part, later)
				.thenRun(answer::onCompleted);
		})).addMethod(WATCH, (call, headers) -> watch(call, answers)).build();
	}

	private static ServerCall.Listener<String> watch(ServerCall<String, String> call, UnaryOperator<String> answers) {
		call.request(1);
		return new ServerCall.Listener<>() {

			@Override
			public void onMessage(String request) {
				if (!request.equals("nothing")) {
					call.sendHeaders(new Metadata());
				}
				try {
					String answer = answers.apply(request);
					if (request.equals("event")) {
						call.sendMessage(answer);
						call.close(Status.OK, new Metadata());
					}
				}
				catch (StatusRuntimeException ex) {
					call.close(ex.getStatus(), new Metadata());
				}
			}

		};
	}

	/** The answer, or the status of a failure. */
	static String ask(Channel channel, String request) {
		try {
			return ClientCalls.blockingUnaryCall(channel, ONCE, deadline(), request);
		}
		catch (StatusRuntimeException ex) {
			return String.valueOf(ex.getMessage());
		}
	}

	/** The last answer of a stream, or the status of a failure. */
	static String stream(Channel channel) {
		try {
			List<String> answers = new ArrayList<>();
			ClientCalls.blockingServerStreamingCall(channel, THRICE, deadline(), "").forEachRemaining(answers::add);
			return answers.get(2);
		}
		catch (StatusRuntimeException ex) {
			return String.valueOf(ex.getMessage());
		}
	}

	static CallOptions deadline() {
		return CallOptions.DEFAULT.withDeadlineAfter(30, TimeUnit.SECONDS);
	}

	private static MethodDescriptor<String, String> method(String name, MethodDescriptor.MethodType type) {
		return MethodDescriptor.newBuilder(new Text(), new Text())
			.setType(type)
			.setFullMethodName("Who/" + name)
			.build();
	}

	private static final class Text implements MethodDescriptor.Marshaller<String> {

		@Override
		public InputStream stream(String text) {
			return new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8));
		}

		@Override
		public String parse(InputStream bytes) {
			try {
				return new String(bytes.readAllBytes(), StandardCharsets.UTF_8);
			}
			catch (IOException ex) {
				throw new UncheckedIOException(ex);
			}
		}

	}

}
