package io.roster.registry.backup;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

import io.roster.coordination.znode.Outcome;
import io.roster.coordination.znode.Reply;
import io.roster.coordination.znode.Znodes;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;

/**
 * Sends the writes of a restore, and lists how they end. A dry run sends the same writes
 * in transactions whose last step fails. So ZooKeeper checks them, and changes nothing.
 */
final class RestoreWrites {

	private static final Op FAILING = Op.check("/", -2);

	final PathList created;

	final PathList changed;

	final PathList refused;

	/** By path, for the refused znodes that are listed. */
	final Map<String, String> reasons = new TreeMap<>();

	private final Znodes znodes;

	private final boolean isDryRun;

	RestoreWrites(Znodes znodes, boolean isDryRun, int mostPaths) {
		this.znodes = znodes;
		this.isDryRun = isDryRun;
		this.created = new PathList(mostPaths);
		this.changed = new PathList(mostPaths);
		this.refused = new PathList(mostPaths);
	}

	boolean isDryRun() {
		return this.isDryRun;
	}

	CompletableFuture<Reply> commit(List<Op> changes) {
		if (!this.isDryRun) {
			return this.znodes.commit(changes);
		}
		List<Op> all = new ArrayList<>(changes);
		all.add(FAILING);
		return this.znodes.commit(all).thenApply((reply) -> {
			KeeperException failure = reply.failure();
			boolean isLast = failure != null && reply.outcome() != Outcome.LOST && "/".equals(failure.getPath());
			return isLast ? Reply.done(List.of()) : reply;
		});
	}

	/** The same below znodes that the restore creates, which a dry run does not find. */
	CompletableFuture<Reply> commitBelowRestored(List<Op> changes) {
		return commit(changes).thenApply(
				(reply) -> (this.isDryRun && reply.outcome() == Outcome.NO_NODE) ? Reply.done(List.of()) : reply);
	}

	/** Lists a znode as done, or as refused. */
	void take(PathList done, String path, Reply reply) {
		if (reply.isDone()) {
			done.add(path);
		}
		else {
			refuse(path, reason(reply));
		}
	}

	void refuse(String path, String reason) {
		if (this.refused.add(path)) {
			this.reasons.put(path, reason);
		}
	}

	static String reason(Reply reply) {
		KeeperException failure = reply.failure();
		return switch ((failure != null) ? failure.code() : KeeperException.Code.OK) {
			case NOAUTH -> "Roster's ZooKeeper user may not write it";
			case NOTEMPTY -> "the lock is in use, and keeps its kind";
			case QUOTAEXCEEDED -> "the quota is full";
			case NONODE -> "its parent is missing";
			case NODEEXISTS, BADVERSION -> "somebody has written it meanwhile";
			default -> "ZooKeeper answers " + ((failure != null) ? failure.code() : "nothing");
		};
	}

}
