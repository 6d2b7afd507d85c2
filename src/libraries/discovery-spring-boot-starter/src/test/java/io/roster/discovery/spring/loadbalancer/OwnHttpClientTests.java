package io.roster.discovery.spring.loadbalancer;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpClient.Redirect;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
import java.util.stream.Stream;

import io.roster.discovery.spring.Peer;
import io.roster.discovery.spring.ScriptedPeer;
import io.roster.ensemble.LocalEnsemble;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.http.client.JdkClientHttpRequestFactoryBuilder;
import org.springframework.boot.http.client.autoconfigure.ClientHttpRequestFactoryBuilderCustomizer;
import org.springframework.boot.http.client.autoconfigure.reactive.ClientHttpConnectorBuilderCustomizer;
import org.springframework.boot.http.client.reactive.JdkClientHttpConnectorBuilder;
import org.springframework.boot.restclient.RestTemplateBuilder;
import org.springframework.boot.resttestclient.TestRestTemplate;
import org.springframework.boot.resttestclient.TestRestTemplate.HttpClientOption;
import org.springframework.cloud.gateway.config.HttpClientCustomizer;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.http.HttpMethod;
import org.springframework.http.client.ClientHttpRequestFactory;
import org.springframework.http.client.HttpComponentsClientHttpRequestFactory;
import org.springframework.http.client.JdkClientHttpRequestFactory;
import org.springframework.http.client.JettyClientHttpRequestFactory;
import org.springframework.http.client.ReactorClientHttpRequestFactory;
import org.springframework.http.client.SimpleClientHttpRequestFactory;
import org.springframework.http.client.reactive.ClientHttpConnector;
import org.springframework.http.client.reactive.HttpComponentsClientHttpConnector;
import org.springframework.http.client.reactive.JdkClientHttpConnector;
import org.springframework.http.client.reactive.JettyClientHttpConnector;
import org.springframework.http.client.reactive.ReactorClientHttpConnector;
import org.springframework.web.client.RestClient;
import org.springframework.web.reactive.function.client.WebClient;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchException;

/**
 * Load-balanced clients whose HTTP library the application has built itself. All of them
 * follow redirects.
 */
@Tag("slow")
class OwnHttpClientTests {

	private static final AtomicInteger SERVICES = new AtomicInteger();

	private static LocalEnsemble ensemble;

	private static Callers callers;

	private final String service = "peers-" + SERVICES.incrementAndGet();

	@BeforeAll
	static void start() {
		ensemble = LocalEnsemble.start(1);
		callers = Callers.withoutGateways(ensemble);
	}

	@AfterAll
	static void stop() {
		callers.close();
		ensemble.close();
	}

	@ParameterizedTest
	@MethodSource("clients")
	void aPostIsCarriedOutOnceIfItsRedirectLeadsToARefusingAddress(Client client) throws Exception {
		try (Peer dead = Peer.refusing();
				ScriptedPeer first = new ScriptedPeer((request, answer) -> answer.redirect(request.method(),
						"http://127.0.0.1:" + dead.port() + "/elsewhere"));
				ScriptedPeer second = new ScriptedPeer((request, answer) -> answer.ok())) {
			callers.replaceInstances(this.service, first, second);
			// The JDK's old client leaves such a redirect to its caller, and all others
			// fail.
			Exception ignored = catchException(() -> client.apply(HttpMethod.POST, this.service));
			assertThat(first.requests()).hasSize(1);
			assertThat(second.requests()).isEmpty();
			assertThat(callers.ejected(this.service)).isEmpty();
		}
	}

	@ParameterizedTest
	@MethodSource("clients")
	void aPostGoesToTheNextInstanceIfTheFirstOneRefuses(Client client) throws Exception {
		try (Peer first = Peer.refusing(); ScriptedPeer second = new ScriptedPeer((request, answer) -> answer.ok())) {
			String node = callers.replaceInstances(this.service, first, second);
			assertThat(client.apply(HttpMethod.POST, this.service)).isEqualTo(second.port());
			assertThat(callers.ejected(this.service)).containsExactly(node);
		}
	}

	@Test
	@Tag("variant")
	void aFilterMayCallAnotherServerWithTheClientOfSpringBoot() throws Exception {
		HttpClient jdk = HttpClient.newBuilder().followRedirects(Redirect.NORMAL).build();
		// Each application that other tests close ends the event loops of those before
		// it.
		try (Callers own = Callers.withoutGateways(ensemble);
				Peer dead = Peer.refusing();
				ScriptedPeer tokens = new ScriptedPeer((request, answer) -> answer.ok());
				ScriptedPeer first = new ScriptedPeer((request, answer) -> answer.redirect(request.method(),
						"http://127.0.0.1:" + dead.port() + "/elsewhere"));
				ScriptedPeer second = new ScriptedPeer((request, answer) -> answer.ok())) {
			URI address = URI.create("http://127.0.0.1:" + tokens.port() + "/");
			own.replaceInstances(this.service, first, second);
			WebClient client = own.consumer()
				.getBean("webClientBuilder", WebClient.Builder.class)
				.clone()
				.clientConnector(new JdkClientHttpConnector(jdk))
				.filter((request, next) -> own.webClient("webClientBuilder", address)
					.get()
					.uri(address)
					.retrieve()
					.toBodilessEntity()
					.then(next.exchange(request)))
				.build();
			assertThat(catchException(
					() -> ClientKind.exchange(client, HttpMethod.POST, ClientKind.uri(this.service), "a bike")))
				.isNotNull();
			assertThat(first.requests()).hasSize(1);
			assertThat(second.requests()).isEmpty();
		}
	}

	@Test
	@Tag("variant")
	void aGatewayOnWebFluxMayFollowRedirects() throws Exception {
		try (Callers gateway = Callers.with(HttpLibrary.REACTOR_NETTY, ensemble, 1,
				List.of(FollowingGateway.PROPERTY + "=true"));
				Peer dead = Peer.refusing();
				ScriptedPeer first = new ScriptedPeer((request, answer) -> answer.redirect(request.method(),
						"http://127.0.0.1:" + dead.port() + "/elsewhere"));
				ScriptedPeer second = new ScriptedPeer((request, answer) -> answer.ok())) {
			gateway.replaceInstances("peers-0", first, second);
			assertThat(catchException(() -> ClientKind.WEBFLUX_GATEWAY.call(gateway, HttpMethod.POST, "peers-0")))
				.isNotNull();
			assertThat(first.requests()).hasSize(1);
			assertThat(second.requests()).isEmpty();
			assertThat(gateway.ejected("peers-0")).isEmpty();
		}
	}

	/**
	 * {@link TestRestTemplate} sets them only if it finds the builder of Apache's client.
	 * It trusts an HTTPS application with a certificate of its own in the same way.
	 */
	@Test
	@Tag("variant")
	void theClientOfTestsKeepsItsOptions() {
		try (Callers withoutCookies = Callers.withoutGateways(ensemble,
				List.of("spring.http.clients.cookie-handling=disable"));
				ScriptedPeer server = new ScriptedPeer(
						(request, answer) -> answer.send("200 OK", "", "Set-Cookie: bike=red"))) {
			TestRestTemplate client = new TestRestTemplate(withoutCookies.consumer().getBean(RestTemplateBuilder.class),
					null, null, HttpClientOption.ENABLE_COOKIES);
			URI address = URI.create("http://127.0.0.1:" + server.port() + "/");
			client.getForEntity(address, String.class);
			client.getForEntity(address, String.class);
			assertThat(server.requests()).last()
				.satisfies((request) -> assertThat(request.headers().get("Cookie")).containsExactly("bike=red"));
		}
	}

	/** Whatever Spring Boot's settings say. */
	@ParameterizedTest
	@Tag("variant")
	@EnumSource(names = { "REST_CLIENT", "WEB_CLIENT" })
	void aCustomizerHasTheLastWordOnRedirects(ClientKind client) throws Exception {
		List<String> properties = new ArrayList<>(HttpLibrary.JDK.properties());
		properties.add(WithoutRedirects.PROPERTY + "=true");
		try (Callers customized = Callers.withoutGateways(ensemble, properties);
				ScriptedPeer elsewhere = new ScriptedPeer((request, answer) -> answer.ok());
				ScriptedPeer instance = new ScriptedPeer((request, answer) -> answer.redirect(request.method(),
						"http://127.0.0.1:" + elsewhere.port() + "/elsewhere"))) {
			customized.replaceInstances(this.service, instance, elsewhere);
			assertThat(client.call(customized, HttpMethod.POST, this.service)).isEqualTo(303);
			assertThat(elsewhere.requests()).isEmpty();
		}
	}

	static Stream<Named<Client>> clients() {
		HttpClient jdk = HttpClient.newBuilder()
			.followRedirects(Redirect.NORMAL)
			.connectTimeout(Duration.ofSeconds(5))
			.build();
		reactor.netty.http.client.HttpClient netty = reactor.netty.http.client.HttpClient.create().followRedirect(true);
		return Stream.concat(
				Stream
					.of(new JdkClientHttpRequestFactory(jdk), new SimpleClientHttpRequestFactory(),
							new HttpComponentsClientHttpRequestFactory(), new JettyClientHttpRequestFactory(),
							new ReactorClientHttpRequestFactory(netty))
					.map(OwnHttpClientTests::blocking),
				Stream
					.of(new JdkClientHttpConnector(jdk), new HttpComponentsClientHttpConnector(),
							new JettyClientHttpConnector(), new ReactorClientHttpConnector(netty))
					.map(OwnHttpClientTests::reactive));
	}

	private static Named<Client> blocking(ClientHttpRequestFactory factory) {
		return Named.of(factory.getClass().getSimpleName(),
				(method, service) -> ClientKind.exchange(callers.consumer()
					.getBean("restClientBuilder", RestClient.Builder.class)
					.clone()
					.requestFactory(factory)
					.build(), method, ClientKind.uri(service), "a bike"));
	}

	private static Named<Client> reactive(ClientHttpConnector connector) {
		return Named.of(connector.getClass().getSimpleName(),
				(method, service) -> ClientKind.exchange(callers.consumer()
					.getBean("webClientBuilder", WebClient.Builder.class)
					.clone()
					.clientConnector(connector)
					.build(), method, ClientKind.uri(service), "a bike"));
	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnProperty(WithoutRedirects.PROPERTY)
	static class WithoutRedirects {

		static final String PROPERTY = "test.without-redirects";

		@Bean
		ClientHttpRequestFactoryBuilderCustomizer<JdkClientHttpRequestFactoryBuilder> blocking() {
			return (builder) -> builder.withHttpClientCustomizer((client) -> client.followRedirects(Redirect.NEVER));
		}

		@Bean
		ClientHttpConnectorBuilderCustomizer<JdkClientHttpConnectorBuilder> reactive() {
			return (builder) -> builder.withHttpClientCustomizer((client) -> client.followRedirects(Redirect.NEVER));
		}

	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnProperty(FollowingGateway.PROPERTY)
	static class FollowingGateway {

		static final String PROPERTY = "test.following-gateway";

		@Bean
		HttpClientCustomizer followRedirects() {
			return (client) -> client.followRedirect(true);
		}

	}

	/** Sends a request to a service. */
	interface Client extends BiFunction<HttpMethod, String, Integer> {

	}

}
