package io.roster.registry.instances.catalog;

import io.roster.coordination.Coordination;
import io.roster.discovery.directory.Directory;
import lombok.RequiredArgsConstructor;

import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.stereotype.Component;

/**
 * A {@link HealthIndicator} that reports {@code UP} once the directory has been loaded,
 * and {@code OUT_OF_SERVICE} until then, or while the chroot is missing.
 * <p>
 * A later ZooKeeper outage does not change the status. Outdated lists that are marked as
 * stale are better than none, and all replicas would go out of service at the same time.
 */
@Component("directory")
@RequiredArgsConstructor
class DirectoryHealthIndicator implements HealthIndicator {

	private final Directory directory;

	private final Coordination coordination;

	@Override
	public Health health() {
		boolean isReady = this.directory.loaded() && this.coordination.missingChroot() == null;
		Health.Builder health = isReady ? Health.up() : Health.outOfService();
		String refusal = this.directory.refusal();
		if (refusal != null) {
			health.withDetail("refusal", refusal);
		}
		health.withDetail("stale", this.directory.stale());
		return health.withDetail("ageMs", this.directory.age().toMillis()).build();
	}

}
