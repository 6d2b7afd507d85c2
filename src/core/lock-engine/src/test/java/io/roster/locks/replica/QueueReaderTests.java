package io.roster.locks.replica;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

import io.roster.coordination.MemoryConnection;
import io.roster.coordination.MemoryEnsemble;
import io.roster.locks.LazyList;
import io.roster.locks.lease.LeaseProtocol;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class QueueReaderTests {

	/** The replies are taken on ZooKeeper's event thread. */
	@Test
	void theReplyForOneLockDoesNotVisitTheOtherLocks() {
		MemoryConnection connection = new MemoryConnection(new MemoryEnsemble(), false);
		Replica replica = MemoryReplica.over(connection, new MovedTime(), LeaseProtocol::next);
		replica.open();
		AtomicInteger visits = new AtomicInteger();
		List<String> locks = new LazyList<>(IntStream.range(0, 100).boxed().toList(), (number, index) -> {
			visits.incrementAndGet();
			return "lock-" + number;
		});
		CompletableFuture<Boolean> answered = new CompletableFuture<>();
		replica.reader.read(List.of(), locks, answered::complete);
		assertThat(answered).isCompletedWithValue(true);
		assertThat(visits).hasValueLessThanOrEqualTo(2 * locks.size());
	}

}
