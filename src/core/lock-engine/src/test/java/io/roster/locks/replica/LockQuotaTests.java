package io.roster.locks.replica;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

import io.roster.coordination.MemoryEnsemble;
import io.roster.locks.AcquireRequest;
import io.roster.locks.AcquireResult;
import io.roster.locks.Mode;
import io.roster.locks.contract.MemoryLocks;
import io.roster.locks.contract.Results;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Lists that ZooKeeper must send in one answer stay short enough for it. */
@Tag("slow")
class LockQuotaTests extends AbstractReplicasTests {

	private static final int TOGETHER = 100;

	@Test
	@Tag("variant")
	void aReplicaConnectsAgainHoweverManyLongNamesItsClientsUse() throws Exception {
		List<AcquireResult> results = new ArrayList<>();
		for (int i = 0; i < 18; i++) {
			List<CompletableFuture<AcquireResult>> some = new ArrayList<>();
			for (int j = 0; j < TOGETHER; j++) {
				some.add(this.a.locks.acquire(AcquireRequest.exclusive("\u9501".repeat(194) + "-" + (i * TOGETHER + j),
						UUID.randomUUID(), "alice", TestReplica.LONG, Duration.ZERO)));
			}
			for (CompletableFuture<AcquireResult> each : some) {
				results.add(TestReplica.get(each));
			}
		}
		this.a.link.refuse();
		this.a.awaitUnavailable();
		this.a.link.accepting();
		this.a.awaitAvailable();
		assertThat(results).filteredOn(AcquireResult.Held.class::isInstance).hasSizeGreaterThan(1_200);
		// A create on its way counts twice. So the replies decide who is refused.
		assertThat(results).filteredOn((result) -> !(result instanceof AcquireResult.Held))
			.isNotEmpty()
			.allMatch(AcquireResult.TooManyLocks.class::isInstance);
	}

	@Test
	void aPrincipalMayUseThreeQuartersOfTheLocks() throws Exception {
		LockOptions options = TestReplica.limited(10, 4);
		try (TestReplica limited = TestReplica.start(this.ensemble, options)) {
			for (String each : List.of("one", "two", "three")) {
				Results.held(acquire(limited, each, "ann"));
			}
			assertThat(acquire(limited, "four", "ann")).isEqualTo(new AcquireResult.TooManyOwnLocks(3));
			Results.held(acquire(limited, "four", "bob"));
			assertThat(acquire(limited, "four", "ann")).isInstanceOf(AcquireResult.Refused.class);
		}
	}

	private static AcquireResult acquire(TestReplica replica, String lock, String principal) throws Exception {
		return TestReplica.get(replica.locks
			.acquire(AcquireRequest.exclusive(lock, UUID.randomUUID(), "alice", TestReplica.TTL, Duration.ZERO)
				.by(principal)));
	}

	@Test
	void queueIsLimitedToTheNodesThatFitIntoOneZooKeeperReply() throws Exception {
		try (ZooKeeperLocks locks = MemoryLocks.over(new MemoryEnsemble())) {
			AcquireResult last = null;
			int readers = 0;
			do {
				last = TestReplica.get(locks.acquire(new AcquireRequest(this.lock, UUID.randomUUID(), "alice",
						Mode.SHARED, TestReplica.LONG, Duration.ZERO, Map.of(), null)));
				readers++;
			}
			while (last instanceof AcquireResult.Held && readers < 20_000);
			assertThat(last).isInstanceOf(AcquireResult.QueueFull.class);
		}
	}

}
