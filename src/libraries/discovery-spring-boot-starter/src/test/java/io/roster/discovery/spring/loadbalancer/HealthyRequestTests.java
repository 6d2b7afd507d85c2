package io.roster.discovery.spring.loadbalancer;

import java.net.URI;
import java.util.List;
import java.util.Map;

import io.roster.discovery.spring.HttpMessage;
import io.roster.discovery.spring.ScriptedPeer;
import io.roster.ensemble.LocalEnsemble;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import reactor.core.publisher.Mono;

import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication.Type;
import org.springframework.cloud.gateway.route.RouteLocator;
import org.springframework.cloud.gateway.route.builder.RouteLocatorBuilder;
import org.springframework.cloud.gateway.server.mvc.filter.AfterFilterFunctions;
import org.springframework.cloud.gateway.server.mvc.filter.BeforeFilterFunctions;
import org.springframework.cloud.gateway.server.mvc.filter.LoadBalancerFilterFunctions;
import org.springframework.cloud.gateway.server.mvc.filter.RetryFilterFunctions;
import org.springframework.cloud.gateway.server.mvc.handler.GatewayRouterFunctions;
import org.springframework.cloud.gateway.server.mvc.handler.HandlerFunctions;
import org.springframework.context.annotation.Bean;
import org.springframework.web.servlet.function.RequestPredicates;
import org.springframework.web.servlet.function.RouterFunction;
import org.springframework.web.servlet.function.RouterFunctions;
import org.springframework.web.servlet.function.ServerResponse;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The contract of all clients for a request that does not fail: the instance and the
 * caller get the same with Roster's failover as without it.
 */
@Tag("slow")
class HealthyRequestTests {

	private static final String SERVICE = "peers-0";

	private static LocalEnsemble ensemble;

	private static ScriptedPeer instance;

	private static Callers with;

	private static Callers without;

	@BeforeAll
	static void start() throws Exception {
		ensemble = LocalEnsemble.start(1);
		instance = new ScriptedPeer(
				(request, answer) -> answer.send("200 OK", "4711", "Content-Type: application/json", "X-Card: 4711"));
		with = callers(true);
		without = callers(false);
		with.replaceInstances(SERVICE, instance, "1", List.of());
		without.awaitInstances(SERVICE, 1);
	}

	private static Callers callers(boolean failover) {
		return Callers.with(HttpLibrary.REACTOR_NETTY, ensemble, 1,
				List.of("roster.discovery.failover.enabled=" + failover,
						"spring.main.sources=" + WebMvcRoutes.class.getName() + "," + WebFluxRoutes.class.getName()));
	}

	@AfterAll
	static void stop() {
		with.close();
		without.close();
		instance.close();
		ensemble.close();
	}

	@ParameterizedTest
	@EnumSource
	void aClientWithInterceptorsBehavesTheSameWithAndWithoutFailover(ClientKind client) {
		URI uri = ClientKind.uri(SERVICE, "bikes;v=1?colour=red");
		for (RequestKind request : RequestKind.values()) {
			assertThat(client.send(without, request.method(), uri, request.body())).isEqualTo(4711);
			String expected = received();
			assertThat(client.send(with, request.method(), uri, request.body())).isEqualTo(4711);
			assertThat(received()).as("%s", request).isEqualTo(expected);
		}
	}

	@ParameterizedTest
	@EnumSource(names = { "WEBMVC_GATEWAY", "WEBFLUX_GATEWAY" })
	void gatewayFiltersBehaveTheSameWithAndWithoutFailover(ClientKind gateway) {
		Map.of("masked", "****", "rewritten", "4711", "headers", "4711").forEach((route, body) -> {
			for (RequestKind request : RequestKind.values()) {
				String path = "/" + route + "/bikes";
				HttpMessage answer = Browser.exchange(request.method(), URI.create(gateway.gateway(without) + path),
						request.body());
				assertThat(answer.body()).isEqualTo(body);
				String expected = received() + text(answer);
				answer = Browser.exchange(request.method(), URI.create(gateway.gateway(with) + path), request.body());
				assertThat(received() + text(answer)).as("%s %s", request, path).isEqualTo(expected);
			}
		});
	}

	private static String received() {
		assertThat(instance.requests()).hasSize(1);
		return text(instance.requests().remove(0));
	}

	/**
	 * Feign's POST without a body has a length and an empty type only with Roster, which
	 * sends it once.
	 */
	private static String text(HttpMessage message) {
		message.headers().remove("Date");
		message.headers().remove("Content-Length", List.of("0"));
		message.headers().remove("Content-Type", List.of(""));
		return message.toString();
	}

	@ConditionalOnWebApplication(type = Type.SERVLET)
	static class WebMvcRoutes {

		@Bean
		RouterFunction<ServerResponse> masked() {
			return route("masked")
				.after(AfterFilterFunctions.modifyResponseBody(String.class, String.class, "text/plain",
						(request, answer, text) -> "****"))
				.build();
		}

		@Bean
		RouterFunction<ServerResponse> rewritten() {
			return route("rewritten")
				.before(BeforeFilterFunctions.modifyRequestBody(String.class, String.class, "text/plain",
						(request, text) -> text + "!"))
				.before(BeforeFilterFunctions.prefixPath("/v2"))
				.filter(RetryFilterFunctions.retry(2))
				.build();
		}

		@Bean
		RouterFunction<ServerResponse> headers() {
			return route("headers").before(BeforeFilterFunctions.addRequestHeader("X-Shop", "north"))
				.before(BeforeFilterFunctions.addRequestParameter("colour", "red"))
				.after(AfterFilterFunctions.removeResponseHeader("X-Card"))
				.after(AfterFilterFunctions.setStatus(202))
				.build();
		}

		private static RouterFunctions.Builder route(String name) {
			return GatewayRouterFunctions.route(name)
				.route(RequestPredicates.path("/" + name + "/**"), HandlerFunctions.http())
				.before(BeforeFilterFunctions.stripPrefix(1))
				.filter(LoadBalancerFilterFunctions.lb(SERVICE));
		}

	}

	@ConditionalOnWebApplication(type = Type.REACTIVE)
	static class WebFluxRoutes {

		@Bean
		RouteLocator filtered(RouteLocatorBuilder routes) {
			String uri = "lb://" + SERVICE;
			return routes.routes()
				.route((route) -> route.path("/masked/**")
					.filters((filters) -> filters.stripPrefix(1)
						.modifyResponseBody(String.class, String.class, (exchange, text) -> Mono.just("****")))
					.uri(uri))
				.route((route) -> route.path("/rewritten/**")
					.filters((filters) -> filters
						.modifyRequestBody(String.class, String.class, (exchange, text) -> Mono.just(text + "!"))
						.prefixPath("/v2")
						.retry(2))
					.uri(uri))
				.route((route) -> route.path("/headers/**")
					.filters((filters) -> filters.addRequestHeader("X-Shop", "north")
						.addRequestParameter("colour", "red")
						.removeResponseHeader("X-Card")
						.setStatus(202))
					.uri(uri))
				.build();
		}

	}

}
