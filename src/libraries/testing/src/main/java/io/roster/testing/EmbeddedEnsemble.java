package io.roster.testing;

import java.io.IOException;
import java.util.concurrent.atomic.AtomicInteger;

import io.roster.ensemble.LocalEnsemble;
import org.apache.curator.utils.ThreadUtils;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;

import org.springframework.boot.SpringApplication;

/**
 * The one ensemble of this JVM, which starts with the first use of this class.
 */
final class EmbeddedEnsemble {

	private static final int SESSION_TIMEOUT_MS = 10_000;

	private static final LocalEnsemble ensemble = start();

	private static final AtomicInteger roots = new AtomicInteger();

	private EmbeddedEnsemble() {
	}

	private static LocalEnsemble start() {
		LocalEnsemble started = LocalEnsemble.start(1);
		// After the contexts, which deregister when they close.
		SpringApplication.getShutdownHandlers().add(started::close);
		return started;
	}

	/**
	 * Makes a znode that nobody has used yet.
	 * @return a connect string with this znode as its root
	 */
	static String newRoot() {
		String root = "/test-" + roots.incrementAndGet();
		try (ZooKeeper client = new ZooKeeper(ensemble.connectString(), SESSION_TIMEOUT_MS, (event) -> {
		})) {
			client.create(root, new byte[0], Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
		}
		catch (IOException | KeeperException | InterruptedException ex) {
			ThreadUtils.checkInterrupted(ex);
			throw new IllegalStateException("The embedded ensemble could not create " + root, ex);
		}
		return ensemble.connectString() + root;
	}

}
