package io.roster.locks.spring.withlock;

import java.time.Duration;
import java.util.Optional;

import io.roster.locks.client.LeaseLimit;
import io.roster.locks.client.LockClient;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.beans.factory.BeanFactory;

/** Fails the start if the lock service says that a {@code keepAtLeast} is too long. */
final class KeepAtLeastCheck {

	private static final Logger log = LoggerFactory.getLogger(KeepAtLeastCheck.class);

	private static final Duration DEFAULT_MAX_TTL = Duration.ofHours(24);

	private KeepAtLeastCheck() {
	}

	static void check(LockedMethod method, BeanFactory beans) {
		if (method.keepAtLeast().compareTo(DEFAULT_MAX_TTL) <= 0) {
			return;
		}
		Optional<String> violation = findViolation(method, beans);
		if (violation.isPresent()) {
			throw new IllegalStateException("@WithLock on " + method + " cannot work: keepAtLeast is too long ("
					+ violation.get() + "). Shorten it, or raise roster.locks.max-ttl in the lock service");
		}
	}

	private static Optional<String> findViolation(LockedMethod method, BeanFactory beans) {
		try {
			return LeaseLimit.findViolation(beans.getBean(LockClient.class), method.keepAtLeast());
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
		catch (RuntimeException ex) {
			log.warn("The keepAtLeast of {} is above 24 h, so its calls fail unless roster.locks.max-ttl is raised "
					+ "in the lock service. This could not be checked: {}", method, ex.getMessage());
		}
		return Optional.empty();
	}

}
