package io.roster.demo.consumer;

import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

import io.roster.discovery.directory.Directory;
import io.roster.discovery.directory.ServiceCatalog;
import io.roster.discovery.directory.ServiceList;
import io.roster.discovery.lane.Lanes;
import org.jspecify.annotations.Nullable;

/**
 * The consumer's view of the bikesvc instances.
 *
 * @param revision the revision of the list
 * @param stale whether the list may be outdated, because the ensemble is unreachable
 * @param ageMs the time since the last contact with the ensemble, in milliseconds
 * @param staleSince the time of the last contact with the ensemble, or {@code null} if
 * the list is current or has never been loaded
 * @param instances all normal instances, regardless of their status
 * @param inLanes the instances that run in a lane, such as a canary
 */
record ServersView(String revision, boolean stale, long ageMs, @Nullable Instant staleSince,
		List<InstanceView> instances, List<InstanceView> inLanes) {

	/**
	 * Creates a view of the directory. If the list is loaded but stale,
	 * {@code staleSince} is the current time minus the age of the list.
	 */
	static ServersView of(Directory directory) {
		ServiceList list = directory.instances(BikesvcClient.SERVICE);
		Instant staleSince = null;
		if (list.loaded() && list.stale()) {
			staleSince = Instant.now().minus(list.age());
		}
		return new ServersView(list.revision(), list.stale(), list.age().toMillis(), staleSince,
				list.instances().stream().map(InstanceView::of).toList(), instancesInLanes(directory));
	}

	private static List<InstanceView> instancesInLanes(Directory directory) {
		return directory.services()
			.services()
			.stream()
			.map(ServiceCatalog.Entry::name)
			.filter((name) -> Lanes.laneOf(name) != null && Lanes.serviceOf(name).equals(BikesvcClient.SERVICE))
			.flatMap((name) -> directory.instances(name).instances().stream())
			.map(InstanceView::of)
			.toList();
	}

	/**
	 * Returns the normal instances, followed by those in lanes.
	 */
	List<InstanceView> allInstances() {
		return Stream.concat(this.instances.stream(), this.inLanes.stream()).toList();
	}

}
