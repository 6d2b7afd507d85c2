package io.roster.discovery.spring.lane;

import java.math.BigDecimal;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.micrometer.core.instrument.MeterRegistry;
import io.roster.coordination.Coordination;
import io.roster.coordination.CoordinationOptions;
import io.roster.coordination.DigestCredentials;
import io.roster.coordination.ZnodeAccess;
import io.roster.coordination.ZnodeGrant;
import io.roster.coordination.znode.Reply;
import io.roster.coordination.znode.Znodes;
import io.roster.discovery.directory.Directory;
import io.roster.discovery.lane.Lanes;
import io.roster.discovery.lane.Shares;
import io.roster.discovery.spring.Neighbours;
import io.roster.discovery.spring.Peer;
import io.roster.discovery.spring.PeerProcess;
import io.roster.discovery.spring.ServiceLookup;
import io.roster.discovery.spring.TestApplication;
import io.roster.discovery.spring.loadbalancer.Attempt;
import io.roster.discovery.spring.loadbalancer.ServiceBalancers;
import io.roster.ensemble.LocalEnsemble;
import org.apache.zookeeper.CreateMode;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.Environment;
import org.springframework.util.ReflectionUtils;
import org.springframework.web.client.RestTemplate;
import org.springframework.web.reactive.function.client.WebClient;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

/**
 * A request of a lane uses the lane's instances at every hop, and no other request does.
 * The lane anna has bikes and prices, the lane bob has orders. The ensemble is closed.
 */
@Tag("slow")
class LaneTests {

	private static final DigestCredentials ROSTER = new DigestCredentials("roster", UUID.randomUUID().toString());

	private static final DigestCredentials APPS = new DigestCredentials("apps", UUID.randomUUID().toString());

	private static final HttpClient HTTP = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

	private static final Map<String, ConfigurableApplicationContext> applications = new HashMap<>();

	private static final List<String> GATEWAYS = List.of("webmvc", "webflux");

	private static LocalEnsemble ensemble;

	private static Coordination roster;

	@BeforeAll
	static void start() throws Exception {
		Awaitility.setDefaultTimeout(Duration.ofSeconds(30));
		ensemble = LocalEnsemble.start(1);
		roster = Coordination.connect(ensemble.connectString(), Duration.ofSeconds(30),
				CoordinationOptions.defaults().withAccess(new ZnodeAccess(List.of(ROSTER), List.of(APPS), List.of())));
		roster.ensurePath("/servers").get(30, TimeUnit.SECONDS);
		Znodes.of(roster).ensure("/roster", ZnodeGrant.PRIVATE).get(30, TimeUnit.SECONDS).requireSuccess();
		for (String name : List.of("prices", "prices@anna", "orders", "orders@bob")) {
			start(name, Hops.OnServlets.class, WebApplicationType.SERVLET,
					"spring.http.serviceclient.calls.base-url=lb://nobody", Neighbours.RESILIENCE4J,
					"resilience4j.timelimiter.configs.default.timeout-duration=2m");
		}
		start("bikes", Hops.Reactive.class, WebApplicationType.REACTIVE);
		start("bikes@anna", Hops.Reactive.class, WebApplicationType.REACTIVE);
		startGateway("webmvc", Hops.Gateway.class, WebApplicationType.SERVLET);
		startGateway("webflux", Hops.OnNetty.class, WebApplicationType.REACTIVE);
		for (String name : List.of("prices", "prices@anna", "orders", "orders@bob", "bikes", "bikes@anna")) {
			awaitName(name);
		}
	}

	private static void startGateway(String kind, Class<?> application, WebApplicationType type) {
		String prefix = "spring.cloud.gateway.server." + kind;
		start(kind, application, type, "spring.autoconfigure.exclude=", prefix + ".enabled=true",
				prefix + ".routes[0].uri=lb://orders", prefix + ".routes[0].predicates[0]=Path=/orders/**",
				prefix + ".routes[1].uri=lb://parts", prefix + ".routes[1].predicates[0]=Path=/parts/**",
				prefix + ".routes[0].id=orders", prefix + ".routes[1].id=parts",
				"roster.lanes.allowed=Anna, carl, nobody", "roster.lanes.sticky-header=X-User",
				"roster.lanes.sticky-cookie=user");
	}

	private static void start(String name, Class<?> application, WebApplicationType type, String... properties) {
		List<String> all = new ArrayList<>(List.of("me=" + name, "spring.application.name=" + Lanes.serviceOf(name),
				"roster.lane=" + Objects.requireNonNullElse(Lanes.laneOf(name), ""), "server.port=0",
				"spring.main.banner-mode=off", "spring.main.register-shutdown-hook=false",
				"spring.cloud.zookeeper.connect-string=" + ensemble.connectString(),
				"spring.cloud.zookeeper.session-timeout=40s",
				"spring.cloud.zookeeper.discovery.instance-host=127.0.0.1", "roster.discovery.drain-grace=0s",
				"roster.zookeeper.username=" + APPS.username(), "roster.zookeeper.password=" + APPS.password()));
		all.addAll(List.of(properties));
		applications.put(name, new SpringApplicationBuilder(application).web(type)
			.run(all.stream().map("--"::concat).toArray(String[]::new)));
	}

	@AfterAll
	static void stop() {
		applications.values().forEach(ConfigurableApplicationContext::close);
		roster.close();
		ensemble.close();
	}

	@Test
	void noneOfFiveHundredMixedRequestsIsInTheWrongLane() {
		assertMixedRequestsStayInTheirLanes(500);
	}

	@Test
	@Tag("variant")
	void noneOfTenThousandMixedRequestsIsInTheWrongLane() {
		assertMixedRequestsStayInTheirLanes(10_000);
	}

	private static void assertMixedRequestsStayInTheirLanes(int count) {
		Map<String, String> ways = Map.of("", "orders > bikes > prices", "lane=anna",
				"orders > bikes@anna > prices@anna", "lane=nobody", "orders > bikes > prices",
				// The gateways do not allow it.
				"lane=bob", "orders > bikes > prices");
		List<String> headers = ways.keySet().stream().sorted().toList();
		Random random = new Random(1);
		List<Callable<Void>> requests = Stream.<Callable<Void>>generate(() -> {
			String gateway = any(GATEWAYS, random);
			String path = "/orders/" + any(Hops.Blocking.CLIENTS, random) + "/bikes/web/prices";
			String baggage = any(headers, random);
			return () -> {
				assertThat(get(gateway, path, "baggage", baggage)).as("%s%s with %s", gateway, path, baggage)
					.isEqualTo(ways.get(baggage));
				return null;
			};
		}).limit(count).toList();
		atOnce(requests);
	}

	@ParameterizedTest
	@FieldSource("io.roster.discovery.spring.lane.Hops$Blocking#CLIENTS")
	void callsOfAnInstanceInALaneAreInItsLane(String client) {
		assertThat(get("prices@anna", "/prices/" + client + "/orders/" + client + "/bikes"))
			.isEqualTo("prices@anna > orders > bikes@anna");
		assertThat(get("orders", "/orders/" + client + "/orders", "baggage", "lane=bob"))
			.isEqualTo("orders > orders@bob");
	}

	@Test
	void callsOutsideOfARequestAreInTheLaneOfTheirInstance() {
		URI uri = URI.create("http://prices/prices");
		assertThat(bean("bikes@anna", RestTemplate.class).getForObject(uri, String.class)).isEqualTo("prices@anna");
		assertThat(Hops.Reactive.late(bean("bikes@anna", WebClient.Builder.class).build(), uri).block())
			.isEqualTo("prices@anna");
		assertThat(bean("bikes", RestTemplate.class).getForObject(uri, String.class)).isEqualTo("prices");
	}

	@ParameterizedTest
	@FieldSource("GATEWAYS")
	void aGatewayLetsOnlyAnAllowedLaneInAndKeepsOtherBaggage(String gateway) {
		Map.of("lane=bob", "none", "a=1, lane=bob;p,b=2", "a=1,b=2", "a=1,Lane = ANNA;p,lane=bob", "lane=anna,a=1",
				"lane=b%6fb", "none", "plane=bob", "plane=bob")
			.forEach((sent, passed) -> assertThat(get(gateway, "/orders/baggage", "baggage", sent)).isEqualTo(passed));
		assertThat(get(gateway, "/orders/baggage", "baggage", "a=1", "Baggage", "lane=bob")).isEqualTo("a=1");
	}

	@Test
	void aShareIsMetStaysWithAUserAndEndsAtZero() throws Exception {
		share("5");
		for (String gateway : GATEWAYS) {
			await().pollInterval(Duration.ofMillis(1)).until(() -> get(gateway, "/orders").equals("orders@bob"));
			assertThat(IntStream.range(0, 400).filter((each) -> get(gateway, "/orders").equals("orders@bob")).count())
				.isBetween(16L, 24L);
		}
		Shares shares = Shares.NONE.with("bob", BigDecimal.valueOf(5));
		for (String user : IntStream.range(0, 100).mapToObj("user-%d"::formatted).toList()) {
			for (String gateway : GATEWAYS) {
				assertThat(List.of(get(gateway, "/orders", "X-User", user),
						get(gateway, "/orders", "Cookie", "user=" + user)))
					.containsOnly(Lanes.registeredName("orders", shares.chooseLaneForUser(user)));
			}
		}
		share("100");
		for (String gateway : GATEWAYS) {
			await().until(() -> IntStream.range(0, 3).allMatch((each) -> get(gateway, "/orders").equals("orders@bob")));
			assertThat(get(gateway, "/orders/callable/prices", "baggage", "lane=anna"))
				.isEqualTo("orders > prices@anna");
			assertThat(get(gateway, "/orders/mono/orders/baggage")).isEqualTo("orders@bob > lane=bob");
		}
		share("0");
		GATEWAYS.forEach((gateway) -> await().until(() -> get(gateway, "/orders/baggage").equals("none")));
	}

	@Test
	void theDeathOfTheInstanceOfALaneFailsNoRequest() throws Exception {
		try (Peer normal = Peer.answeringAtOnce(); Peer laptop = PeerProcess.start()) {
			register("parts", normal);
			register("parts@carl", laptop);
			List<Supplier<String>> calls = new ArrayList<>();
			GATEWAYS.forEach((gateway) -> calls.add(() -> get(gateway, "/parts", "baggage", "lane=carl")));
			// Each caller learns of the death by itself.
			Map.of("orders", "rest", "orders@bob", "feign", "prices", "template", "prices@anna", "interface", "bikes",
					"web")
				.forEach((caller, client) -> calls
					.add(() -> get(caller, "/any/" + client + "/parts", "baggage", "lane=carl").replaceAll(".* ", "")));
			calls.forEach((call) -> assertThat(call.get()).isEqualTo(String.valueOf(laptop.port())));
			AtomicInteger sent = new AtomicInteger();
			atOnce(IntStream.range(0, 700).mapToObj((number) -> (Callable<String>) () -> {
				if (sent.incrementAndGet() == 200) {
					laptop.close();
				}
				return calls.get(number % calls.size()).get();
			}).toList());
			calls.forEach((call) -> assertThat(call.get()).isEqualTo(String.valueOf(normal.port())));
		}
	}

	@Test
	void aLaneWhoseSessionHasExpiredIsLeftAtOnce() throws Exception {
		try (Peer normal = Peer.answeringAtOnce(); Peer laptop = Peer.answeringAtOnce()) {
			register("bells", normal);
			String path = register("bells@carl", laptop);
			Supplier<String> call = () -> get("orders", "/orders/rest/bells", "baggage", "lane=carl");
			assertThat(call.get()).endsWith(" " + laptop.port());

			roster.client().delete().forPath(path);

			await().until(() -> bean("orders", Directory.class).instances("bells@carl").instances().get(0).suspect());
			assertThat(call.get()).endsWith(" " + normal.port());
		}
	}

	@Test
	void aCallMayNameItsLaneButATracerMayNot() {
		WebClient.RequestHeadersSpec<?> call = bean("orders", WebClient.Builder.class).build()
			.get()
			.uri("http://prices/prices")
			.header("baggage", "lane=anna");
		assertThat(call.retrieve().bodyToMono(String.class).block()).isEqualTo("prices@anna");

		call.header("traceparent", "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01");
		assertThat(call.retrieve().bodyToMono(String.class).block()).isEqualTo("prices");
	}

	@Test
	void aLaneIsNeitherUsedAsAFallbackNorListedAsAService() throws Exception {
		try (Peer laptop = Peer.answeringAtOnce()) {
			register("tyres@carl", laptop);
			assertThatIllegalStateException()
				.isThrownBy(() -> bean("orders", RestTemplate.class).getForObject("http://tyres/", String.class))
				.withMessageContaining("No instances");
			assertThat(get("orders", "/orders/rest/TYRES", "baggage", "lane=carl")).endsWith(" " + laptop.port());
			assertThat(bean("orders", DiscoveryClient.class).getServices()).noneMatch((name) -> name.contains("@"));
		}
	}

	@Test
	void inventedLanesCostNothingAndRealOnesHaveMeters() {
		MeterRegistry meters = bean("orders", MeterRegistry.class);
		get("orders", "/orders/rest/prices", "baggage", "lane=anna");
		get("orders", "/orders/rest/prices", "baggage", "lane=invented");
		IntStream.range(0, 500)
			.forEach((number) -> assertThat(get("orders", "/orders/rest/prices", "baggage", "lane=invented-" + number))
				.isEqualTo("orders > prices"));
		assertThat(meters.getMeters()).noneMatch((meter) -> meter.getId().toString().contains("invented"));
		assertThat(meters.get(Attempt.OBSERVATION)
			.tags("service", "prices", "lane", "anna", "status", "2xx")
			.timer()
			.count()).isPositive();
		for (Object holder : List.of(bean("orders", ServiceLookup.class), bean("orders", ServiceBalancers.class),
				bean("orders", Directory.class))) {
			ReflectionUtils.doWithFields(holder.getClass(), (field) -> {
				ReflectionUtils.makeAccessible(field);
				assertThat(((Map<?, ?>) field.get(holder)).keySet().toString()).doesNotContain("invented");
			}, (field) -> Map.class.isAssignableFrom(field.getType()));
		}
	}

	@Test
	void aWrongNameFailsTheStart() {
		assertThatThrownBy(() -> TestApplication.startConsumer(ensemble, "roster.lane=anna's laptop")).rootCause()
			.hasMessageContaining("roster.lane")
			.hasMessageContaining("1 to 40 letters");
	}

	private static void share(String percent) throws Exception {
		Znodes.of(roster).ensure(Shares.PATH, ZnodeGrant.READABLE).get(30, TimeUnit.SECONDS).requireSuccess();
		roster.client().setData().forPath(Shares.PATH, Shares.NONE.with("bob", new BigDecimal(percent)).toBytes());
	}

	private static String register(String name, Peer peer) throws Exception {
		Reply created = Znodes.of(roster)
			.create("/servers/" + name, ("127.0.0.1:" + peer.port()).getBytes(StandardCharsets.UTF_8),
					ZnodeGrant.SHARED, CreateMode.EPHEMERAL_SEQUENTIAL)
			.get(30, TimeUnit.SECONDS)
			.requireSuccess();
		awaitName(name);
		return created.node().path();
	}

	/** Only the name: the first request reads the instances. */
	private static void awaitName(String name) {
		await().until(() -> applications.values()
			.stream()
			.allMatch((application) -> application.getBean(Directory.class)
				.services()
				.services()
				.stream()
				.anyMatch((service) -> service.name().equals(name))));
	}

	private static <T> void atOnce(List<Callable<T>> requests) {
		ExecutorService threads = Executors.newFixedThreadPool(16);
		try {
			assertThat(requests.stream().map(threads::submit).toList())
				.allSatisfy((answer) -> answer.get(1, TimeUnit.MINUTES));
		}
		finally {
			threads.shutdownNow();
		}
	}

	private static <T> T any(List<T> choices, Random random) {
		return choices.get(random.nextInt(choices.size()));
	}

	private static <T> T bean(String application, Class<T> type) {
		return Objects.requireNonNull(applications.get(application)).getBean(type);
	}

	private static String get(String application, String path, String... headers) {
		HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(
				"http://127.0.0.1:" + bean(application, Environment.class).getProperty("local.server.port") + path));
		for (int i = 0; i < headers.length; i += 2) {
			if (!headers[i + 1].isEmpty()) {
				request.header(headers[i], headers[i + 1]);
			}
		}
		HttpResponse<String> answer = HTTP.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString()).join();
		assertThat(answer.statusCode()).as("%s%s: %s", application, path, answer.body()).isEqualTo(200);
		return answer.body();
	}

}
