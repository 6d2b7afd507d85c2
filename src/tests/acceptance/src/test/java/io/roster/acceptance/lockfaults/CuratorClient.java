package io.roster.acceptance.lockfaults;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.api.ACLProvider;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.retry.RetryNTimes;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.data.ACL;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An application that takes the bikes with Curator, in the queues of the lock service. It
 * keeps a lock for longer than the other clients do. So {@link QueueOrder} finds a lease
 * that was granted behind its node.
 */
final class CuratorClient implements Runnable, AutoCloseable {

	private static final Logger log = LoggerFactory.getLogger(CuratorClient.class);

	private final CuratorFramework client;

	private final Random random;

	private final AtomicBoolean over;

	private final AtomicInteger grants = new AtomicInteger();

	/**
	 * Connects a client.
	 * @param isHidden whether its nodes have an ACL that the lock service cannot read
	 */
	CuratorClient(String connectString, boolean isHidden, long seed, AtomicBoolean over) {
		this.client = CuratorFrameworkFactory.builder()
			.connectString(connectString)
			.sessionTimeoutMs(20_000)
			.retryPolicy(new RetryNTimes(20, 200))
			.ensembleTracker(false)
			.authorization("digest", "billing:fleet".getBytes(StandardCharsets.UTF_8))
			.aclProvider(new NodeAcl(isHidden ? Ids.CREATOR_ALL_ACL : Ids.OPEN_ACL_UNSAFE))
			.build();
		this.client.start();
		this.random = new Random(seed);
		this.over = over;
	}

	@Override
	public void run() {
		while (!this.over.get()) {
			String bike = Fleet.BIKES.get(this.random.nextInt(Fleet.BIKES.size()));
			try {
				take(new InterProcessMutex(this.client, "/locks/" + bike));
			}
			catch (Exception ex) {
				log.debug("Curator has failed to take or release {}", bike, ex);
			}
			Pause.of(Duration.ofMillis(this.random.nextInt(300)));
		}
	}

	private void take(InterProcessMutex mutex) throws Exception {
		if (mutex.acquire(6, TimeUnit.SECONDS)) {
			this.grants.incrementAndGet();
			Pause.of(Duration.ofMillis(this.random.nextInt(300, 1_500)));
			mutex.release();
		}
	}

	int grants() {
		return this.grants.get();
	}

	@Override
	public void close() {
		this.client.close();
	}

	/** Leaves the znodes of the locks themselves open. */
	private record NodeAcl(List<ACL> acl) implements ACLProvider {

		@Override
		public List<ACL> getDefaultAcl() {
			return Ids.OPEN_ACL_UNSAFE;
		}

		@Override
		public List<ACL> getAclForPath(String path) {
			return path.contains("lock-") ? this.acl : Ids.OPEN_ACL_UNSAFE;
		}

	}

}
