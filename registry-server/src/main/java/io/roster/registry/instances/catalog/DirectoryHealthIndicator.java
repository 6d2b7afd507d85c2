package io.roster.registry.instances.catalog;

import io.roster.discovery.directory.Directory;
import lombok.RequiredArgsConstructor;

import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.stereotype.Component;

/**
 * Whether there is anything to serve: the directory has been read once. An ensemble that
 * goes away later changes nothing, because old lists, marked as stale, are better than
 * none, and all replicas would leave their service at once.
 */
@Component("directory")
@RequiredArgsConstructor
class DirectoryHealthIndicator implements HealthIndicator {

	private final Directory directory;

	@Override
	public Health health() {
		Health.Builder health = this.directory.loaded() ? Health.up() : Health.outOfService();
		String refusal = this.directory.refusal();
		if (refusal != null) {
			health.withDetail("refusal", refusal);
		}
		health.withDetail("stale", this.directory.stale());
		return health.withDetail("ageMs", this.directory.age().toMillis()).build();
	}

}
