package io.roster.registry.ensemble.backup;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;

import io.roster.coordination.znode.Outcome;
import io.roster.coordination.znode.Reply;
import io.roster.registry.shared.BoundedCall;
import org.apache.zookeeper.KeeperException;

/**
 * Utility methods that block the calling thread until ZooKeeper replies.
 */
final class Answers {

	/**
	 * The maximum number of requests to send before the first reply is processed.
	 */
	static final int MOST_AT_ONCE = 200;

	/**
	 * The maximum amount of data in the requests and replies in flight, in bytes.
	 */
	static final int MOST_BYTES = 4 * 1024 * 1024;

	private static final Duration BOUND = Duration.ofSeconds(30);

	private Answers() {
	}

	/**
	 * Waits up to 30 seconds for the given request and returns its result.
	 * @throws KeeperException if the future fails with a ZooKeeper error or times out
	 */
	static <T> T await(CompletableFuture<T> asked) throws KeeperException, InterruptedException {
		return BoundedCall.await(asked, BOUND);
	}

	/**
	 * Waits for the reply to the given request. The reply may be a success or a
	 * rejection.
	 * @throws KeeperException if the connection was lost or the wait times out
	 */
	static Reply decided(CompletableFuture<Reply> asked) throws KeeperException, InterruptedException {
		return decided(await(asked));
	}

	/**
	 * Returns the given reply, or throws its failure if the connection was lost.
	 */
	static Reply decided(Reply reply) throws KeeperException {
		if (reply.outcome() == Outcome.LOST && reply.failure() != null) {
			throw reply.failure();
		}
		return reply;
	}

	/**
	 * Waits for the reply to a request that has to succeed.
	 * @throws KeeperException if the request fails or the wait times out
	 */
	static Reply done(CompletableFuture<Reply> asked) throws KeeperException, InterruptedException {
		return await(asked.thenApply(Reply::required));
	}

}
