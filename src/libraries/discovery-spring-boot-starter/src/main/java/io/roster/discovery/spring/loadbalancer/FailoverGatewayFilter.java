package io.roster.discovery.spring.loadbalancer;

import java.net.URI;
import java.util.Map;
import java.util.function.Consumer;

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
import org.springframework.http.server.reactive.ServerHttpRequestDecorator;
import org.springframework.web.server.ServerWebExchange;

/**
 * The rule of {@link FailoverInterceptor} for Spring Cloud Gateway on WebFlux: everything
 * from the choice of an instance on is done again. A body goes to another instance only
 * as long as nothing of it has been read.
 */
final class FailoverGatewayFilter implements GlobalFilter, Ordered {

	private final FailoverPolicy policy;

	FailoverGatewayFilter(FailoverPolicy policy) {
		this.policy = policy;
	}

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
		ObservedRequest request = new ObservedRequest(exchange);
		return attempt(exchange.mutate().request(request).build(), request, url, chain, 1)
			.contextWrite((context) -> context.put(BalancedExchange.class, new BalancedExchange(exchange, url)));
	}

	private static boolean isBalanced(ServerWebExchange exchange, URI url) {
		return "lb".equals(url.getScheme())
				|| "lb".equals(exchange.getAttribute(ServerWebExchangeUtils.GATEWAY_SCHEME_PREFIX_ATTR));
	}

	private Mono<Void> attempt(ServerWebExchange exchange, ObservedRequest request, URI url, GatewayFilterChain chain,
			int number) {
		return Attempt.using((attempt) -> {
			exchange.getAttributes().put(Attempt.ATTRIBUTE, attempt.numbered(number, this.policy));
			return chain.filter(exchange).onErrorResume((failure) -> {
				if (request.consumed || exchange.getResponse().isCommitted()
						|| !this.policy.allowsAnother(number, request.getMethod(), attempt.failure())) {
					return Mono.error(failure);
				}
				reset(exchange, url, failure);
				return attempt(exchange, request, url, chain, number + 1);
			});
		});
	}

	private static void reset(ServerWebExchange exchange, URI url, Throwable failure) {
		// the gateway ends it with the exchange, and would forget the first for the next
		Observation observation = exchange.getAttribute(ServerWebExchangeUtils.GATEWAY_OBSERVATION_ATTR);
		if (observation != null) {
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
			return chain.filter(exchange)
				.doOnSuccess((nothing) -> report(exchange, null, attempt))
				.doOnError((failure) -> report(exchange, failure, attempt))
				.contextWrite((context) -> context.put(Attempt.class, attempt));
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

	private static final class ObservedRequest extends ServerHttpRequestDecorator {

		private final Map<String, Object> attributes;

		private volatile boolean consumed;

		ObservedRequest(ServerWebExchange exchange) {
			super(exchange.getRequest());
			this.attributes = exchange.getAttributes();
		}

		@Override
		public Flux<DataBuffer> getBody() {
			return super.getBody().doOnSubscribe((subscription) -> tell((attempt) -> attempt.awaitsBody(true)))
				.doOnNext((buffer) -> this.consumed = true)
				.doOnComplete(() -> tell((attempt) -> attempt.awaitsBody(false)))
				.doOnError((failure) -> tell((attempt) -> attempt.endedElsewhere(failure)));
		}

		private void tell(Consumer<Attempt> report) {
			if (this.attributes.get(Attempt.ATTRIBUTE) instanceof Attempt attempt) {
				report.accept(attempt);
			}
		}

	}

}
