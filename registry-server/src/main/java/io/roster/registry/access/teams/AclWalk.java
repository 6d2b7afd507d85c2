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
 * Traverses a subtree and reads the ACL of each znode.
 * <p>
 * The children of a znode are listed only after the znode has been visited. A visitor
 * that revokes a writer's access therefore misses none of the znodes that the writer has
 * created.
 *
 * @param znodes the ZooKeeper session to read with
 */
record AclWalk(Znodes znodes) {

	/**
	 * The maximum number of requests that are sent before waiting for a reply.
	 */
	private static final int BATCH_SIZE = 200;

	/**
	 * Passes the root and all its descendants to the visitor, parents first, skipping
	 * znodes that no longer exist. Blocks, and runs the visitor on the calling thread.
	 */
	void visit(String root, Visitor visitor) throws KeeperException, InterruptedException {
		List<String> paths = new ArrayList<>(List.of(root));
		int done = 0;
		while (done < paths.size()) {
			List<String> batch = List.copyOf(paths.subList(done, Math.min(paths.size(), done + BATCH_SIZE)));
			for (Map.Entry<String, List<ACL>> znode : readAcls(batch).entrySet()) {
				visitor.visit(znode.getKey(), znode.getValue());
			}
			List<CompletableFuture<Reply>> listings = batch.stream().map(this.znodes::list).toList();
			for (CompletableFuture<Reply> listing : listings) {
				TeamStore.awaitReply(listing).nodes().forEach((child) -> paths.add(child.path()));
			}
			done += batch.size();
		}
	}

	/**
	 * Returns the ACLs of the given znodes by path, omitting znodes that do not exist.
	 * Blocks until all have been read.
	 */
	Map<String, List<ACL>> readAcls(List<String> paths) throws KeeperException, InterruptedException {
		Map<String, List<ACL>> acls = new ConcurrentHashMap<>();
		List<CompletableFuture<Reply>> reads = new ArrayList<>();
		for (String path : paths) {
			reads.add(this.znodes.readAcl(path, (acl) -> acls.put(path, acl)));
		}
		for (CompletableFuture<Reply> read : reads) {
			TeamStore.awaitReply(read);
		}
		return acls;
	}

	interface Visitor {

		void visit(String path, List<ACL> acl) throws KeeperException, InterruptedException;

	}

}
