package io.roster.registry.ensemble.members;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import io.roster.coordination.Coordination;
import io.roster.coordination.znode.Znodes;
import org.apache.zookeeper.Op;

/**
 * Sends transactions that change no znode and trigger no watch. Each takes a zxid, even
 * if an ACL refuses it, and so brings the members closer to their next checksum.
 */
record EmptyWrites(Coordination coordination) {

	private static final Duration TIMEOUT = Duration.ofSeconds(10);

	/** Blocks until ZooKeeper has answered, or for ten seconds. */
	void send(int count) {
		if (this.coordination.sessionId().isEmpty()) {
			return;
		}
		Znodes znodes = Znodes.of(this.coordination);
		CompletableFuture<?>[] replies = new CompletableFuture<?>[count];
		for (int i = 0; i < count; i++) {
			replies[i] = znodes.commit(List.of(Op.check("/", Znodes.ANY_VERSION)));
		}
		CompletableFuture.allOf(replies).completeOnTimeout(null, TIMEOUT.toMillis(), TimeUnit.MILLISECONDS).join();
	}

}
