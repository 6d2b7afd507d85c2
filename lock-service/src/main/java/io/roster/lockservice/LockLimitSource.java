package io.roster.lockservice;

import java.util.List;

import io.roster.http.limit.Limit;
import io.roster.http.limit.LimitSource;
import io.roster.http.limit.LimitUsage;
import io.roster.locks.lease.QuotaUsage;
import io.roster.locks.replica.ZooKeeperLocks;
import lombok.RequiredArgsConstructor;

import org.springframework.stereotype.Component;

/**
 * Reports the usage of the lock engine's limits.
 */
@Component
@RequiredArgsConstructor
class LockLimitSource implements LimitSource {

	private final ZooKeeperLocks locks;

	@Override
	public List<LimitUsage> limitUsage() {
		return this.locks.quotaUsage().stream().map(LockLimitSource::toLimitUsage).toList();
	}

	private static LimitUsage toLimitUsage(QuotaUsage usage) {
		String lock = (usage.lock() != null) ? usage.lock().replace("%2F", "/") : null;
		return limitOf(usage.resource()).usage(lock, usage.principal(), usage.used(), usage.max());
	}

	private static Limit limitOf(QuotaUsage.Resource resource) {
		return switch (resource) {
			case LOCKS -> new Limit("locks", "locks", "roster.locks.max-locks");
			case NAME_BYTES -> new Limit("lock-names", "bytes for the names of locks", null);
			case WAITERS -> new Limit("lock-waiters", "places for waiters of the lock %s", "roster.locks.max-waiters");
			case NODES -> new Limit("lock-queue", "places for holders and waiters of the lock %s", null);
			case SEQUENCE_NUMBERS -> new Limit("lock-sequence", "sequence numbers of the lock %s", null);
		};
	}

}
