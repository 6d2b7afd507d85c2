package io.roster.locks.spring.withlock;

import java.lang.reflect.Array;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.function.Supplier;
import java.util.stream.Stream;

import io.micrometer.observation.ObservationRegistry;
import io.roster.locks.Mode;
import io.roster.locks.client.LeaseLostException;
import io.roster.locks.client.LockClient;
import io.roster.locks.client.LockException;
import io.roster.locks.client.LockTimeoutException;
import io.roster.locks.spring.withlock.method.LockAnnotation;
import io.roster.locks.spring.withlock.method.LockedMethod;
import io.roster.locks.spring.withlock.task.BoundOccurrence;
import io.roster.locks.spring.withlock.task.CallOrigin;
import io.roster.locks.spring.withlock.task.LockedTasks;
import io.roster.locks.spring.withlock.task.TaskDetector;
import io.roster.locks.spring.withlock.task.TaskLocks;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.aop.ProxyMethodInvocation;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.interceptor.AsyncExecutionInterceptor;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.NoSuchBeanDefinitionException;
import org.springframework.core.MethodClassKey;
import org.springframework.util.function.SingletonSupplier;

/**
 * The interceptor that acquires and releases the locks of a {@code @WithLock} method.
 * Runs outside the method's transaction.
 */
public final class LockInterceptor implements MethodInterceptor {

	private static final Logger log = LoggerFactory.getLogger(LockInterceptor.class);

	private static final String ADVICE_FOR_TESTS = "In a test, use @EmbeddedRoster. To run without locks, "
			+ "see \"Tests without @EmbeddedRoster\" in Roster's guide how-to/test-applications.md";

	/**
	 * The loss of a lease under which the work has finished. A retry proceeds with a
	 * clone of the invocation, which shares its attributes, and must not repeat that
	 * work.
	 */
	private static final String LOSS_ATTRIBUTE = LockInterceptor.class.getName() + ".loss";

	private final Set<LockedMethod> warnedMethods = ConcurrentHashMap.newKeySet();

	private final Map<MethodClassKey, LockedMethod> methods = new ConcurrentHashMap<>();

	private final LockAnnotation annotation;

	private final TaskDetector detector;

	/**
	 * A lazy bean reference, like the two fields below, because advisors are created
	 * before ordinary beans.
	 */
	private final Supplier<RunningCalls> runningCalls;

	private final Supplier<ObservationRegistry> observations;

	private final Supplier<LockedTasks> tasks;

	public LockInterceptor(LockAnnotation annotation) {
		this.annotation = annotation;
		this.detector = new TaskDetector(annotation);
		BeanFactory beans = annotation.beans();
		this.runningCalls = SingletonSupplier.of(() -> findRunningCalls(beans))::obtain;
		this.tasks = SingletonSupplier.of(() -> beans.getBean(LockedTasks.class))::obtain;
		this.observations = SingletonSupplier.of(() -> beans.getBeanProvider(ObservationRegistry.class)
			.getIfUnique(() -> ObservationRegistry.NOOP))::obtain;
	}

	private static RunningCalls findRunningCalls(BeanFactory beans) {
		if (beans.getBeanProvider(LockClient.class).stream().findAny().isEmpty()) {
			throw new NoSuchBeanDefinitionException(LockClient.class,
					"@WithLock needs a LockClient. Check roster.locks.client.enabled. " + ADVICE_FOR_TESTS);
		}
		return beans.getBean(RunningCalls.class);
	}

	/**
	 * Invokes the method under its locks. A reactive method acquires the locks on
	 * subscription, and any other method blocks the caller while it waits for them. If
	 * the return type is {@link CompletableFuture} or {@link CompletionStage}, a
	 * {@link LockException} is returned as a failed future, and a skipped call or a
	 * {@code null} result as a future of {@code null}.
	 */
	@Override
	public @Nullable Object invoke(MethodInvocation invocation) throws Throwable {
		Class<?> type = AopProxyUtils.ultimateTargetClass(Objects.requireNonNull(invocation.getThis()));
		LockedMethod method = this.methods.computeIfAbsent(new MethodClassKey(invocation.getMethod(), type),
				(_) -> this.annotation.parse(invocation.getMethod(), type));
		if (method.isReactive()) {
			return ReactiveCalls.invokeUnderLock(() -> prepareCall(method, invocation),
					(ProxyMethodInvocation) invocation);
		}
		if (method.resultType() != CompletableFuture.class && method.resultType() != CompletionStage.class) {
			return invokeUnderLock(method, invocation);
		}
		try {
			Object result = invokeUnderLock(method, invocation);
			if (result == null) {
				return CompletableFuture.completedFuture(null);
			}
			return result;
		}
		catch (LockException ex) {
			if (method.isRetryable() && runsAsynchronously(method, invocation)) {
				// Spring repeats only a call that throws. After the last attempt, the
				// advice
				// of @Async fails the caller's future.
				throw ex;
			}
			return CompletableFuture.failedFuture(ex);
		}
	}

	/** Without {@code @EnableAsync}, the annotation has no effect. */
	private static boolean runsAsynchronously(LockedMethod method, MethodInvocation invocation) {
		if (!method.isAsync() || !(((ProxyMethodInvocation) invocation).getProxy() instanceof Advised proxy)) {
			return false;
		}
		return Stream.of(proxy.getAdvisors())
			.anyMatch((advisor) -> advisor.getAdvice() instanceof AsyncExecutionInterceptor);
	}

	/**
	 * May block to claim the occurrence of a scheduled task, but acquires no locks.
	 * Returns {@code null} if the method must not run now: in standby mode, if another
	 * instance has claimed the occurrence, or if the occurrence is postponed.
	 */
	private @Nullable LockedCall prepareCall(LockedMethod method, MethodInvocation invocation)
			throws InterruptedException {
		List<String> names = method.resolveLockNames(invocation.getArguments());
		LockClient client = this.runningCalls.get().client;
		CallOrigin origin = CallOrigin.of(invocation, method, this.detector);
		boolean skipsIfBusy = method.skipsIfBusy(false);
		boolean isAffectedByStandby = method.isScheduled() || (origin.isTask && skipsIfBusy);
		if (client.isStandingBy() && isAffectedByStandby && (origin.isTask || client.isStandingByForCaller())) {
			if (!origin.isTask && !skipsIfBusy) {
				throw new IllegalStateException(method + " is a scheduled task, and this instance is in standby mode. "
						+ "To run tasks in a lane, set roster.locks.client.lead-in-lane=true");
			}
			return null;
		}
		if (client.defaults() == null) {
			throw new IllegalStateException(
					"@WithLock on " + method + " cannot work with a mock of LockClient. " + ADVICE_FOR_TESTS);
		}
		warnIfMayRunInEveryInstance(method, origin);
		if (!method.isScheduled()) {
			return new LockedCall(method, names, null, null, false, this.runningCalls.get(), this.observations.get());
		}
		return prepareTaskCall(method, names, CallOrigin.beanNameOf(invocation), origin);
	}

	private @Nullable LockedCall prepareTaskCall(LockedMethod method, List<String> names, String beanName,
			CallOrigin origin) throws InterruptedException {
		RunningCalls calls = this.runningCalls.get();
		boolean isFirstTaskAttempt = origin.isTask && origin.beginAttempt();
		BoundOccurrence binding = null;
		if (origin.occurrence != null && LockedCall.findCurrent() == null) {
			binding = this.tasks.get().bind(origin.occurrence, calls.client, method, beanName, names);
		}
		if (binding == null) {
			// Other code uses the result, so it must not get a zero for a skipped call.
			TaskLocks locks = this.tasks.get().locksOf(calls.client, method, beanName, names);
			return new LockedCall(method, names, locks, null, isFirstTaskAttempt && !method.returnsPrimitive(), calls,
					this.observations.get());
		}
		if (!binding.occurrence().claim()) {
			return null;
		}
		return new LockedCall(method, names, binding.locks(), binding, isFirstTaskAttempt, calls,
				this.observations.get());
	}

	private void warnIfMayRunInEveryInstance(LockedMethod method, CallOrigin origin) {
		if (!origin.isTask || method.mode() == Mode.SHARED || LockedCall.findCurrent() != null) {
			return;
		}
		if (origin.occurrence == null && this.warnedMethods.add(method)) {
			log.warn("{} is only locked, and may run in each instance, because the scheduled task that calls it "
					+ "claims no occurrences. For one run, put @Scheduled with a cron or a fixedRate and @WithLock "
					+ "on the same method", method);
		}
	}

	private @Nullable Object invokeUnderLock(LockedMethod method, MethodInvocation invocation) throws Throwable {
		ProxyMethodInvocation attempt = (ProxyMethodInvocation) invocation;
		if (attempt.getUserAttribute(LOSS_ATTRIBUTE) instanceof LeaseLostException earlierLoss) {
			throw earlierLoss;
		}
		Object skippedResult = skippedResultOf(method);
		LockedCall call = prepareCall(method, invocation);
		if (call == null) {
			return skippedResult;
		}
		boolean continuesAsynchronously = false;
		try {
			CompletableFuture<Boolean> mayRun = call.begin(LockedCall.findCurrent(),
					TransactionHolds.getRetainedLocks());
			if (!awaitLocks(mayRun, call)) {
				return skippedResult;
			}
			Object result = call.proceed(invocation);
			if (result instanceof CompletionStage<?> stage
					&& call.method.resultType().isAssignableFrom(CompletableFuture.class)) {
				continuesAsynchronously = true;
				return endCallOnCompletion(stage, call);
			}
			call.requireNoUnseenLoss((loss) -> attempt.setUserAttribute(LOSS_ATTRIBUTE, loss));
			call.run.returned(result);
			return result;
		}
		catch (Throwable ex) {
			call.run.end(ex);
			throw ex;
		}
		finally {
			if (!continuesAsynchronously) {
				call.end().join();
			}
		}
	}

	/** A proxy rejects {@code null} for a primitive, which the scheduler ignores. */
	private static @Nullable Object skippedResultOf(LockedMethod method) {
		if (method.returnsPrimitive()) {
			return Array.get(Array.newInstance(method.resultType(), 1), 0);
		}
		return (method.resultType() == Optional.class) ? Optional.empty() : null;
	}

	/**
	 * Returns whether the method may run. The first attempt of a scheduled task is
	 * postponed, and yields {@code false}, if the lock service becomes unreachable.
	 */
	private static boolean awaitLocks(CompletableFuture<Boolean> granted, LockedCall call) throws Throwable {
		try {
			return call.await(granted);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw new IllegalStateException(call.method + " was interrupted while it waited for its lock", ex);
		}
		catch (ExecutionException ex) {
			Throwable failure = Objects.requireNonNullElse(ex.getCause(), ex);
			if (failure instanceof LockTimeoutException && TransactionHolds.isInTransaction()) {
				throw new LockTimeoutException(failure.getMessage() + ". The caller waited inside of a transaction: "
						+ "if such callers take all connections of the pool, the holder gets none");
			}
			// The exception was created on a client thread, so give it the caller's stack
			// trace.
			throw failure.fillInStackTrace();
		}
	}

	/**
	 * Returns a separate future, because cancelling the original would release the locks
	 * without stopping the work.
	 */
	private static CompletableFuture<?> endCallOnCompletion(CompletionStage<?> work, LockedCall call) {
		CompletableFuture<@Nullable Object> result = new CompletableFuture<>();
		var _ = work.handle((value, failure) -> {
			Throwable problem = (failure != null) ? failure : findFailure(call, value);
			call.run.end(problem);
			return call.end().thenRun(() -> {
				if (problem != null) {
					result.completeExceptionally(problem);
				}
				else {
					result.complete(value);
				}
			});
		});
		// Work that has not ended yet continues outside of the method's transaction.
		call.setCheckedAtCommit(false);
		return result;
	}

	private static @Nullable Throwable findFailure(LockedCall call, @Nullable Object value) {
		Throwable unlockedWork = call.method.returnedWork().findFailure(value);
		return (unlockedWork != null) ? unlockedWork : call.findUnseenLoss();
	}

}
