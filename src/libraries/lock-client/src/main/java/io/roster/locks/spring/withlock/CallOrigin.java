package io.roster.locks.spring.withlock;

import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;

import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.ProxyMethodInvocation;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.scheduling.config.Task;

/**
 * Whether a call of a locked method comes from a scheduled task. The invocation keeps its
 * origin, because {@code @Async} and {@code @Retryable} may continue on another thread.
 */
final class CallOrigin {

	private static final ThreadLocal<Occurrence> CURRENT = new ThreadLocal<>();

	private static final String ORIGIN = CallOrigin.class.getName();

	private static final String BEAN_NAME = ORIGIN + ".beanName";

	/** Spring runs each registered task through an inner class of {@link Task}. */
	private static final String TASK_FRAME = Task.class.getName() + "$";

	/** The occurrence, if the call comes from a locked task. */
	final @Nullable Occurrence occurrence;

	/** Whether the call comes from any scheduled task. */
	final boolean isTask;

	private final AtomicBoolean attempted = new AtomicBoolean();

	private CallOrigin() {
		this.occurrence = CURRENT.get();
		this.isTask = this.occurrence != null || StackWalker.getInstance()
			.walk((frames) -> frames.anyMatch((frame) -> frame.getClassName().startsWith(TASK_FRAME)));
	}

	static void run(Occurrence occurrence, Runnable task) {
		CURRENT.set(occurrence);
		try {
			task.run();
		}
		finally {
			CURRENT.remove();
		}
	}

	/** Returns the outermost advice of a bean, which runs on the caller's thread. */
	static MethodInterceptor recorder(String beanName) {
		return (invocation) -> {
			ProxyMethodInvocation call = (ProxyMethodInvocation) invocation;
			call.setUserAttribute(BEAN_NAME, beanName);
			call.setUserAttribute(ORIGIN, new CallOrigin());
			return call.proceed();
		};
	}

	static CallOrigin of(MethodInvocation invocation, LockedMethod method) {
		ProxyMethodInvocation call = (ProxyMethodInvocation) invocation;
		CallOrigin recorded = (CallOrigin) call.getUserAttribute(ORIGIN);
		if (recorded != null && !method.isReactive()) {
			return recorded;
		}
		// Spring calls a reactive task once, and subscribes for each run.
		CallOrigin current = new CallOrigin();
		if (recorded != null && !current.isTask) {
			return recorded;
		}
		call.setUserAttribute(ORIGIN, current);
		return current;
	}

	/** Returns the name of the called bean, or of its class if the proxy is frozen. */
	static String beanNameOf(MethodInvocation invocation) {
		if (((ProxyMethodInvocation) invocation).getUserAttribute(BEAN_NAME) instanceof String beanName) {
			return beanName;
		}
		return AopProxyUtils.ultimateTargetClass(Objects.requireNonNull(invocation.getThis())).getName();
	}

	/** Records an attempt, and returns whether it is the first of the call. */
	boolean beginAttempt() {
		return !this.attempted.getAndSet(true);
	}

}
