package io.roster.locks.spring.withlock;

import java.lang.annotation.Annotation;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.function.Supplier;

import io.micrometer.observation.ObservationRegistry;
import io.roster.locks.client.LockException;
import io.roster.locks.client.LockTimeoutException;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.ProxyMethodInvocation;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.core.MethodClassKey;
import org.springframework.core.ReactiveAdapterRegistry;
import org.springframework.core.env.Environment;
import org.springframework.util.function.SingletonSupplier;

/** Takes the locks of a {@code @WithLock} method, outside of the method's transaction. */
public final class LockInterceptor implements MethodInterceptor {

	private final Map<MethodClassKey, LockedMethod> methods = new ConcurrentHashMap<>();

	private final Class<? extends Annotation> annotationType;

	private final BeanFactory beans;

	private final Environment environment;

	/** Both come late: advisors are made before all other beans. */
	private final Supplier<RunningCalls> running;

	private final Supplier<ObservationRegistry> observations;

	public LockInterceptor(Class<? extends Annotation> annotationType, BeanFactory beans, Environment environment) {
		this.beans = beans;
		this.annotationType = annotationType;
		this.environment = environment;
		this.running = SingletonSupplier.of(() -> beans.getBean(RunningCalls.class))::obtain;
		this.observations = SingletonSupplier.of(() -> beans.getBeanProvider(ObservationRegistry.class)
			.getIfUnique(() -> ObservationRegistry.NOOP))::obtain;
	}

	@Override
	public @Nullable Object invoke(MethodInvocation invocation) throws Throwable {
		Class<?> type = AopProxyUtils.ultimateTargetClass(Objects.requireNonNull(invocation.getThis()));
		LockedMethod method = this.methods.computeIfAbsent(new MethodClassKey(invocation.getMethod(), type),
				(key) -> LockedMethod.of(AopUtils.getMostSpecificMethod(invocation.getMethod(), type),
						this.annotationType, this.environment));
		Supplier<LockedCall> calls = () -> new LockedCall(method, method.names(invocation.getArguments(), this.beans),
				this.running.get(), this.observations.get());
		if (method.isReactive()) {
			return ReactiveCalls.locked(calls, (ProxyMethodInvocation) invocation);
		}
		if (method.resultType() != CompletableFuture.class && method.resultType() != CompletionStage.class) {
			return run(calls.get(), invocation);
		}
		try {
			Object result = run(calls.get(), invocation);
			return (result != null) ? result : CompletableFuture.completedFuture(null);
		}
		catch (LockException ex) {
			return CompletableFuture.failedFuture(ex);
		}
	}

	private static @Nullable Object run(LockedCall call, MethodInvocation invocation) throws Throwable {
		boolean goesOn = false;
		try {
			if (!await(call.begin(LockedCall.onThisThread(), TransactionHolds::find), call.method)) {
				return (call.method.resultType() == Optional.class) ? Optional.empty() : null;
			}
			Object result = call.proceed(invocation);
			if (result instanceof CompletionStage<?> stage
					&& call.method.resultType().isAssignableFrom(CompletableFuture.class)) {
				goesOn = true;
				return endAfter(stage, call);
			}
			if (result != null && !(result instanceof CompletionStage)
					&& ReactiveAdapterRegistry.getSharedInstance().getAdapter(result.getClass()) != null) {
				throw new IllegalStateException(call.method
						+ " returns a publisher, which would run without the lock. Declare it as the return type");
			}
			return result;
		}
		finally {
			if (!goesOn) {
				call.end().join();
			}
		}
	}

	private static boolean await(CompletableFuture<Boolean> granted, LockedMethod method) throws Throwable {
		try {
			return granted.get();
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw new IllegalStateException(method + " was interrupted while it waited for its lock", ex);
		}
		catch (ExecutionException ex) {
			Throwable failure = Objects.requireNonNullElse(ex.getCause(), ex);
			if (failure instanceof LockTimeoutException && TransactionHolds.isInTransaction()) {
				throw new LockTimeoutException(failure.getMessage() + ". The caller waited inside of a transaction: "
						+ "if such callers take all connections of the pool, the holder gets none");
			}
			// It was made on a thread of the client.
			throw failure.fillInStackTrace();
		}
	}

	/** Cancelling a future does not stop its work, so the caller gets another future. */
	private static CompletableFuture<?> endAfter(CompletionStage<?> work, LockedCall call) {
		CompletableFuture<@Nullable Object> result = new CompletableFuture<>();
		CompletionStage<?> unused = work.handle((value, failure) -> call.end()
			.thenApply(
					(released) -> (failure != null) ? result.completeExceptionally(failure) : result.complete(value)));
		return result;
	}

}
