package io.roster.locks.spring.withlock.method;

import java.time.Duration;

import io.roster.locks.client.LeaseLimit;
import io.roster.locks.client.LockClient;
import io.roster.locks.client.LockException;
import io.roster.locks.client.thread.DaemonThreads;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.beans.factory.BeanFactory;

/**
 * A startup check that a {@code keepAtLeast} value does not exceed the maximum TTL of the
 * lock service.
 */
public final class KeepAtLeastCheck {

	private static final Logger log = LoggerFactory.getLogger(KeepAtLeastCheck.class);

	private static final Duration DEFAULT_MAX_TTL = Duration.ofHours(24);

	private KeepAtLeastCheck() {
	}

	/**
	 * Logs an error if the lock service rejects the method's {@code keepAtLeast} value.
	 * Calls the lock service in the background, and only if the value exceeds the default
	 * limit of 24 hours.
	 */
	public static void start(LockedMethod method, BeanFactory beans) {
		if (method.keepAtLeast().compareTo(DEFAULT_MAX_TTL) > 0) {
			LockClient client = beans.getBean(LockClient.class);
			new DaemonThreads("roster-locks-check").newThread(() -> Warnings.check(() -> check(method, client)))
				.start();
		}
	}

	private static void check(LockedMethod method, LockClient client) throws InterruptedException {
		try {
			LeaseLimit.findViolation(client, method.keepAtLeast())
				.ifPresent(
						(violation) -> log.error(
								"@WithLock on {} cannot work: keepAtLeast is too long ({}). "
										+ "Shorten it, or raise roster.locks.max-ttl in the lock service",
								method, violation));
		}
		catch (LockException ex) {
			log.warn("The keepAtLeast of {} is above 24 h, so its calls fail unless roster.locks.max-ttl is raised "
					+ "in the lock service. This could not be checked: {}", method, ex.getMessage());
		}
	}

}
