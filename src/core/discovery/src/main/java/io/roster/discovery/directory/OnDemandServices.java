package io.roster.discovery.directory;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

import io.roster.coordination.NodeChange;
import io.roster.discovery.InstanceParser;

/**
 * Which services a directory lists, if its mirrors read only the services that somebody
 * asks for. Of the others, the directory knows the names and nothing else. Used under the
 * directory's lock.
 */
final class OnDemandServices {

	private final InstanceParser instanceParser;

	private final List<MirroredRoot> roots;

	private final Predicate<String> beingRead;

	private final boolean enabled;

	private final Set<String> listed = new HashSet<>();

	/** The services that some mirrors have read, and since when. */
	private final Map<String, Long> partlyRead = new HashMap<>();

	/** By service that is not listed, how many znodes directly below the roots it has. */
	private final Map<String, Integer> nodes = new HashMap<>();

	private final Set<String> changed = new HashSet<>();

	OnDemandServices(InstanceParser instanceParser, List<MirroredRoot> roots, Predicate<String> beingRead) {
		this.instanceParser = instanceParser;
		this.roots = roots;
		this.beingRead = beingRead;
		this.enabled = roots.stream().anyMatch(MirroredRoot::readsOnDemand);
	}

	/** Whether some mirror reads on demand. If not, all services are listed. */
	boolean enabled() {
		return this.enabled;
	}

	boolean isListed(String service) {
		return !this.enabled || this.listed.contains(service);
	}

	void markListed(Set<String> services) {
		this.partlyRead.keySet().removeAll(services);
		this.listed.addAll(services);
	}

	/**
	 * A mirror has read some services. A service is listed when all mirrors have read it,
	 * so that no list is a part.
	 * @param services the services
	 * @param fromEnsemble whether the first lists are there: then a root that was never
	 * read is not waited for
	 * @param now the time
	 * @return the services that can be listed now
	 */
	Set<String> servicesWereRead(Set<String> services, boolean fromEnsemble, long now) {
		services.forEach((each) -> this.partlyRead.put(each, now));
		return services.stream()
			.filter((each) -> isComplete(each, fromEnsemble, 0))
			.collect(Collectors.toUnmodifiableSet());
	}

	/**
	 * The services that have waited long enough for the mirrors that have not read them.
	 * To be asked when the first lists are there.
	 */
	Set<String> late(long now) {
		return this.partlyRead.entrySet()
			.stream()
			.filter((each) -> isComplete(each.getKey(), true, now - each.getValue()))
			.map(Map.Entry::getKey)
			.collect(Collectors.toUnmodifiableSet());
	}

	/** Whether a service has been read by all mirrors that can read it. */
	private boolean isComplete(String service, boolean fromEnsemble, long waited) {
		return this.roots.stream()
			.allMatch((root) -> root.isLoaded(service) || (root.isLoaded() ? waited > root.patience() : fromEnsemble));
	}

	/** The time of an outage does not count. */
	void waitAnew(long now) {
		this.partlyRead.replaceAll((service, since) -> now);
	}

	/** Counts the znodes of the services that are not listed. */
	void countNodes(NodeChange change) {
		boolean counts = this.enabled && !(change instanceof NodeChange.Updated);
		String service = counts ? this.instanceParser.service(change.node().path()) : null;
		if (service != null && !isListed(service)) {
			int difference = (change instanceof NodeChange.Created) ? 1 : -1;
			if (this.nodes.merge(service, difference, Integer::sum) <= 0) {
				this.nodes.remove(service);
			}
			this.changed.add(service);
		}
	}

	/**
	 * Brings the names in an index up to date. A service that is being read keeps its
	 * name: a mirror may tell of a deleted node, and show the new one only when it has
	 * read the service.
	 */
	void updateNames(IndexBuilder.Update update) {
		this.changed.stream().filter((each) -> !isListed(each)).forEach((each) -> {
			if (this.nodes.containsKey(each)) {
				update.putName(each);
			}
			else if (!this.beingRead.test(each)) {
				update.removeName(each);
			}
		});
		this.changed.clear();
	}

}
