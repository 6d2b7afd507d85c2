package io.roster.benchmark;

import java.time.Duration;
import java.util.List;

/**
 * A load balancer with its settings: one column of {@link SickBenchmark}.
 */
interface Contender extends AutoCloseable {

	/** For all peers that get one. Linux sends a lost first packet again after 1 s. */
	Duration CONNECT_TIMEOUT = Duration.ofSeconds(2);

	String name();

	boolean appliesTo(SickRow row);

	/** Starts the processes that balance the requests for these services. */
	void start(List<SickService> services) throws Exception;

	/** Adds the instance that {@linkplain SickService#starts starts} late. */
	void addStartingInstance(SickService service) throws Exception;

	/**
	 * Returns the way to a service.
	 * @param outside a caller with no load balancer, for calls through a proxy
	 */
	Route route(SickService service, CallerProcess outside);

	record Route(CallerProcess caller, String url) {
	}

}
