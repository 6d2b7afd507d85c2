package io.roster.discovery.spring.loadbalancer;

import java.net.URI;
import java.util.List;

import reactor.core.publisher.Mono;
import reactor.netty.http.client.WebsocketClientSpec;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.cloud.gateway.filter.ReactiveLoadBalancerClientFilter;
import org.springframework.cloud.gateway.support.ServerWebExchangeUtils;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpMethod;
import org.springframework.http.HttpStatus;
import org.springframework.web.reactive.socket.WebSocketHandler;
import org.springframework.web.reactive.socket.WebSocketSession;
import org.springframework.web.reactive.socket.client.ReactorNettyWebSocketClient;
import org.springframework.web.server.ServerWebExchange;
import org.springframework.web.util.UriComponentsBuilder;

/**
 * The rule of {@link FailoverInterceptor} for the WebSocket routes of Spring Cloud
 * Gateway on WebFlux. The gateway accepts the browser's WebSocket first. It connects to
 * the instance afterwards, when its filters have ended, so {@link FailoverGatewayFilter}
 * sees no failure. An attempt lasts until the instance has answered the handshake.
 */
final class FailoverWebSocketClient extends ReactorNettyWebSocketClient {

	private final ReactorNettyWebSocketClient client;

	private final BeanFactory beans;

	private FailoverWebSocketClient(ReactorNettyWebSocketClient client, BeanFactory beans) {
		super(client.getHttpClient());
		this.client = client;
		this.beans = beans;
	}

	@Override
	public WebsocketClientSpec getWebsocketClientSpec() {
		return this.client.getWebsocketClientSpec();
	}

	@Override
	public Mono<Void> execute(URI url, HttpHeaders headers, WebSocketHandler handler) {
		return Mono.deferContextual((context) -> {
			Attempt attempt = context.getOrDefault(Attempt.class, null);
			BalancedExchange balanced = context.getOrDefault(BalancedExchange.class, null);
			return (attempt != null && balanced != null && attempt.isTo(url))
					? new Handshakes(balanced, url, headers, handler).send(attempt, url, 1)
					: this.client.execute(url, headers, handler);
		});
	}

	/**
	 * What the choice of another instance needs.
	 *
	 * @param exchange the browser's request
	 * @param url the URL with the name of the service
	 */
	record BalancedExchange(ServerWebExchange exchange, URI url) {
	}

	/** The handshakes with instances for one WebSocket of a browser. */
	private final class Handshakes {

		private final BalancedExchange balanced;

		private final URI first;

		private final HttpHeaders headers;

		private final WebSocketHandler handler;

		Handshakes(BalancedExchange balanced, URI first, HttpHeaders headers, WebSocketHandler handler) {
			this.balanced = balanced;
			this.first = first;
			this.headers = headers;
			this.handler = handler;
		}

		Mono<Void> send(Attempt ofFilters, URI url, int number) {
			return Mono.using(ofFilters::takeOver, (attempt) -> once(attempt, url).onErrorResume((failure) -> {
				return policy().allowsAnother(number, HttpMethod.GET, attempt.failure()) ? sendToNext(number + 1)
						: Mono.error(failure);
			}));
		}

		private FailoverPolicy policy() {
			return FailoverWebSocketClient.this.beans.getBean(FailoverPolicy.class);
		}

		private Mono<Void> once(Attempt attempt, URI url) {
			return FailoverWebSocketClient.this.client.execute(url, this.headers, new Opened(this.handler, attempt))
				.doOnError((failure) -> ReactorNettyClients.report(failure, attempt))
				.contextWrite((context) -> context.put(Attempt.class, attempt));
		}

		/** Of all filters, only that of the load balancer runs again. */
		private Mono<Void> sendToNext(int number) {
			ServerWebExchange exchange = this.balanced.exchange();
			return Attempt.using((attempt) -> {
				exchange.getAttributes().put(Attempt.ATTRIBUTE, attempt.numbered(number, policy()));
				exchange.getAttributes().put(ServerWebExchangeUtils.GATEWAY_REQUEST_URL_ATTR, this.balanced.url());
				return FailoverWebSocketClient.this.beans.getBean(ReactiveLoadBalancerClientFilter.class)
					.filter(exchange, (chosen) -> Mono.defer(() -> send(attempt, url(chosen), number)));
			});
		}

		/** The filters behind the load balancer may have changed the path. */
		private URI url(ServerWebExchange chosen) {
			URI instance = chosen.getRequiredAttribute(ServerWebExchangeUtils.GATEWAY_REQUEST_URL_ATTR);
			return UriComponentsBuilder.fromUri(this.first)
				.scheme(List.of("https", "wss").contains(instance.getScheme()) ? "wss" : "ws")
				.host(instance.getHost())
				.port(instance.getPort())
				.build(ServerWebExchangeUtils.containsEncodedParts(this.first))
				.toUri();
		}

	}

	private record Opened(WebSocketHandler handler, Attempt attempt) implements WebSocketHandler {

		@Override
		public List<String> getSubProtocols() {
			return this.handler.getSubProtocols();
		}

		@Override
		public Mono<Void> handle(WebSocketSession session) {
			this.attempt.answered(HttpStatus.SWITCHING_PROTOCOLS.value());
			return this.handler.handle(session);
		}

	}

	/**
	 * Puts it in the place of the gateway's client. A subclass is the application's own.
	 */
	static final class Replacement implements BeanPostProcessor {

		private final BeanFactory beans;

		Replacement(BeanFactory beans) {
			this.beans = beans;
		}

		@Override
		public Object postProcessAfterInitialization(Object bean, String name) {
			return (bean.getClass() == ReactorNettyWebSocketClient.class)
					? new FailoverWebSocketClient((ReactorNettyWebSocketClient) bean, this.beans) : bean;
		}

	}

}
