package io.roster.discovery.spring;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableSet;
import java.util.concurrent.ConcurrentSkipListSet;

import io.roster.discovery.directory.Directory;
import io.roster.discovery.directory.ServiceCatalog;
import io.roster.discovery.directory.ServiceEvent;
import io.roster.discovery.directory.ServiceList;
import io.roster.discovery.lane.Lanes;

import org.springframework.cloud.zookeeper.discovery.dependency.ZookeeperDependencies;

/**
 * Resolves the name that a caller uses to the name of a service. Callers may use the
 * service name itself or an alias from {@code spring.cloud.zookeeper.dependencies}.
 * Service names are matched case-insensitively, because host names are case-insensitive.
 */
public final class ServiceNames {

	private final Directory directory;

	private final ZookeeperDependencies dependencies;

	/**
	 * The names of the services that have instances. Names that differ only in case are
	 * adjacent, with upper case first.
	 */
	private final NavigableSet<String> knownNames = new ConcurrentSkipListSet<>(
			String.CASE_INSENSITIVE_ORDER.thenComparing(Comparator.naturalOrder()));

	/**
	 * Creates a resolver, and subscribes to the directory to track the known names.
	 */
	ServiceNames(Directory directory, ZookeeperDependencies dependencies) {
		this.directory = directory;
		this.dependencies = dependencies;
		directory.subscribe(this::onEvent);
	}

	/**
	 * Returns whether an event carries only the name of a service, because its instances
	 * have not been read.
	 * @param event the event to check
	 * @return {@code true} if the instances have yet to be read
	 */
	public static boolean isNameAlone(ServiceEvent event) {
		return event instanceof ServiceEvent.Snapshot snapshot && !snapshot.list().loaded();
	}

	/**
	 * Using the current list is safe: if it is newer than the event, another event
	 * follows.
	 */
	private void onEvent(ServiceEvent event) {
		if (event instanceof ServiceEvent.Updated) {
			return;
		}
		if (isNameAlone(event) || !this.directory.instances(event.service()).instances().isEmpty()) {
			this.knownNames.add(event.service());
		}
		else {
			this.knownNames.remove(event.service());
		}
	}

	/**
	 * Resolves an alias, a path or a differently cased name to the name of a service. An
	 * exact match wins over one that ignores case.
	 * @param requestedName the service name as used by the caller
	 * @return the name of a matching service that has instances or, if there is none, the
	 * requested name with any alias or path resolved, and its case unchanged
	 */
	String find(String requestedName) {
		String path = this.dependencies.hasDependencies() ? this.dependencies.getPathForAlias(requestedName) : "";
		String pathOrName = path.isEmpty() ? requestedName : path;
		String name = ofPath(pathOrName);
		if (this.knownNames.contains(name)) {
			return name;
		}
		String similar = this.knownNames.ceiling(name.toUpperCase(Locale.ROOT));
		if (similar != null && similar.equalsIgnoreCase(name)) {
			return similar;
		}
		return name;
	}

	/**
	 * Returns the names, of the form {@code service@lane}, under which a service is
	 * registered in lanes.
	 */
	List<String> lanes(String requestedName) {
		String prefix = find(requestedName).toUpperCase(Locale.ROOT);

		// 'A' is the character after '@', so the range covers every lane.
		return this.knownNames.subSet(prefix + '@', prefix + 'A')
			.stream()
			.filter((name) -> Lanes.laneOf(name) != null && Lanes.serviceOf(name).equalsIgnoreCase(prefix))
			.toList();
	}

	/**
	 * Converts a Spring Cloud ZooKeeper path to a service name. When
	 * {@code spring.cloud.zookeeper.prefix} is set, services are named by paths. The
	 * leading slash is dropped and the others become dots, because a znode name cannot
	 * contain a slash.
	 * @param path a path that begins with a slash, or a plain name
	 * @return the service name; a plain name is returned unchanged
	 */
	public static String ofPath(String path) {
		if (path.startsWith("/")) {
			return path.substring(1).replace('/', '.');
		}
		return path;
	}

	/**
	 * Explains why a service has no routable instance: it has not been read, none of its
	 * instances accepts requests, or it does not exist. In the last case, a similar name
	 * is suggested if there is one.
	 * @param requestedName the service name as used by the caller
	 * @return a sentence for the log
	 */
	String explainMissing(String requestedName) {
		ServiceList list = this.directory.instances(find(requestedName));
		if (!list.loaded()) {
			return "No instance of '" + requestedName + "' is known: they have not been read from the ensemble yet";
		}
		if (!list.instances().isEmpty()) {
			Map<String, Integer> counts = InstanceCounts.of(list);
			counts.values().removeIf((count) -> count == 0);
			return "No instance of '" + requestedName + "' takes requests: " + counts;
		}
		String message = "No service is called '" + list.name() + "'";
		for (ServiceCatalog.Entry service : this.directory.services().services()) {
			if (normalize(service.name()).equals(normalize(list.name()))) {
				return message + ". A similar name: '" + service.name() + "'";
			}
		}
		return message;
	}

	private static String normalize(String name) {
		return name.replaceAll("[^\\p{L}\\p{N}]", "").toLowerCase(Locale.ROOT);
	}

}
