package io.roster.ensemble;

import java.io.IOException;
import java.time.Duration;

import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.ZKClientConfig;
import org.awaitility.Awaitility;

/** Raw clients, for what a test writes and reads. */
public final class Clients {

	/**
	 * The session timeout of tests that are not about expiry. It outlasts the pauses of a
	 * busy machine.
	 */
	public static final Duration SESSION = Duration.ofSeconds(60);

	private Clients() {
	}

	public static ZooKeeper connect(String connectString) throws IOException {
		return connect(connectString, new ZKClientConfig());
	}

	public static ZooKeeper connect(String connectString, ZKClientConfig config) throws IOException {
		ZooKeeper client = new ZooKeeper(connectString, (int) SESSION.toMillis(), (event) -> {
		}, config);
		Awaitility.await()
			.atMost(Duration.ofSeconds(30))
			.pollInterval(Duration.ofMillis(10))
			.until(() -> client.getState().isConnected());
		return client;
	}

	public static void write(String connectString, String path, byte[] data)
			throws IOException, InterruptedException, KeeperException {
		try (ZooKeeper client = connect(connectString)) {
			client.create(path, data, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
		}
	}

	static boolean exists(String connectString, String path) throws IOException, InterruptedException, KeeperException {
		try (ZooKeeper client = connect(connectString)) {
			return client.exists(path, false) != null;
		}
	}

}
