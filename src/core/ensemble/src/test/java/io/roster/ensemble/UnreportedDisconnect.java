package io.roster.ensemble;

import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Watcher.WatcherType;
import org.apache.zookeeper.ZooKeeper;

/**
 * Cuts a connection in such a way that ZooKeeper's client reports no
 * {@code Disconnected}: the local removal of a watch is in flight at that moment.
 */
public final class UnreportedDisconnect {

	private static final String PATH = "/watched-by-the-program";

	private final ZooKeeper handle;

	private final TcpProxy proxy;

	/** Sets the watch, so the handle must be connected through the proxy. */
	public UnreportedDisconnect(ZooKeeper handle, TcpProxy proxy) throws InterruptedException, KeeperException {
		this.handle = handle;
		this.proxy = proxy;
		handle.exists(PATH, true);
	}

	/** Cuts the connection until {@link TcpProxy#mend()}. */
	public void cut() {
		this.proxy.keepRequests();
		this.handle.removeAllWatches(PATH, WatcherType.Any, true, (rc, path, context) -> {
		}, null);
		this.proxy.cut();
	}

}
