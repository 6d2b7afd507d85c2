package io.roster.discovery.spring.actuate;

import java.util.Optional;

import io.roster.discovery.directory.ServiceCatalog;

import org.springframework.boot.health.contributor.AbstractHealthIndicator;
import org.springframework.boot.health.contributor.Health;

/**
 * A health indicator that reports the age of the instance lists and the registrations of
 * this application, without calling ZooKeeper.
 * <p>
 * The status is UP while the lists are current, and UNKNOWN before they have been read or
 * while ZooKeeper is unreachable. An outage is not reported as DOWN, because the
 * application continues with the last known lists, and DOWN would take all applications
 * out of service.
 */
public final class DirectoryHealthIndicator extends AbstractHealthIndicator {

	private final DiscoveryState state;

	DirectoryHealthIndicator(DiscoveryState state) {
		super("the directory of services could not be read");
		this.state = state;
	}

	@Override
	protected void doHealthCheck(Health.Builder builder) {
		ServiceCatalog services = this.state.directory().services();
		Health.Builder status = (services.loaded() && !services.stale()) ? builder.up() : builder.unknown();
		status.withDetail("connected", this.state.coordination().status().connected())
			.withDetail("loaded", services.loaded())
			.withDetail("stale", services.stale())
			.withDetail("ageMs", services.age().toMillis());
		Optional.ofNullable(DiscoveryState.staleSince(services))
			.ifPresent((time) -> status.withDetail("staleSince", time));
		Optional.ofNullable(this.state.directory().refusal()).ifPresent((why) -> status.withDetail("refusal", why));
		status.withDetail("services", services.services().size())
			.withDetail("revision", services.revision())
			.withDetail("registrations", this.state.registrations());
	}

}
