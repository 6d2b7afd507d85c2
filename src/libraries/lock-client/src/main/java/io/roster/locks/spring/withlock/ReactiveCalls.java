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
 * Support for reactive {@code @WithLock} methods, which hold their locks for the duration
 * of each subscription. For a suspending function, Spring's proxy passes a {@code Mono},
 * or a {@code Flux} if the function returns a {@code Flow}.
 */
final class ReactiveCalls {

	private ReactiveCalls() {
	}

	/**
	 * Returns a publisher that, for each subscription, acquires the locks, invokes the
	 * method, and releases the locks on termination or cancellation. Implements the outer
	 * advice, which runs outside the transaction.
	 * @param callFactory creates the call for a subscription, or returns {@code null} to
	 * skip the method. It is a {@link Callable} because Reactor then creates the call
	 * synchronously on subscription, so that the call cannot be lost to a cancellation
	 */
	static Object invokeUnderLock(Callable<@Nullable LockedCall> callFactory, ProxyMethodInvocation invocation) {
		Flux<Object> values = Flux.usingWhen(Mono.fromCallable(callFactory),
				(call) -> Flux.deferContextual((context) -> acquireAndProceed(call, context, invocation)),
				(call) -> Mono.fromFuture(call.end(), true));
		return adaptToReturnType(invocation.getMethod(), values);
	}

	/**
	 * Returns a publisher that acquires the call's locks, reusing those of enclosing
	 * calls and transactions, and then invokes the method with the call and its first
	 * lock in Reactor's context. The publisher is empty if the call is skipped.
	 */
	private static Flux<Object> acquireAndProceed(LockedCall call, ContextView context,
			ProxyMethodInvocation invocation) {
		LockedCall caller = context.getOrDefault(LockedCall.class, LockedCall.findCurrent());
		Mono<Map<String, CallQueue>> reactiveLocks = Mono.just(Map.of());
		if (TransactionHolds.HAS_TRANSACTIONS) {
			reactiveLocks = ReactiveTransactionHolds.getRetainedLocks();
		}
		Mono<Boolean> granted = reactiveLocks.flatMap((locks) -> {
			Map<String, CallQueue> transactionLocks = new HashMap<>(TransactionHolds.getRetainedLocks());
			transactionLocks.putAll(locks);
			return Mono.fromFuture(call.begin(caller, transactionLocks), true);
		});
		return granted.filter((mayRun) -> mayRun)
			.flatMapMany((mayRun) -> proceed(call, invocation)
				.contextWrite(Context.of(LockedCall.class, call, HeldLock.class, call.firstLock())));
	}

	/**
	 * Returns a publisher that makes the subscriber's transaction, if any, retain the
	 * call's locks, and then invokes the method. Implements the inner advice, which runs
	 * inside the transaction.
	 * <p>
	 * The call is taken from Reactor's context, because the transaction may have begun on
	 * another thread. The current thread's call is the fallback, because only Reactor's
	 * publishers have a context.
	 */
	static Object invokeInTransaction(ProxyMethodInvocation invocation) {
		LockedCall threadBoundCall = LockedCall.findCurrent();
		return adaptToReturnType(invocation.getMethod(), Flux.deferContextual((context) -> {
			LockedCall call = Objects.requireNonNull(context.getOrDefault(LockedCall.class, threadBoundCall));
			Mono<Void> joined = Mono.empty();
			if (TransactionHolds.HAS_TRANSACTIONS) {
				joined = ReactiveTransactionHolds.retainLocks(call);
			}
			return joined.thenMany(Flux.defer(() -> proceed(call, invocation)));
		}));
	}

	/**
	 * Proceeds with a clone of the invocation while the call is bound to the current
	 * thread, and adapts the result to a {@link Flux}. A plain value becomes a single
	 * element, {@code null} an empty publisher, and an exception an error signal.
	 */
	private static Flux<Object> proceed(LockedCall call, ProxyMethodInvocation invocation) {
		try {
			Object result = call.proceed(invocation.invocableClone());
			ReactiveAdapter adapter = ReactiveAdapterRegistry.getSharedInstance().getAdapter(null, result);
			if (adapter == null) {
				return Mono.justOrEmpty(result).flux();
			}
			return Flux.from(adapter.toPublisher(result));
		}
		catch (Throwable ex) {
			return Flux.error(ex);
		}
	}

	/**
	 * Adapts a {@link Flux} to the method's reactive return type, or to the publisher
	 * that Spring's proxy expects for a suspending function.
	 */
	private static Object adaptToReturnType(Method method, Flux<Object> values) {
		if (KotlinDetector.isSuspendingFunction(method)) {
			String resultType = new MethodParameter(method, -1).getParameterType().getName();
			if (resultType.equals("kotlinx.coroutines.flow.Flow")) {
				return values;
			}
			return values.singleOrEmpty();
		}
		ReactiveAdapter adapter = Objects
			.requireNonNull(ReactiveAdapterRegistry.getSharedInstance().getAdapter(method.getReturnType()));
		if (adapter.isMultiValue()) {
			return adapter.fromPublisher(values);
		}
		return adapter.fromPublisher(values.singleOrEmpty());
	}

}
