package io.roster.benchmark;

import java.net.URI;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;

import io.roster.acceptance.console.DemoLocks;
import org.apache.curator.framework.CuratorFramework;

/**
 * Instances and locks that come and go until it is closed: in each second, ten instances
 * come and ten leave, and ten locks are acquired and released.
 */
final class Churn implements AutoCloseable {

	private static final long PAUSE_MILLIS = 100;

	/** How many rounds an instance stays. */
	private static final int STAY = 50;

	private final CuratorFramework client;

	private final String root;

	private final List<String> services;

	private final DemoLocks locks;

	private final ScheduledExecutorService executor = Executors.newSingleThreadScheduledExecutor();

	private final ScheduledFuture<?> rounds;

	/** The number of the next instance. */
	private int next;

	private final int first;

	/**
	 * Begins.
	 * @param root where the instances stand
	 * @param first the number of the first instance; no other instance has it, or a
	 * greater one
	 * @param services each second instance belongs to the first of these services
	 */
	Churn(CuratorFramework client, String root, int first, List<String> services, DemoLocks locks) {
		this.client = client;
		this.root = root;
		this.first = first;
		this.next = first;
		this.services = services;
		this.locks = locks;
		this.rounds = this.executor.scheduleAtFixedRate(this::round, 0, PAUSE_MILLIS, TimeUnit.MILLISECONDS);
	}

	private void round() {
		try {
			Fixtures.fill(this.client, this.root, service(this.next), this.next, this.next + 1);
			int old = this.next - STAY;
			if (old >= this.first) {
				this.client.delete().forPath(Fixtures.path(this.root, service(old), old));
			}
			URI lease = this.locks.queue("short-" + this.next % STAY, "short");
			this.locks.release(lease);
			this.next++;
		}
		catch (Exception ex) {
			throw new IllegalStateException("nothing comes and goes any more", ex);
		}
	}

	private String service(int instance) {
		return this.services.get((instance % 2 == 0) ? 0 : instance / 2 % this.services.size());
	}

	/**
	 * Ends it.
	 * @throws ExecutionException if it had ended by itself
	 */
	@Override
	public void close() throws ExecutionException, InterruptedException {
		if (this.rounds.isDone()) {
			this.rounds.get();
		}
		this.executor.shutdownNow();
	}

}
