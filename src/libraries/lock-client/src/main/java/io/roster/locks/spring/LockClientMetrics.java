package io.roster.locks.spring;

import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.ToDoubleFunction;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.roster.locks.client.LockClient;
import io.roster.locks.client.LostLock;
import io.roster.locks.spring.withlock.task.LockedTasks;
import io.roster.locks.spring.withlock.task.SkippedOccurrences;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.context.event.EventListener;

/**
 * A {@link MeterBinder} for the lock client. Exposes the number of held locks, whether
 * the lock service is reachable, and counters of lost locks and skipped task occurrences,
 * both tagged by reason.
 */
final class LockClientMetrics implements MeterBinder {

	private final ObjectProvider<LockClient> client;

	private final Map<LostLock.Reason, AtomicLong> losses = new EnumMap<>(LostLock.Reason.class);

	private final ObjectProvider<LockedTasks> tasks;

	LockClientMetrics(ObjectProvider<LockClient> client, ObjectProvider<LockedTasks> tasks) {
		this.tasks = tasks;
		this.client = client;
		for (LostLock.Reason reason : LostLock.Reason.values()) {
			this.losses.put(reason, new AtomicLong());
		}
	}

	/**
	 * Counts a lost lock under the reason for its loss.
	 */
	@EventListener
	void onLost(LostLock lost) {
		Objects.requireNonNull(this.losses.get(lost.reason())).incrementAndGet();
	}

	@Override
	public void bindTo(MeterRegistry registry) {
		this.client.ifAvailable((lockClient) -> bindClientGauges(lockClient, registry));
		this.losses.forEach((reason, count) -> bindLossCounter(reason, count, registry));
		this.tasks.ifAvailable((lockedTasks) -> bindSkipped(lockedTasks.skipped(), registry));
	}

	private static void bindClientGauges(LockClient client, MeterRegistry registry) {
		Gauge.builder("roster.locks.client.held", client, (source) -> source.heldLocks().size())
			.description("Locks that this process holds")
			.register(registry);
		ToDoubleFunction<LockClient> reachableFlag = (source) -> source.isReachable() ? 1 : 0;
		Gauge.builder("roster.locks.client.reachable", client, reachableFlag)
			.description("1 if the lock service answered the last call, otherwise 0")
			.register(registry);
	}

	private static void bindLossCounter(LostLock.Reason reason, AtomicLong count, MeterRegistry registry) {
		FunctionCounter.builder("roster.locks.client.lost", count, AtomicLong::doubleValue)
			.description("Held locks that this process lost")
			.tag("reason", reason.name())
			.register(registry);
	}

	private static void bindSkipped(SkippedOccurrences skipped, MeterRegistry registry) {
		for (SkippedOccurrences.Reason reason : SkippedOccurrences.Reason.values()) {
			FunctionCounter.builder("roster.locks.client.skipped", skipped, (counts) -> (double) counts.count(reason))
				.description("Occurrences of tasks that this process claimed and did not run")
				.tag("reason", reason.name())
				.register(registry);
		}
	}

}
