package io.roster.registry.instances.history;

import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.Set;

import io.roster.registry.instances.history.HistoryEvent.Cause;
import io.roster.registry.instances.history.HistoryEvent.Change;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

class EventLogTests {

	private static final int CAPACITY = 30;

	private static final Set<String> WANTED = Set.of("host1", "host2");

	@ParameterizedTest
	@ValueSource(longs = { 1, 2, 3 })
	void theEventsOfAnAddressAndTheChangeCountFollowTheWholeLog(long seed) {
		Random random = new Random(seed);
		EventLog log = new EventLog(CAPACITY);
		for (int step = 0; step < 500; step++) {
			List<HistoryEvent> before = log.findRecent(CAPACITY);
			long changesBefore = log.changeCount();
			switch (random.nextInt(50)) {
				case 0 -> log.clear();
				case 1, 2 -> log.evictBefore(Instant.ofEpochSecond(step - random.nextInt(20)));
				case 3, 4, 5, 6, 7 -> log.addStored(event(random, step));
				default -> log.add(event(random, step));
			}
			List<HistoryEvent> all = log.findRecent(CAPACITY);
			int limit = 1 + random.nextInt(CAPACITY);
			assertThat(log.findRecent(limit, WANTED::contains)).isEqualTo(all.stream()
				.filter((event) -> event.address() != null && WANTED.contains(event.address()))
				.limit(limit)
				.toList());
			if (!all.equals(before)) {
				assertThat(log.changeCount()).isGreaterThan(changesBefore);
			}
		}
	}

	/** Events of the same instance replace each other, also with another address. */
	private static EventRecord event(Random random, int step) {
		int instance = random.nextInt(60);
		int host = random.nextInt(5);
		return new EventRecord(step + random.nextInt(5), Instant.ofEpochSecond(step), "/servers/a" + instance, instance,
				"a", Change.LEFT, Cause.CLOSED, null, (host > 0) ? "host" + host : null, 80, null, null);
	}

}
