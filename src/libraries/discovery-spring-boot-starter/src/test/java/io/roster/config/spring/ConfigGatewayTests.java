package io.roster.config.spring;

import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

import com.sun.net.httpserver.HttpServer;
import io.roster.discovery.spring.TestApplication;
import io.roster.ensemble.LocalEnsemble;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.RetryOneTime;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.cloud.gateway.event.EnableBodyCachingEvent;
import org.springframework.cloud.gateway.event.FilterArgsEvent;
import org.springframework.cloud.gateway.filter.factory.GatewayFilterFactory;
import org.springframework.cloud.gateway.filter.ratelimit.AbstractRateLimiter;
import org.springframework.cloud.gateway.filter.ratelimit.KeyResolver;
import org.springframework.cloud.gateway.handler.predicate.RoutePredicateFactory;
import org.springframework.cloud.gateway.route.Route;
import org.springframework.cloud.gateway.route.RouteLocator;
import org.springframework.cloud.gateway.support.ConfigurationService;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.core.env.Environment;
import org.springframework.util.Assert;

import static org.assertj.core.api.Assertions.assertThat;

/** Compares what a gateway reports about its stored routes with what it then does. */
@Tag("slow")
class ConfigGatewayTests {

	private static final String ROUTES = "spring.cloud.gateway.server.webflux.routes";

	/**
	 * An invalid argument for each predicate and filter, and its state in the WebFlux and
	 * the WebMVC gateway. "in use" means that the gateway itself builds such a route, and
	 * "-" that it has no such predicate or filter.
	 */
	private static final String INVALID_ARGUMENTS = """
			predicates | After=yesterday                        | refused | refused
			predicates | Before=tomorrow                        | refused | refused
			predicates | Between=now,then                       | refused | refused
			predicates | CloudFoundryRouteService=x             | in use  | refused
			predicates | Cookie=a,[                             | in use  | refused
			predicates | Header=a,[                             | refused | refused
			predicates | Host={                                 | in use  | refused
			predicates | Method=G T                             | in use  | in use
			predicates | Path=/{                                | refused | refused
			predicates | Query=a,[                              | in use  | in use
			predicates | ReadBody inClass=no.Such               | refused | refused
			predicates | RemoteAddr=127.0.0.1/x                 | refused | -
			predicates | Version=                               | refused | refused
			predicates | Weight=a,heavy                         | refused | refused
			predicates | XForwardedRemoteAddr=127.0.0.1/x       | refused | -
			filters    | AdaptCachedBody=x                      | -       | refused
			filters    | AddRequestHeader=a                     | refused | refused
			filters    | AddRequestHeadersIfNotPresent=a        | refused | refused
			filters    | AddRequestParameter=a                  | refused | refused
			filters    | AddResponseHeader=a                    | refused | refused
			filters    | CacheRequestBody bodyClass=no.Such     | refused | -
			filters    | CircuitBreaker=a,:                     | refused | in use
			filters    | DedupeResponseHeader=a,SOME            | refused | refused
			filters    | FallbackHeaders=a,b,c,d,e              | refused | refused
			filters    | LocalResponseCache=soon                | refused | -
			filters    | MapRequestHeader=a                     | in use  | refused
			filters    | ModifyRequestBody inClass=no.Such      | refused | refused
			filters    | ModifyResponseBody inClass=no.Such     | refused | refused
			filters    | PrefixPath=                            | refused | refused
			filters    | PreserveHostHeader=x                   | in use  | refused
			filters    | RedirectTo=200,/a                      | refused | refused
			filters    | RemoveJsonAttributesResponseBody=      | in use  | refused
			filters    | RemoveRequestHeader=                   | in use  | refused
			filters    | RemoveRequestParameter=                | in use  | refused
			filters    | RemoveResponseHeader=                  | in use  | refused
			filters    | RequestHeaderSize=big                  | refused | refused
			filters    | RequestHeaderToRequestUri=             | in use  | refused
			filters    | RequestRateLimiter=#{@nobody}          | refused | -
			filters    | RequestSize maxSize=big                | refused | refused
			filters    | Retry=often                            | refused | refused
			filters    | RewriteLocationResponseHeader=SOME     | refused | refused
			filters    | RewritePath=[,/a                       | refused | refused
			filters    | RewriteRequestParameter=a              | in use  | refused
			filters    | RewriteResponseHeader=a,[,b            | in use  | refused
			filters    | SaveSession=x                          | in use  | -
			filters    | SecureHeaders=x                        | in use  | -
			filters    | SetPath=                               | refused | refused
			filters    | SetRequestHeader=a                     | refused | refused
			filters    | SetRequestHostHeader=                  | in use  | refused
			filters    | SetRequestUri=                         | in use  | -
			filters    | SetResponseHeader=a                    | refused | refused
			filters    | SetStatus=FINE                         | refused | refused
			filters    | StripContextPath=x                     | -       | refused
			filters    | StripPrefix=one                        | refused | refused
			""";

	private static LocalEnsemble ensemble;

	private static CuratorFramework client;

	private static HttpServer service;

	@BeforeAll
	static void start() throws Exception {
		ensemble = LocalEnsemble.start(1);
		client = CuratorFrameworkFactory.newClient(ensemble.connectString(), new RetryOneTime(100));
		client.start();
		service = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
		service.createContext("/", (exchange) -> {
			exchange.sendResponseHeaders(204, -1);
			exchange.close();
		});
		service.start();
	}

	@AfterAll
	static void stop() throws Exception {
		service.stop(0);
		client.close();
		ensemble.close();
	}

	@ParameterizedTest
	@ValueSource(strings = { "webflux", "webmvc" })
	@Tag("variant")
	void noInvalidArgumentStopsLaterRoutes(String kind) throws Exception {
		String routes = "spring.cloud.gateway.server." + kind + ".routes";
		ConfigOperator operator = new ConfigOperator(ensemble, client, "table-" + kind);
		operator.write(route(routes + "[0]", "probe", "Path=/probe"));
		operator.write(route(routes + "[1]", "tried", "Path=/tried"));
		ConfigOperator next = new ConfigOperator(ensemble, client, "next-" + kind);
		next.write(route(routes + "[0]", "probe", "Path=/probe"));
		int built = 1;
		SoftAssertions softly = new SoftAssertions();
		List<String> tried = new ArrayList<>();
		try (ConfigurableApplicationContext gateway = run(operator, kind)) {
			for (String line : INVALID_ARGUMENTS.lines().toList()) {
				String[] row = line.split(" *\\| *", -1);
				String expected = row[kind.equals("webflux") ? 2 : 3];
				if (expected.equals("-")) {
					continue;
				}
				tried.add(row[1].split("[ =]", 2)[0]);
				String[] values = definition(routes + "[1]", row[0], row[1]);
				operator.push(values);
				softly.assertThat(operator.shown(keys(values)[0])).as("%s %s", kind, row[1]).startsWith(expected);
				if (expected.equals("in use")) {
					String prefix = routes + "[" + built++ + "]";
					next.write(route(prefix, "route" + built, "Path=/tried"));
					next.write(definition(prefix, row[0], row[1]));
				}
				String path = "/probe" + tried.size();
				operator.push(routes + "[0].predicates[0]=Path=" + path);
				softly.assertThat(status(gateway, path)).as("a route after %s", row[1]).isEqualTo(204);
				operator.push(keys(values));
			}
			if (kind.equals("webflux")) {
				gateway.getBeanProvider(GatewayFilterFactory.class)
					.forEach((factory) -> softly.assertThat(factory.name()).isIn(tried));
				gateway.getBeanProvider(RoutePredicateFactory.class)
					.forEach((factory) -> softly.assertThat(factory.name()).isIn(tried));
			}
		}
		softly.assertAll();
		try (ConfigurableApplicationContext gateway = run(next, kind)) {
			assertThat(next.report().path("refused")).isEmpty();
			assertThat(status(gateway, "/probe")).isEqualTo(204);
		}
	}

	@Test
	void anInvalidRateLimitIsRefusedAndTheTrialChangesNothing() throws Exception {
		String rate = ROUTES + "[0].filters[0].args.limit.rate";
		ConfigOperator operator = new ConfigOperator(ensemble, client, "limits");
		operator.write(route(ROUTES + "[0]", "a", "Path=/a"));
		operator.write(ROUTES + "[0].filters[0].name=RequestRateLimiter", rate + "=10");
		try (ConfigurableApplicationContext gateway = run(operator, "webflux")) {
			Map<String, Limit> limits = gateway.getBean(Limiter.class).getConfig();
			operator.push(rate + "=15");
			assertThat(operator.shown(rate)).isEqualTo("in use");
			operator.push(rate + "=20", ROUTES + "[0].filters[1]=Retry=2", ROUTES + "[0].filters[2]=CircuitBreaker=a",
					ROUTES + "[0].filters[3]=Mistyped=1");
			assertThat(operator.shown(rate)).startsWith("refused");
			assertThat(limits.get("a")).hasFieldOrPropertyWithValue("rate", 15);
			assertThat(gateway.getBean(BodyCaching.class).routes).isEmpty();
			operator.push(rate + "=15", ROUTES + "[0].filters[1]", ROUTES + "[0].filters[2]",
					ROUTES + "[0].filters[3]");
			operator.push(rate + "=100/s");
			assertThat(operator.shown(rate)).startsWith("refused: '100/s' is not a whole number");
			operator.push(rate + "=0");
			assertThat(operator.shown(rate)).startsWith("refused");
			operator.push(ROUTES + "[0].predicates[0]=Path=/b");
			assertThat(operator.shown(ROUTES + "[0].predicates[0]")).isEqualTo("in use");
			assertThat(status(gateway, "/b")).isEqualTo(204);
			assertThat(limits.get("a")).hasFieldOrPropertyWithValue("rate", 15);
		}
		ConfigOperator recorded = new ConfigOperator(ensemble, client, "recorded-limits", true);
		recorded.write(route(ROUTES + "[0]", "a", "Path=/a"));
		recorded.write(ROUTES + "[0].filters[0].name=RequestRateLimiter", rate + "=10");
		recorded.write(rate + "=0");
		try (ConfigurableApplicationContext next = run(recorded, "webflux")) {
			assertThat(recorded.shown(rate)).startsWith("refused");
			assertThat(next.getBean(Limiter.class).getConfig().get("a")).hasFieldOrPropertyWithValue("rate", 10);
		}
	}

	@Test
	@Tag("variant")
	void aLimiterWithoutArgumentsKeepsItsLimitUntilARestart() throws Exception {
		String filter = ROUTES + "[0].filters[0].name";
		String rate = ROUTES + "[0].filters[0].args.limit.rate";
		String otherFilter = filter.replace("routes[0]", "routes[1]");
		String otherRate = rate.replace("routes[0]", "routes[1]");
		ConfigOperator operator = new ConfigOperator(ensemble, client, "old-limits");
		operator.write(route(ROUTES + "[0]", "a", "Path=/a"));
		operator.write(route(ROUTES + "[1]", "b", "Path=/b"));
		operator.write(filter + "=RequestRateLimiter", rate + "=10", otherFilter + "=RequestRateLimiter",
				otherRate + "=20");
		try (ConfigurableApplicationContext gateway = run(operator, "webflux")) {
			operator.push(rate, otherFilter, otherRate, ROUTES + "[0].predicates[0]=Path=/new");
			assertThat(gateway.getBean(Limiter.class).getConfig().get("a")).hasFieldOrPropertyWithValue("rate", 10);
			assertThat(operator.shown(rate)).startsWith("restart: the gateway keeps the old limit");
			assertThat(operator.report().path("notes")).hasSize(1);

			operator.push(rate + "=15");
			assertThat(operator.report().path("notes")).isEmpty();

			operator.push(otherFilter + "=RequestRateLimiter");
			assertThat(operator.shown(otherFilter)).startsWith("restart");
			operator.push(otherFilter);
			assertThat(operator.report().path("notes")).isEmpty();
		}
	}

	@Test
	@Tag("variant")
	void aFailedRefreshEndsInUseUntilTheRoutesAreBuilt() throws Exception {
		String filter = ROUTES + "[0].filters[0]";
		String path = ROUTES + "[0].predicates[0]";
		ConfigOperator operator = new ConfigOperator(ensemble, client, "escapes");
		operator.write(route(ROUTES + "[0]", "a", "Path=/a"));
		try (ConfigurableApplicationContext gateway = run(operator, "webflux", "--slow-routes=true")) {
			operator.push(filter + "=SetPath=/forbidden");
			assertThat(operator.shown(filter)).startsWith("restart: the gateway keeps its old routes")
				.contains("IllegalArgumentException");
			operator.push(path + "=Path=/b");
			assertThat(operator.shown(path)).startsWith("restart");
			assertThat(status(gateway, "/b")).isEqualTo(404);
			assertThat(operator.shown(ROUTES + "[0].uri")).isEqualTo("in use");
			operator.push(filter);
			assertThat(operator.report().path("notes")).isEmpty();
			assertThat(status(gateway, "/b")).isEqualTo(204);
		}
	}

	@Test
	@Tag("variant")
	void aDeletedRouteKeepsItsWeightUnlessThatIsZero() throws Exception {
		String weight = ROUTES + "[2].predicates[1]";
		String[] green = route(ROUTES + "[2]", "green", "Path=/vans", "Weight=vans, 5");
		ConfigOperator operator = new ConfigOperator(ensemble, client, "weights");
		operator.write(route(ROUTES + "[0]", "other", "Path=/other"));
		operator.write(route(ROUTES + "[1]", "blue", "Path=/vans", "Weight=vans, 5"));
		try (ConfigurableApplicationContext gateway = run(operator, "webflux")) {
			operator.push(green);
			assertThat(operator.shown(weight)).isEqualTo("in use");
			operator.push(Stream.concat(Stream.of(ROUTES + "[0].predicates[0]=Path=/new"), Stream.of(keys(green)))
				.toArray(String[]::new));
			assertThat(operator.shown(weight)).startsWith("restart").contains("set its weight to 0");
			assertThat(operator.shown(ROUTES + "[0].predicates[0]")).isEqualTo("in use");
			assertThat(statuses(gateway, "/vans")).contains(404);

			operator.push(route(ROUTES + "[2]", "green", "Path=/vans", "Weight=vans, 0"));
			operator.push(keys(green));
			assertThat(operator.report().path("notes")).isEmpty();
			assertThat(statuses(gateway, "/vans")).containsOnly(204);

			operator.push(ROUTES + "[1].id=red");
			assertThat(operator.shown(ROUTES + "[1].id")).startsWith("restart");
			assertThat(statuses(gateway, "/vans")).contains(404);

			operator.push(ROUTES + "[1].predicates[1]");
			assertThat(operator.report().path("notes")).isEmpty();
			assertThat(statuses(gateway, "/vans")).containsOnly(204);
		}
	}

	@Test
	@Tag("variant")
	void theWebMvcGatewayReadsWeightsOnlyAtTheStart() throws Exception {
		String route = "spring.cloud.gateway.server.webmvc.routes[0]";
		String weight = route + ".predicates[1]";
		ConfigOperator operator = new ConfigOperator(ensemble, client, "mvc-weights");
		operator.write(route(route, "blue", "Path=/vans"));
		try (ConfigurableApplicationContext gateway = run(operator, "webmvc")) {
			operator.push(weight + "=Weight=vans, 5");
			assertThat(operator.shown(weight)).startsWith("restart");
			assertThat(status(gateway, "/vans")).isEqualTo(404);
			operator.push(weight);
			assertThat(operator.shown(weight)).isEqualTo("in use");
		}
		operator.write(weight + "=Weight=vans, 5");
		try (ConfigurableApplicationContext next = run(operator, "webmvc")) {
			assertThat(operator.shown(weight)).isEqualTo("in use");
			assertThat(status(next, "/vans")).isEqualTo(204);
			String second = route.replace("[0]", "[1]");
			operator.push(Stream
				.of(new String[] { weight }, route(route, "new", "Path=/new"),
						route(second, "blue", "Path=/vans", "Weight=vans, 5"))
				.flatMap(Stream::of)
				.toArray(String[]::new));
			assertThat(operator.report().path("notes")).isEmpty();
			assertThat(status(next, "/vans")).isEqualTo(204);
		}
	}

	private static String[] route(String prefix, String id, String... predicates) {
		List<String> values = new ArrayList<>(
				List.of(prefix + ".id=" + id, prefix + ".uri=http://127.0.0.1:" + service.getAddress().getPort()));
		for (int i = 0; i < predicates.length; i++) {
			values.add(prefix + ".predicates[" + i + "]=" + predicates[i]);
		}
		return values.toArray(String[]::new);
	}

	/** Uses the long form if the definition names its argument. */
	private static String[] definition(String route, String list, String definition) {
		String key = route + (list.equals("filters") ? ".filters[0]" : ".predicates[1]");
		if (!definition.matches("\\w+ .*")) {
			return new String[] { key + "=" + definition };
		}
		String[] parts = definition.split(" ", 2);
		return new String[] { key + ".name=" + parts[0], key + ".args." + parts[1] };
	}

	private static String[] keys(String[] values) {
		return Stream.of(values).map((value) -> value.substring(0, value.indexOf('='))).toArray(String[]::new);
	}

	private static ConfigurableApplicationContext run(ConfigOperator operator, String kind, String... more)
			throws Exception {
		if (kind.equals("webmvc")) {
			return operator.run(ConfigOrdinaryBeansTests.Gateway.class, "--spring.main.web-application-type=servlet",
					"--spring.autoconfigure.exclude=");
		}
		List<String> arguments = new ArrayList<>(List.of(more));
		arguments.add("--spring.main.web-application-type=reactive");
		arguments.add("--spring.cloud.gateway.server.webflux.enabled=true");
		arguments.add("--spring.cloud.gateway.server.webflux.filter.local-response-cache.enabled=true");
		arguments.add("--spring.cloud.gateway.server.webflux.global-filter.local-response-cache.enabled=false");
		return operator.run(ReactiveGateway.class, arguments.toArray(String[]::new));
	}

	private static List<Integer> statuses(ConfigurableApplicationContext gateway, String path) throws Exception {
		List<Integer> statuses = new ArrayList<>();
		for (int i = 0; i < 40; i++) {
			statuses.add(status(gateway, path));
		}
		return statuses;
	}

	private static int status(ConfigurableApplicationContext gateway, String path) throws Exception {
		URI uri = URI.create("http://127.0.0.1:" + TestApplication.port(gateway) + path);
		HttpURLConnection connection = (HttpURLConnection) uri.toURL().openConnection();
		connection.setReadTimeout(30_000);
		try {
			return connection.getResponseCode();
		}
		finally {
			connection.disconnect();
		}
	}

	@Import({ ConfigOrdinaryBeansTests.Gateway.class, Limiter.class, BodyCaching.class, Policy.class })
	static class ReactiveGateway {

		@Bean
		KeyResolver everybody() {
			return (exchange) -> Mono.just("everybody");
		}

		/**
		 * Moves the refresh to another thread, as routes from a database do. Earlier
		 * refreshes are quick, because a late success would hide the failure.
		 */
		@Bean
		@ConditionalOnProperty("slow-routes")
		@Order(Ordered.HIGHEST_PRECEDENCE)
		RouteLocator slowRoutes(Environment environment) {
			return () -> {
				if (!"Path=/b".equals(environment.getProperty(ROUTES + "[0].predicates[0]"))) {
					return Flux.empty();
				}
				return Flux.<Route>empty().delaySubscription(Duration.ofMillis(200));
			};
		}

	}

	/** Fails a refresh in a way that the trial cannot foresee. */
	static class Policy implements ApplicationListener<FilterArgsEvent> {

		@Override
		public void onApplicationEvent(FilterArgsEvent event) {
			Assert.isTrue(!event.getArgs().containsValue("/forbidden"), "The path is forbidden");
		}

	}

	static class BodyCaching implements ApplicationListener<EnableBodyCachingEvent> {

		final List<String> routes = new CopyOnWriteArrayList<>();

		@Override
		public void onApplicationEvent(EnableBodyCachingEvent event) {
			this.routes.add(event.getRouteId());
		}

	}

	/** Gets its arguments as the limiters for Redis and Bucket4j do. */
	static class Limiter extends AbstractRateLimiter<Limit> {

		Limiter(ConfigurationService arguments) {
			super(Limit.class, "limit", arguments);
		}

		@Override
		public Mono<Response> isAllowed(String routeId, String id) {
			return Mono.just(new Response(true, Map.of()));
		}

	}

	static class Limit {

		private int rate;

		public int getRate() {
			return this.rate;
		}

		public void setRate(int rate) {
			Assert.isTrue(rate > 0, "The rate must be positive");
			this.rate = rate;
		}

	}

}
