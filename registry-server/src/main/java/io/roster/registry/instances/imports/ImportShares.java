package io.roster.registry.instances.imports;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;

import io.roster.discovery.lane.Lanes;
import io.roster.registry.instances.imports.ImportProperties.Registry;
import io.roster.registry.instances.replicas.ReplicaMembership;

/**
 * Assigns each imported service to one of the replicas whose settings import it. This
 * class is thread-safe.
 */
final class ImportShares {

	/**
	 * The time for which the import of a replica that has left still counts, because the
	 * replica may be restarting.
	 */
	private static final Duration RESTART = Duration.ofMinutes(2);

	private final ReplicaMembership replicas;

	private final LongSupplier ticker;

	private final Map<String, Long> lastSeenNanosByOffer = new ConcurrentHashMap<>();

	/** When there may last have been an import of which this replica does not know. */
	private volatile long lastUncertainNanos;

	ImportShares(ReplicaMembership replicas, LongSupplier ticker) {
		this.replicas = replicas;
		this.ticker = ticker;
		this.lastUncertainNanos = ticker.getAsLong();
	}

	/**
	 * Publishes that this replica has an import.
	 */
	void offer(Registry registry) {
		List<String> offers = new ArrayList<>(List.of(sourceOf(registry)));
		registry.services().forEach((service) -> offers.add(offerOf(registry, service)));
		this.replicas.offer(offers);
	}

	/**
	 * Records which imports the replicas have now. Must be called regularly.
	 */
	void refresh() {
		long now = this.ticker.getAsLong();
		if (!this.replicas.knowsAllOffers()) {
			this.lastUncertainNanos = now;
		}
		this.replicas.offers().forEach((offer) -> this.lastSeenNanosByOffer.put(offer, now));
		this.lastSeenNanosByOffer.values().removeIf((seen) -> now - seen >= RESTART.toNanos());
	}

	/**
	 * Returns whether this replica writes the instances of a service. A replica that
	 * names the service is preferred to one with the wildcard, which leaves out local
	 * services. A service that no replica imports any more is assigned to any replica
	 * with the same source, which removes its instances.
	 */
	boolean isResponsibleFor(Registry registry, String service) {
		List<String> offers = new ArrayList<>(List.of(offerOf(registry, service)));
		if (Lanes.laneOf(service) == null) {
			offers.add(offerOf(registry, "*"));
		}
		if (offers.stream().noneMatch(this.lastSeenNanosByOffer::containsKey)) {
			offers.add(sourceOf(registry));
		}
		return this.replicas.isResponsibleFor(offers);
	}

	/**
	 * Returns whether it is certain that no replica has had a reserve of this name for
	 * two minutes.
	 */
	boolean isAbandoned(String centre) {
		boolean isCertain = this.ticker.getAsLong() - this.lastUncertainNanos >= RESTART.toNanos();
		return isCertain && !this.lastSeenNanosByOffer.containsKey(sourceOfReserve(centre));
	}

	private static String offerOf(Registry registry, String service) {
		return sourceOf(registry) + " " + service;
	}

	/** A reserve has one znode for each service, whatever URL a replica reads. */
	private static String sourceOf(Registry registry) {
		return registry.isReserve() ? sourceOfReserve(registry.reserve()) : "import " + registry.url();
	}

	private static String sourceOfReserve(String centre) {
		return "reserve " + centre;
	}

}
