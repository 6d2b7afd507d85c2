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

/** The services that this application has called. Thread-safe, and nothing blocks. */
public final class CalledServices {

	/** Anybody can make a gateway ask for a name. */
	private static final int MOST_UNKNOWN = 20;

	private static final int LONGEST_NAME = 255;

	private static final long LAPSE = Duration.ofMinutes(1).toNanos();

	private final Map<String, Called> served = new ConcurrentSkipListMap<>(String.CASE_INSENSITIVE_ORDER);

	/** When a request last found no instance. */
	private final Map<String, Long> missed = new ConcurrentSkipListMap<>(String.CASE_INSENSITIVE_ORDER);

	private final LongSupplier ticker;

	private volatile long completeAt;

	/**
	 * Begins without services.
	 * @param ticker monotonic nanoseconds
	 */
	public CalledServices(LongSupplier ticker) {
		this.ticker = ticker;
		this.completeAt = ticker.getAsLong();
	}

	/**
	 * Notes a request. A reserve counts as its service, and a lane does not.
	 * @param instance gets the request
	 * @param balancer gets its outcome
	 * @param grpc whether the balancer is for gRPC
	 */
	public void sent(ServiceInstance instance, LeastRequests<ServiceInstance> balancer, boolean grpc) {
		Called called = serviceOf(instance);
		called.count(this.ticker.getAsLong());
		called.balancers.putIfAbsent(balancer, grpc);
		called.foreign = !(instance instanceof RosterServiceInstance);
	}

	/**
	 * Notes the final result of a request, after all its attempts. Do not call it for a
	 * request that its own caller has abandoned.
	 * @param lastInstance the instance of the last attempt
	 * @param failed whether the request got a server error, or no answer
	 * @param status as in HTTP; 0 without an answer
	 */
	public void finished(ServiceInstance lastInstance, boolean failed, int status) {
		FailedShare share = serviceOf(lastInstance).share;
		if (failed) {
			share.failed((status > 0) ? String.valueOf(status) : "no answer", this.ticker.getAsLong());
		}
		else {
			share.succeeded(this.ticker.getAsLong());
		}
	}

	private Called serviceOf(ServiceInstance instance) {
		String name = instance.getServiceId();
		String service = name.endsWith("@" + Lanes.RESERVE) ? name.substring(0, name.lastIndexOf('@')) : name;
		return this.served.computeIfAbsent(service, (first) -> new Called());
	}

	/**
	 * Notes a request that has found no instance.
	 * @param service the name under which instances would register
	 */
	public void missed(String service) {
		Called called = this.served.get(service);
		if (called != null) {
			called.foreign = false;
			called.share.failed("no instance", this.ticker.getAsLong());
		}
		if (called != null || this.missed.containsKey(service)
				|| (this.missed.size() < MOST_UNKNOWN && service.length() <= LONGEST_NAME)) {
			this.missed.put(service, this.ticker.getAsLong());
		}
		else {
			this.completeAt = this.ticker.getAsLong() + LAPSE;
		}
	}

	/** All services that got a request, and the names missed in the last minute. */
	Map<String, Called> current() {
		this.missed.values().removeIf((at) -> this.ticker.getAsLong() - at >= LAPSE);
		Map<String, Called> all = new ConcurrentSkipListMap<>(String.CASE_INSENSITIVE_ORDER);
		this.missed.keySet().forEach((name) -> all.put(name, new Called()));
		all.putAll(this.served);
		return all;
	}

	boolean isMissed(String service) {
		return this.missed.containsKey(service);
	}

	boolean isTruncated() {
		return this.completeAt - this.ticker.getAsLong() > 0;
	}

	/** One service. */
	static final class Called {

		/**
		 * With fewer requests in a {@link #WINDOW}, a caller would hardly see a fault.
		 */
		private static final int BUSY = 10;

		private static final long WINDOW = Duration.ofSeconds(30).toNanos();

		/** More than a minute: a task of each minute is always idle, or never. */
		private static final long IDLE_AFTER = Duration.ofSeconds(90).toNanos();

		/** Each with whether it is for gRPC. */
		final Map<LeastRequests<ServiceInstance>, Boolean> balancers = new ConcurrentHashMap<>();

		final FailedShare share = new FailedShare();

		/** Whether the last request went to an instance of another registry. */
		volatile boolean foreign;

		private int requests;

		private long windowStart;

		private @Nullable Long busyAt;

		private synchronized void count(long now) {
			if (this.requests == 0 || now - this.windowStart >= WINDOW) {
				this.requests = 0;
				this.windowStart = now;
			}
			if (++this.requests == BUSY) {
				this.requests = 0;
				this.busyAt = now;
			}
		}

		synchronized boolean isIdle(long now) {
			return this.busyAt == null || now - this.busyAt >= IDLE_AFTER;
		}

	}

}
