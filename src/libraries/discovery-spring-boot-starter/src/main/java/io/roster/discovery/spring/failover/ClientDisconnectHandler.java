package io.roster.discovery.spring.failover;

import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;

import reactor.util.context.ContextView;

import org.springframework.http.server.reactive.HttpHandler;
import org.springframework.http.server.reactive.HttpHandlerDecoratorFactory;

/**
 * Distinguishes a client that leaves a gateway from a time limiter. Both cancel the
 * request to the instance, but only the web server's cancellation passes through this
 * decorator. A {@code WebFilter} would add a checkpoint to each request.
 */
public final class ClientDisconnectHandler implements HttpHandlerDecoratorFactory {

	@Override
	public HttpHandler apply(HttpHandler next) {
		return (request, response) -> {
			AtomicBoolean disconnected = new AtomicBoolean();
			return next.handle(request, response)
				.doOnCancel(() -> disconnected.set(true))
				.contextWrite((context) -> context.put(ClientDisconnectHandler.class, disconnected));
		};
	}

	/**
	 * Returns a check whether the client of the request that is being served has left.
	 * @param context the subscriber's context
	 * @return a check that is always {@code false} outside a gateway
	 */
	public static BooleanSupplier disconnected(ContextView context) {
		AtomicBoolean disconnected = context.getOrDefault(ClientDisconnectHandler.class, null);
		return (disconnected != null) ? disconnected::get : () -> false;
	}

}
