package io.roster.locks.spring.withlock;

import java.lang.reflect.Method;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;

import io.roster.locks.client.LeaseLostException;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.util.context.Context;
import reactor.util.context.ContextView;

/**
 * An interceptor that lets the attempts of a reactive {@code @Retryable} method share the
 * loss of a lease under which the work has finished. It must run outside of the retry.
 * <p>
 * The loss is kept in Reactor's context, and not in the invocation: a retry is another
 * subscription to the same invocation, but so is each run of a scheduled task.
 */
final class ReactiveRetries implements MethodInterceptor {

	@Override
	public @Nullable Object invoke(MethodInvocation invocation) throws Throwable {
		Key key = new Key(invocation.getMethod());
		Function<Context, Context> withoutLoss = (context) -> context.put(key, new AtomicReference<>());
		Object result = invocation.proceed();
		if (result instanceof Mono<?> mono) {
			return mono.contextWrite(withoutLoss);
		}
		if (result instanceof Flux<?> flux) {
			return flux.contextWrite(withoutLoss);
		}
		return result;
	}

	/** Returns the reference that all attempts of the caller's subscription share. */
	static AtomicReference<@Nullable LeaseLostException> lossOf(ContextView context, MethodInvocation invocation) {
		Key key = new Key(invocation.getMethod());
		return context.hasKey(key) ? context.get(key) : new AtomicReference<>();
	}

	/** Names the method, because the context also reaches nested calls. */
	private record Key(Method method) {
	}

}
