package io.roster.ensemble;

import java.io.IOException;

import org.apache.zookeeper.server.NIOServerCnxnFactory;
import org.apache.zookeeper.server.ZKDatabase;
import org.apache.zookeeper.server.ZooKeeperServer;

/**
 * A connection factory that creates the server's database before it accepts client
 * connections. ZooKeeper loads this class through its {@code serverCnxnFactory} setting.
 * <p>
 * By default, a standalone server accepts connections before it has a database. Closing
 * such a connection fails with a {@code NullPointerException}, which leaves the client
 * waiting until it times out.
 * <p>
 * This workaround cannot affect safety: the server would create the same empty database a
 * moment later, and members of an ensemble never call {@code startup}.
 */
public final class MemberConnections extends NIOServerCnxnFactory {

	/**
	 * Gives the server an empty database if it has none, and then starts up as usual.
	 */
	@Override
	public void startup(ZooKeeperServer server, boolean startServer) throws IOException, InterruptedException {
		if (server.getZKDatabase() == null) {
			// The server loads its data into this empty database.
			server.setZKDatabase(new ZKDatabase(server.getTxnLogFactory()));
		}
		super.startup(server, startServer);
	}

}
