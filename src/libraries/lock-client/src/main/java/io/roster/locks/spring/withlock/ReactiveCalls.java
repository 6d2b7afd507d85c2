package io.roster.locks.spring.withlock;

import java.lang.reflect.Method;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;

import io.roster.locks.client.HeldLock;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.util.context.Context;
import reactor.util.context.ContextView;

import org.springframework.aop.ProxyMethodInvocation;
import org.springframework.core.KotlinDetector;
import org.springframework.core.MethodParameter;
import org.springframework.core.ReactiveAdapter;
import org.springframework.core.ReactiveAdapterRegistry;

/**
 * Holds the locks of a method for each subscription to its publisher. For a suspending
 * function, Spring's proxy passes a {@code Mono}, or a {@code Flux} for a {@code Flow}.
 */
final class ReactiveCalls {

	private ReactiveCalls() {
	}

	/** The outer advice. A Callable makes the call at once, so no cancel can lose it. */
	static Object locked(Callable<@Nullable LockedCall> calls, ProxyMethodInvocation invocation) {
		return asResult(invocation.getMethod(),
				Flux.usingWhen(Mono.fromCallable(calls),
						(call) -> Flux.deferContextual((context) -> run(call, context, invocation)),
						(call) -> Mono.fromFuture(call.end(), true)));
	}

	private static Flux<Object> run(LockedCall call, ContextView context, ProxyMethodInvocation invocation) {
		LockedCall caller = context.getOrDefault(LockedCall.class, LockedCall.onThisThread());
		Mono<Map<String, CallQueue>> kept = TransactionHolds.HAS_TRANSACTIONS ? ReactiveTransactionHolds.find()
				: Mono.just(Map.of());
		return kept.flatMap((holds) -> {
			Map<String, CallQueue> all = new HashMap<>(TransactionHolds.kept());
			all.putAll(holds);
			return Mono.fromFuture(call.begin(caller, all), true);
		})
			.filter((mayRun) -> mayRun)
			.flatMapMany((mayRun) -> proceed(call, invocation)
				.contextWrite(Context.of(LockedCall.class, call, HeldLock.class, call.firstLock())));
	}

	/**
	 * The inner advice. A transaction may have begun on another thread, and only
	 * Reactor's publishers have a context.
	 */
	static Object inTransaction(ProxyMethodInvocation invocation) {
		LockedCall onThread = LockedCall.onThisThread();
		return asResult(invocation.getMethod(), Flux.deferContextual((context) -> {
			LockedCall call = Objects.requireNonNull(context.getOrDefault(LockedCall.class, onThread));
			Mono<Void> joined = TransactionHolds.HAS_TRANSACTIONS ? ReactiveTransactionHolds.add(call) : Mono.empty();
			return joined.thenMany(Flux.defer(() -> proceed(call, invocation)));
		}));
	}

	private static Flux<Object> proceed(LockedCall call, ProxyMethodInvocation invocation) {
		try {
			Object result = call.proceed(invocation.invocableClone());
			ReactiveAdapter adapter = ReactiveAdapterRegistry.getSharedInstance().getAdapter(null, result);
			return (adapter != null) ? Flux.from(adapter.toPublisher(result)) : Mono.justOrEmpty(result).flux();
		}
		catch (Throwable ex) {
			return Flux.error(ex);
		}
	}

	private static Object asResult(Method method, Flux<Object> values) {
		if (KotlinDetector.isSuspendingFunction(method)) {
			String result = new MethodParameter(method, -1).getParameterType().getName();
			return result.equals("kotlinx.coroutines.flow.Flow") ? values : values.singleOrEmpty();
		}
		ReactiveAdapter adapter = Objects
			.requireNonNull(ReactiveAdapterRegistry.getSharedInstance().getAdapter(method.getReturnType()));
		return adapter.fromPublisher(adapter.isMultiValue() ? values : values.singleOrEmpty());
	}

}
