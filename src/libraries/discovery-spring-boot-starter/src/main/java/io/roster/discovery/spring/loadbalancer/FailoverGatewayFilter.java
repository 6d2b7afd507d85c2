package io.roster.discovery.spring.loadbalancer;

import java.net.URI;

import io.micrometer.observation.Observation;
import io.roster.discovery.spring.loadbalancer.FailoverWebSocketClient.BalancedExchange;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.netty.http.client.HttpClientResponse;

import org.springframework.cloud.gateway.filter.GatewayFilterChain;
import org.springframework.cloud.gateway.filter.GlobalFilter;
import org.springframework.cloud.gateway.filter.ReactiveLoadBalancerClientFilter;
import org.springframework.cloud.gateway.support.ServerWebExchangeUtils;
import org.springframework.core.Ordered;
import org.springframework.core.io.buffer.DataBuffer;
import org.springframework.http.HttpHeaders;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.http.server.reactive.ServerHttpRequestDecorator;
import org.springframework.web.server.ServerWebExchange;

/**
 * The adapter of {@link Failover} for Spring Cloud Gateway on WebFlux: everything from
 * the choice of an instance on is done again. A body goes to another instance only as
 * long as nothing of it has been read.
 */
record FailoverGatewayFilter(Failover failover) implements GlobalFilter, Ordered {

	@Override
	public int getOrder() {
		return ReactiveLoadBalancerClientFilter.LOAD_BALANCER_CLIENT_FILTER_ORDER - 1;
	}

	@Override
	public Mono<Void> filter(ServerWebExchange exchange, GatewayFilterChain chain) {
		URI url = exchange.getAttribute(ServerWebExchangeUtils.GATEWAY_REQUEST_URL_ATTR);
		if (url == null || !isBalanced(exchange, url)) {
			return chain.filter(exchange);
		}
		Mono<Void> sent = this.failover.sendAsync(url.getHost(), exchange.getRequest().getMethod(),
				(attempt) -> send(exchange, url, chain, attempt));
		if (!mayOpenWebSocket(exchange.getRequest())) {
			// Each entry makes all later changes of Reactor's context more expensive.
			return sent;
		}
		return sent.contextWrite((context) -> context.put(BalancedExchange.class, new BalancedExchange(exchange, url)));
	}

	/** HTTP/1.1 opens a WebSocket by an upgrade, and HTTP/2 by CONNECT (RFC 8441). */
	private static boolean mayOpenWebSocket(ServerHttpRequest request) {
		return request.getHeaders().containsHeader(HttpHeaders.UPGRADE) || request.getMethod().matches("CONNECT");
	}

	private static boolean isBalanced(ServerWebExchange exchange, URI url) {
		return "lb".equals(url.getScheme())
				|| "lb".equals(exchange.getAttribute(ServerWebExchangeUtils.GATEWAY_SCHEME_PREFIX_ATTR));
	}

	private static Mono<Void> send(ServerWebExchange exchange, URI url, GatewayFilterChain chain, Attempt attempt) {
		if (attempt.repeated) {
			reset(exchange, url, attempt.earlier);
		}
		exchange.getAttributes().put(Attempt.ATTRIBUTE, attempt);
		return chain.filter(exchange.mutate().request(observed(exchange.getRequest(), attempt)).build())
			.doOnEach((end) -> {
				if (exchange.getResponse().isCommitted()) {
					attempt.consumed = true;
					if (end.getThrowable() != null) {
						attempt.endedElsewhere(end.getThrowable());
					}
				}
			});
	}

	private static ServerHttpRequest observed(ServerHttpRequest request, Attempt attempt) {
		return new ServerHttpRequestDecorator(request) {

			@Override
			public Flux<DataBuffer> getBody() {
				return super.getBody().doOnSubscribe((subscription) -> attempt.awaitsBody = true)
					.doOnNext((buffer) -> attempt.consumed = true)
					.doOnComplete(() -> attempt.awaitsBody = false)
					.doOnError(attempt::endedElsewhere);
			}

		};
	}

	/** Also closes the connection of a discarded answer, and removes its headers. */
	private static void reset(ServerWebExchange exchange, URI url, @Nullable Throwable failure) {
		// the gateway ends it with the exchange, and would forget the first for the next
		Observation observation = exchange.getAttribute(ServerWebExchangeUtils.GATEWAY_OBSERVATION_ATTR);
		if (observation != null && failure != null) {
			observation.error(failure).stop();
		}
		ServerWebExchangeUtils.reset(exchange);
		exchange.getAttributes().put(ServerWebExchangeUtils.GATEWAY_REQUEST_URL_ATTR, url);
	}

	/**
	 * The last filter before the request is sent: what fails in it is the exchange with
	 * the instance.
	 */
	static final class Exchange implements GlobalFilter, Ordered {

		@Override
		public int getOrder() {
			return Ordered.LOWEST_PRECEDENCE - 2;
		}

		@Override
		public Mono<Void> filter(ServerWebExchange exchange, GatewayFilterChain chain) {
			Attempt attempt = exchange.getAttribute(Attempt.ATTRIBUTE);
			if (attempt == null) {
				return chain.filter(exchange);
			}
			// the gateway's Retry filter leaves the answer of the instance before
			exchange.getAttributes().remove(ServerWebExchangeUtils.CLIENT_RESPONSE_ATTR);
			return chain.filter(exchange).doOnEach((end) -> report(exchange, end.getThrowable(), attempt));
		}

		/**
		 * There may be filters behind it, too, which run before the request or after the
		 * answer.
		 */
		private static void report(ServerWebExchange exchange, @Nullable Throwable failure, Attempt attempt) {
			if (exchange
				.getAttribute(ServerWebExchangeUtils.CLIENT_RESPONSE_ATTR) instanceof HttpClientResponse answer) {
				attempt.answered(answer.status().code());
			}
			else if (failure != null && ServerWebExchangeUtils.isAlreadyRouted(exchange)) {
				attempt.failed(failure);
			}
		}

	}

}
