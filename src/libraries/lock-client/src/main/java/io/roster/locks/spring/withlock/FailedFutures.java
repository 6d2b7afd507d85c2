package io.roster.locks.spring.withlock;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

import io.roster.locks.client.LockException;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.ProxyMethodInvocation;

/**
 * The outermost advice of a locked {@code @Retryable} method, which returns a
 * {@link LockException} as a failed future. Spring repeats a method that throws an
 * exception, but not one that returns a failed future. So the {@link LockInterceptor}
 * throws, and the exception becomes a future only after the last attempt.
 */
final class FailedFutures implements MethodInterceptor {

	private static final String ATTRIBUTE = FailedFutures.class.getName();

	static boolean isFuture(Class<?> returnType) {
		return returnType == CompletableFuture.class || returnType == CompletionStage.class;
	}

	/**
	 * Returns whether the invocation has passed this advice, which a frozen proxy lacks.
	 */
	static boolean encloses(MethodInvocation invocation) {
		return ((ProxyMethodInvocation) invocation).getUserAttribute(ATTRIBUTE) != null;
	}

	@Override
	public @Nullable Object invoke(MethodInvocation invocation) throws Throwable {
		if (!isFuture(invocation.getMethod().getReturnType())) {
			return invocation.proceed();
		}
		((ProxyMethodInvocation) invocation).setUserAttribute(ATTRIBUTE, true);
		try {
			return invocation.proceed();
		}
		catch (LockException ex) {
			return CompletableFuture.failedFuture(ex);
		}
	}

}
