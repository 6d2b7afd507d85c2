package io.roster.discovery.spring.lane;

import io.roster.discovery.lane.Baggage;
import reactor.core.publisher.Mono;
import reactor.netty.http.client.HttpClient;

import org.springframework.cloud.gateway.config.HttpClientCustomizer;
import org.springframework.cloud.gateway.filter.GatewayFilterChain;
import org.springframework.cloud.gateway.filter.GlobalFilter;
import org.springframework.core.Ordered;
import org.springframework.http.HttpHeaders;
import org.springframework.web.server.ServerWebExchange;

/**
 * Sends the lane of a request on from the WebFlux gateway. Its tracing removes the header
 * {@code baggage} after all filters, and writes what the thread knows, which is usually
 * nothing. So the client writes the lane again.
 */
final class GatewayLanes implements GlobalFilter, Ordered, HttpClientCustomizer {

	/** After the filters of the route, which may change the header. */
	@Override
	public int getOrder() {
		return Ordered.LOWEST_PRECEDENCE - 2;
	}

	@Override
	public Mono<Void> filter(ServerWebExchange exchange, GatewayFilterChain chain) {
		String lane = Baggage.lane(exchange.getRequest().getHeaders().getOrEmpty(Baggage.HEADER));
		return (lane == null) ? chain.filter(exchange) : chain.filter(exchange).contextWrite((context) -> {
			if (!lane.equals(context.getOrDefault(CurrentLane.KEY, null))) {
				// A filter has set this lane, so the key of the response cache lacks it.
				exchange.getResponse().getHeaders().add(HttpHeaders.CACHE_CONTROL, "private");
			}
			return context.put(GatewayLanes.class, lane);
		});
	}

	@Override
	public HttpClient customize(HttpClient client) {
		return client.doOnRequest((request, connection) -> {
			String lane = request.currentContextView().getOrDefault(GatewayLanes.class, null);
			if (lane != null) {
				request.requestHeaders()
					.set(Baggage.HEADER, Baggage.withLane(request.requestHeaders().getAll(Baggage.HEADER), lane));
			}
		});
	}

}
