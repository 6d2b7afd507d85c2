package io.roster.discovery.spring.actuate;

import java.time.Instant;

import io.roster.discovery.directory.ServiceCatalog;

import org.springframework.boot.health.contributor.AbstractHealthIndicator;
import org.springframework.boot.health.contributor.Health;

/**
 * A health indicator that reports the age of the instance lists and the registrations of
 * this application, without calling ZooKeeper.
 * <p>
 * The status is UP while the lists are current, and UNKNOWN before they have been read or
 * while ZooKeeper is unreachable or the chroot is missing. An outage is not reported as
 * DOWN, because the application continues with the last known lists, and DOWN would take
 * all applications out of service.
 */
final class RosterDiscoveryHealthIndicator extends AbstractHealthIndicator {

	private final DiscoveryState state;

	RosterDiscoveryHealthIndicator(DiscoveryState state) {
		super("the directory of services could not be read");
		this.state = state;
	}

	@Override
	protected void doHealthCheck(Health.Builder builder) {
		ServiceCatalog services = this.state.directory().services();
		if (services.loaded() && !services.stale() && this.state.coordination().missingChroot() == null) {
			builder.up();
		}
		else {
			builder.unknown();
		}
		builder.withDetail("connected", this.state.coordination().status().connected())
			.withDetail("loaded", services.loaded())
			.withDetail("stale", services.stale())
			.withDetail("ageMs", services.age().toMillis());
		Instant staleSince = DiscoveryState.staleSince(services);
		if (staleSince != null) {
			builder.withDetail("staleSince", staleSince);
		}
		String refusal = this.state.directory().refusal();
		if (refusal != null) {
			builder.withDetail("refusal", refusal);
		}
		builder.withDetail("services", services.services().size())
			.withDetail("revision", services.revision())
			.withDetail("registrations", this.state.registrations());
	}

}
