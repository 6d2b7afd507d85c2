package io.roster.registry.ensemble.backup;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;

import io.roster.coordination.znode.Outcome;
import io.roster.coordination.znode.Reply;
import io.roster.registry.shared.BoundedCall;
import org.apache.zookeeper.KeeperException;

/** Waits for the answers of the ensemble, on the thread of a call. */
final class Answers {

	/** So many requests are sent before the first answer is taken. */
	static final int MOST_AT_ONCE = 200;

	/** The data of the requests and answers on their way. */
	static final int MOST_BYTES = 4 * 1024 * 1024;

	private static final Duration BOUND = Duration.ofSeconds(30);

	private Answers() {
	}

	/** The answer, or what the ensemble says instead. */
	static <T> T await(CompletableFuture<T> asked) throws KeeperException, InterruptedException {
		return BoundedCall.await(asked, BOUND);
	}

	/** The reply to a request, unless the connection was lost. */
	static Reply decided(CompletableFuture<Reply> asked) throws KeeperException, InterruptedException {
		return decided(await(asked));
	}

	static Reply decided(Reply reply) throws KeeperException {
		if (reply.outcome() == Outcome.LOST && reply.failure() != null) {
			throw reply.failure();
		}
		return reply;
	}

	/** The reply to a request that must have been done. */
	static Reply done(CompletableFuture<Reply> asked) throws KeeperException, InterruptedException {
		return await(asked.thenApply(Reply::required));
	}

}
