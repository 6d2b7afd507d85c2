package io.roster.grpctests;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;

import io.grpc.Attributes;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientStreamTracer;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.Status;
import io.grpc.stub.ClientCalls;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationRegistry;
import io.roster.discovery.InstanceData;
import io.roster.discovery.ReportNode;
import io.roster.discovery.balance.LeastRequests;
import io.roster.discovery.directory.ServiceList;
import io.roster.discovery.spring.ServiceLookup;
import io.roster.discovery.spring.loadbalancer.ServiceBalancers;
import io.roster.ensemble.TcpProxy;
import org.apache.curator.framework.CuratorFramework;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.cloud.client.ServiceInstance;
import org.springframework.grpc.client.ChannelBuilderOptions;
import org.springframework.grpc.client.GrpcChannelFactory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchException;
import static org.awaitility.Awaitility.await;

/** A channel keeps its choice of instances while connections, names and calls fail. */
class ChannelFaultTests extends ChannelFixture {

	@ParameterizedTest
	@Tag("variant")
	@CsvSource({ "north,0", "south,1" })
	void anIdleChannelWaitsForThePreferredInstance(String zone, String weight) throws Exception {
		TcpProxy line = behindProxy(Who.serve((request) -> "preferred"), Map.of("zone", "north"));
		instance(this.service, "other", Map.of("zone", zone, "weight", weight));
		awaitAnswers(this.channel, "preferred");
		idleAndHoldBack(line);
		Future<String> answer = askLater();
		await().until(() -> this.channel.getState(false) == ConnectivityState.READY);
		line.mend();
		assertThat(answer.get()).isEqualTo("preferred");

		idleAndHoldBack(line);
		assertThat(Who.ask(this.channel, "")).as("the connection is never made").isEqualTo("other");
	}

	@Test
	void theCallerReportsAMissingServiceAndThenItsFailingInstance() throws Exception {
		for (String bucket : ReportNode.BUCKETS) {
			this.caller.getBean(CuratorFramework.class).create().creatingParentsIfNeeded().forPath(bucket);
		}
		failUntilReported(this.service);
		Server sick = Who.serve((request) -> {
			throw Status.INTERNAL.asRuntimeException();
		});
		this.started.add(sick::shutdownNow);
		register(this.service, InstanceData.at("127.0.0.1", sick.getPort()));
		failUntilReported("127.0.0.1:" + sick.getPort(), "gRPC errors", "\"percent\":100");
	}

	private void failUntilReported(String... texts) {
		CuratorFramework client = this.caller.getBean(CuratorFramework.class);
		await().pollInterval(Duration.ofMillis(200)).untilAsserted(() -> {
			Exception ignored = catchException(() -> Who.ask(this.channel, ""));
			StringBuilder reports = new StringBuilder();
			for (String bucket : ReportNode.BUCKETS) {
				for (String name : client.getChildren().forPath(bucket)) {
					reports.append(new String(client.getData().forPath(bucket + "/" + name), StandardCharsets.UTF_8));
				}
			}
			assertThat(reports).contains(texts);
		});
	}

	@Test
	void noCallWaitsForASilentInstanceWhileAnEqualOneIsConnected() throws Exception {
		behindProxy(Who.serve((request) -> "silent"), Map.of()).keepAnswers();
		instance(this.service, "well", Map.of());
		await().until(() -> this.channel.getState(true) == ConnectivityState.READY);
		AtomicBoolean waited = new AtomicBoolean();
		CallOptions options = traced(new ClientStreamTracer() {
			@Override
			public void createPendingStream() {
				waited.set(true);
			}
		});
		for (int i = 0; i < 10; i++) {
			assertThat(ClientCalls.blockingUnaryCall(this.channel, Who.ONCE, options, "")).isEqualTo("well");
		}
		assertThat(waited).isFalse();
	}

	@Test
	void anEjectedInstanceGetsNoCallWhileTheOtherReconnectsAfterGoaway() throws Exception {
		Server old = Who.serve((request) -> "well");
		Server next = Who.serve((request) -> "well");
		this.started.add(next::shutdownNow);
		TcpProxy line = behindProxy(old, Map.of());
		sick(Status.UNAVAILABLE, Map.of());
		await().until(() -> count(this.channel, 20).containsKey("well") && ejected() == 1);
		TcpProxy slow = new TcpProxy("127.0.0.1:" + next.getPort());
		this.started.add(slow);
		slow.keepAnswers();
		line.redirect(slow.connectString());
		old.shutdown();
		await().until(() -> slow.connections() == 1);
		Future<String> answer = askLater();
		slow.mend();
		assertThat(answer.get()).isEqualTo("well");
		ServiceList list = this.caller.getBean(ServiceLookup.class).all(this.service);
		assertThat(this.caller.getBean(ServiceBalancers.class).ejections(list).values()).singleElement()
			.satisfies((ejection) -> assertThat(ejection.reason()).startsWith("gRPC: "));
	}

	@Test
	void aCallThatEndsWhileTheChannelConnectsIsNotInProgress() throws Exception {
		TcpProxy line = behindProxy(Who.serve((request) -> "well"), Map.of());
		awaitAnswers(this.channel, "well");
		idleAndHoldBack(line);
		// gRPC picks for all calls that waited. The second one ends during the pick of
		// the first.
		CompletableFuture<Future<String>> second = new CompletableFuture<>();
		Future<String> first = ClientCalls
			.futureUnaryCall(this.channel.newCall(Who.ONCE, traced(new ClientStreamTracer() {
				@Override
				public void streamCreated(Attributes transport, Metadata headers) {
					second.join().cancel(true);
				}
			}).withExecutor(Runnable::run)), "");
		await().until(() -> line.connections() == 1);
		second.complete(ClientCalls
			.futureUnaryCall(this.channel.newCall(Who.ONCE, Who.deadline().withExecutor(Runnable::run)), ""));
		line.mend();
		assertThat(first.get()).isEqualTo("well");
		awaitAnswers(this.channel, "well");
		assertThat(inProgress()).isZero();
	}

	@Test
	void anInstanceGetsCallsWhenDnsLearnsItsName() throws Exception {
		startInstanceWithHostName();
		instance(this.service, "old", Map.of());
		awaitAnswers(this.channel, "old");
		setKnownToDns(true);
		awaitAnswers(this.channel, "old", "named");
	}

	@Test
	void theLastAddressStaysWhileDnsIsAway() throws Exception {
		setKnownToDns(true);
		startInstanceWithHostName();
		awaitAnswers(this.channel, "named");
		watch("headers");
		setKnownToDns(false);
		instance(this.service, "new", Map.of());
		await().until(() -> Who.ask(this.channel, "").equals("new"));
		assertThat(count(this.channel, 20)).containsOnlyKeys("named", "new");
	}

	@Test
	void theErrorNamesAnUnknownHost() throws Exception {
		startInstanceWithHostName();
		assertThat(Who.ask(this.channel, "")).contains("UnknownHostException", this.service + ".test");
	}

	@ParameterizedTest
	@ValueSource(strings = { "headers", "nothing" })
	void quietStreamsDoNotCountAgainstTheirInstance(String request) throws Exception {
		instance(this.service, "a", Map.of());
		awaitAnswers(this.channel, "a");
		// Failures of a method that has never worked would not count.
		assertThat(watch("event").get()).isEqualTo("a");
		List<Future<String>> streams = IntStream.range(0, 10).mapToObj((each) -> watch(request)).toList();
		// Only a late cancellation can count as a timeout.
		await().during(Duration.ofMillis(600)).until(() -> inProgress() == (request.equals("headers") ? 0 : 10));
		instance(this.service, "b", Map.of());
		await().until(() -> Who.ask(this.channel, "").equals("b"));
		for (Future<String> stream : streams) {
			stream.cancel(true);
			count(this.channel, 5);
		}
		await().until(() -> inProgress() == 0);
		assertThat(count(this.channel, 40).get("a")).isGreaterThan(14);
		assertThat(ejected()).isZero();
	}

	@Test
	void anInstanceThatFailsStreamsAfterTheirHeadersIsEjected() throws Exception {
		sick(Status.INTERNAL, Map.of());
		// A healthy instance. The client fails its calls too: they have no message.
		sick(Status.OK, Map.of());
		await().until(() -> {
			assertThatThrownBy(watch("headers")::get).hasMessageContaining("INTERNAL");
			return ejected() == 1;
		});
	}

	@Test
	void aRetryPolicyLeavesTheInstanceThatHasFailed() throws Exception {
		AtomicBoolean sick = sick(Status.UNAVAILABLE, Map.of("zone", "north"));
		sick.set(false);
		instance(this.service, "far", Map.of("zone", "south"));
		Map<String, ?> retry = Map.of("maxAttempts", 2.0, "initialBackoff", "0.001s", "maxBackoff", "0.001s",
				"backoffMultiplier", 1.0, "retryableStatusCodes", List.of("UNAVAILABLE"));
		Map<String, ?> config = Map.of("methodConfig",
				List.of(Map.of("name", List.of(Map.of("service", "Who")), "retryPolicy", retry)));
		ManagedChannel retrying = this.caller.getBean(GrpcChannelFactory.class)
			.createChannel("discovery:///" + this.service, ChannelBuilderOptions.defaults()
				.withCustomizer((name, builder) -> builder.defaultServiceConfig(config)));
		this.started.add(retrying::shutdownNow);
		awaitAnswers(retrying, "recovered");
		sick.set(true);
		assertThat(count(retrying, 50)).containsOnlyKeys("far");
	}

	@Test
	void namesIgnoreCaseAndANewInstanceWarmsUp() throws Exception {
		instance(this.service, "warm", Map.of());
		instance(this.service, "cold", Map.of("warm-up", "1h"));
		Channel capitals = channel(this.caller, "S" + this.service.substring(1));
		awaitAnswers(capitals, "warm", "cold");
		assertThat(count(capitals, 110).get("cold")).isBetween(5, 15);
	}

	@Test
	void theAttemptOfACallThatWaitedBelongsToItsTrace() throws Exception {
		instance(this.service, "well", Map.of());
		ObservationRegistry registry = this.caller.getBean(ObservationRegistry.class);
		List<Observation.Context> seen = new CopyOnWriteArrayList<>();
		registry.observationConfig().observationHandler(seen::add);
		Observation parent = Observation.createNotStarted("parent", registry);
		assertThat(parent.observe(() -> Who.ask(this.channel, ""))).isEqualTo("well");
		assertThat(seen).filteredOn((each) -> "roster.discovery.attempts".equals(each.getName()))
			.singleElement()
			.satisfies((attempt) -> {
				assertThat(attempt.getParentObservation()).isSameAs(parent);
				assertThat(attempt.getHighCardinalityKeyValue("instance")).isNotNull();
			});
	}

	/** Makes the channel idle, and holds its next connection back. */
	private void idleAndHoldBack(TcpProxy line) {
		this.channel.enterIdle();
		await().until(() -> this.channel.getState(false) == ConnectivityState.IDLE);
		line.breakConnections();
		line.keepAnswers();
	}

	private Future<String> askLater() {
		return ClientCalls.futureUnaryCall(this.channel.newCall(Who.ONCE, Who.deadline()), "");
	}

	private Future<String> watch(String request) {
		return ClientCalls.futureUnaryCall(this.channel.newCall(Who.WATCH, CallOptions.DEFAULT), request);
	}

	private static CallOptions traced(ClientStreamTracer tracer) {
		return Who.deadline().withStreamTracerFactory(new ClientStreamTracer.Factory() {
			@Override
			public ClientStreamTracer newClientStreamTracer(ClientStreamTracer.StreamInfo info, Metadata headers) {
				return tracer;
			}
		});
	}

	private TcpProxy behindProxy(Server server, Map<String, String> metadata) throws Exception {
		TcpProxy line = new TcpProxy("127.0.0.1:" + server.getPort());
		this.started.addAll(List.<AutoCloseable>of(server::shutdownNow, line::mend, line));
		register(this.service,
				InstanceData.at("127.0.0.1", Integer.parseInt(line.connectString().replaceFirst(".*:", "")))
					.withMetadata(metadata));
		return line;
	}

	/** Starts an instance that ends each call with a status, while the result is true. */
	private AtomicBoolean sick(Status status, Map<String, String> metadata) throws Exception {
		AtomicBoolean sick = new AtomicBoolean(true);
		Server server = Who.serve((request) -> {
			if (sick.get()) {
				throw status.asRuntimeException();
			}
			return "recovered";
		});
		this.started.add(server::shutdownNow);
		register(this.service, InstanceData.at("127.0.0.1", server.getPort()).withMetadata(metadata));
		return sick;
	}

	private void startInstanceWithHostName() throws Exception {
		Server server = Who.serve((request) -> "named");
		this.started.add(server::shutdownNow);
		register(this.service, InstanceData.at(this.service + ".test", server.getPort()));
	}

	private void setKnownToDns(boolean known) throws Exception {
		Path hosts = Path.of(System.getProperty("jdk.net.hosts.file"));
		String lines = "127.0.0.1 localhost\n" + (known ? "127.0.0.1 " + this.service + ".test\n" : "");
		Files.move(Files.writeString(hosts.resolveSibling("hosts.new"), lines), hosts, StandardCopyOption.ATOMIC_MOVE);
	}

	private long ejected() {
		return instances().stream().filter((each) -> balancer().ejection(each).isPresent()).count();
	}

	private int inProgress() {
		return instances().stream().mapToInt(balancer()::inFlight).sum();
	}

	private List<ServiceInstance> instances() {
		return this.caller.getBean(ServiceLookup.class).routable(this.service);
	}

	private LeastRequests<ServiceInstance> balancer() {
		return this.caller.getBean(ServiceBalancers.class).of(this.service + "/grpc");
	}

}
