package io.roster.locks.spring.withlock.task;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;

import org.junit.jupiter.api.Test;

import org.springframework.scheduling.support.CronTrigger;

import static org.assertj.core.api.Assertions.assertThat;

class TimetableTests {

	@Test
	void severalCronsAreMergedAndAdvanceWithoutARun() {
		Timetable timetable = new Timetable(List.of(cron("0,20,40 * * * * *"), cron("10,30,50 * * * * *")));

		assertThat(timetable.describe(at(5))).isEqualTo(Map.of("nextDue", at(10), "periodMs", 10_000L));
		assertThat(timetable.describe(at(15)))
			.isEqualTo(Map.of("lastDue", at(10), "nextDue", at(20), "periodMs", 10_000L));
		assertThat(timetable.describe(at(125)))
			.isEqualTo(Map.of("missedDue", at(110), "lastDue", at(120), "nextDue", at(130), "periodMs", 10_000L));
		assertThat(timetable.earliest((schedule) -> schedule.startAfter(at(20)))).contains(at(30));
	}

	@Test
	void aFixedRateHasNoDueTimesDuringItsInitialDelay() {
		Timetable timetable = new Timetable(List.of(new Schedule.FixedRate(at(615), Duration.ofMinutes(1))));

		assertThat(timetable.describe(at(300))).isEqualTo(Map.of("nextDue", at(615), "periodMs", 60_000L));
		assertThat(timetable.describe(at(661)))
			.isEqualTo(Map.of("missedDue", at(600), "lastDue", at(660), "nextDue", at(675), "periodMs", 60_000L));
	}

	@Test
	void aFixedDelayHasOnlyItsDelay() {
		Timetable timetable = new Timetable(List.of(new Schedule.FixedDelay(Duration.ofMinutes(1))));

		assertThat(timetable.describe(at(300))).isEqualTo(Map.of("delayMs", 60_000L));
	}

	private static Schedule cron(String expression) {
		return new Schedule.Cron(new CronTrigger(expression), Clock.fixed(at(1), ZoneOffset.UTC));
	}

	private static Instant at(long second) {
		return Instant.ofEpochSecond(second);
	}

}
