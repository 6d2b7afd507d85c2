package io.roster.registry.instances.replicas;

import java.util.UUID;

import io.roster.coordination.Coordination;
import io.roster.ensemble.Clients;
import org.apache.zookeeper.CreateMode;

/** A replica that takes part in the division of the work, with a session of its own. */
public final class JoinedReplica implements AutoCloseable {

	public final Coordination coordination;

	public final ReplicaMembership replicas;

	public JoinedReplica(String connectString) {
		this.coordination = Coordination.connect(connectString, Clients.SESSION);
		this.replicas = new ReplicaMembership(this.coordination);
	}

	/** Joins with the session of a replica that the caller closes. */
	public static ReplicaMembership join(Coordination coordination) {
		return new ReplicaMembership(coordination);
	}

	/** Adds the znode of a replica whose data cannot be read. */
	public static void joinWithUnreadableData(Coordination coordination) throws Exception {
		coordination.client()
			.create()
			.creatingParentsIfNeeded()
			.withMode(CreateMode.EPHEMERAL)
			.forPath(ReplicaMembership.ROOT + "/" + UUID.randomUUID(), new byte[0]);
	}

	@Override
	public void close() {
		this.replicas.close();
		this.coordination.close();
	}

}
