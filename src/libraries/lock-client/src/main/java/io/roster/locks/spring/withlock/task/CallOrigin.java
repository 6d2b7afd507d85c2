package io.roster.locks.spring.withlock.task;

import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;

import io.roster.locks.spring.withlock.method.LockedMethod;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.ProxyMethodInvocation;
import org.springframework.aop.framework.AopProxyUtils;

/**
 * Describes whether a call of a locked method comes from a scheduled task. The origin is
 * stored in the method invocation, because {@code @Async} and {@code @Retryable} may
 * continue the call on another thread.
 */
public final class CallOrigin {

	/**
	 * Not a scoped value, which the subtasks of a {@code StructuredTaskScope} inherit. A
	 * subtask has no enclosing locked call, so it would be mistaken for the task itself.
	 */
	private static final ThreadLocal<Occurrence> CURRENT_OCCURRENCE = new ThreadLocal<>();

	private static final String ORIGIN_ATTRIBUTE = CallOrigin.class.getName();

	private static final String BEAN_NAME_ATTRIBUTE = ORIGIN_ATTRIBUTE + ".beanName";

	/** The scheduled run that makes the call, if it comes from a locked task. */
	public final @Nullable Occurrence occurrence;

	/** Whether the call is known to come from a scheduled task. */
	public final boolean isTask;

	private final AtomicBoolean attempted = new AtomicBoolean();

	private CallOrigin(MethodInvocation invocation, TaskDetector detector) {
		this.occurrence = currentOccurrence();
		this.isTask = this.occurrence != null || detector.isCalledByTask(invocation);
	}

	static @Nullable Occurrence currentOccurrence() {
		return CURRENT_OCCURRENCE.get();
	}

	/**
	 * Runs a task with the given occurrence bound to the current thread.
	 */
	static void runWithOccurrence(Occurrence occurrence, Runnable task) {
		CURRENT_OCCURRENCE.set(occurrence);
		try {
			task.run();
		}
		finally {
			CURRENT_OCCURRENCE.remove();
		}
	}

	/**
	 * Returns an interceptor that stores the bean name and the origin in each invocation.
	 * The interceptor must be the bean's outermost advice, so that it runs on the
	 * caller's thread.
	 */
	public static MethodInterceptor createRecorder(String beanName, TaskDetector detector) {
		return (invocation) -> {
			ProxyMethodInvocation call = (ProxyMethodInvocation) invocation;
			call.setUserAttribute(BEAN_NAME_ATTRIBUTE, beanName);
			call.setUserAttribute(ORIGIN_ATTRIBUTE, new CallOrigin(call, detector));
			return call.proceed();
		};
	}

	/**
	 * Returns the origin stored in the invocation, determining and storing it first if
	 * there is none. For a reactive method, the stored origin is replaced if the current
	 * subscription comes from a task.
	 */
	public static CallOrigin of(MethodInvocation invocation, LockedMethod method, TaskDetector detector) {
		ProxyMethodInvocation call = (ProxyMethodInvocation) invocation;
		CallOrigin recorded = (CallOrigin) call.getUserAttribute(ORIGIN_ATTRIBUTE);
		if (recorded != null && !method.isReactive()) {
			return recorded;
		}
		// Spring calls a reactive task once, and subscribes for each run.
		CallOrigin current = new CallOrigin(call, detector);
		if (recorded != null && !current.isTask) {
			return recorded;
		}
		call.setUserAttribute(ORIGIN_ATTRIBUTE, current);
		return current;
	}

	/**
	 * Returns the name of the invoked bean, or its class name if no bean name was
	 * recorded because the proxy is frozen.
	 */
	public static String beanNameOf(MethodInvocation invocation) {
		if (((ProxyMethodInvocation) invocation).getUserAttribute(BEAN_NAME_ATTRIBUTE) instanceof String beanName) {
			return beanName;
		}
		return AopProxyUtils.ultimateTargetClass(Objects.requireNonNull(invocation.getThis())).getName();
	}

	/**
	 * Records an attempt to run the call, and returns {@code true} for the first attempt
	 * or {@code false} for a retry.
	 */
	public boolean beginAttempt() {
		return !this.attempted.getAndSet(true);
	}

}
