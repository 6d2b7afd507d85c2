package io.roster.testing;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import io.roster.locks.queue.FencingFloor;
import io.roster.locks.replica.LockOptions;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.utils.ThreadUtils;

/**
 * Keeps the floor of the fencing tokens equal in all embedded lock services. Each service
 * derives its floor from the time of its start. A token is the floor plus a zxid of the
 * common ensemble, so with equal floors the tokens rise across application contexts.
 */
final class SharedFloor {

	private static final String ROOT = LockOptions.defaults().root();

	private static final Duration TIMEOUT = Duration.ofSeconds(30);

	private final List<CuratorFramework> services = new ArrayList<>();

	private FencingFloor highest = FencingFloor.NONE;

	/**
	 * Adds a service that has granted no lock yet, and stores the highest floor for all
	 * services. A service receives the new floor before its next grant.
	 */
	synchronized void join(CuratorFramework service) {
		try {
			this.highest = this.highest.atLeast(awaitFloor(service));
			this.services.add(service);
			for (CuratorFramework each : this.services) {
				for (String path : this.highest.paths(ROOT)) {
					each.create().idempotent().forPath(path, FencingFloor.data());
				}
			}
		}
		catch (Exception ex) {
			ThreadUtils.checkInterrupted(ex);
			throw new IllegalStateException("The embedded lock services cannot raise their fencing tokens", ex);
		}
	}

	synchronized void leave(CuratorFramework service) {
		this.services.remove(service);
	}

	private static FencingFloor awaitFloor(CuratorFramework service) throws Exception {
		long start = System.nanoTime();
		while (System.nanoTime() - start < TIMEOUT.toNanos()) {
			FencingFloor stored = FencingFloor.NONE;
			if (service.checkExists().forPath(ROOT) != null) {
				for (String name : service.getChildren().forPath(ROOT)) {
					stored = stored.with(name);
				}
			}
			if (stored.base() > 0) {
				return stored;
			}
			Thread.sleep(10);
		}
		throw new IllegalStateException("No floor was stored within " + TIMEOUT.toSeconds() + " s");
	}

}
