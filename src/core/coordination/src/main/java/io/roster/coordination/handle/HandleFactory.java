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
 * Creates ZooKeeper handles with a custom {@link HostProvider}, for which Curator has no
 * setting. Also disables an unusable {@link JaasLogin}.
 *
 * @param hosts the function that creates a handle's host provider from the connect string
 * and the client configuration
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
		ZKClientConfig config = JaasLogin.disableUnusableLogin(given);
		return new ZooKeeper(connectString, sessionTimeout, watcher, canBeReadOnly,
				this.hosts.apply(connectString, config), config);
	}

}
