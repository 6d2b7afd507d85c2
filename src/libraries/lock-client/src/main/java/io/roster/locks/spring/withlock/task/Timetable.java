package io.roster.locks.spring.withlock.task;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

/** The merged schedules of one method. */
record Timetable(List<Schedule> schedules) {

	String text() {
		return this.schedules.stream().map(Schedule::text).distinct().sorted().collect(Collectors.joining(", "));
	}

	/** Returns the earliest of the times that the schedules have. */
	Optional<Instant> earliest(Function<Schedule, @Nullable Instant> time) {
		return this.schedules.stream()
			.flatMap((schedule) -> Stream.ofNullable(time.apply(schedule)))
			.min(Comparator.naturalOrder());
	}

	/** Returns the fields about time that an instance reports for the task. */
	Map<String, Object> describe(Instant now) {
		NavigableSet<Instant> passed = new TreeSet<>();
		this.schedules.forEach((schedule) -> passed.addAll(schedule.passedDueTimes(now)));
		Instant last = passed.pollLast();
		Instant missed = passed.pollLast();
		Instant next = dueAfter(now);
		Map<String, Object> fields = new HashMap<>();
		Optional.ofNullable(missed).ifPresent((due) -> fields.put("missedDue", due));
		Optional.ofNullable(last).ifPresent((due) -> fields.put("lastDue", due));
		// As in a run record, this is when the task fires, not when its period begins.
		earliest((schedule) -> schedule.startAfter(now)).ifPresent((start) -> fields.put("nextDue", start));
		List<Instant> times = Stream.of(missed, last, next, (next != null) ? dueAfter(next) : null)
			.<Instant>flatMap(Stream::ofNullable)
			.toList();
		if (times.size() > 1) {
			fields.put("periodMs", toMillis(Duration.between(times.get(0), times.get(1))));
		}
		else {
			shortestDelay().ifPresent((delay) -> fields.put("delayMs", toMillis(delay)));
		}
		return fields;
	}

	private @Nullable Instant dueAfter(Instant time) {
		return earliest((schedule) -> schedule.dueAfter(time)).orElse(null);
	}

	private Optional<Duration> shortestDelay() {
		return this.schedules.stream()
			.filter(Schedule.FixedDelay.class::isInstance)
			.map((schedule) -> ((Schedule.FixedDelay) schedule).delay())
			.min(Comparator.naturalOrder());
	}

	/** The lock service accepts only positive durations. */
	static long toMillis(Duration duration) {
		return Math.max(1, duration.toMillis());
	}

}
