package io.roster.coordination.handle;

import java.io.IOException;
import java.util.function.BiFunction;

import org.apache.curator.utils.ZookeeperFactory;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.HostProvider;
import org.apache.zookeeper.client.ZKClientConfig;
import org.jspecify.annotations.Nullable;

/**
 * Makes the handles of a Curator client that chooses its servers in a way of its own.
 * Curator has no setting for that.
 *
 * @param hosts makes what chooses the servers of one handle, from the connect string and
 * the settings of the client
 */
public record HandleFactory(BiFunction<String, ZKClientConfig, HostProvider> hosts) implements ZookeeperFactory {

	@Override
	public ZooKeeper newZooKeeper(String connectString, int sessionTimeout, Watcher watcher, boolean canBeReadOnly)
			throws IOException {
		return newZooKeeper(connectString, sessionTimeout, watcher, canBeReadOnly, null);
	}

	@Override
	public ZooKeeper newZooKeeper(String connectString, int sessionTimeout, Watcher watcher, boolean canBeReadOnly,
			@Nullable ZKClientConfig given) throws IOException {
		ZKClientConfig config = JaasLogin.usable(given);
		return new ZooKeeper(connectString, sessionTimeout, watcher, canBeReadOnly,
				this.hosts.apply(connectString, config), config);
	}

}
