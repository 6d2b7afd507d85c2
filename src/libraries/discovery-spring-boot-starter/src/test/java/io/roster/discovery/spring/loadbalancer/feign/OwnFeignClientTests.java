package io.roster.discovery.spring.loadbalancer.feign;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;

import com.sun.net.httpserver.HttpServer;
import feign.Client;
import feign.Request;
import feign.Response;
import io.roster.discovery.InstanceData;
import io.roster.discovery.directory.Directory;
import io.roster.discovery.registration.Registrar;
import io.roster.discovery.spring.ServiceLookup;
import io.roster.discovery.spring.loadbalancer.ServiceBalancers;
import io.roster.ensemble.LocalEnsemble;
import io.roster.ensemble.RefusingPort;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.aop.MethodBeforeAdvice;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.LoadBalancerClient;
import org.springframework.cloud.client.loadbalancer.LoadBalancerClientsProperties;
import org.springframework.cloud.client.loadbalancer.LoadBalancerProperties;
import org.springframework.cloud.loadbalancer.blocking.retry.BlockingLoadBalancedRetryFactory;
import org.springframework.cloud.loadbalancer.support.LoadBalancerClientFactory;
import org.springframework.cloud.openfeign.loadbalancer.FeignBlockingLoadBalancerClient;
import org.springframework.cloud.openfeign.loadbalancer.LoadBalancerFeignRequestTransformer;
import org.springframework.cloud.openfeign.loadbalancer.RetryableFeignBlockingLoadBalancerClient;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.EventListener;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.awaitility.Awaitility.await;

/** A Feign client of the application keeps its code, and gets failover and lanes. */
@NullMarked
@SuppressWarnings("NullAway.Init") // the application starts once for all tests
class OwnFeignClientTests {

	private static LocalEnsemble ensemble;

	private static ConfigurableApplicationContext context;

	private final String service = "s" + UUID.randomUUID();

	private final List<String> receivedBaggage = new CopyOnWriteArrayList<>();

	private final AtomicInteger ownCalls = new AtomicInteger();

	private final AtomicInteger exchanges = new AtomicInteger();

	private final LoadBalancerClient balancer = context.getBean(LoadBalancerClient.class);

	private final LoadBalancerClientFactory factory = context.getBean(LoadBalancerClientFactory.class);

	private final List<HttpServer> furtherInstances = new ArrayList<>();

	private final CopyOnWriteArrayList<HttpServer> calledInstances = new CopyOnWriteArrayList<>();

	private HttpServer server;

	@BeforeAll
	static void start() {
		ensemble = LocalEnsemble.start(1);
		context = new SpringApplicationBuilder(Application.class).web(WebApplicationType.NONE)
			.run("--spring.cloud.zookeeper.connect-string=" + ensemble.connectString(), "--roster.lane=anna");
	}

	@AfterAll
	static void stop() {
		context.close();
		ensemble.close();
	}

	@BeforeEach
	void startInstances() throws IOException {
		this.server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
		this.server.createContext("/", (exchange) -> {
			this.receivedBaggage.add(exchange.getRequestHeaders().getFirst("baggage"));
			exchange.getRequestBody().readAllBytes();
			if (!exchange.getRequestURI().getPath().equals("/drop")) {
				exchange.sendResponseHeaders(200, -1);
			}
			exchange.close();
		});
		this.server.start();
		for (int port : List.of(RefusingPort.shared(), this.server.getAddress().getPort())) {
			context.getBean(Registrar.class).register(this.service, InstanceData.at("127.0.0.1", port));
		}
		await().until(() -> context.getBean(ServiceLookup.class).routable(this.service).size() == 2);
	}

	@AfterEach
	void stopInstances() {
		this.server.stop(0);
		this.furtherInstances.forEach((instance) -> instance.stop(0));
	}

	@Test
	void aSubclassRunsForEachAttemptAndKeepsItsClass() throws IOException {
		Client client = asBean(new CountingClient());
		assertFailover(client);
		assertThat(client).isInstanceOf(CountingClient.class);
		assertThat(this.ownCalls).hasValue(this.exchanges.get());
	}

	@ParameterizedTest
	@Tag("slow")
	@ValueSource(booleans = { true, false })
	void adviceRunsOnceForEachRequest(boolean proxyTargetClass) throws IOException {
		ProxyFactory proxy = new ProxyFactory(
				new FeignBlockingLoadBalancerClient(this::exchange, this.balancer, this.factory, List.of()));
		proxy.setProxyTargetClass(proxyTargetClass);
		proxy.addAdvice((MethodBeforeAdvice) (method, arguments, target) -> this.ownCalls.incrementAndGet());
		assertFailover(asBean(proxy.getProxy()));
		assertThat(this.ownCalls).hasValue(this.receivedBaggage.size());
	}

	@ParameterizedTest
	@Tag("slow")
	@ValueSource(booleans = { true, false })
	void aTransformerThatIsNoBeanRunsForEachAttempt(boolean retrying) throws IOException {
		List<LoadBalancerFeignRequestTransformer> transformers = List.of((request, instance) -> {
			this.ownCalls.incrementAndGet();
			return request;
		});
		Client client = new FeignBlockingLoadBalancerClient(this::exchange, this.balancer, this.factory, transformers);
		if (retrying) {
			client = new RetryableFeignBlockingLoadBalancerClient(this::exchange, this.balancer,
					new BlockingLoadBalancedRetryFactory(this.factory), this.factory, transformers);
		}
		assertFailover(asBean(client));
		assertThat(this.ownCalls).hasValue(this.exchanges.get());
	}

	@Test
	void aPostThatTheClientsOwnRetryHasDeliveredIsNotRepeated() {
		Client client = asBean(new CountingClient() {
			@Override
			public Response execute(Request request, Request.Options options) throws IOException {
				try {
					return super.execute(request, options);
				}
				catch (ConnectException ex) {
					return super.execute(request, options);
				}
			}
		});
		for (int sent = 1; sent <= 20; sent++) {
			this.receivedBaggage.clear();
			assertThatIOException().isThrownBy(() -> post(client, "/drop"));
			assertThat(this.receivedBaggage).hasSize(1);
		}
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void withRetriesTurnedOffOnlyAPutThatWasNotSentGoesToAnotherInstance(boolean subclass) throws IOException {
		LoadBalancerProperties settings = new LoadBalancerProperties();
		settings.getRetry().setEnabled(false);
		context.getBean(LoadBalancerClientsProperties.class).getClients().put(this.service, settings);
		Client client = asBean(subclass ? new ClientWithoutRetry()
				: new FeignBlockingLoadBalancerClient(this::exchange, this.balancer, this.factory, List.of()));
		assertFailover(client);
		this.receivedBaggage.clear();
		assertThatIOException().isThrownBy(() -> send(client, Request.HttpMethod.PUT, "/drop"));
		assertThat(this.receivedBaggage).hasSize(1);
	}

	@Test
	void aSubclassIsNotCalledAgainAfterARetryableStatus() throws IOException {
		LoadBalancerProperties settings = new LoadBalancerProperties();
		settings.getRetry().setRetryableStatusCodes(Set.of(200));
		context.getBean(LoadBalancerClientsProperties.class).getClients().put(this.service, settings);
		assertThat(send(asBean(new ClientWithoutRetry()), Request.HttpMethod.PUT, "/")).isEqualTo(200);
		assertThat(this.receivedBaggage).hasSize(1);
	}

	@ParameterizedTest
	@Tag("slow")
	@CsvSource({ "2, false", "40, false", "2, true", "40, true" })
	void aPutWithAWrongContentLengthFailsOnceAndEjectsNoInstance(String length, boolean subclass) {
		String name = "healthy-" + this.service;
		context.getBean(Registrar.class)
			.register(name, InstanceData.at("127.0.0.1", this.server.getAddress().getPort()));
		await().until(() -> context.getBean(ServiceLookup.class).routable(name).size() == 1);
		Client urlConnection = (request, options) -> {
			this.exchanges.incrementAndGet();
			return new Client.Default(null, null).execute(request, options);
		};
		Client client = asBean(
				subclass ? new FeignBlockingLoadBalancerClient(urlConnection, this.balancer, this.factory, List.of()) {
				} : new FeignBlockingLoadBalancerClient(urlConnection, this.balancer, this.factory, List.of()));
		Request request = Request.create(Request.HttpMethod.PUT, "http://" + name + "/",
				Map.of("Content-Length", List.of(length)), new byte[6], StandardCharsets.UTF_8, null);
		for (int sent = 1; sent <= 10; sent++) {
			assertThatIOException().isThrownBy(() -> client.execute(request, new Request.Options()));
			assertThat(this.exchanges).hasValue(sent);
		}
		assertThat(context.getBean(ServiceBalancers.class).ejections(context.getBean(Directory.class).instances(name)))
			.isEmpty();
	}

	/**
	 * Lists the programs that the settled rule serves: a request reaches a healthy
	 * instance, and the two retry loops do not multiply. Each GET is the first of its
	 * service, so that no ejection helps it.
	 */
	@ParameterizedTest(name = "{0}")
	@CsvSource(delimiter = '|',
			textBlock = """
					# program | own retries at the same and the next instance | dropping and healthy instances | least and most exchanges
					retries twice in place, one of two instances drops  | 2 | 1 | 1 | 1 | 4  | 7
					retries twice in place, two of three instances drop | 2 | 1 | 2 | 1 | 7  | 13
					retries only in place, four of five instances drop  | 2 | 0 | 4 | 1 | 13 | 13
					default retries, four of five instances drop        | 0 | 1 | 4 | 1 | 5  | 9
					no own retries, four of five instances drop         | 0 | 0 | 4 | 1 | 5  | 5
					no own retries, the only instance drops             | 0 | 0 | 1 | 0 | 5  | 5
					default retries, the only instance drops            | 0 | 1 | 1 | 0 | 6  | 6
					default retries, all three instances drop           | 0 | 1 | 3 | 0 | 6  | 8
					retries three times elsewhere, both instances drop  | 0 | 3 | 2 | 0 | 8  | 8
					retries twice in place, the only instance drops     | 2 | 1 | 1 | 0 | 12 | 12
					""")
	@Tag("slow")
	void theSettledRetryRuleServesEachProgram(String program, int sameInstance, int nextInstance, int dropping,
			int healthy, int leastExchanges, int mostExchanges) throws IOException {
		List<Integer> ports = new ArrayList<>();
		for (int i = 0; i < dropping + healthy; i++) {
			ports.add(startInstance(dropping));
		}
		String name = "first-" + this.service;
		ports.forEach((port) -> context.getBean(Registrar.class).register(name, InstanceData.at("127.0.0.1", port)));
		await().until(() -> context.getBean(ServiceLookup.class).routable(name).size() == ports.size());
		LoadBalancerProperties settings = new LoadBalancerProperties();
		settings.getRetry().setMaxRetriesOnSameServiceInstance(sameInstance);
		settings.getRetry().setMaxRetriesOnNextServiceInstance(nextInstance);
		context.getBean(LoadBalancerClientsProperties.class).getClients().put(name, settings);
		Client client = asBean((sameInstance + nextInstance > 0) ? new CountingClient() : new ClientWithoutRetry());
		Request request = Request.create(Request.HttpMethod.GET, "http://" + name + "/", Map.of(), null,
				StandardCharsets.UTF_8, null);
		if (healthy > 0) {
			try (Response response = client.execute(request, new Request.Options())) {
				assertThat(response.status()).isEqualTo(200);
			}
		}
		else {
			assertThatIOException().isThrownBy(() -> client.execute(request, new Request.Options()));
		}
		assertThat(this.exchanges).hasValueBetween(leastExchanges, mostExchanges);
	}

	@Test
	@ExtendWith(OutputCaptureExtension.class)
	void aFinalSubclassIsKeptWithAWarning(CapturedOutput log) {
		final class FinalClient extends CountingClient {

		}
		Client client = new FinalClient();
		assertThat(asBean(client)).isSameAs(client);
		assertThat(log).contains("The Feign client 'own'", "no failover");
	}

	@Test
	void aVisibleFieldOfASubclassKeepsItsValue() {
		class WithField extends CountingClient {

			String token = "a";

		}
		assertThat(((WithField) asBean(new WithField())).token).isEqualTo("a");
	}

	@Test
	void aFinalMethodOfASubclassReadsInitializedFields() {
		class WithFinalMethod extends CountingClient {

			private final List<String> tokens = List.of("a");

			final List<String> tokens() {
				return this.tokens;
			}

		}
		assertThat(((WithFinalMethod) asBean(new WithFinalMethod())).tokens()).containsExactly("a");
	}

	@Test
	void aSubclassWithAPrivateListenerIsKept() {
		Client client = new CountingClient() {
			@EventListener(ContextClosedEvent.class)
			@SuppressWarnings("UnusedMethod") // Spring calls listeners
			private void reset() {
				OwnFeignClientTests.this.ownCalls.set(0);
			}
		};
		assertThat(asBean(client)).isSameAs(client);
	}

	@Test
	void eachTransformerBeanRunsOnceIfTheClientHasOneOfTheSameClass() throws IOException {
		CountingTransformer first = context.getBean("first", CountingTransformer.class);
		CountingTransformer second = context.getBean("second", CountingTransformer.class);
		first.calls().set(0);
		second.calls().set(0);
		post(asBean(new FeignBlockingLoadBalancerClient(this::exchange, this.balancer, this.factory, List.of(first))),
				"/");
		assertThat(first.calls()).hasValue(this.exchanges.get());
		assertThat(second.calls()).hasValue(this.exchanges.get());
	}

	/** The instances that are called first drop connections, which is the worst order. */
	private int startInstance(int dropping) throws IOException {
		HttpServer instance = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
		instance.createContext("/", (exchange) -> {
			this.calledInstances.addIfAbsent(instance);
			if (this.calledInstances.indexOf(instance) >= dropping) {
				exchange.sendResponseHeaders(200, -1);
			}
			exchange.close();
		});
		instance.start();
		this.furtherInstances.add(instance);
		return instance.getAddress().getPort();
	}

	private void assertFailover(Client client) throws IOException {
		int requests = 0;
		while (requests < 200 && this.exchanges.get() == requests) {
			assertThat(post(client, "/")).isEqualTo(200);
			requests++;
		}
		assertThat(this.exchanges).hasValue(requests + 1);
		assertThat(this.receivedBaggage).hasSize(requests).containsOnly("lane=anna");
	}

	private int post(Client client, String path) throws IOException {
		return send(client, Request.HttpMethod.POST, path);
	}

	private int send(Client client, Request.HttpMethod method, String path) throws IOException {
		Request request = Request.create(method, "http://" + this.service + path, Map.of(), new byte[1],
				StandardCharsets.UTF_8, null);
		try (Response response = client.execute(request, new Request.Options())) {
			return response.status();
		}
	}

	private Response exchange(Request request, Request.Options options) throws IOException {
		this.exchanges.incrementAndGet();
		return ((FeignBlockingLoadBalancerClient) context.getBean(Client.class)).getDelegate()
			.execute(request, options);
	}

	private static Client asBean(Object client) {
		return (Client) context.getAutowireCapableBeanFactory().initializeBean(client, "own");
	}

	class CountingClient extends RetryableFeignBlockingLoadBalancerClient {

		CountingClient() {
			super(OwnFeignClientTests.this::exchange, OwnFeignClientTests.this.balancer,
					new BlockingLoadBalancedRetryFactory(OwnFeignClientTests.this.factory),
					OwnFeignClientTests.this.factory, List.of());
		}

		@Override
		public Response execute(Request request, Request.Options options) throws IOException {
			OwnFeignClientTests.this.ownCalls.incrementAndGet();
			return super.execute(request, options);
		}

	}

	class ClientWithoutRetry extends FeignBlockingLoadBalancerClient {

		ClientWithoutRetry() {
			super(OwnFeignClientTests.this::exchange, OwnFeignClientTests.this.balancer,
					OwnFeignClientTests.this.factory, List.of());
		}

	}

	record CountingTransformer(AtomicInteger calls) implements LoadBalancerFeignRequestTransformer {

		@Override
		public Request transformRequest(Request request, ServiceInstance instance) {
			this.calls.incrementAndGet();
			return request;
		}

	}

	@EnableAutoConfiguration
	static class Application {

		@Bean
		CountingTransformer first() {
			return new CountingTransformer(new AtomicInteger());
		}

		@Bean
		CountingTransformer second() {
			return new CountingTransformer(new AtomicInteger());
		}

	}

}
