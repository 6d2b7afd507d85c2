package io.roster.discovery.spring.actuate;

import java.time.Instant;
import java.util.List;

import io.roster.coordination.Coordination;
import io.roster.discovery.directory.Directory;
import io.roster.discovery.directory.ServiceCatalog;
import io.roster.discovery.registration.Registrar;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.ObjectProvider;

/**
 * What the health indicator, the endpoint and the meters show. All of it is in memory, so
 * it is there in an outage, too.
 */
record DiscoveryState(Directory directory, Coordination coordination, ObjectProvider<Registrar> registrar) {

	/** The last contact with ZooKeeper; {@code null} for fresh or unread lists. */
	static @Nullable Instant staleSince(ServiceCatalog catalog) {
		return (catalog.loaded() && catalog.stale()) ? Instant.now().minus(catalog.age()) : null;
	}

	List<OwnRegistration> registrations() {
		return OwnRegistration.of(this.registrar.getIfAvailable());
	}

}
