package io.roster.registry.access.teams;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

import io.roster.coordination.znode.Reply;
import io.roster.coordination.znode.Znodes;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.data.ACL;

/**
 * Reads the ACLs of a subtree. A znode is listed after its visit, so a visitor that
 * closes znodes to a writer misses none of the writer's znodes.
 *
 * @param znodes the session
 */
record AclWalk(Znodes znodes) {

	/** Requests that are sent before the first of them is answered. */
	private static final int AT_ONCE = 200;

	/** Blocks. The visitor runs on the calling thread. */
	void visit(String root, Visitor visitor) throws KeeperException, InterruptedException {
		List<String> paths = new ArrayList<>(List.of(root));
		int done = 0;
		while (done < paths.size()) {
			List<String> batch = List.copyOf(paths.subList(done, Math.min(paths.size(), done + AT_ONCE)));
			for (Map.Entry<String, List<ACL>> znode : acls(batch).entrySet()) {
				visitor.visit(znode.getKey(), znode.getValue());
			}
			for (CompletableFuture<Reply> list : batch.stream().map(this.znodes::list).toList()) {
				TeamStore.decided(list).nodes().forEach((child) -> paths.add(child.path()));
			}
			done += batch.size();
		}
	}

	/** The ACLs of those of the znodes that exist. Blocks. */
	Map<String, List<ACL>> acls(List<String> paths) throws KeeperException, InterruptedException {
		Map<String, List<ACL>> acls = new ConcurrentHashMap<>();
		List<CompletableFuture<Reply>> reads = paths.stream()
			.map((path) -> this.znodes.readAcl(path, (acl) -> acls.put(path, acl)))
			.toList();
		for (CompletableFuture<Reply> read : reads) {
			TeamStore.decided(read);
		}
		return acls;
	}

	interface Visitor {

		void visit(String path, List<ACL> acl) throws KeeperException, InterruptedException;

	}

}
