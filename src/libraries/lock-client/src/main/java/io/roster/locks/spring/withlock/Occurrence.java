package io.roster.locks.spring.withlock;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

import io.roster.locks.Mode;
import io.roster.locks.client.LockClient;
import io.roster.locks.client.TaskClaims;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.aop.ProxyMethodInvocation;

/** One run of a scheduled task in this instance, with all its attempts. Thread-safe. */
final class Occurrence {

	private static final Logger log = LoggerFactory.getLogger(Occurrence.class);

	private static final ThreadLocal<Occurrence> CURRENT = new ThreadLocal<>();

	/** {@code null} if instances have no time in common, as with a fixed delay. */
	private final @Nullable Instant due;

	/** Zero without a fixed rate. */
	private final Duration rate;

	private final Map<LockedMethod, Boolean> claims = new ConcurrentHashMap<>();

	Occurrence(@Nullable Instant due, Duration rate) {
		this.due = due;
		this.rate = rate;
	}

	void run(Runnable task) {
		CURRENT.set(this);
		try {
			task.run();
		}
		finally {
			CURRENT.remove();
		}
	}

	/** The outermost advice: {@code @Async} takes the invocation to another thread. */
	static @Nullable Object attach(MethodInvocation invocation) throws Throwable {
		Occurrence unused = of(invocation);
		return invocation.proceed();
	}

	/**
	 * The occurrence of a call, or {@code null} if no scheduler has made the call. The
	 * invocation keeps it, because an attempt may be repeated on another thread.
	 */
	static @Nullable Occurrence of(MethodInvocation invocation) {
		ProxyMethodInvocation call = (ProxyMethodInvocation) invocation;
		if (CURRENT.get() != null) {
			call.setUserAttribute(Occurrence.class.getName(), CURRENT.get());
		}
		return (Occurrence) call.getUserAttribute(Occurrence.class.getName());
	}

	boolean isFirstAttempt(LockedMethod method) {
		return !this.claims.containsKey(method);
	}

	/** Whether this instance runs the method. Readers run in all instances. Blocks. */
	boolean claim(LockedMethod method, List<String> locks, LockClient client) throws InterruptedException {
		if (isFirstAttempt(method)) {
			if (this.rate.compareTo(TaskClaims.RETENTION) > 0) {
				log.warn("{} may run in each instance, because its fixedRate is above 24 h. Use a cron", method);
			}
			// Instances of all releases must make the same name.
			String task = "task:%.80s.%.80s:%08x".formatted(method.method().getDeclaringClass().getSimpleName(),
					method.method().getName(), (locks + " " + this.rate).hashCode());
			this.claims.put(method,
					this.due == null || method.mode() == Mode.SHARED || TaskClaims.claim(client, task, this.due));
		}
		return this.claims.getOrDefault(method, false);
	}

}
