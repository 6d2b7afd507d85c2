package io.roster.ensemble;

import java.io.IOException;

import org.apache.zookeeper.server.NIOServerCnxnFactory;
import org.apache.zookeeper.server.ZKDatabase;
import org.apache.zookeeper.server.ZooKeeperServer;

/**
 * Accepts the connections of clients. ZooKeeper finds this class by its setting
 * {@code serverCnxnFactory}.
 * <p>
 * By itself, a standalone server accepts connections before it has a database. Closing
 * such a connection fails with a {@code NullPointerException}, and the client waits for
 * its timeout.
 * <p>
 * This cannot affect safety: the server would create the same empty database a moment
 * later, and members of an ensemble never call this method.
 */
public final class MemberConnections extends NIOServerCnxnFactory {

	@Override
	public void startup(ZooKeeperServer server, boolean startServer) throws IOException, InterruptedException {
		if (server.getZKDatabase() == null) {
			// The server loads the data into it.
			server.setZKDatabase(new ZKDatabase(server.getTxnLogFactory()));
		}
		super.startup(server, startServer);
	}

}
