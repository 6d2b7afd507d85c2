package io.roster.discovery.spring.actuate;

import java.util.function.Supplier;

import io.roster.discovery.directory.ServiceCatalog;

import org.springframework.boot.health.contributor.AbstractHealthIndicator;
import org.springframework.boot.health.contributor.Health;

/**
 * Shows the age of the lists of instances, and how this application is registered. Does
 * not call ZooKeeper.
 * <p>
 * The status is UP while the lists are current, and UNKNOWN before they are read and
 * while ZooKeeper is unreachable. It is not DOWN then, because the application continues
 * with the last lists. With DOWN, an outage of ZooKeeper would take all applications out
 * of service.
 */
public final class DirectoryHealthIndicator extends AbstractHealthIndicator {

	private final Supplier<DiscoveryState> state;

	DirectoryHealthIndicator(Supplier<DiscoveryState> state) {
		super("the directory of services could not be read");
		this.state = state;
	}

	@Override
	protected void doHealthCheck(Health.Builder builder) {
		DiscoveryState now = this.state.get();
		ServiceCatalog services = now.catalog();
		Health.Builder status = (services.loaded() && !services.stale()) ? builder.up() : builder.unknown();
		status.withDetail("connected", now.connection().connected())
			.withDetail("loaded", services.loaded())
			.withDetail("stale", services.stale())
			.withDetail("ageMs", services.age().toMillis());
		if (now.staleSince() != null) {
			status.withDetail("staleSince", now.staleSince());
		}
		if (now.refusal() != null) {
			status.withDetail("refusal", now.refusal());
		}
		status.withDetail("services", services.services().size())
			.withDetail("revision", services.revision())
			.withDetail("registrations", now.registrations());
	}

}
