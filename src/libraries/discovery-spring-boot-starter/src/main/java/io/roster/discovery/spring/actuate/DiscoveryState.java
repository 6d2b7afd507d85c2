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
 * The state that the health indicator, the endpoint and the meters expose. The state is
 * held in memory, so it remains available during an outage.
 */
record DiscoveryState(Directory directory, Coordination coordination, ObjectProvider<Registrar> registrar) {

	/**
	 * Returns the time of the last contact with ZooKeeper, or {@code null} if the lists
	 * are current or have not been read.
	 */
	static @Nullable Instant staleSince(ServiceCatalog catalog) {
		if (catalog.loaded() && catalog.stale()) {
			return Instant.now().minus(catalog.age());
		}
		return null;
	}

	/**
	 * Returns this application's registrations, or an empty list if there is no
	 * registrar.
	 */
	List<OwnRegistration> registrations() {
		return OwnRegistration.of(this.registrar.getIfAvailable());
	}

}
