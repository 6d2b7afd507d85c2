package io.roster.discovery.spring.failover;

import java.util.concurrent.atomic.AtomicBoolean;

import reactor.core.publisher.Mono;
import reactor.util.context.ContextView;

import org.springframework.core.Ordered;
import org.springframework.web.server.ServerWebExchange;
import org.springframework.web.server.WebFilter;
import org.springframework.web.server.WebFilterChain;

/**
 * Distinguishes a client that leaves a gateway from a time limiter. Both cancel the
 * request to the instance, but only the web server's cancellation passes through this
 * outermost filter.
 */
public final class ClientDisconnectFilter implements WebFilter, Ordered {

	@Override
	public int getOrder() {
		return Ordered.HIGHEST_PRECEDENCE;
	}

	@Override
	public Mono<Void> filter(ServerWebExchange exchange, WebFilterChain chain) {
		AtomicBoolean disconnected = new AtomicBoolean();
		return chain.filter(exchange)
			.doOnCancel(() -> disconnected.set(true))
			.contextWrite((context) -> context.put(ClientDisconnectFilter.class, disconnected));
	}

	/**
	 * Returns whether the client of the request that is being served has left.
	 * @param context the subscriber's context
	 * @return {@code false} outside a gateway
	 */
	public static boolean hasDisconnected(ContextView context) {
		AtomicBoolean disconnected = context.getOrDefault(ClientDisconnectFilter.class, null);
		return disconnected != null && disconnected.get();
	}

}
