package io.roster.discovery.spring.loadbalancer.reactive;

import java.net.URI;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

import io.micrometer.core.instrument.MeterRegistry;
import io.roster.discovery.spring.ScriptedPeer;
import io.roster.ensemble.LocalEnsemble;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.cloud.client.DefaultServiceInstance;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.CompletionContext;
import org.springframework.cloud.client.loadbalancer.DefaultResponse;
import org.springframework.cloud.client.loadbalancer.LoadBalanced;
import org.springframework.cloud.client.loadbalancer.LoadBalancerLifecycle;
import org.springframework.cloud.client.loadbalancer.Request;
import org.springframework.cloud.client.loadbalancer.RequestData;
import org.springframework.cloud.client.loadbalancer.RequestDataContext;
import org.springframework.cloud.client.loadbalancer.Response;
import org.springframework.cloud.client.loadbalancer.ResponseData;
import org.springframework.cloud.client.loadbalancer.reactive.LoadBalancerClientRequestTransformer;
import org.springframework.cloud.gateway.filter.GatewayFilter;
import org.springframework.cloud.gateway.filter.ReactiveLoadBalancerClientFilter;
import org.springframework.cloud.gateway.route.RouteLocator;
import org.springframework.cloud.gateway.route.builder.RouteLocatorBuilder;
import org.springframework.cloud.gateway.support.ServerWebExchangeUtils;
import org.springframework.cloud.loadbalancer.annotation.LoadBalancerClient;
import org.springframework.cloud.loadbalancer.core.ReactorServiceInstanceLoadBalancer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.web.reactive.function.client.ClientRequest;
import org.springframework.web.reactive.function.client.WebClient;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * An application's own load balancer, lifecycle bean, transformer and filters see the
 * same requests of the {@code WebClient} and the WebFlux gateway with Roster as without
 * it.
 */
@Tag("slow")
@Tag("variant")
class ReactiveExtensionsTests {

	private static final List<String> events = new CopyOnWriteArrayList<>();

	private static volatile int contextEntries;

	private static LocalEnsemble ensemble;

	private static ScriptedPeer instance;

	private static ConfigurableApplicationContext with;

	private static ConfigurableApplicationContext without;

	@BeforeAll
	static void start() {
		ensemble = LocalEnsemble.start(1);
		instance = new ScriptedPeer((request, answer) -> answer.send("200 OK", "4711"));
		with = application(true);
		without = application(false);
	}

	private static ConfigurableApplicationContext application(boolean roster) {
		return new SpringApplicationBuilder(Application.class).web(WebApplicationType.REACTIVE)
			.run("--server.port=0", "--spring.main.banner-mode=off", "--roster.discovery.enabled=" + roster,
					"--spring.cloud.zookeeper.enabled=" + roster, "--spring.cloud.zookeeper.discovery.register=false",
					"--spring.cloud.gateway.server.webflux.enabled=true",
					"--spring.cloud.zookeeper.connect-string=" + ensemble.connectString());
	}

	@AfterAll
	static void stop() {
		with.close();
		without.close();
		instance.close();
		ensemble.close();
	}

	@Test
	void webClientExtensionsBehaveTheSameWithAndWithoutFailover() {
		List<String> expected = callByName(without);
		assertThat(expected).hasSize(6);
		assertThat(callByName(with)).isEqualTo(expected);
		assertThat(with.getBean(MeterRegistry.class).get("roster.discovery.attempts").timer().count()).isPositive();
	}

	@Test
	void gatewayExtensionsBehaveTheSameWithAndWithoutFailover() {
		List<String> expected = callGateway(without);
		assertThat(expected).hasSize(5);
		assertThat(callGateway(with)).isEqualTo(expected);
	}

	/** Each entry makes Reactor Netty's changes of the context more expensive. */
	@Test
	void aGatewayAddsOnlyOneEntryToTheContextOfARequest() {
		callGateway(without);
		int usual = contextEntries;
		callGateway(with);
		assertThat(contextEntries).isLessThanOrEqualTo(usual + 1);
	}

	private static List<String> callByName(ConfigurableApplicationContext application) {
		WebClient client = application.getBean("byName", WebClient.Builder.class).clone().filter((request, next) -> {
			events.add("filter " + request.url() + request.headers().get("X-Instance") + request.attribute("shop"));
			return next.exchange(request);
		}).build();
		return call(client, "http://bikes");
	}

	private static List<String> callGateway(ConfigurableApplicationContext application) {
		return call(WebClient.create(),
				"http://127.0.0.1:" + application.getEnvironment().getProperty("local.server.port"));
	}

	private static List<String> call(WebClient client, String origin) {
		events.clear();
		String answer = client.post()
			.uri(URI.create(origin + "/bikes?colour=dark%20red"))
			.header("X-Card", "7")
			.cookie("user", "ann")
			.attribute("shop", "north")
			.bodyValue("bell")
			.retrieve()
			.bodyToMono(String.class)
			.block();
		assertThat(answer).isEqualTo("4711");
		assertThat(instance.requests().remove(0).body()).isEqualTo("bell");
		return List.copyOf(events);
	}

	private static String describe(Request<?> request) {
		RequestDataContext context = (RequestDataContext) requireNonNull(request.getContext());
		RequestData data = requireNonNull(context.getClientRequest());
		return "%s %s %s %s %s".formatted(data.getHttpMethod(), data.getUrl().getRawQuery(),
				requireNonNull(data.getHeaders()).get("X-Card"), data.getCookies(), data.getAttributes().get("shop"));
	}

	@EnableAutoConfiguration
	@LoadBalancerClient(name = "bikes", configuration = OwnLoadBalancer.class)
	static class Application {

		@Bean
		@LoadBalanced
		WebClient.Builder byName() {
			return WebClient.builder();
		}

		@Bean
		LoadBalancerClientRequestTransformer transformer() {
			return (request, chosen) -> {
				events.add("transform " + request.url() + request.cookies());
				return ClientRequest.from(request).header("X-Instance", chosen.getHost()).build();
			};
		}

		@Bean
		OwnLifecycle ownLifecycle() {
			return new OwnLifecycle();
		}

		@Bean
		RouteLocator ownRoutes(RouteLocatorBuilder routes) {
			GatewayFilter filter = (exchange, chain) -> Mono.deferContextual((context) -> {
				contextEntries = context.size();
				events.add("filter " + exchange.getAttributes().get(ServerWebExchangeUtils.GATEWAY_REQUEST_URL_ATTR));
				return chain.filter(exchange);
			});
			int order = ReactiveLoadBalancerClientFilter.LOAD_BALANCER_CLIENT_FILTER_ORDER + 1;
			return routes.routes()
				.route((route) -> route.path("/bikes")
					.filters((filters) -> filters.filter(filter, order))
					.uri("lb://bikes"))
				.build();
		}

	}

	static class OwnLoadBalancer {

		@Bean
		ReactorServiceInstanceLoadBalancer balancer() {
			return (request) -> {
				events.add("choose " + describe(request));
				return Mono.just(new DefaultResponse(
						new DefaultServiceInstance("own", "bikes", "127.0.0.1", instance.port(), false)));
			};
		}

	}

	static class OwnLifecycle implements LoadBalancerLifecycle<Object, ResponseData, ServiceInstance> {

		@Override
		public void onStart(Request<Object> request) {
			events.add("start " + describe(request));
		}

		@Override
		public void onStartRequest(Request<Object> request, Response<ServiceInstance> response) {
			events.add("send to " + requireNonNull(response.getServer()).getInstanceId());
		}

		@Override
		public void onComplete(CompletionContext<ResponseData, ServiceInstance, Object> completion) {
			events.add(completion.status() + " " + requireNonNull(completion.getClientResponse()).getHttpStatus());
		}

	}

}
