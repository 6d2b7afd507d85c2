package io.roster.discovery.spring.loadbalancer;

import java.net.URI;
import java.time.Instant;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

import io.roster.discovery.InstanceData;
import io.roster.discovery.InstanceFormat;
import io.roster.discovery.reserve.ReserveFormat;
import io.roster.discovery.spring.Peer;
import io.roster.ensemble.LocalEnsemble;
import io.roster.ensemble.RefusingPort;
import org.apache.curator.framework.CuratorFramework;
import org.apache.zookeeper.CreateMode;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import org.springframework.cloud.loadbalancer.core.BlockingApiVersionServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.core.ReactiveApiVersionServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.core.ServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.support.LoadBalancerClientFactory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;

/**
 * A request never reaches another API version in the reserve.
 */
@Tag("slow")
class ReserveApiVersionTests {

	private static final String HEADER = "X-API-Version";

	private static final AtomicInteger services = new AtomicInteger();

	private static final Map<Kind, Callers> callers = new EnumMap<>(Kind.class);

	private static LocalEnsemble ensemble;

	private static Peer one;

	private static Peer two;

	private static Peer other;

	private final String service = "versions-" + services.getAndIncrement();

	@BeforeAll
	static void start() throws Exception {
		ensemble = LocalEnsemble.start(1);
		one = Peer.answeringAtOnce();
		two = Peer.answeringAtOnce();
		other = Peer.answeringAtOnce();
		for (Kind kind : Kind.values()) {
			callers.put(kind,
					Callers.withoutGateways(ensemble,
							List.of("spring.cloud.loadbalancer.configurations=api-version",
									"spring.cloud.loadbalancer.api-version.header=" + HEADER,
									"spring.cloud.loadbalancer.api-version.default=1",
									"spring.cloud.discovery.reactive.enabled=" + (kind == Kind.REACTIVE))));
		}
	}

	@AfterAll
	static void stop() throws Exception {
		callers.values().forEach(Callers::close);
		one.close();
		two.close();
		other.close();
		ensemble.close();
	}

	@ParameterizedTest
	@EnumSource
	void aRequestFailsOverToItsVersion(Kind kind) throws Exception {
		reserve(kind, instance(one.port(), "1"), instance(two.port(), "2"), instance(other.port(), "beta"),
				InstanceData.at("127.0.0.1", other.port()));
		register(kind, instance(RefusingPort.shared(), "2"));
		assertThat(answers(kind, Map.of(HEADER, "2"))).containsOnly(two.port());
		assertThat(answers(kind, Map.of())).containsOnly(one.port());
		assertThat(caller(kind).consumer()
			.getBean(LoadBalancerClientFactory.class)
			.getInstances(this.service, ServiceInstanceListSupplier.class)
			.values()).hasAtLeastOneElementOfType(kind.filter);
	}

	@ParameterizedTest
	@EnumSource
	void aVersionThatNobodyHasFindsNoInstance(Kind kind) throws Exception {
		reserve(kind, instance(one.port(), "1"), instance(two.port(), "2"));
		register(kind, instance(other.port(), "1"));
		assertThat(answers(kind, Map.of(HEADER, "1"))).containsOnly(other.port());
		assertThat(answers(kind, Map.of(HEADER, "2"))).containsOnly(two.port());
		assertThatException().isThrownBy(() -> call(kind, Map.of(HEADER, "9")))
			.withMessageMatching("(?s).*(No instances|503).*");
	}

	@ParameterizedTest
	@EnumSource
	void anInvalidVersionInACopyOfTheReserveFailsNoRequest(Kind kind) throws Exception {
		reserve(kind, instance(two.port(), "2"), instance(other.port(), "beta"));
		register(kind, InstanceData.at("127.0.0.1", other.port())
			.withMetadata(Map.of("API_VERSION", "beta", ReserveFormat.CENTRE_KEY, "west")));
		assertThat(answers(kind, Map.of(HEADER, "2"))).containsOnly(two.port());
		register(kind, instance(one.port(), "2"));
		assertThat(answers(kind, Map.of(HEADER, "2"))).containsOnly(one.port());
	}

	@ParameterizedTest
	@EnumSource
	void aLaneIgnoresTheVersion(Kind kind) throws Exception {
		reserve(kind, instance(two.port(), "2"));
		caller(kind).register(this.service + "@anna", other.port());
		assertThat(answers(kind, Map.of(HEADER, "2", "baggage", "lane=anna"))).containsOnly(other.port());
	}

	private static Callers caller(Kind kind) {
		return Objects.requireNonNull(callers.get(kind));
	}

	private static InstanceData instance(int port, String version) {
		return InstanceData.at("127.0.0.1", port).withMetadata(Map.of("API_VERSION", version));
	}

	private void register(Kind kind, InstanceData instance) throws Exception {
		Callers caller = caller(kind);
		int before = Callers.discovered(caller.consumer(), this.service).size();
		caller.consumer()
			.getBean(CuratorFramework.class)
			.create()
			.creatingParentsIfNeeded()
			.withMode(CreateMode.EPHEMERAL_SEQUENTIAL)
			.forPath("/servers/" + this.service,
					InstanceFormat.write(this.service, "east-" + before, Instant.now(), instance));
		caller.awaitInstances(this.service, before + 1);
	}

	private void reserve(Kind kind, InstanceData... instances) throws Exception {
		Map<String, InstanceData> byId = new HashMap<>();
		for (InstanceData instance : instances) {
			byId.put("west-" + byId.size(), instance);
		}
		caller(kind).consumer()
			.getBean(CuratorFramework.class)
			.create()
			.creatingParentsIfNeeded()
			.forPath(ReserveFormat.ROOT + "/" + this.service + "/west", ReserveFormat.write(byId).data());
	}

	private List<Integer> answers(Kind kind, Map<String, String> headers) {
		return IntStream.range(0, 20).mapToObj((request) -> call(kind, headers)).toList();
	}

	private Integer call(Kind kind, Map<String, String> headers) {
		URI uri = ClientKind.uri(this.service);
		Callers caller = caller(kind);
		Integer port = switch (kind) {
			case BLOCKING -> caller.restClient("restClientBuilder", uri)
				.get()
				.uri(uri)
				.headers((all) -> all.setAll(headers))
				.retrieve()
				.body(Integer.class);
			case REACTIVE -> caller.webClient("webClientBuilder", uri)
				.get()
				.uri(uri)
				.headers((all) -> all.setAll(headers))
				.retrieve()
				.bodyToMono(Integer.class)
				.block();
		};
		return Objects.requireNonNull(port);
	}

	enum Kind {

		BLOCKING(BlockingApiVersionServiceInstanceListSupplier.class),

		REACTIVE(ReactiveApiVersionServiceInstanceListSupplier.class);

		private final Class<?> filter;

		Kind(Class<?> filter) {
			this.filter = filter;
		}

	}

}
