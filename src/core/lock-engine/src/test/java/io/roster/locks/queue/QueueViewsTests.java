package io.roster.locks.queue;

import java.time.Duration;
import java.util.Objects;
import java.util.UUID;

import io.roster.locks.LockCounts;
import io.roster.locks.LockKind;
import io.roster.locks.LockList;
import io.roster.locks.LockSummary;
import io.roster.locks.Mode;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class QueueViewsTests {

	private static final long NOW = Duration.ofMinutes(1).toNanos();

	@Test
	void aLimitedListHasTheLongestWaitsThenTheMostHoldersThenTheFirstNames() {
		Queues queues = Queues.empty("/locks")
			.with(queue("a-idle", 1))
			.with(queue("b-held", 1, 0))
			.with(queue("c-held", 1, 0))
			.with(queue("d-two-holders", 2, 0, 0))
			.with(queue("e-new-wait", 1, 0, 60))
			.with(queue("f-long-wait", 1, 0, 10, 50));
		QueueViews views = new QueueViews(queues, new FencingTokenCalculator(0), NOW);

		LockList list = views.locks(null, false, 5);
		assertThat(list.locks()).extracting(LockSummary::name)
			.containsExactly("f-long-wait", "e-new-wait", "d-two-holders", "b-held", "c-held");
		assertThat(list.locks()).extracting(LockSummary::waitingMs).containsExactly(50_000L, 0L, null, null, null);
		assertThat(list.all()).isEqualTo(new LockCounts(5, 6, 3, 0));

		assertThat(views.locks("wait long", true, 5).locks()).extracting(LockSummary::name)
			.containsExactly("f-long-wait");
	}

	/** Creates a semaphore with a node for each of the given seconds. */
	private static LockQueue queue(String lock, int permits, int... arrivals) {
		LockQueue queue = LockQueue.empty(lock, 1, 0).withConfig(1, new LockConfig(LockKind.SEMAPHORE, permits), 0);
		for (int i = 0; i < arrivals.length; i++) {
			String prefix = QueueNodeName.prefix(new UUID(0, i), LockKind.SEMAPHORE, Mode.EXCLUSIVE);
			QueueNodeName name = Objects.requireNonNull(QueueNodeName.parse(prefix + "%010d".formatted(i)));
			long at = Duration.ofSeconds(arrivals[i]).toNanos();
			queue = queue.with(QueueNode.created(lock, name, i + 2, at), at);
		}
		return queue;
	}

}
