package io.roster.discovery.spring.lane;

import java.util.List;
import java.util.Map;

import reactor.core.publisher.Mono;

import org.springframework.http.HttpCookie;
import org.springframework.http.server.reactive.HttpHandler;
import org.springframework.http.server.reactive.HttpHandlerDecoratorFactory;
import org.springframework.http.server.reactive.ServerHttpRequest;

/**
 * Stores the lane of a WebFlux request in the Reactor context and makes the request's
 * headers consistent with it: the baggage header is rewritten to name that lane, and
 * values of the lane header that could select another lane are removed. A
 * {@code WebFilter} is not used, because it would run after the trace has started.
 */
record LaneHandler(LaneEntry entry) implements HttpHandlerDecoratorFactory {

	@Override
	public HttpHandler apply(HttpHandler next) {
		return (request, response) -> {
			LaneEntry.Decision decision = this.entry.decide(request.getHeaders()::getOrEmpty, (name) -> {
				HttpCookie cookie = request.getCookies().getFirst(name);
				return (cookie != null) ? cookie.getValue() : null;
			});
			Mono<Void> served = next.handle(withHeaders(request, decision.headers()), response);
			String lane = decision.lane();
			if (lane == null) {
				return served;
			}
			return served.contextWrite((context) -> context.put(CurrentLane.KEY, lane));
		};
	}

	private static ServerHttpRequest withHeaders(ServerHttpRequest request, Map<String, List<String>> changed) {
		if (changed.isEmpty()) {
			return request;
		}
		return request.mutate().headers((headers) -> changed.forEach((name, values) -> {
			headers.remove(name);
			values.forEach((value) -> headers.add(name, value));
		})).build();
	}

}
