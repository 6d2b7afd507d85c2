package io.roster.lockservice;

import java.time.Duration;

import io.roster.locks.replica.LockLimits;
import io.roster.locks.replica.LockOptions;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Settings and limits of the locks.
 *
 * @param root the znode that contains the locks
 * @param fencingEpoch the high part of each fencing token, from 0 to 32767. A greater one
 * raises the tokens, as roster raise-tokens does. A smaller one lowers nothing
 * @param minTtl the shortest time to live of a lease
 * @param maxTtl the longest time to live of a lease
 * @param defaultTtl the time to live of a lease if the request does not specify one
 * @param maxWait the longest time that one call may wait for a lock
 * @param answerWithin the time after which a call without a result is answered with
 * status 503, in addition to its wait
 * @param maxWaiters the maximum number of waiters for one lock. Further requests are
 * rejected with status 429
 * @param maxWaitsPerPrincipal the maximum number of waiting calls of one principal at
 * this replica. Further calls that would have to wait are rejected with status 429. 0
 * means no limit. Without configured credentials there is no limit. Unless this is set,
 * roster.jar uses roster.stream.max-open-per-principal
 * @param maxLocks the maximum number of locks. One principal may use three quarters of
 * them. Fewer are possible if their names have more than 900 KB together. Requests for
 * further locks are rejected with status 429
 * @param maxTasks the maximum number of scheduled tasks whose runs are stored or that
 * instances report, from 1 to 4000. Further tasks run, but are not recorded
 * @param maxNameChars the maximum length of the name of a lock, in characters. At most
 * 200
 * @param maxOwnerChars the maximum length of an owner or a reason, in characters
 * @param maxMetadataChars the maximum length of all keys and values of the metadata
 * together, in characters
 * @param handToHand whether a released lock is granted to the next waiter at this replica
 * before ZooKeeper has committed the release. Disable it to analyse a fault, or if the
 * machine's clock can stand still
 * @param writesTogether whether concurrent writes share a ZooKeeper transaction. Disable
 * it only to analyse a fault
 */
@ConfigurationProperties("roster.locks")
public record LockServiceProperties(@DefaultValue("/locks") String root, @DefaultValue("0") int fencingEpoch,
		@DefaultValue("1s") Duration minTtl, @DefaultValue("24h") Duration maxTtl,
		@DefaultValue("30s") Duration defaultTtl, @DefaultValue("5m") Duration maxWait,
		@DefaultValue("10s") Duration answerWithin, @DefaultValue("10000") int maxWaiters,
		@DefaultValue("1000") int maxWaitsPerPrincipal, @DefaultValue("20000") int maxLocks,
		@DefaultValue("1000") int maxTasks, @DefaultValue("200") int maxNameChars,
		@DefaultValue("2048") int maxOwnerChars, @DefaultValue("2048") int maxMetadataChars,
		@DefaultValue("true") boolean handToHand, @DefaultValue("true") boolean writesTogether) {

	/** The number of task ids of 200 characters that fit into one ZooKeeper response. */
	private static final int MOST_TASKS = 4000;

	/**
	 * Checks that the default TTL and the limit of tasks are within their ranges, and
	 * that the limit of waiting calls is not negative.
	 */
	public LockServiceProperties {
		if (maxWaitsPerPrincipal < 0) {
			throw new IllegalArgumentException(
					"roster.locks.max-waits-per-principal=%d must be 0, for no limit, or more"
						.formatted(maxWaitsPerPrincipal));
		}
		if (maxTasks < 1 || maxTasks > MOST_TASKS) {
			throw new IllegalArgumentException(
					"roster.locks.max-tasks=%d must be from 1 to %d".formatted(maxTasks, MOST_TASKS));
		}
		if (defaultTtl.compareTo(minTtl) < 0 || defaultTtl.compareTo(maxTtl) > 0) {
			throw new IllegalArgumentException(
					"roster.locks.default-ttl=%s must be from roster.locks.min-ttl=%s to roster.locks.max-ttl=%s"
						.formatted(defaultTtl, minTtl, maxTtl));
		}
	}

	/**
	 * Converts these properties to the options of the lock engine.
	 * @return the options
	 */
	public LockOptions toOptions() {
		return new LockOptions(this.root, this.fencingEpoch, this.answerWithin,
				new LockLimits(this.minTtl, this.maxTtl, this.maxWait, this.maxWaiters, this.maxLocks,
						this.maxNameChars, this.maxOwnerChars, this.maxMetadataChars),
				this.handToHand, this.writesTogether);
	}

}
