package io.roster.discovery.spring.loadbalancer.clients;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;

import com.sun.net.httpserver.HttpServer;
import io.micrometer.observation.ObservationRegistry;
import io.netty.channel.ChannelOption;
import io.roster.discovery.balance.AttemptOutcome;
import io.roster.discovery.balance.Candidate;
import io.roster.discovery.balance.LeastRequests;
import io.roster.discovery.balance.Routing;
import io.roster.discovery.spring.Peer;
import io.roster.discovery.spring.loadbalancer.Attempt;
import io.roster.discovery.spring.loadbalancer.ConnectionFailure;
import io.roster.discovery.spring.loadbalancer.CurrentAttempt;
import io.roster.discovery.spring.loadbalancer.Failover;
import io.roster.discovery.spring.loadbalancer.blocking.InstanceRequestFactory;
import io.roster.discovery.spring.loadbalancer.reactive.ReactorNettyClients;
import org.apache.hc.client5.http.config.ConnectionConfig;
import org.apache.hc.client5.http.impl.DefaultHttpRequestRetryStrategy;
import org.apache.hc.client5.http.impl.classic.CloseableHttpClient;
import org.apache.hc.client5.http.impl.classic.HttpClientBuilder;
import org.apache.hc.core5.util.TimeValue;
import org.apache.hc.core5.util.Timeout;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import reactor.netty.http.client.HttpClient;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.http.client.ClientHttpRequestFactoryBuilder;
import org.springframework.boot.http.client.HttpClientSettings;
import org.springframework.boot.http.client.HttpComponentsClientHttpRequestFactoryBuilder;
import org.springframework.boot.http.client.HttpRedirects;
import org.springframework.boot.http.client.autoconfigure.ClientHttpRequestFactoryBuilderCustomizer;
import org.springframework.boot.http.client.autoconfigure.HttpClientAutoConfiguration;
import org.springframework.boot.http.client.autoconfigure.imperative.ImperativeHttpClientAutoConfiguration;
import org.springframework.boot.http.client.autoconfigure.reactive.ClientHttpConnectorBuilderCustomizer;
import org.springframework.boot.http.client.autoconfigure.reactive.ReactiveHttpClientAutoConfiguration;
import org.springframework.boot.http.client.reactive.ClientHttpConnectorBuilder;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.cloud.client.DefaultServiceInstance;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.http.HttpMethod;
import org.springframework.http.client.BufferingClientHttpRequestFactory;
import org.springframework.http.client.ClientHttpRequestFactory;
import org.springframework.http.client.ClientHttpResponse;
import org.springframework.http.client.HttpComponentsClientHttpRequestFactory;
import org.springframework.http.client.JdkClientHttpRequestFactory;
import org.springframework.http.client.ReactorResourceFactory;
import org.springframework.http.client.reactive.ClientHttpConnector;
import org.springframework.http.client.reactive.ReactorClientHttpConnector;
import org.springframework.web.reactive.function.client.ClientResponse;
import org.springframework.web.reactive.function.client.WebClient;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

/**
 * The clients that Spring Boot builds, with each HTTP library, and with and without an
 * {@link Attempt}.
 */
@Tag("slow")
class HttpClientReplacementTests {

	private static final Duration OWN = Duration.ofSeconds(3);

	private static final HttpClientSettings NONE = HttpClientSettings.defaults();

	private final ApplicationContextRunner withoutRoster = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(HttpClientAutoConfiguration.class,
				ImperativeHttpClientAutoConfiguration.class, ReactiveHttpClientAutoConfiguration.class))
		.withBean(ReactorResourceFactory.class, KeptResources::new);

	private final ApplicationContextRunner runner = this.withoutRoster.withUserConfiguration(
			FailoverConfiguration.HttpClientConfiguration.class, FailoverConfiguration.ApacheConfiguration.class,
			FailoverConfiguration.ReactiveApacheConfiguration.class);

	private final Peer silent = Peer.unreachable();

	@AfterEach
	void close() {
		this.silent.close();
	}

	/** All wait side by side. */
	@Test
	void theDefaultConnectTimeoutAppliesOnlyToLoadBalancedRequestsWithoutTheirOwn() {
		Map<String, CompletableFuture<Duration>> rosters = new LinkedHashMap<>();
		Map<String, CompletableFuture<Duration>> own = new LinkedHashMap<>();
		Map<String, CompletableFuture<Duration>> unbalanced = new LinkedHashMap<>();
		clients(this.runner, NONE).forEach((name, client) -> {
			rosters.put(name, connect(client, true));
			unbalanced.put(name, connect(client, false));
		});
		BiConsumer<String, Map<String, Client>> expectRosters = (how, clients) -> clients
			.forEach((name, client) -> rosters.put(name + ", " + how, connect(client, true)));
		expectRosters.accept("no redirects", clients(this.runner, NONE.withRedirects(HttpRedirects.DONT_FOLLOW)));
		expectRosters.accept("customized", clients(customized(), NONE));
		clients(this.runner, NONE.withConnectTimeout(OWN))
			.forEach((name, client) -> own.put(name, connect(client, true)));
		own.put("Apache's connection manager",
				connect(apache((builder) -> builder.withConnectionManagerCustomizer((connections) -> connections
					.setDefaultConnectionConfig(ConnectionConfig.custom().setConnectTimeout(Timeout.of(OWN)).build()))),
						true));
		own.put("a gateway's route",
				connect(reactive(new ReactorClientHttpConnector(ReactorNettyClients.instrument(HttpClient.create())
					.option(ChannelOption.CONNECT_TIMEOUT_MILLIS, (int) OWN.toMillis()))), true));
		assertThat(rosters).allSatisfy((name, time) -> assertThat(time).succeedsWithin(Duration.ofSeconds(9))
			.satisfies((waited) -> assertThat(waited).isBetween(Duration.ofMillis(1900), Duration.ofSeconds(9))));
		assertThat(own).allSatisfy((name, time) -> assertThat(time).succeedsWithin(Duration.ofSeconds(30))
			.satisfies((waited) -> assertThat(waited).isGreaterThan(OWN.minusMillis(100))));
		// Jetty's own defaults are 10 s and 15 s
		assertThat(unbalanced)
			.allSatisfy((name, time) -> assertThat(name.contains("jetty") || !time.isDone()).isTrue());
	}

	@Test
	@Tag("variant")
	void aSilentHostIsNeverConnectedAlsoWithAReadTimeoutOfTwoSeconds() {
		Map<String, CompletableFuture<Duration>> calls = new LinkedHashMap<>();
		clients(this.runner, NONE.withReadTimeout(Duration.ofSeconds(2)))
			.forEach((name, client) -> calls.put(name, connect(client, true)));
		assertThat(calls).allSatisfy((name, time) -> assertThat(time).succeedsWithin(Duration.ofSeconds(9)));
	}

	@Test
	void noLibraryRepeatsALoadBalancedRequestAfterAnAnswer() throws IOException {
		Map<String, Client> clients = clients(this.runner, NONE);
		clients(customized(), NONE).forEach((name, client) -> clients.put(name + ", customized", client));
		HttpClientBuilder ofFeign = HttpClientBuilder.create();
		new ApacheClients.Feign().customize(ofFeign);
		try (CloseableHttpClient feign = ofFeign.build()) {
			clients.put("Apache below Feign", blocking(new HttpComponentsClientHttpRequestFactory(feign)));
			for (Map.Entry<String, Client> client : clients.entrySet()) {
				assertThat(arrivals(client.getValue(), true)).as(client.getKey()).isOne();
			}
		}
	}

	@Test
	@Tag("variant")
	void apacheRepeatsOtherRequestsAndWhatTheApplicationWants() throws IOException {
		Map<String, Client> clients = clients(this.runner, NONE);
		assertThat(arrivals(Objects.requireNonNull(clients.get("blocking http-components")), false)).isEqualTo(2);
		assertThat(arrivals(Objects.requireNonNull(clients.get("reactive http-components")), false)).isEqualTo(2);
		Client retrying = apache((builder) -> builder.withHttpClientCustomizer((client) -> client
			.setRetryStrategy(new DefaultHttpRequestRetryStrategy(2, TimeValue.ZERO_MILLISECONDS))));
		assertThat(arrivals(retrying, true)).isEqualTo(3);
	}

	@ParameterizedTest
	@CsvSource({ "jdk,jdk", "simple,jdk", "http-components,http-components", "jetty,jetty", "reactor,reactor" })
	void clientsAreInstancesOfTheSameClassAsWithoutRoster(String factory, String connector) {
		String[] properties = { "spring.http.clients.imperative.factory=" + factory,
				"spring.http.clients.reactive.connector=" + connector };
		this.withoutRoster.withPropertyValues(properties)
			.run((plain) -> this.runner.withPropertyValues(properties).run((context) -> {
				assertThat(context.getBean(ClientHttpRequestFactoryBuilder.class).build(NONE))
					.isInstanceOf(plain.getBean(ClientHttpRequestFactoryBuilder.class).build(NONE).getClass());
				assertThat(context.getBean(ClientHttpConnector.class))
					.isInstanceOf(plain.getBean(ClientHttpConnector.class).getClass());
			}));
	}

	@Test
	void aSetterAppliesToAllRequestsBeforeAndAfterTheFirstOne() throws IOException {
		List<Boolean> compressed = new CopyOnWriteArrayList<>();
		HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
		server.createContext("/", (exchange) -> {
			compressed.add(exchange.getRequestHeaders().containsKey("Accept-Encoding"));
			exchange.sendResponseHeaders(204, -1);
			exchange.close();
		});
		server.start();
		try {
			this.runner.withPropertyValues("spring.http.clients.imperative.factory=jdk").run((context) -> {
				ClientHttpRequestFactory factory = context.getBean(ClientHttpRequestFactoryBuilder.class).build(NONE);
				for (boolean compression : List.of(false, true)) {
					((JdkClientHttpRequestFactory) factory).enableCompression(compression);
					send(blocking(factory), server.getAddress().getPort(), false);
					send(blocking(factory), server.getAddress().getPort(), true);
				}
			});
		}
		finally {
			server.stop(0);
		}
		assertThat(compressed).containsExactly(false, false, true, true);
	}

	@Test
	void aFactoryWithAFinalMethodStillSends() throws IOException {
		InstanceRequestFactory pair = new InstanceRequestFactory(
				(settings) -> new BufferingClientHttpRequestFactory(new JdkClientHttpRequestFactory()), NONE, true);
		assertThat(arrivals(blocking(pair.withOriginalClass(ClientHttpRequestFactory.class)), true)).isOne();
	}

	/** How often a request arrives that is answered with 503. */
	private static int arrivals(Client client, boolean balanced) throws IOException {
		AtomicInteger arrivals = new AtomicInteger();
		HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
		server.createContext("/", (exchange) -> {
			arrivals.incrementAndGet();
			exchange.sendResponseHeaders(503, -1);
			exchange.close();
		});
		server.start();
		try {
			send(client, server.getAddress().getPort(), balanced);
		}
		finally {
			server.stop(0);
		}
		return arrivals.get();
	}

	/** The time until the client reports that it has never connected. */
	private CompletableFuture<Duration> connect(Client client, boolean balanced) {
		return CompletableFuture.supplyAsync(() -> {
			long start = System.nanoTime();
			Throwable failure = catchThrowable(() -> send(client, this.silent.port(), balanced));
			assertThat(ConnectionFailure.of(failure)).as("%s", failure).isEqualTo(AttemptOutcome.REFUSED);
			return Duration.ofNanos(System.nanoTime() - start);
		}, (call) -> {
			Thread thread = new Thread(call);
			thread.setDaemon(true);
			thread.start();
		});
	}

	private static void send(Client client, int port, boolean balanced) throws IOException {
		URI uri = URI.create("http://127.0.0.1:" + port + "/bikes");
		ServiceInstance instance = new DefaultServiceInstance("1", "bikes", "127.0.0.1", port, false);
		LeastRequests<ServiceInstance> balancer = new LeastRequests<>(Candidate::of, null, (ejected, ejection) -> {
		});
		try (Attempt attempt = new Failover(1, (service) -> null).firstAttempt(HttpMethod.GET, null)) {
			attempt.begin(instance, balancer.begin(instance, Routing.BALANCED), ObservationRegistry.NOOP);
			client.post(uri, balanced ? attempt : null);
		}
	}

	private ApplicationContextRunner customized() {
		return this.runner
			.withBean("blocking", ClientHttpRequestFactoryBuilderCustomizer.class, () -> (builder) -> builder)
			.withBean("reactive", ClientHttpConnectorBuilderCustomizer.class, () -> (builder) -> builder);
	}

	private Client apache(
			ClientHttpRequestFactoryBuilderCustomizer<HttpComponentsClientHttpRequestFactoryBuilder> own) {
		List<Client> client = new ArrayList<>();
		this.runner.withBean("own", ClientHttpRequestFactoryBuilderCustomizer.class, () -> own)
			.run((context) -> client.add(blocking(context.getBean(ClientHttpRequestFactoryBuilder.class).build(NONE))));
		return client.get(0);
	}

	private static Map<String, Client> clients(ApplicationContextRunner runner, HttpClientSettings settings) {
		Map<String, Client> clients = new LinkedHashMap<>();
		for (String library : List.of("jdk", "simple", "http-components", "jetty", "reactor")) {
			boolean reactive = !library.equals("simple");
			runner
				.withPropertyValues("spring.http.clients.imperative.factory=" + library,
						"spring.http.clients.reactive.connector=" + (reactive ? library : "jdk"))
				.run((context) -> {
					clients.put("blocking " + library,
							blocking(context.getBean(ClientHttpRequestFactoryBuilder.class).build(settings)));
					if (reactive) {
						clients.put("reactive " + library,
								reactive(context.getBean(ClientHttpConnectorBuilder.class).build(settings)));
					}
				});
		}
		return clients;
	}

	private static Client blocking(ClientHttpRequestFactory factory) {
		return (uri, attempt) -> {
			Attempt.BlockingCall<?> request = () -> {
				try (ClientHttpResponse answer = factory.createRequest(uri, HttpMethod.POST).execute()) {
					return answer.getStatusCode();
				}
			};
			Object ignored = (attempt != null) ? CurrentAttempt.runWith(attempt, request) : request.call();
		};
	}

	private static Client reactive(ClientHttpConnector connector) {
		WebClient client = WebClient.builder().clientConnector(connector).build();
		return (uri, attempt) -> client.post()
			.uri(uri)
			.attributes((attributes) -> attributes
				.putAll((attempt != null) ? Map.of(Attempt.ATTRIBUTE, attempt) : Map.of()))
			.exchangeToMono(ClientResponse::releaseBody)
			.contextWrite((context) -> (attempt != null) ? context.put(Attempt.class, attempt) : context)
			.block();
	}

	@FunctionalInterface
	private interface Client {

		void post(URI uri, @Nullable Attempt attempt) throws IOException;

	}

	/** The clients outlive their contexts. */
	private static final class KeptResources extends ReactorResourceFactory {

		@Override
		public void stop() {
		}

	}

}
