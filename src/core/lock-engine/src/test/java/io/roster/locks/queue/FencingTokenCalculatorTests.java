package io.roster.locks.queue;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;

import io.roster.locks.LockKind;
import io.roster.locks.Mode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

class FencingTokenCalculatorTests {

	private static final UUID LEASE = new UUID(0, 1);

	private static final UUID OTHER = new UUID(0, 2);

	private static final FloorHistory BEFORE = FloorHistory.NONE.with(" fencing-base-100", 10);

	private static final FloorHistory AFTER = BEFORE.with(" fencing-base-200", 50);

	@Test
	void aRaiseChangesTheTokensOfWaitersAndNotOfHolders() {
		QueueNode holder = node("a", LEASE, 20);
		QueueNode waiter = node("a", OTHER, 21);
		QueueNode duplicate = node("a", LEASE, 22);
		FencingTokenCalculator tokens = calculator(BEFORE).withHistory(AFTER, queues(holder, waiter, duplicate));
		assertThat(tokens.tokenFor(holder)).isEqualTo(token(100, 20));
		assertThat(tokens.tokenFor(waiter)).isEqualTo(token(200, 21));
		assertThat(tokens.tokenFor(node("a", LEASE, 60))).as("the next grant of the lease").isEqualTo(token(200, 60));
		assertThat(tokens.withHolders(queues(holder), Map.of("a", 70L)).tokenFor(holder)).isEqualTo(token(100, 20));
	}

	@Test
	void aLeaseThatWaitsForOneOfItsLocksRetainsNoToken() {
		QueueNode held = node("a", LEASE, 22);
		Queues queues = queues(held, node("b", OTHER, 20), node("b", LEASE, 21));
		assertThat(calculator(BEFORE).withHistory(AFTER, queues).tokenFor(held)).isEqualTo(token(200, 22));
	}

	@ParameterizedTest
	@CsvSource({ "-1, 200", "9, 200", "10, 100", "49, 100", "50, 200", "51, 200" })
	void anUnseenGrantHasTheBaseAtTheLastChangeOfItsQueueOrElseTheHighest(long changedAt, long base) {
		QueueNode holder = node("a", LEASE, 5);
		assertThat(calculator(AFTER).withHolders(queues(holder), Map.of("a", changedAt)).tokenFor(holder))
			.isEqualTo(token(base, 5));
	}

	@Test
	void anIncompleteHistoryDoesNotLowerAToken() {
		QueueNode holder = node("a", LEASE, 20);
		FencingTokenCalculator deleted = calculator(AFTER).withHistory(AFTER.without(" fencing-base-200"), queues());
		FencingTokenCalculator unread = calculator(BEFORE.with(" fencing-base-200", QueueNode.UNKNOWN_CZXID));
		for (FencingTokenCalculator tokens : List.of(deleted, unread)) {
			assertThat(tokens.withHolders(queues(holder), Map.of("a", 60L)).tokenFor(holder)).isEqualTo(token(200, 20));
		}
	}

	@ParameterizedTest
	@CsvSource({ "99, 49, false", "100, 49, true", "100, 50, false", "200, 50, true", "201, 50, true", "0, 50, true",
			"-65536, 50, false" })
	void aTokenHasAtLeastTheBaseAtTheCreationOfItsNodeOrNoBase(long base, long czxid, boolean matches) {
		assertThat(calculator(AFTER).matchesNode(token(base, czxid), czxid)).isEqualTo(matches);
	}

	/** At its origin, the clock requires 65536 as the sum of base and elections. */
	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			# seconds | base | elections | earlier base | earlier elections | raised base
			0         | 0     | 0 | 0     | 0 | 65536
			100       | 0     | 6 | 0     | 0 | 65630
			0         | 70000 | 6 | 0     | 0 | 70001
			0         | 0     | 2 | 70000 | 9 | 70008
			0         | 0     | 9 | 70000 | 2 | 70001
			""")
	void aRaiseExceedsTheClockTheHistoryAndTheCurrentBase(long seconds, long base, long elections, long earlierBase,
			long earlierElections, long expected) {
		Instant now = Instant.parse("2026-01-01T00:00:00Z").plusSeconds(seconds);
		FencingFloor raised = new FencingFloor(0, base).raised(now, elections << 32, new FencingFloor(3, earlierBase),
				earlierElections << 32);
		assertThat(raised).isEqualTo(new FencingFloor(3, expected));
	}

	@ParameterizedTest
	@CsvSource({ "0, 0, 0", "0, 7, 1", "3, 0, 1", "3, 7, 2", "32767, 0, 1" })
	void aFloorIsReadFromItsZnodes(int epoch, long base, int znodes) {
		FencingFloor floor = new FencingFloor(epoch, base);
		List<String> names = floor.paths("").stream().map((path) -> path.substring(1)).toList();
		assertThat(names).hasSize(znodes).allMatch(FencingFloor::isFloorZnode);
		FencingFloor read = FencingFloor.NONE;
		for (String name : names) {
			read = read.with(name);
		}
		assertThat(read).isEqualTo(floor);
	}

	@ParameterizedTest
	@CsvSource({ "3, 0, 0", "3, 1, 0", "3, 2, 1", "3, 9, 2", "100, 1, 0", "102, 1, 2" })
	void onlyBasesBeforeTheOldestLeaseOrBeyondTheLimitAreObsolete(int bases, long oldestLease, int obsolete) {
		FloorHistory history = FloorHistory.NONE.with(FencingFloor.EPOCHS + "/epoch-1", 0);
		List<String> names = new ArrayList<>();
		for (int base = 1; base <= bases; base++) {
			String name = " fencing-base-" + base;
			names.add(name);
			history = history.with(name, base);
		}
		assertThat(history.obsoleteBases(oldestLease)).isEqualTo(names.subList(0, obsolete));
	}

	private static long token(long base, long czxid) {
		return (base << 32) + czxid;
	}

	private static FencingTokenCalculator calculator(FloorHistory history) {
		return new FencingTokenCalculator(0).withHistory(history, queues());
	}

	private static QueueNode node(String lock, UUID lease, long czxid) {
		String name = QueueNodeName.prefix(lease, LockKind.MUTEX, Mode.EXCLUSIVE) + (1_000_000_000 + czxid);
		return QueueNode.created(lock, Objects.requireNonNull(QueueNodeName.parse(name)), czxid, 0);
	}

	private static Queues queues(QueueNode... nodes) {
		Queues queues = Queues.empty("/locks");
		for (QueueNode node : nodes) {
			LockQueue empty = LockQueue.empty(node.lock(), 1, 0).withConfig(1, new LockConfig(LockKind.MUTEX, 1), 0);
			queues = queues.with(queues.locks().getOrDefault(node.lock(), empty).with(node, 0));
		}
		return queues;
	}

}
