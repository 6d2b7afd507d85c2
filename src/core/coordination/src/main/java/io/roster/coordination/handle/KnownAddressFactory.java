package io.roster.coordination.handle;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.UnaryOperator;

import io.roster.coordination.thread.DaemonThreads;
import org.apache.curator.ensemble.fixed.FixedEnsembleProvider;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.utils.ZookeeperFactory;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.ConnectStringParser;
import org.apache.zookeeper.client.HostProvider;
import org.apache.zookeeper.client.StaticHostProvider;
import org.apache.zookeeper.client.ZKClientConfig;
import org.jspecify.annotations.Nullable;

/**
 * Creates ZooKeeper handles that reconnect without waiting for DNS. A thread keeps the
 * {@link KnownAddresses} of all servers current while a handle is alive. They outlast the
 * handle, so that a new session does not wait either.
 * <p>
 * The handles are not {@code ZooKeeperAdmin}s, which accept no {@link HostProvider} in
 * ZooKeeper 3.9. Curator's {@code reconfig()} therefore fails with them.
 */
public final class KnownAddressFactory implements ZookeeperFactory {

	/** Most lookups end in the JVM's cache, which thus sets the load on DNS. */
	private static final Duration REFRESH_INTERVAL = Duration.ofSeconds(2);

	private final KnownAddresses addresses = new KnownAddresses(InetAddress::getAllByName, System::nanoTime);

	private final DaemonThreads threads = new DaemonThreads("roster-zookeeper-addresses");

	private final UnaryOperator<HostProvider> decorator;

	private KnownAddressFactory(UnaryOperator<HostProvider> decorator) {
		this.decorator = decorator;
	}

	/**
	 * Configures a client to reconnect without waiting for DNS. Also disables Curator's
	 * ensemble tracking, which looks up all members on ZooKeeper's event thread.
	 * @param builder the builder of the client
	 * @param decorator the function that may wrap the host provider of each handle
	 * @throws IllegalArgumentException if the connect string names an SRV record
	 */
	public static void applyTo(CuratorFrameworkFactory.Builder builder, UnaryOperator<HostProvider> decorator) {
		if (builder.getEnsembleProvider() instanceof FixedEnsembleProvider ensemble
				&& ensemble.getConnectionString().contains("://")) {
			throw new IllegalArgumentException(
					"roster.zookeeper.keep-addresses needs a list of servers, but the connect string is "
							+ ensemble.getConnectionString());
		}
		builder.ensembleTracker(false).zookeeperFactory(new KnownAddressFactory(decorator));
	}

	@Override
	public ZooKeeper newZooKeeper(String connectString, int sessionTimeout, Watcher watcher, boolean canBeReadOnly)
			throws IOException {
		return newZooKeeper(connectString, sessionTimeout, watcher, canBeReadOnly, null);
	}

	@Override
	public ZooKeeper newZooKeeper(String connectString, int sessionTimeout, Watcher watcher, boolean canBeReadOnly,
			@Nullable ZKClientConfig given) throws IOException {
		ZKClientConfig config = JaasLogin.disableUnusableLogin(given);
		skipNeedlessReverseLookups(config);
		List<InetSocketAddress> servers = new ConnectStringParser(connectString).getServerAddresses();
		HostProvider hosts = this.decorator.apply(new StaticHostProvider(servers, this.addresses));
		ZooKeeper handle = new ZooKeeper(connectString, sessionTimeout, watcher, canBeReadOnly, hosts, config);
		this.threads.newThread(() -> refreshWhileAlive(handle, servers)).start();
		return handle;
	}

	/**
	 * ZooKeeper's client makes a reverse lookup before each attempt to connect, which
	 * only a login with Kerberos needs.
	 */
	private static void skipNeedlessReverseLookups(ZKClientConfig config) {
		boolean mayLogIn = !JaasLogin.modules(config).isEmpty();
		if (!mayLogIn && config.getProperty(ZKClientConfig.ZK_SASL_CLIENT_CANONICALIZE_HOSTNAME) == null) {
			config.setProperty(ZKClientConfig.ZK_SASL_CLIENT_CANONICALIZE_HOSTNAME, "false");
		}
	}

	private void refreshWhileAlive(ZooKeeper handle, List<InetSocketAddress> servers) {
		List<String> hosts = servers.stream().map(InetSocketAddress::getHostString).toList();
		while (handle.getState().isAlive() && !Thread.currentThread().isInterrupted()) {
			this.addresses.refresh(hosts);
			LockSupport.parkNanos(REFRESH_INTERVAL.toNanos());
		}
	}

}
