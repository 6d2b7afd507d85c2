package io.roster.discovery.spring.loadbalancer;

import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;

import reactor.util.context.ContextView;

import org.springframework.http.server.reactive.HttpHandler;
import org.springframework.http.server.reactive.HttpHandlerDecoratorFactory;

/**
 * Detects that a client has disconnected from a gateway, as opposed to a time limiter
 * having expired. Both cancel the request to the instance, but only the web server's
 * cancellation passes through this decorator. A {@code WebFilter} is not used, because it
 * would add a checkpoint to each request.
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
	 * Returns a supplier that reports whether the client of the current request has
	 * disconnected.
	 * @param context the subscriber's context
	 * @return the supplier, which always returns {@code false} outside a gateway
	 */
	public static BooleanSupplier disconnected(ContextView context) {
		AtomicBoolean disconnected = context.getOrDefault(ClientDisconnectHandler.class, null);
		if (disconnected == null) {
			return () -> false;
		}
		return disconnected::get;
	}

}
