package io.roster.discovery.spring.lane;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.roster.discovery.directory.Directory;
import io.roster.discovery.directory.ServiceCatalog;
import io.roster.discovery.lane.Lanes;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks the lanes that have instances, excluding the lane of this instance. Thread-safe.
 */
final class OtherLanes {

	private static final Logger logger = LoggerFactory.getLogger(OtherLanes.class);

	private final Directory directory;

	private final @Nullable String ownLane;

	/**
	 * The cached lane names, paired with the directory revision from which they were
	 * computed.
	 */
	private volatile Map.Entry<String, Set<String>> running = Map.entry("", Set.of());

	private List<String> withoutRoute = List.of();

	OtherLanes(Directory directory, CurrentLane lane) {
		this.directory = directory;
		this.ownLane = lane.own();
	}

	/**
	 * Returns the names of the other lanes that currently have instances.
	 */
	Set<String> running() {
		String revision = this.directory.revision();
		Map.Entry<String, Set<String>> cached = this.running;
		if (!cached.getKey().equals(revision)) {
			Set<String> lanes = registeredNames().map(Lanes::laneOf)
				.filter((lane) -> lane != null && !lane.equals(this.ownLane))
				.collect(Collectors.toSet());
			cached = Map.entry(revision, lanes);
			this.running = cached;
		}
		return cached.getValue();
	}

	/**
	 * Logs a warning for each service that runs only in a lane, including this instance's
	 * own lane, unless the previous call already found it. The gateway's discovery
	 * locator creates no route for such a service, because that route would also take
	 * normal requests away from other routes.
	 */
	synchronized void logMissingRoutes() {
		Set<String> names = registeredNames().collect(Collectors.toSet());
		List<String> missing = names.stream().filter((name) -> !names.contains(Lanes.serviceOf(name))).toList();
		for (String name : missing) {
			if (!this.withoutRoute.contains(name)) {
				logger.warn("The discovery locator makes no route to {}, which runs only in a lane. "
						+ "It needs a route of its own, to lb://{}", name, Lanes.serviceOf(name));
			}
		}
		this.withoutRoute = missing;
	}

	private Stream<String> registeredNames() {
		return this.directory.services().services().stream().map(ServiceCatalog.Entry::name);
	}

}
