package io.roster.discovery.spring.calls;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.LongSupplier;

import io.roster.discovery.balance.LeastRequests;
import io.roster.discovery.lane.Lanes;
import io.roster.discovery.spring.RosterServiceInstance;
import org.jspecify.annotations.Nullable;

import org.springframework.cloud.client.ServiceInstance;

/**
 * In-memory statistics of the services that this application has called. Thread-safe and
 * non-blocking.
 */
public final class CalledServices {

	/**
	 * The maximum number of unknown service names to track. A limit is needed because any
	 * client can make a gateway look up arbitrary names.
	 */
	private static final int MOST_UNKNOWN = 20;

	private static final int LONGEST_NAME = 255;

	private static final long LAPSE = Duration.ofMinutes(1).toNanos();

	private final Map<String, Called> served = new ConcurrentSkipListMap<>(String.CASE_INSENSITIVE_ORDER);

	/**
	 * The time at which a request last found no instance, keyed by service.
	 */
	private final Map<String, Long> missed = new ConcurrentSkipListMap<>(String.CASE_INSENSITIVE_ORDER);

	private final LongSupplier ticker;

	/**
	 * The ticker value until which the statistics are incomplete because a name was
	 * dropped.
	 */
	private volatile long completeAt;

	/**
	 * Creates empty statistics.
	 * @param ticker a monotonic clock in nanoseconds
	 */
	public CalledServices(LongSupplier ticker) {
		this.ticker = ticker;
		this.completeAt = ticker.getAsLong();
	}

	/**
	 * Records that a request was sent. A request to a reserve counts towards its service,
	 * whereas a lane counts as a separate service.
	 * @param instance the instance that receives the request
	 * @param balancer the balancer that tracks the outcome of the request
	 * @param grpc whether the balancer is for gRPC
	 */
	public void sent(ServiceInstance instance, LeastRequests<ServiceInstance> balancer, boolean grpc) {
		Called called = serviceOf(instance);
		called.count(this.ticker.getAsLong());
		called.balancers.putIfAbsent(balancer, grpc);
		called.foreign = !(instance instanceof RosterServiceInstance);
	}

	/**
	 * Records the final result of a request, after all attempts. Must not be called for a
	 * request that its own caller has abandoned.
	 * @param lastInstance the instance of the last attempt
	 * @param failed whether the request received a server error or no response
	 * @param status the HTTP status, or 0 if there was no response
	 */
	public void finished(ServiceInstance lastInstance, boolean failed, int status) {
		FailedShare share = serviceOf(lastInstance).share;
		if (failed) {
			String reason = (status > 0) ? String.valueOf(status) : "no answer";
			share.failed(reason, this.ticker.getAsLong());
		}
		else {
			share.succeeded(this.ticker.getAsLong());
		}
	}

	/**
	 * Returns the statistics of the instance's service, creating them if necessary.
	 */
	private Called serviceOf(ServiceInstance instance) {
		String service = instance.getServiceId();
		if (service.endsWith("@" + Lanes.RESERVE)) {
			service = service.substring(0, service.lastIndexOf('@'));
		}
		return this.served.computeIfAbsent(service, (key) -> new Called());
	}

	/**
	 * Records that a request found no instance, which counts as a failure if the service
	 * has been called before. An unknown name that exceeds the limits is dropped, and the
	 * statistics are marked as truncated.
	 * @param service the name under which instances would register
	 */
	public void missed(String service) {
		Called called = this.served.get(service);
		if (called != null) {
			called.foreign = false;
			called.share.failed("no instance", this.ticker.getAsLong());
		}
		boolean isTracked = called != null || this.missed.containsKey(service);
		if (isTracked || hasRoomFor(service)) {
			this.missed.put(service, this.ticker.getAsLong());
		}
		else {
			this.completeAt = this.ticker.getAsLong() + LAPSE;
		}
	}

	/** Returns whether another unknown name fits the limits on number and length. */
	private boolean hasRoomFor(String service) {
		return this.missed.size() < MOST_UNKNOWN && service.length() <= LONGEST_NAME;
	}

	/**
	 * Returns all services that have received a request, plus those for which no instance
	 * was found during the last minute. Older misses are discarded.
	 */
	Map<String, Called> current() {
		this.missed.values().removeIf((at) -> this.ticker.getAsLong() - at >= LAPSE);
		Map<String, Called> all = new ConcurrentSkipListMap<>(String.CASE_INSENSITIVE_ORDER);
		for (String name : this.missed.keySet()) {
			all.put(name, new Called());
		}
		all.putAll(this.served);
		return all;
	}

	/**
	 * Returns whether a recent request found no instance of the service.
	 */
	boolean isMissed(String service) {
		return this.missed.containsKey(service);
	}

	/**
	 * Returns whether an unknown service name was dropped during the last minute.
	 */
	boolean isTruncated() {
		return this.completeAt - this.ticker.getAsLong() > 0;
	}

	/**
	 * The call statistics of one service.
	 */
	static final class Called {

		/**
		 * The number of requests within a {@link #WINDOW} that makes a service busy. With
		 * fewer requests, a caller would be unlikely to notice a fault.
		 */
		private static final int BUSY = 10;

		private static final long WINDOW = Duration.ofSeconds(30).toNanos();

		/**
		 * The time after which a busy service becomes idle. Longer than a minute, so that
		 * a task that runs every minute does not alternate between the two states.
		 */
		private static final long IDLE_AFTER = Duration.ofSeconds(90).toNanos();

		/**
		 * The balancers that have sent requests, each mapped to whether it is for gRPC.
		 */
		final Map<LeastRequests<ServiceInstance>, Boolean> balancers = new ConcurrentHashMap<>();

		final FailedShare share = new FailedShare();

		/** Whether the last request went to an instance of another registry. */
		volatile boolean foreign;

		private int requests;

		private long windowStart;

		private @Nullable Long busyAt;

		/**
		 * Counts a request, and marks the service as busy when the current window reaches
		 * {@link #BUSY} requests.
		 */
		private synchronized void count(long now) {
			if (this.requests == 0 || now - this.windowStart >= WINDOW) {
				this.requests = 0;
				this.windowStart = now;
			}
			this.requests++;
			if (this.requests == BUSY) {
				this.requests = 0;
				this.busyAt = now;
			}
		}

		/**
		 * Returns whether the service has not been busy within {@link #IDLE_AFTER}.
		 */
		synchronized boolean isIdle(long now) {
			return this.busyAt == null || now - this.busyAt >= IDLE_AFTER;
		}

	}

}
