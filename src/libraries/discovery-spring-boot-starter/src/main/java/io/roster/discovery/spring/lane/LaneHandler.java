package io.roster.discovery.spring.lane;

import java.util.List;

import io.roster.discovery.lane.Baggage;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

import org.springframework.http.HttpCookie;
import org.springframework.http.server.reactive.HttpHandler;
import org.springframework.http.server.reactive.HttpHandlerDecoratorFactory;
import org.springframework.http.server.reactive.ServerHttpRequest;

/**
 * Serves a request of WebFlux in its lane. A {@code WebFilter} would come after the
 * beginning of the trace.
 */
final class LaneHandler implements HttpHandlerDecoratorFactory {

	private final LaneEntry entry;

	LaneHandler(LaneEntry entry) {
		this.entry = entry;
	}

	@Override
	public HttpHandler apply(HttpHandler next) {
		return (request, response) -> {
			LaneEntry.Decision decision = this.entry.decide(request.getHeaders().getOrEmpty(Baggage.HEADER),
					request.getHeaders()::getFirst, (name) -> {
						HttpCookie cookie = request.getCookies().getFirst(name);
						return (cookie != null) ? cookie.getValue() : null;
					});
			Mono<Void> served = next.handle(withBaggage(request, decision.baggage()), response);
			String lane = decision.lane();
			return (lane != null) ? served.contextWrite((context) -> context.put(CurrentLane.KEY, lane)) : served;
		};
	}

	private static ServerHttpRequest withBaggage(ServerHttpRequest request, @Nullable List<String> baggage) {
		return (baggage == null) ? request : request.mutate().headers((headers) -> {
			headers.remove(Baggage.HEADER);
			baggage.forEach((line) -> headers.add(Baggage.HEADER, line));
		}).build();
	}

}
