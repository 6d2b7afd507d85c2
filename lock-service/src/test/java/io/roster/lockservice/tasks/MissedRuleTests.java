package io.roster.lockservice.tasks;

import java.time.Duration;
import java.time.Instant;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import io.roster.lockservice.tasks.Task.Missed.Cause;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * When a task counts as missed. Times are seconds after the first report of its schedule.
 */
class MissedRuleTests {

	private static final Instant BEGAN = Instant.parse("2026-01-01T00:00:00Z");

	/**
	 * A run is {@code RESULT[/REASON] start [end]}. A pause is {@code on}, or the time of
	 * its end.
	 */
	@ParameterizedTest(name = "{0}")
	@CsvSource(delimiter = '|',
			textBlock = """
					# situation                    | now    | period | missedDue | maxHold | pause | cause       | runs
					a skipped night                | 86571  | 86400  | 100       |         |       | SKIPPED     | SUCCEEDED 100 110, SKIPPED/BUSY 86500
					within the extra minute        | 86569  | 86400  | 100       |         |       |             | SUCCEEDED 100 110, SKIPPED/BUSY 86500
					a long nightly run             | 120000 | 86400  | 100       |         |       |             | SUCCEEDED 100 110, RUNNING 86500
					a late start                   | 120000 | 86400  | 100       |         |       |             | SUCCEEDED 100 110
					a night that never started     | 172901 | 86400  | 86500     |         |       | NOT_STARTED | SUCCEEDED 100 110
					no run at all                  | 125    | 10     | 110       |         |       | NOT_STARTED |
					a hang on the only thread      | 200    | 10     | 190       |         |       | HANGING     | SUCCEEDED 10 11, RUNNING 20
					a hang with skips behind it    | 200    | 10     | 190       |         |       | HANGING     | RUNNING 20, SKIPPED/BUSY 190
					a new run after skips          | 201    | 10     | 190       |         |       | SKIPPED     | SKIPPED/BUSY 190, RUNNING 200
					within maxHold                 | 200    | 10     | 190       | 300     |       |             | RUNNING 20, SKIPPED/BUSY 190
					beyond maxHold                 | 200    | 10     | 190       | 100     |       | HANGING     | RUNNING 20, SKIPPED/BUSY 190
					due during a long success      | 9000   | 300    | 400       |         |       |             | SUCCEEDED 100 800
					skipped during a long success  | 9000   | 300    | 400       |         |       |             | SUCCEEDED 100 800, SKIPPED/BUSY 400
					keepAtLeast                    | 200    | 10     | 190       |         |       |             | SUCCEEDED 10 11, SKIPPED/KEPT 190
					an outage within keepAtLeast   | 200    | 10     | 190       |         |       |             | SUCCEEDED 10 11, SKIPPED/LATE 100, SKIPPED/KEPT 190
					a skip after keepAtLeast       | 200    | 10     | 190       |         |       | SKIPPED     | SUCCEEDED 10 11, SKIPPED/KEPT 100, SKIPPED/BUSY 190
					paused                         | 200    | 10     | 190       |         | on    |             | SKIPPED/BUSY 100
					just resumed                   | 200    | 10     | 190       |         | 150   |             | SKIPPED/BUSY 190
					a resumed nightly task         | 180000 | 86400  | 86500     |         | 90000 |             | SKIPPED/BUSY 100, SKIPPED/PAUSED 86500
					long after a resume            | 300    | 10     | 290       |         | 150   | NOT_STARTED | SKIPPED/PAUSED 140
					a deployment knows no due time | 900000 | 86400  |           |         |       |             | SUCCEEDED 100 110
					a changed cron                 | 65     | 10     | 50        |         |       |             | SUCCEEDED -90000 -89999
					a skip under the old cron      | 9000   | 3600   |           |         |       |             | SKIPPED/LATE -100
					a fixed rate, late in a period | 7300   | 3600   | 3600      |         |       |             | SUCCEEDED 1 2, RUNNING 7100
					only failures                  | 200    | 10     | 190       |         |       |             | FAILED 180 181, FAILED 190 191
					skips behind a failed run      | 200    | 10     | 190       |         |       |             | FAILED 20 199, SKIPPED/BUSY 190
					no start after a stop          | 200    | 10     | 190       |         |       | NOT_STARTED | LOST/REVOKED 20 50
					""")
	void withDueTimes(String situation, long now, long period, @Nullable Long missedDue, @Nullable Long maxHold,
			@Nullable String pause, @Nullable Cause cause, @Nullable String runs) {
		TaskReport report = new TaskReport("task", "task", null, "cron", (missedDue != null) ? at(missedDue) : null,
				null, seconds(period), null, seconds(maxHold));
		Task.Missed missed = new MissedRule(report, history(runs), BEGAN, pause(pause)).judge(at(now));
		assertThat((missed != null) ? missed.cause() : null).as(situation).isEqualTo(cause);
	}

	@ParameterizedTest
	@CsvSource({ "659,,RUNNING 0,false", "661,,RUNNING 0,true", "661,700,RUNNING 0,false",
			"9000,,SKIPPED/BUSY 100,false" })
	void aFixedDelayHangsAfterItsDelayPlusTenMinutes(long now, @Nullable Long maxHold, String runs, boolean hangs) {
		TaskReport report = new TaskReport("task", "task", null, "delay", null, null, null, seconds(60L),
				seconds(maxHold));
		assertThat(new MissedRule(report, history(runs), BEGAN, null).judge(at(now)))
			.isEqualTo(hangs ? new Task.Missed(BEGAN, Cause.HANGING) : null);
	}

	private static Pauses.@Nullable State pause(@Nullable String text) {
		if (text == null) {
			return null;
		}
		if (text.equals("on")) {
			return new Pauses.State("task", null, new Task.Pause("ann", "migration", BEGAN), null);
		}
		return Pauses.State.resumed("task", null, at(Long.parseLong(text)));
	}

	private static TaskHistory history(@Nullable String runs) {
		return new TaskHistory(Stream.ofNullable(runs)
			.flatMap(Pattern.compile(", ")::splitAsStream)
			.map(MissedRuleTests::run)
			.toList());
	}

	private static StoredRun run(String text) {
		String[] words = text.split(" ", -1);
		String[] outcome = words[0].split("/", -1);
		long start = Long.parseLong(words[1]);
		Long durationMs = (words.length > 2) ? (Long.parseLong(words[2]) - start) * 1000 : null;
		Run.Reason reason = (outcome.length > 1) ? Run.Reason.valueOf(outcome[1]) : null;
		return new StoredRun("task", "task", null, null, new Run(text, Run.Result.valueOf(outcome[0]), null, at(start),
				durationMs, null, null, null, null, null, reason, null, null));
	}

	private static Instant at(long second) {
		return BEGAN.plusSeconds(second);
	}

	private static @Nullable Duration seconds(@Nullable Long seconds) {
		return (seconds != null) ? Duration.ofSeconds(seconds) : null;
	}

}
