package io.roster.registry.ensemble.backup;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;

import io.roster.coordination.Node;
import io.roster.coordination.znode.Reply;
import io.roster.coordination.znode.RequestOutcome;
import io.roster.coordination.znode.SeparateSession;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.data.Stat;

/**
 * How a znode of a backup differs from the ensemble.
 *
 * @param saved the znode of the backup
 * @param current the reply for the znode in the ensemble, with its stat and without data
 * @param hasSameData whether the znode exists with the data of the backup
 */
record ZnodeComparison(StoredZnode saved, Reply current, boolean hasSameData) {

	/**
	 * The size that a znode is assumed to have grown by. Its current size would cost a
	 * request, so this is the most that ZooKeeper accepts by default.
	 */
	private static final int GROWTH_BYTES = 1 << 20;

	private static final int MAX_BATCH_BYTES = Backups.MAX_REPLY_BYTES / 4 * 3;

	/** Reads the current znodes in batches, and blocks until all are compared. */
	static List<ZnodeComparison> of(SeparateSession session, List<StoredZnode> znodes)
			throws KeeperException, InterruptedException {
		List<ZnodeComparison> comparisons = new ArrayList<>();
		while (comparisons.size() < znodes.size()) {
			List<StoredZnode> batch = firstBatch(znodes.subList(comparisons.size(), znodes.size()));
			List<String> paths = batch.stream().map(StoredZnode::path).toList();
			List<Reply> replies = BlockingReplies.await(session.znodes().readAll(paths));
			for (int i = 0; i < batch.size(); i++) {
				comparisons.add(compare(session, batch.get(i), BlockingReplies.requireReply(replies.get(i))));
			}
		}
		return comparisons;
	}

	private static List<StoredZnode> firstBatch(List<StoredZnode> znodes) {
		long bytes = 0;
		for (int i = 0; i < znodes.size(); i++) {
			bytes += znodes.get(i).size() + GROWTH_BYTES;
			if (i > 0 && bytes > MAX_BATCH_BYTES) {
				return znodes.subList(0, i);
			}
		}
		return znodes;
	}

	private static ZnodeComparison compare(SeparateSession session, StoredZnode saved, Reply read)
			throws KeeperException, InterruptedException {
		Reply reply = read;
		if (read.outcome() == RequestOutcome.REFUSED) {
			// Older versions of ZooKeeper show the stat of an unreadable znode.
			reply = BlockingReplies.requireReply(session.stat(saved.path()));
		}
		if (!reply.isDone()) {
			return new ZnodeComparison(saved, reply, false);
		}
		Node node = reply.node();
		Stat stat = Objects.requireNonNull(node.stat());
		boolean isSame = (saved.size() == 0) ? stat.getDataLength() == 0 : Arrays.equals(node.data(), saved.data());
		return new ZnodeComparison(saved, Reply.done(List.of(new Node(node.path(), node.czxid(), stat, null))), isSame);
	}

	boolean isMissing() {
		return this.current.outcome() == RequestOutcome.NO_NODE;
	}

	int version() {
		return Objects.requireNonNull(this.current.node().stat()).getVersion();
	}

}
