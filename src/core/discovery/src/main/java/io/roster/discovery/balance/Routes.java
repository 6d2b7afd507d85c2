package io.roster.discovery.balance;

import org.jspecify.annotations.Nullable;

/**
 * Finds the routes of a service that fail at every instance. Their failures say nothing
 * about an instance. A comparison of instances alone is not enough for this: a sticky
 * session or a burst brings all requests of a route to one instance.
 * <p>
 * A route is a hash of a method and a path, or 0 if they are unknown. The table has a
 * fixed size, and a new route replaces an old one.
 */
final class Routes {

	private static final int SIZE = 256;

	private final @Nullable Route[] table = new Route[SIZE];

	private boolean anyWorks;

	void answered(int route) {
		this.anyWorks = true;
		Route known = this.table[slot(route)];
		// Paths with ids would soon replace the few routes that fail.
		if (known == null || known.works || known.hash == route) {
			entry(route).works = true;
		}
	}

	/**
	 * Counts a failure.
	 * @return how often the route has failed, if it fails everywhere: it has never worked
	 * and has failed at several instances, while another route works. Otherwise 0
	 */
	long failed(int route, InstanceLoad instance) {
		Route entry = entry(route);
		entry.failsEverywhere |= entry.failedAt != null && entry.failedAt != instance;
		entry.failedAgain = entry.failedAt == instance;
		entry.failedAt = instance;
		entry.failures++;
		return (route != 0 && this.anyWorks && !entry.works && entry.failsEverywhere) ? entry.failures : 0;
	}

	/**
	 * The instance that the next request of a route should skip, to find out whether the
	 * route fails everywhere.
	 */
	@Nullable InstanceLoad onlyTriedAt(int route) {
		Route entry = this.table[slot(route)];
		return (route != 0 && entry != null && entry.hash == route && entry.failedAgain && !entry.works
				&& !entry.failsEverywhere) ? entry.failedAt : null;
	}

	private Route entry(int route) {
		Route entry = this.table[slot(route)];
		if (entry == null || entry.hash != route) {
			entry = new Route(route);
			this.table[slot(route)] = entry;
		}
		return entry;
	}

	private static int slot(int route) {
		return (route ^ (route >>> 8) ^ (route >>> 16)) & (SIZE - 1);
	}

	private static final class Route {

		private final int hash;

		private boolean works;

		private @Nullable InstanceLoad failedAt;

		private long failures;

		private boolean failedAgain;

		private boolean failsEverywhere;

		Route(int hash) {
			this.hash = hash;
		}

	}

}
