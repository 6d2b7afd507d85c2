package io.roster.registry.instances.replicas;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;

import io.roster.coordination.Coordination;
import org.apache.zookeeper.CreateMode;

/** A replica that takes part in the division of the work, with a session of its own. */
public final class JoinedReplica implements AutoCloseable {

	public final Coordination coordination;

	public final ReplicaMembership replicas;

	public JoinedReplica(String connectString) {
		this.coordination = Coordination.connect(connectString, Duration.ofSeconds(10));
		this.replicas = new ReplicaMembership(this.coordination);
	}

	/** Joins with the session of a replica that the caller closes. */
	public static ReplicaMembership join(Coordination coordination) {
		return new ReplicaMembership(coordination);
	}

	/** Joins as replicas up to 0.1.0-preview.8 do, and returns the path of the znode. */
	public static String joinAsOlderReplica(Coordination coordination) throws Exception {
		return coordination.client()
			.create()
			.creatingParentsIfNeeded()
			.withMode(CreateMode.EPHEMERAL)
			.forPath(ReplicaMembership.ROOT + "/" + UUID.randomUUID(), new byte[0]);
	}

	/** Returns the path of the znode to which an older replica assigns a task. */
	public static String assigneeByOlderRule(List<String> znodeNames, String task) {
		Comparator<String> byHash = Comparator.comparingInt((name) -> {
			int mixed = name.hashCode() ^ task.hashCode();
			mixed = (mixed ^ (mixed >>> 16)) * 0x7feb352d;
			mixed = (mixed ^ (mixed >>> 15)) * 0x846ca68b;
			return mixed ^ (mixed >>> 16);
		});
		return ReplicaMembership.ROOT + "/" + znodeNames.stream().max(byHash).orElseThrow();
	}

	public List<String> znodeNames() throws Exception {
		return this.coordination.client().getChildren().forPath(ReplicaMembership.ROOT);
	}

	@Override
	public void close() {
		this.replicas.close();
		this.coordination.close();
	}

}
