package io.roster.discovery.spring.lane;

import java.net.InetAddress;
import java.net.InetSocketAddress;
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
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

import com.sun.net.httpserver.HttpServer;
import io.github.resilience4j.circuitbreaker.CircuitBreaker;
import io.github.resilience4j.circuitbreaker.CircuitBreakerRegistry;
import io.micrometer.observation.ObservationRegistry;
import io.roster.coordination.Coordination;
import io.roster.discovery.directory.Directory;
import io.roster.discovery.spring.Neighbours;
import io.roster.ensemble.LocalEnsemble;
import org.apache.zookeeper.CreateMode;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Hooks;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Operators;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cloud.client.circuitbreaker.CircuitBreakerFactory;
import org.springframework.cloud.client.circuitbreaker.ReactiveCircuitBreakerFactory;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Import;
import org.springframework.core.env.Environment;
import org.springframework.security.authentication.TestingAuthenticationToken;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.client.RestClient;
import org.springframework.web.reactive.function.client.WebClient;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * A lane harms no normal request, beside Resilience4j, Spring Security, OpenTelemetry and
 * both gateways. The service bikes runs in the lanes anna and bob. Gateways allow anna.
 */
@Tag("slow")
@ExtendWith(OutputCaptureExtension.class)
class LaneNeighboursTests {

	private static final Duration PATIENCE = Duration.ofSeconds(30);

	private static final String[] ANNA = { "baggage", "lane=anna" };

	private static final HttpClient HTTP = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

	private static final Map<String, ConfigurableApplicationContext> applications = new HashMap<>();

	private static final List<HttpServer> instances = new ArrayList<>();

	private static final AtomicInteger arrived = new AtomicInteger();

	private static final Semaphore breakpoint = new Semaphore(0);

	private static LocalEnsemble ensemble;

	@BeforeAll
	static void start() throws Exception {
		ensemble = LocalEnsemble.start(1);
		start("orders", Orders.class, WebApplicationType.SERVLET,
				Stream.of("management.tracing.baggage.remote-fields=tenant,lane",
						"resilience4j.bulkhead.instances.semaphore.max-concurrent-calls=1",
						"resilience4j.thread-pool-bulkhead.instances.pool.core-thread-pool-size=1",
						"resilience4j.thread-pool-bulkhead.instances.pool.max-thread-pool-size=1"));
		startGateway("webmvc", Hops.Gateway.class, WebApplicationType.SERVLET, "routes[0].filters[0].args.id=blocking");
		startGateway("webflux", Hops.OnNetty.class, WebApplicationType.REACTIVE, "routes[0].filters[0].args.name=mono",
				"discovery.locator.enabled=true", "filter.local-response-cache.enabled=true", "routes[2].id=cached",
				"routes[2].uri=lb://bikes", "routes[2].predicates[0]=Path=/cached/**",
				"routes[2].filters[0]=LocalResponseCache=10m,1MB",
				"routes[2].filters[1]=MapRequestHeader=X-Tester,baggage");
		for (String name : List.of("bikes", "bikes@anna", "bikes@bob")) {
			register(name);
		}
	}

	private static void startGateway(String kind, Class<?> application, WebApplicationType type, String... more) {
		Stream<String> routes = Stream.of("enabled=true", "routes[0].id=guarded", "routes[0].uri=lb://bikes",
				"routes[0].predicates[0]=Path=/guarded/**", "routes[0].filters[0].name=CircuitBreaker",
				"routes[0].filters[0].args.statusCodes=500", "routes[1].id=plain", "routes[1].uri=lb://bikes",
				"routes[1].predicates[0]=Path=/plain/**");
		start(kind, application, type, Stream.concat(
				Stream.of("spring.autoconfigure.exclude=", "roster.lanes.allowed=anna"),
				Stream.concat(routes, Stream.of(more)).map(("spring.cloud.gateway.server." + kind + ".")::concat)));
	}

	private static void start(String name, Class<?> application, WebApplicationType type, Stream<String> more) {
		Stream<String> common = Stream.of(Neighbours.RESILIENCE4J, Neighbours.TRACING, "server.port=0",
				"spring.application.name=" + name, "spring.main.banner-mode=off",
				"spring.main.register-shutdown-hook=false", "spring.cloud.zookeeper.discovery.register=false",
				"spring.cloud.zookeeper.connect-string=" + ensemble.connectString(),
				"spring.cloud.zookeeper.session-timeout=40s", "roster.discovery.suspect-grace=1s",
				"resilience4j.timelimiter.configs.default.timeout-duration=2m",
				"resilience4j.circuitbreaker.instances.blocking.sliding-window-size=4",
				"resilience4j.circuitbreaker.instances.mono.sliding-window-size=4",
				"resilience4j.circuitbreaker.instances.flux.sliding-window-size=4");
		applications.put(name, new SpringApplicationBuilder(application).web(type)
			.run(Stream.concat(common, more).map("--"::concat).toArray(String[]::new)));
	}

	@AfterEach
	void endPropagation() {
		Hooks.disableAutomaticContextPropagation();
	}

	@AfterAll
	static void stop() {
		applications.values().forEach(ConfigurableApplicationContext::close);
		instances.forEach((instance) -> instance.stop(0));
		ensemble.close();
	}

	@ParameterizedTest
	@CsvSource({ "orders,/guarded/blocking", "orders,/mono", "orders,/flux", "webmvc,/guarded", "webflux,/guarded" })
	void aFailingLaneOpensOnlyItsOwnBreakerWhichHasTheSameSettings(String caller, String path) {
		arrived.set(0);
		for (int i = 0; i < 6; i++) {
			get(caller, path + "/broken", ANNA);
		}
		assertThat(arrived).hasValue(4);
		assertThat(get(caller, path + "/broken")).isEqualTo("bikes");
		// Health and meters read the registry.
		assertThat(bean(caller, CircuitBreakerRegistry.class).getAllCircuitBreakers())
			.noneMatch((breaker) -> breaker.getName().contains("anna"));
	}

	@ParameterizedTest
	@ValueSource(strings = { "semaphore", "pool" })
	void aLaptopAtABreakpointFillsNoBulkheadOfOthers(String bulkhead) {
		String path = "/guarded/" + bulkhead + "/stopped";
		CompletableFuture<String> stopped = send("orders", path, ANNA);
		try {
			await().atMost(PATIENCE).until(breakpoint::hasQueuedThreads);
			assertThat(get("orders", path)).isEqualTo("bikes");
			assertThat(get("orders", path, "baggage", "lane=bob")).isEqualTo("bikes@bob");
		}
		finally {
			breakpoint.release();
		}
		assertThat(stopped.join()).isEqualTo("bikes@anna");
	}

	@Test
	void anOpenBreakerStopsUnknownLanesAndAForcedOpenBreakerStopsAllLanes() {
		CircuitBreaker breaker = bean("orders", CircuitBreakerRegistry.class).circuitBreaker("open");
		breaker.transitionToOpenState();
		assertThat(get("orders", "/guarded/open/any", "baggage", "lane=invented")).isEqualTo("fallback");
		assertThat(get("orders", "/guarded/open/any", ANNA)).isEqualTo("bikes@anna");
		breaker.transitionToForcedOpenState();
		assertThat(get("orders", "/guarded/open/any", ANNA)).isEqualTo("fallback");
	}

	@Test
	void theThreadPoolOfARemovedLaneClosesWhenANewLaneIsCalled() throws Exception {
		String znode = register("bikes@carl");
		assertThat(get("orders", "/guarded/pool/any", "baggage", "lane=carl")).isEqualTo("bikes@carl");
		assertThat(Thread.getAllStackTraces().keySet()).anyMatch((thread) -> thread.getName().contains("pool@carl"));
		bean("orders", Coordination.class).client().delete().forPath(znode);
		await().atMost(PATIENCE).until(() -> !lists("orders", "bikes@carl"));
		register("bikes@dora");
		assertThat(get("orders", "/guarded/pool/any", "baggage", "lane=dora")).isEqualTo("bikes@dora");
		await().atMost(PATIENCE)
			.untilAsserted(() -> assertThat(Thread.getAllStackTraces().keySet())
				.noneMatch((thread) -> thread.getName().contains("pool@carl")));
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void aChainHasItsLaneAndTheSameUserAsWithoutALane(boolean automatic) {
		if (automatic) {
			Hooks.enableAutomaticContextPropagation();
		}
		assertThat(get("orders", "/users", ANNA)).isEqualTo(get("orders", "/users")).startsWith("maria maria maria");
		assertThat(get("orders", "/future", ANNA)).isEqualTo("bikes@anna");
		assertThat(get("orders", "/future")).isEqualTo("bikes");
	}

	/** Spring Security's web configuration has such a hook. */
	@Test
	void aChainKeepsItsLaneBesideALaterHook() {
		assertThat(get("orders", "/future", ANNA)).isEqualTo("bikes@anna");
		Hooks.onLastOperator("later", Operators.<Object, Object>liftPublisher((chain, subscriber) -> subscriber));
		try {
			for (int i = 0; i < 2; i++) {
				assertThat(get("orders", "/future", ANNA)).isEqualTo("bikes@anna");
				assertThat(get("orders", "/users", ANNA)).isEqualTo(get("orders", "/users")).contains("maria");
				Hooks.enableAutomaticContextPropagation();
			}
		}
		finally {
			Hooks.resetOnLastOperator("later");
		}
	}

	@Test
	void aRemoteFieldOfTracingLeadsIntoNoLane() {
		assertThat(get("orders", "/plain/any", "Lane", "bob")).isEqualTo("bikes");
		assertThat(get("orders", "/plain/any", "lane", "bob", "baggage", "lane=anna")).isEqualTo("bikes@anna");
		assertThat(get("orders", "/plain/header-lane", "lane", "anna", "baggage", "lane=anna")).isEqualTo("[anna]");
		assertThat(get("orders", "/plain/header-tenant", "lane", "bob", "tenant", "7")).isEqualTo("[7]");
	}

	@ParameterizedTest
	@ValueSource(strings = { "webmvc", "webflux" })
	void aTracingGatewayPassesOnlyTheAllowedLaneOn(String gateway) {
		assertThat(get(gateway, "/plain/header-traceparent")).startsWith("[00-");
		assertThat(get(gateway, "/plain/header-baggage?1", ANNA)).contains("lane=anna");
		assertThat(get(gateway, "/plain/header-baggage?2", "baggage", "lane=bob")).isEqualTo("null");
		assertThat(get(gateway, "/plain/header-lane?1", "lane", "Bob")).isEqualTo("null");
		assertThat(get(gateway, "/plain/header-lane?2", "lane", "left", "lane", "bob")).isEqualTo("[left]");
	}

	@ParameterizedTest
	@ValueSource(strings = { "/cached", "/plain" })
	void theResponseCacheKeepsLanesApart(String route) {
		assertThat(get("webflux", route + "/first", ANNA)).isEqualTo("bikes@anna");
		assertThat(get("webflux", route + "/first")).isEqualTo("bikes");
		await().atMost(PATIENCE).untilAsserted(() -> {
			arrived.set(0);
			assertThat(get("webflux", route + "/first", ANNA)).isEqualTo("bikes@anna");
			assertThat(get("webflux", route + "/first")).isEqualTo("bikes");
			assertThat(arrived).hasValue(0);
		});
	}

	@Test
	void aGatewayWithoutLanesWarnsAndPassesTheHeaderOn(CapturedOutput log) {
		String gateway = "spring.cloud.gateway.server.webmvc.";
		start("off", Hops.Gateway.class, WebApplicationType.SERVLET,
				Stream.of("roster.lanes.enabled=false", "spring.autoconfigure.exclude=", gateway + "enabled=true",
						gateway + "routes[0].id=all", gateway + "routes[0].uri=lb://bikes",
						gateway + "routes[0].predicates[0]=Path=/**"));
		assertThat(log.getAll()).contains("does not check the header 'baggage'");
		assertThat(get("off", "/header-baggage", ANNA)).contains("lane=anna");
	}

	@Test
	void theResponseCacheKeepsNoAnswerOfALaneThatARouteHasSet() {
		assertThat(get("webflux", "/cached/tested", "X-Tester", "lane=bob")).isEqualTo("bikes@bob");
		assertThat(get("webflux", "/cached/tested")).isEqualTo("bikes");
	}

	@Test
	void theLogSaysOnceThatAServiceInALaneNeedsARoute(CapturedOutput log) throws Exception {
		for (String name : List.of("bells@anna", "tyres@anna")) {
			register(name);
			await().atMost(PATIENCE).until(() -> log.getAll().contains("no route to " + name));
		}
		assertThat(log.getAll()).containsOnlyOnce("no route to bells@anna").doesNotContain("no route to bikes");
		assertThat(get("webflux", "/bikes/any", ANNA)).isEqualTo("bikes@anna");
	}

	/** An instance answers with its name, or with a header. Anna's has faults. */
	private static String register(String name) throws Exception {
		HttpServer instance = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
		instance.createContext("/", (exchange) -> {
			arrived.incrementAndGet();
			String action = exchange.getRequestURI().getPath().replaceAll(".*/", "");
			if (name.endsWith("@anna") && action.equals("stopped")) {
				breakpoint.acquireUninterruptibly();
			}
			String answer = action.startsWith("header-")
					? String.valueOf(exchange.getRequestHeaders().get(action.replace("header-", ""))) : name;
			exchange.sendResponseHeaders((name.endsWith("@anna") && action.equals("broken")) ? 500 : 200, 0);
			exchange.getResponseBody().write(answer.getBytes(StandardCharsets.UTF_8));
			exchange.close();
		});
		instance.start();
		instances.add(instance);
		String znode = bean("orders", Coordination.class).client()
			.create()
			.creatingParentsIfNeeded()
			.withMode(CreateMode.EPHEMERAL_SEQUENTIAL)
			.forPath("/servers/" + name,
					("127.0.0.1:" + instance.getAddress().getPort()).getBytes(StandardCharsets.UTF_8));
		await().atMost(PATIENCE).until(() -> applications.keySet().stream().allMatch((each) -> lists(each, name)));
		return znode;
	}

	private static boolean lists(String application, String name) {
		return bean(application, Directory.class).services()
			.services()
			.stream()
			.anyMatch((service) -> service.name().equals(name));
	}

	private static <T> T bean(String application, Class<T> type) {
		return Objects.requireNonNull(applications.get(application)).getBean(type);
	}

	private static String get(String application, String path, String... headers) {
		return send(application, path, headers).join();
	}

	private static CompletableFuture<String> send(String application, String path, String... headers) {
		String port = bean(application, Environment.class).getProperty("local.server.port");
		HttpRequest.Builder request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path));
		return HTTP
			.sendAsync(((headers.length > 0) ? request.headers(headers) : request).build(),
					HttpResponse.BodyHandlers.ofString())
			.thenApply(HttpResponse::body)
			.orTimeout(PATIENCE.toSeconds(), TimeUnit.SECONDS);
	}

	@RestController
	@EnableAutoConfiguration
	@Import(Hops.Clients.class)
	static class Orders {

		private final RestClient rest;

		private final WebClient web;

		private final CircuitBreakerFactory<?, ?> blocking;

		private final ReactiveCircuitBreakerFactory<?, ?> reactive;

		Orders(RestClient.Builder rest, WebClient.Builder web, ObservationRegistry observations,
				CircuitBreakerFactory<?, ?> blocking, ReactiveCircuitBreakerFactory<?, ?> reactive) {
			this.rest = rest.observationRegistry(observations).build();
			this.web = web.observationRegistry(observations).build();
			this.blocking = blocking;
			this.reactive = reactive;
		}

		@GetMapping("/plain/{action}")
		@Nullable String plain(@PathVariable String action) {
			return this.rest.get().uri("http://bikes/" + action).retrieve().body(String.class);
		}

		@GetMapping("/guarded/{breaker}/{action}")
		String guarded(@PathVariable String breaker, @PathVariable String action) {
			return this.blocking.create(breaker).run(() -> plain(action), (failure) -> "fallback");
		}

		@GetMapping("/mono/{action}")
		Mono<String> mono(@PathVariable String action) {
			return this.reactive.create("mono").run(late(action), (failure) -> Mono.just("fallback"));
		}

		@GetMapping("/flux/{action}")
		Mono<String> flux(@PathVariable String action) {
			return this.reactive.create("flux").run(late(action).flux(), (failure) -> Flux.just("fallback")).last();
		}

		@GetMapping("/future")
		String future() {
			return late("any").toFuture().join();
		}

		private Mono<String> late(String action) {
			return Hops.Reactive.late(this.web, URI.create("http://bikes/" + action));
		}

		@GetMapping("/users")
		String users() {
			SecurityContextHolder.getContext().setAuthentication(new TestingAuthenticationToken("maria", ""));
			try {
				List<String> users = new ArrayList<>();
				users.add(Mono.fromCallable(Orders::user).toFuture().join());
				Flux.range(0, 2).subscribe((number) -> users.add(user()));
				users.add(late("any").map((answer) -> user()).toFuture().join());
				users.add(late("any").map((answer) -> user()).block());
				return String.join(" ", users);
			}
			finally {
				SecurityContextHolder.clearContext();
			}
		}

		private static String user() {
			Authentication user = SecurityContextHolder.getContext().getAuthentication();
			return (user != null) ? user.getName() : "nobody";
		}

	}

}
