package io.roster.locks.queue;

import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.IntStream;

import io.roster.locks.LockKind;
import io.roster.locks.Mode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

class LockQueueTests {

	/** Each letter is a node: a reader, or one that is exclusive. */
	@ParameterizedTest
	@CsvSource({ "'', MUTEX, 1", "X, MUTEX, 1", "XX, MUTEX, 1", "'', READ_WRITE, 1", "R, READ_WRITE, 1",
			"RR, READ_WRITE, 1", "RX, READ_WRITE, 1", "X, READ_WRITE, 1", "XR, READ_WRITE, 1", "'', SEMAPHORE, 2",
			"X, SEMAPHORE, 2", "XX, SEMAPHORE, 2", "XXX, SEMAPHORE, 2" })
	void aQueueIsFreeIfANewNodeWouldHoldTheLock(String nodes, LockKind kind, int permits) {
		LockQueue queue = LockQueue.empty("a", 1, 0).withConfig(1, new LockConfig(kind, permits), 0);
		for (int i = 0; i < nodes.length(); i++) {
			queue = queue.with(node(i, kind, (nodes.charAt(i) == 'R') ? Mode.SHARED : Mode.EXCLUSIVE), 0);
		}
		for (Mode mode : (kind == LockKind.READ_WRITE) ? List.of(Mode.values()) : List.of(Mode.EXCLUSIVE)) {
			QueueNode next = node(nodes.length(), kind, mode);
			assertThat(queue.isFree(mode)).as("%s", mode).isEqualTo(queue.with(next, 0).holds(next.name()));
		}
	}

	@ParameterizedTest
	@ValueSource(ints = { 0, 1, 2, 3, 4, 5 })
	void theHoldersFollowEachChangeOfThePermits(int length) {
		List<QueueNode> nodes = IntStream.range(0, length)
			.mapToObj((number) -> node(number, LockKind.SEMAPHORE, Mode.EXCLUSIVE))
			.toList();
		for (int before = 1; before <= 4; before++) {
			LockQueue queue = LockQueue.empty("a", 1, 0).withConfig(1, new LockConfig(LockKind.SEMAPHORE, before), 0);
			for (QueueNode node : nodes) {
				queue = queue.with(node, 0);
			}
			for (int after = 1; after <= 4; after++) {
				LockQueue changed = queue.withConfig(1, new LockConfig(LockKind.SEMAPHORE, after), 0);
				assertThat(changed.holderNodes()).as("from %d to %d permits", before, after)
					.extracting(QueueNode::name)
					.isEqualTo(nodes.stream().limit(after).map(QueueNode::name).toList());
			}
		}
	}

	private static QueueNode node(int number, LockKind kind, Mode mode) {
		String name = QueueNodeName.prefix(new UUID(0, number), kind, mode) + "%010d".formatted(number);
		return QueueNode.created("a", Objects.requireNonNull(QueueNodeName.parse(name)), number + 2, 0);
	}

}
