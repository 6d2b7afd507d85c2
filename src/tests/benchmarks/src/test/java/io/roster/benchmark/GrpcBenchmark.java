package io.roster.benchmark;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.Server;
import io.grpc.ServerServiceDefinition;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.ServerCalls;
import io.roster.coordination.Coordination;

import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.grpc.client.GrpcChannelFactory;

/**
 * From the registration of a gRPC server that is ready, until a channel by name has its
 * first answer. The peer is the least that any resolver needs: a new channel to the known
 * address.
 */
final class GrpcBenchmark {

	private static final int WARM_UP = Factor.divide(300);

	private static final int CHANNELS = Factor.multiply(1);

	private static final Duration BOUND = Duration.ofSeconds(60);

	static final MethodDescriptor<Integer, Integer> ROUND = MethodDescriptor.newBuilder(new Numbers(), new Numbers())
		.setType(MethodDescriptor.MethodType.UNARY)
		.setFullMethodName("Benchmark/Round")
		.build();

	private GrpcBenchmark() {
	}

	static void run(String connectString, Report report, int rounds) throws Exception {
		Samples byName = new Samples();
		Samples byAddress = new Samples();
		try (ConfigurableApplicationContext caller = SpringChooser.application(connectString);
				Coordination coordination = Fixtures.connect(connectString);
				RosterProvider provider = RosterProvider.registering(coordination, RosterProvider.ROOT)) {
			GrpcChannelFactory factory = caller.getBean(GrpcChannelFactory.class);
			List<ManagedChannel> named = channels(() -> factory.createChannel("discovery:///" + Fixtures.SERVICE));
			for (int round = -WARM_UP; round < rounds; round++) {
				Server server = serve(round);
				try {
					long start = System.nanoTime();
					provider.start(server.getPort());
					awaitAnswers(named, round);
					((round >= 0) ? byName : new Samples()).add(System.nanoTime() - start);
					provider.stop(server.getPort());

					start = System.nanoTime();
					List<ManagedChannel> direct = channels(
							() -> NettyChannelBuilder.forAddress("127.0.0.1", server.getPort()).usePlaintext().build());
					awaitAnswers(direct, round);
					((round >= 0) ? byAddress : new Samples()).add(System.nanoTime() - start);
					direct.forEach(ManagedChannel::shutdown);
				}
				finally {
					server.shutdown().awaitTermination();
				}
			}
		}
		String size = Factor.ENLARGED ? " on each of " + CHANNELS + " channels" : "";
		report.times("a gRPC server registers, until its first answer" + size, "discovery:///", byName,
				"its known address", byAddress);
	}

	private static Server serve(int answer) throws IOException {
		return NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
			.addService(answering(answer))
			.build()
			.start();
	}

	/** Creates a service that gives the same answer to each call of {@link #ROUND}. */
	static ServerServiceDefinition answering(int answer) {
		return ServerServiceDefinition.builder("Benchmark")
			.addMethod(ROUND, ServerCalls.asyncUnaryCall((request, answers) -> {
				answers.onNext(answer);
				answers.onCompleted();
			}))
			.build();
	}

	private static List<ManagedChannel> channels(Supplier<ManagedChannel> factory) {
		return Stream.generate(factory).limit(CHANNELS).toList();
	}

	private static void awaitAnswers(List<ManagedChannel> channels, int expected) {
		channels.forEach((channel) -> awaitAnswer(channel, expected));
	}

	private static void awaitAnswer(Channel channel, int expected) {
		int answer = ClientCalls.blockingUnaryCall(channel, ROUND,
				CallOptions.DEFAULT.withWaitForReady().withDeadlineAfter(BOUND.toSeconds(), TimeUnit.SECONDS), 0);
		if (answer != expected) {
			throw new IllegalStateException("the server of round " + answer + " has answered in round " + expected);
		}
	}

	private static final class Numbers implements MethodDescriptor.Marshaller<Integer> {

		@Override
		public InputStream stream(Integer number) {
			return new ByteArrayInputStream(number.toString().getBytes(StandardCharsets.UTF_8));
		}

		@Override
		public Integer parse(InputStream bytes) {
			try {
				return Integer.valueOf(new String(bytes.readAllBytes(), StandardCharsets.UTF_8));
			}
			catch (IOException ex) {
				throw new UncheckedIOException(ex);
			}
		}

	}

}
