package io.roster.discovery.directory;

import java.util.HashSet;
import java.util.Set;

import io.roster.coordination.Mirror;
import io.roster.discovery.Layout;

/**
 * A root below which instances are registered, with its mirror, and what the mirror has
 * read so far. Changed under the directory's lock, read by any thread.
 */
final class MirroredRoot {

	/**
	 * How long the lists wait for a root that the ensemble refuses to show.
	 */
	private static final long PATIENCE_IF_REFUSED = 2_000_000_000L;

	/**
	 * How long they wait for a root that cannot be read for any other reason. Until then,
	 * no list without that root is published: it would look as if the ensemble had said
	 * that there are no instances. The time of an outage does not count.
	 */
	private static final long PATIENCE = 30_000_000_000L;

	private final Mirror mirror;

	private final Set<Layout> layouts;

	private volatile boolean loaded;

	/** The services that the mirror has read, if it reads on demand. */
	private final Set<String> loadedServices = new HashSet<>();

	MirroredRoot(Mirror mirror, Set<Layout> layouts) {
		this.mirror = mirror;
		this.layouts = layouts;
	}

	Mirror mirror() {
		return this.mirror;
	}

	boolean holds(Layout layout) {
		return this.layouts.contains(layout);
	}

	/** Whether the mirror has been read from the ensemble at least once. */
	boolean isLoaded() {
		return this.loaded;
	}

	void markLoaded() {
		this.loaded = true;
	}

	boolean readsOnDemand() {
		return this.mirror.options().partOf() != null;
	}

	boolean isLoaded(String service) {
		return !readsOnDemand() || this.loadedServices.contains(service);
	}

	void markLoaded(Set<String> services) {
		this.loadedServices.addAll(services);
	}

	/**
	 * How many nanoseconds the first lists, and that of a service, wait for this root.
	 */
	long patience() {
		return (this.mirror.refusal() != null) ? PATIENCE_IF_REFUSED : PATIENCE;
	}

}
