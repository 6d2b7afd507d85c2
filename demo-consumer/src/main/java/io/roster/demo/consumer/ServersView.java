package io.roster.demo.consumer;

import java.time.Instant;
import java.util.List;

import io.roster.discovery.directory.ServiceList;
import org.jspecify.annotations.Nullable;

/**
 * The consumer's view of the bikesvc instances.
 *
 * @param revision the revision of the list
 * @param stale whether the list may be outdated, because the ensemble is unreachable
 * @param ageMs the time since the last contact with the ensemble, in milliseconds
 * @param staleSince the time of the last contact with the ensemble, or {@code null} if
 * the list is current or has never been loaded
 * @param instances all instances, regardless of their status
 */
record ServersView(String revision, boolean stale, long ageMs, @Nullable Instant staleSince,
		List<InstanceView> instances) {

	/**
	 * Creates a view of the list. If the list is loaded but stale, {@code staleSince} is
	 * the current time minus the age of the list.
	 */
	static ServersView of(ServiceList list) {
		Instant staleSince = null;
		if (list.loaded() && list.stale()) {
			staleSince = Instant.now().minus(list.age());
		}
		return new ServersView(list.revision(), list.stale(), list.age().toMillis(), staleSince,
				list.instances().stream().map(InstanceView::of).toList());
	}

}
