package io.roster.discovery.directory;

import java.time.Duration;
import java.util.List;

/**
 * All services at one moment. Immutable.
 *
 * @param revision identifies the content of the whole directory, as
 * {@link ServiceList#revision()} does for one service
 * @param loaded whether the names have been read, from ZooKeeper or from the snapshot
 * file
 * @param stale whether the names may be outdated, because ZooKeeper is unreachable
 * @param age the time since the last contact with ZooKeeper
 * @param services the services that have instances, ordered by name
 */
public record ServiceCatalog(String revision, boolean loaded, boolean stale, Duration age, List<Entry> services) {

	/**
	 * The placeholder for the instance count of a service that has not been read.
	 */
	public static final int NOT_LOADED = -1;

	/**
	 * One service.
	 *
	 * @param name the name of the service
	 * @param instances the number of its instances of any status; {@link #NOT_LOADED} if
	 * the service has not been read
	 */
	public record Entry(String name, int instances) {
	}

}
