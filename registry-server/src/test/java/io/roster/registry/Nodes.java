package io.roster.registry;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.imps.CuratorFrameworkState;
import org.apache.curator.retry.RetryForever;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Stat;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Makes and deletes instances as other programs do, with a session of its own.
 */
public final class Nodes implements AutoCloseable {

	private final CuratorFramework client;

	public Nodes(String connectString) {
		this.client = CuratorFrameworkFactory.newClient(connectString, new RetryForever(100));
	}

	/** Connects at the first use, because many tests never need the session. */
	private synchronized CuratorFramework client() throws InterruptedException {
		if (this.client.getState() == CuratorFrameworkState.LATENT) {
			this.client.start();
			assertThat(this.client.blockUntilConnected(30, TimeUnit.SECONDS)).isTrue();
		}
		return this.client;
	}

	/** Creates an instance with the data of Curator's serializer; returns its id. */
	public String add(String service, int port) throws Exception {
		return add(service, instance(service, port, "UP"));
	}

	public String add(String service, String data) throws Exception {
		String path = client().create()
			.creatingParentsIfNeeded()
			.withMode(CreateMode.EPHEMERAL_SEQUENTIAL)
			.forPath("/servers/" + service, data.getBytes(StandardCharsets.UTF_8));
		return path.substring(path.lastIndexOf('/') + 1);
	}

	public void addPersistent(String service, int port) throws Exception {
		client().create()
			.creatingParentsIfNeeded()
			.withMode(CreateMode.PERSISTENT_SEQUENTIAL)
			.forPath("/servers/" + service, instance(service, port, "UP").getBytes(StandardCharsets.UTF_8));
	}

	public void set(String id, String data) throws Exception {
		client().setData().forPath("/servers/" + id, data.getBytes(StandardCharsets.UTF_8));
	}

	public void remove(String id) throws Exception {
		client().delete().forPath("/servers/" + id);
	}

	/** Writes a persistent znode, whether it is there or not. */
	public void write(String path, String data) throws Exception {
		client().create().orSetData().creatingParentsIfNeeded().forPath(path, data.getBytes(StandardCharsets.UTF_8));
	}

	/** Deletes a znode and all below it. */
	public void delete(String path) throws Exception {
		client().delete().deletingChildrenIfNeeded().forPath(path);
	}

	public void addMany(String prefix, int count) throws Exception {
		inTransactions(count, (i) -> Op.create(prefix + i, new byte[0], Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT));
	}

	public void deleteMany(String prefix, int count) throws Exception {
		inTransactions(count, (i) -> Op.delete(prefix + i, -1));
	}

	private void inTransactions(int count, IntFunction<Op> change) throws Exception {
		for (int from = 0; from < count; from += 500) {
			commit(IntStream.range(from, Math.min(count, from + 500)).mapToObj(change).toList());
		}
	}

	public void commit(List<Op> changes) throws Exception {
		client().getZookeeperClient().getZooKeeper().multi(changes);
	}

	public boolean exists(String path) throws Exception {
		return client().checkExists().forPath(path) != null;
	}

	/** Permits something to everybody, and nothing else to anybody. */
	public void permit(String path, int permissions) throws Exception {
		client().setACL().withACL(List.of(new ACL(permissions, Ids.ANYONE_ID_UNSAFE))).forPath(path);
	}

	public String read(String path, Stat stat) throws Exception {
		return new String(client().getData().storingStatIn(stat).forPath(path), StandardCharsets.UTF_8);
	}

	public static String instance(String service, int port, String status) {
		return """
				{"name":"%s","id":"x","address":"127.0.0.1","port":%d,"sslPort":null,"payload":{"@class":\
				"org.springframework.cloud.zookeeper.discovery.ZookeeperInstance","id":"x","name":"%s","metadata":\
				{"instance_status":"%s","zone":"a"}},"registrationTimeUTC":1,"serviceType":"DYNAMIC","uriSpec":null}"""
			.formatted(service, port, service, status);
	}

	@Override
	public void close() {
		this.client.close();
	}

}
