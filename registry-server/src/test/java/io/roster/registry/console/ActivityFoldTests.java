package io.roster.registry.console;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;

import io.roster.registry.instances.history.HistoryEvent.Reason;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class ActivityFoldTests {

	private static final Instant START = Instant.parse("2026-11-23T03:00:00Z");

	@Test
	void repeatedEventsAreFoldedIntoOneLineWithTheirAddresses() {
		List<ActivityEvent> events = new ArrayList<>();
		for (int minute = 0; minute < 11; minute++) {
			events.add(left("127.0.0.1:9793", minute));
		}
		events.add(left("127.0.0.1:9794", 3));
		Activity line = onlyLine(events);
		assertThat(line.count()).isEqualTo(12);
		assertThat(line.since()).isEqualTo(START);
		assertThat(line.at()).isEqualTo(START.plus(Duration.ofMinutes(10)));
		assertThat(line.places()).containsEntry("127.0.0.1:9793", 11).containsEntry("127.0.0.1:9794", 1);
		assertThat(line.minutes()).hasSize(11).containsEntry(START.getEpochSecond() / 60 + 3, 2);
		Collections.shuffle(events);
		assertThat(onlyLine(events)).isEqualTo(line);
	}

	@Test
	void aDepartureThatMayBeAStopIsNotFoldedWithALoss() {
		ActivityEvent plainClient = new ActivityEvent("services", List.of("rentals"), "LEFT", "EXPIRED", "b:1",
				START.plusSeconds(1), null, null, null, true, null, null);
		assertThat(ActivityFold.fold(List.of(left("a:1", 0), plainClient))).extracting(Activity::mayBeStop)
			.containsExactly(true, false);
	}

	@Test
	void afterAPauseBeginsAnotherLine() {
		assertThat(ActivityFold.fold(List.of(left("a:1", 0), left("a:1", 10), left("a:1", 21))))
			.extracting(Activity::count)
			.containsExactly(1, 2);
	}

	@Test
	void eachNewValueIsALineAndSaysWhatWasThereBefore() {
		List<Activity> lines = ActivityFold
			.fold(List.of(written("ann", null, "1", 0), written("ann", "1", "2", 1), written("ben", "2", "3", 2)));
		assertThat(lines).extracting(Activity::principal).containsExactly("ben", "ann", "ann");
		assertThat(lines).extracting(Activity::before).containsExactly("2", "1", null);
		assertThat(lines).extracting(Activity::value).containsExactly("3", "2", "1");
	}

	@Test
	void twoOutagesAreNotOne() {
		List<ActivityEvent> events = IntStream.range(0, 4)
			.mapToObj((minute) -> ActivityEvent.of("ensemble", "0", (minute % 2 == 0) ? "QUORUM_AWAY" : "QUORUM_BACK",
					null, null, START.plus(Duration.ofMinutes(minute))))
			.toList();
		assertThat(ActivityFold.fold(events)).extracting(Activity::change)
			.containsExactly("QUORUM_BACK", "QUORUM_AWAY", "QUORUM_BACK", "QUORUM_AWAY");
	}

	@Test
	void failuresAreOneLineOnlyIfTheirReasonIsEqual() {
		List<Activity> lines = ActivityFold.fold(List.of(failed("a:1", "status 503", 0), failed("a:2", "status 503", 1),
				failed("a:3", "status 404", 2)));
		assertThat(lines).extracting(Activity::failure)
			.containsExactly(new Reason("CHECK_FAILED", "status 404"), new Reason("CHECK_FAILED", "status 503"));
		assertThat(lines).extracting(Activity::count).containsExactly(1, 2);
	}

	@Test
	void tenThousandInstancesAreAFewLinesAndTheOldestLinesAreLeftOut() {
		Activity line = onlyLine(
				IntStream.range(0, 10_000).mapToObj((number) -> left("10.0.0.1:" + number, number % 5)).toList());
		assertThat(line.placeCount()).isEqualTo(10_000);
		assertThat(line.places()).hasSize(50);
		List<Activity> lines = ActivityFold.fold(thousandServices(Duration.ofMinutes(1)));
		assertThat(lines).hasSize(500).last().extracting(Activity::subject).isEqualTo(List.of("service-500"));
	}

	@Test
	void allLinesOfTheLastHourAreKept() {
		assertThat(ActivityFold.fold(thousandServices(Duration.ofSeconds(1)))).hasSize(1_000);
	}

	private static List<ActivityEvent> thousandServices(Duration between) {
		return IntStream.range(0, 1_000)
			.mapToObj((number) -> ActivityEvent.of("services", "service-" + number, "LEFT", "CLOSED", "a:1",
					START.plus(between.multipliedBy(number))))
			.toList();
	}

	@Test
	void aDeltaListsChangedAndRemovedLines() {
		List<Activity> before = ActivityFold.fold(List.of(left("a:1", 0), written("ann", null, "1", 0)));
		List<Activity> now = ActivityFold.fold(List.of(left("a:1", 0), left("a:1", 1)));
		ActivityDelta news = ActivityDelta.between(before, now);
		assertThat(news.changed()).isEqualTo(now);
		assertThat(news.gone()).singleElement().asString().startsWith("config");
		assertThat(ActivityDelta.between(now, now).empty()).isTrue();
	}

	private static Activity onlyLine(List<ActivityEvent> events) {
		List<Activity> lines = ActivityFold.fold(events);
		assertThat(lines).hasSize(1);
		return lines.get(0);
	}

	private static ActivityEvent left(String place, int minute) {
		return ActivityEvent.of("services", "rentals", "LEFT", "EXPIRED", place,
				START.plus(Duration.ofMinutes(minute)));
	}

	private static ActivityEvent failed(String place, String detail, int minute) {
		return new ActivityEvent("services", List.of("rentals"), "UPDATED", "OUT_OF_SERVICE", place,
				START.plus(Duration.ofMinutes(minute)), null, null, new Reason("CHECK_FAILED", detail), false, null,
				null);
	}

	private static ActivityEvent written(String principal, @Nullable String before, String value, int minute) {
		return new ActivityEvent("config", List.of("bikesvc", "ride.price"), "WRITTEN", null, null,
				START.plus(Duration.ofMinutes(minute)), principal, null, null, false, before, value);
	}

}
