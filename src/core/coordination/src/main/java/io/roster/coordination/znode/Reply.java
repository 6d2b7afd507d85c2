package io.roster.coordination.znode;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

import io.roster.coordination.Node;
import org.apache.zookeeper.KeeperException;
import org.jspecify.annotations.Nullable;

/**
 * What the ensemble has answered to a request.
 *
 * @param outcome how the request has ended
 * @param nodes what was created, written, read or listed, in the order of the request;
 * empty if it was not done. A znode has its stat where ZooKeeper's answer has one
 * @param failure why it was not done, with the path of the znode that is the reason;
 * {@code null} if it was done
 */
public record Reply(Outcome outcome, List<Node> nodes, @Nullable KeeperException failure) {

	/**
	 * A request that was done.
	 * @param nodes what it has created, written, read or listed
	 * @return the reply
	 */
	public static Reply done(List<Node> nodes) {
		return new Reply(Outcome.DONE, nodes, null);
	}

	/**
	 * A request that was not done, or nobody knows.
	 * @param failure why
	 * @return the reply
	 */
	public static Reply failed(KeeperException failure) {
		return new Reply(Outcome.of(failure.code()), List.of(), failure);
	}

	/**
	 * Whether the request was done.
	 * @return whether it was
	 */
	public boolean isDone() {
		return this.failure == null;
	}

	/**
	 * Whether ZooKeeper has refused the request because of a quota.
	 * @return whether it has
	 */
	public boolean isOverQuota() {
		return this.failure instanceof KeeperException.QuotaExceededException;
	}

	/**
	 * The first of the znodes.
	 * @return the znode
	 * @throws CompletionException with the {@link KeeperException} if nothing was done
	 */
	public Node node() {
		return required().nodes.get(0);
	}

	/**
	 * Requires that the request was done.
	 * @return this reply
	 * @throws CompletionException with the {@link KeeperException} if it was not
	 */
	public Reply required() {
		if (this.failure != null) {
			throw new CompletionException(this.failure);
		}
		return this;
	}

	/**
	 * Requires that the ensemble has done the request, or has not done it because of what
	 * stands there: a znode is missing, is there already, or has another version.
	 * @return this reply
	 * @throws CompletionException with the {@link KeeperException} if it is lost or
	 * refused
	 */
	public Reply decided() {
		return (this.outcome == Outcome.LOST || this.outcome == Outcome.REFUSED) ? required() : this;
	}

	/**
	 * Names the root cause: nothing can be made below what the ensemble has refused to
	 * make.
	 * @param before the replies to earlier requests, which have come
	 * @return this reply, or the refusal that has led to it
	 */
	public Reply becauseOf(List<CompletableFuture<Reply>> before) {
		return (this.outcome != Outcome.NO_NODE) ? this
				: before.stream()
					.map((reply) -> reply.getNow(this))
					.filter((reply) -> reply.outcome == Outcome.REFUSED)
					.findFirst()
					.orElse(this);
	}

}
