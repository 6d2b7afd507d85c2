package io.roster.locks.spring.withlock;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.function.Supplier;

import io.micrometer.observation.ObservationRegistry;
import io.roster.locks.client.LockClient;
import io.roster.locks.client.LockException;
import io.roster.locks.client.LockTimeoutException;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.ProxyMethodInvocation;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.core.MethodClassKey;
import org.springframework.core.ReactiveAdapterRegistry;
import org.springframework.util.function.SingletonSupplier;

/** Takes the locks of a {@code @WithLock} method, outside of the method's transaction. */
public final class LockInterceptor implements MethodInterceptor {

	private final Map<MethodClassKey, LockedMethod> methods = new ConcurrentHashMap<>();

	private final LockAnnotation annotation;

	/** Both come late: advisors are made before all other beans. */
	private final Supplier<RunningCalls> running;

	private final Supplier<ObservationRegistry> observations;

	public LockInterceptor(LockAnnotation annotation) {
		this.annotation = annotation;
		BeanFactory beans = annotation.beans();
		this.running = SingletonSupplier.of(() -> beans.getBean(RunningCalls.class))::obtain;
		this.observations = SingletonSupplier.of(() -> beans.getBeanProvider(ObservationRegistry.class)
			.getIfUnique(() -> ObservationRegistry.NOOP))::obtain;
	}

	@Override
	public @Nullable Object invoke(MethodInvocation invocation) throws Throwable {
		Class<?> type = AopProxyUtils.ultimateTargetClass(Objects.requireNonNull(invocation.getThis()));
		LockedMethod method = this.methods.computeIfAbsent(new MethodClassKey(invocation.getMethod(), type),
				(key) -> this.annotation.read(invocation.getMethod(), type));
		if (method.isReactive()) {
			return ReactiveCalls.locked(() -> callOf(method, invocation), (ProxyMethodInvocation) invocation);
		}
		if (method.resultType() != CompletableFuture.class && method.resultType() != CompletionStage.class) {
			return run(method, invocation);
		}
		try {
			Object result = run(method, invocation);
			return (result != null) ? result : CompletableFuture.completedFuture(null);
		}
		catch (LockException ex) {
			return CompletableFuture.failedFuture(ex);
		}
	}

	/** Returns {@code null} if the call is a task that another instance runs. */
	private @Nullable LockedCall callOf(LockedMethod method, MethodInvocation invocation) throws InterruptedException {
		List<String> names = method.names(invocation.getArguments());
		LockClient client = this.running.get().client;
		Occurrence occurrence = Occurrence.of(invocation);
		if (client.isStandingBy() && (method.isScheduled() || (occurrence != null && method.skips(false)))) {
			if (occurrence == null && !method.skips(false)) {
				throw new IllegalStateException(method + " is a task, and this instance stands by. "
						+ "To run tasks in a lane, set roster.locks.client.lead-in-lane=true");
			}
			return null;
		}
		boolean isDue = occurrence != null && method.isScheduled() && occurrence.isFirstAttempt(method);
		if (occurrence != null && method.isScheduled() && !occurrence.claim(method, names, client)) {
			return null;
		}
		return new LockedCall(method, names, method.skips(isDue), this.running.get(), this.observations.get());
	}

	private @Nullable Object run(LockedMethod method, MethodInvocation invocation) throws Throwable {
		Object skipped = (method.resultType() == Optional.class) ? Optional.empty() : null;
		LockedCall call = callOf(method, invocation);
		if (call == null) {
			return skipped;
		}
		boolean goesOn = false;
		try {
			if (!await(call.begin(LockedCall.onThisThread(), TransactionHolds.kept()), call.method)) {
				return skipped;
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
