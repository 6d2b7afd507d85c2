package io.roster.lockservice;

import io.roster.locks.replica.ZooKeeperLocks;
import lombok.RequiredArgsConstructor;
import org.apache.curator.framework.CuratorFramework;

import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.stereotype.Component;

/**
 * Health indicator that reports whether this replica can grant and renew leases.
 * <p>
 * The indicator belongs to the readiness group, because a replica that is cut off from
 * ZooKeeper can only respond with 503, while other replicas may still work. It must not
 * belong to the liveness group, because a restart would not repair the ensemble. The
 * check makes no remote call, so that it also responds during an outage.
 */
@Component
@RequiredArgsConstructor
class EnsembleHealthIndicator implements HealthIndicator {

	private final ZooKeeperLocks locks;

	private final CuratorFramework client;

	@Override
	public Health health() {
		Health.Builder health = this.locks.isAvailable() ? Health.up() : Health.down();
		String refusal = this.locks.unavailableReason();
		if (refusal != null) {
			health.withDetail("refusal", refusal);
		}
		return health.withDetail("connectString", this.client.getZookeeperClient().getCurrentConnectionString())
			.build();
	}

}
