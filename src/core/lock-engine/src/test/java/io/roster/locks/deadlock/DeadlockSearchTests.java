package io.roster.locks.deadlock;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;

import io.roster.locks.LockKind;
import io.roster.locks.Mode;
import io.roster.locks.queue.LockConfig;
import io.roster.locks.queue.LockQueue;
import io.roster.locks.queue.QueueNodeName;
import io.roster.locks.queue.QueueNode;
import io.roster.locks.queue.Queues;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class DeadlockSearchTests {

	/** An ACL hides the node for as long as its client holds the lock. */
	@Test
	void scanSkipsUnreadableNodes() {
		QueueNode hidden = node(0, QueueNode.UNKNOWN_CZXID);
		QueueNode waiter = node(1, 7);
		LockQueue queue = LockQueue.empty("a", 1, 0).withConfig(1, LockConfig.NONE, 0).with(hidden, 0).with(waiter, 0);
		Queues queues = Queues.empty("/locks").with(queue);
		List<QueueNode> read = new ArrayList<>();
		DeadlockSearch search = new DeadlockSearch(() -> queues, (nodes, locks, then) -> {
			read.addAll(nodes);
			then.accept(true);
		}, Duration.ofSeconds(1)::toNanos);
		search.scan();
		assertThat(read).containsExactly(waiter);
	}

	private static QueueNode node(int number, long czxid) {
		String name = QueueNodeName.prefix(new UUID(0, number), LockKind.MUTEX, Mode.EXCLUSIVE)
				+ "%010d".formatted(number);
		return QueueNode.created("a", Objects.requireNonNull(QueueNodeName.parse(name)), czxid, 0);
	}

}
