package io.roster.registry.backup;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;

import io.roster.coordination.Node;
import io.roster.coordination.znode.Outcome;
import io.roster.coordination.znode.Reply;
import io.roster.coordination.znode.Znodes;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.jspecify.annotations.Nullable;

/**
 * Reads all znodes of an ensemble that stay, with many requests on their way. Each znode
 * is as it was at some moment in between.
 */
final class EnsembleReader {

	/** What ZooKeeper shows for a password to those who may not change the ACL. */
	private static final String MASKED = ":x";

	private final Znodes znodes;

	private final SnapshotWriter target;

	private final Deque<String> unread = new ArrayDeque<>(List.of("/"));

	/** The size of a large znode among the last ones. */
	private int largest = 1024 * 1024;

	private int hidden;

	EnsembleReader(Znodes znodes, SnapshotWriter target) {
		this.znodes = znodes;
		this.target = target;
	}

	/**
	 * Reads. Blocks until all is read.
	 * @return how many znodes this process may not read. They are left out, with all
	 * below them
	 */
	int readAll() throws KeeperException, IOException, TimeoutException, InterruptedException {
		Answers.await(this.znodes.sync());
		while (!this.unread.isEmpty()) {
			List<CompletableFuture<Found>> asked = new ArrayList<>();
			for (int left = Answers.together(this.largest); left > 0 && !this.unread.isEmpty(); left--) {
				// The last first, so that few names wait.
				asked.add(read(this.unread.removeLast()));
			}
			this.largest /= 2;
			// One wait for all of them.
			Answers.await(asked.get(asked.size() - 1));
			for (CompletableFuture<Found> found : asked) {
				take(Answers.await(found));
			}
		}
		return this.hidden;
	}

	private CompletableFuture<Found> read(String path) {
		CompletableFuture<Reply> data = this.znodes.read(path);
		List<ACL> acl = new ArrayList<>();
		return this.znodes.readAcl(path, acl::addAll).thenCompose((reply) -> {
			Reply read = reply.isDone() ? data.join() : reply;
			if (!read.isDone() || acl.stream().map(ACL::getId).anyMatch(EnsembleReader::isMasked)) {
				return CompletableFuture.completedFuture(new Found(read, null, List.of()));
			}
			return (Objects.requireNonNull(read.node().stat()).getNumChildren() == 0)
					? CompletableFuture.completedFuture(Found.of(read, acl, List.of())) : readParent(path, acl);
		});
	}

	/**
	 * Reads the znode again after its list. Its stat must count all listed znodes, or
	 * ZooKeeper would give their sequence numbers again after a restore.
	 */
	private CompletableFuture<Found> readParent(String path, List<ACL> acl) {
		return this.znodes.list(path)
			.thenCombine(this.znodes.read(path), (below, read) -> (below.isDone() && read.isDone())
					? Found.of(read, acl, below.nodes()) : new Found(below.isDone() ? read : below, null, List.of()));
	}

	private static boolean isMasked(Id user) {
		return user.getScheme().equals("digest") && user.getId().endsWith(MASKED);
	}

	private void take(Found found) throws IOException, KeeperException {
		KeeperException failure = found.reply().failure();
		if (found.reply().outcome() == Outcome.LOST && failure != null) {
			throw failure;
		}
		if (found.reply().outcome() == Outcome.NO_NODE) {
			return;
		}
		StoredZnode znode = found.znode();
		if (znode == null) {
			this.hidden++;
		}
		else if (znode.stays()) {
			this.target.write(znode);
			this.largest = Math.max(this.largest, znode.size());
			found.below().forEach((node) -> this.unread.add(node.path()));
		}
	}

	/**
	 * A znode as it was found.
	 *
	 * @param reply the last reply about it
	 * @param znode the znode, {@code null} if this process may not read all of it
	 * @param below what is directly below it
	 */
	private record Found(Reply reply, @Nullable StoredZnode znode, List<Node> below) {

		static Found of(Reply read, List<ACL> acl, List<Node> below) {
			Node node = read.node();
			return new Found(read, StoredZnode.of(node.path(), node.data(), acl, Objects.requireNonNull(node.stat())),
					below);
		}

	}

}
