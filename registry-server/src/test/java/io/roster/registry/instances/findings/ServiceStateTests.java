package io.roster.registry.instances.findings;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.boot.convert.DurationStyle;

import static org.assertj.core.api.Assertions.assertThat;

class ServiceStateTests {

	/**
	 * A step is a duration, or a verb with the instances, one letter each. A capital
	 * letter is a second process at the same address. The result is the level, the number
	 * of failed instances, and the most common cause with its number.
	 */
	@ParameterizedTest(name = "{0}")
	@CsvSource(delimiter = '|',
			textBlock = """
							all are up                          | join abc                                         |
							nine of ten fail their check        | join abcdefghij, fail bcdefghij                  | WARNING 9 CHECK_FAILED 9
							one of three fails                  | join abc, fail a                                 | WARNING 1 CHECK_FAILED 1
							one of four fails                   | join abcd, fail a                                | NOTICE 1 CHECK_FAILED 1
							all fail                            | join ab, fail ab                                 | CRITICAL 2 CHECK_FAILED 2
							a failure lasts longer than an hour | join ab, fail a, 3h                              | WARNING 1 CHECK_FAILED 1
							an instance recovers                | join ab, fail a, recover a                       |
							two report themselves as down       | join abc, refuse ab, 11s                         | WARNING 2 OWN_STATUS 2
							a client of Eureka stops            | join ab, 1h, refuse a, 5s                        |
							a new instance is not up yet        | join a, start bc, 4m                             |
							a new instance never comes up       | join a, start bc, 6m                             | WARNING 2 CHECK_FAILED 2
							the only instance starts            | start a                                          | CRITICAL 0
							some are drained                    | join abc, drain ab                               |
							all are drained                     | join ab, drain ab                                | CRITICAL 0
							drained ones are not among the many | join abcd, drain ab, fail c                      | WARNING 1 CHECK_FAILED 1
							eight of ten die                    | join abcdefghij, 2h, die cdefghij                | WARNING 8 DIED 8
							they die right after their start    | join abcdefghij, 15s, die cdefghij               | WARNING 8 DIED 8
							they have died an hour ago          | join abc, die ab, 61m                            |
							they are replaced                   | join abc, 1h, die ab, 5m, join de                |
							only one is replaced                | join abcd, 1h, die ab, 5m, join e                | NOTICE 1 DIED 1
							they are replaced before they expire| join abc, 2h, join de, 40s, die ab               |
							one restarts before it expires      | join ab, 5s, join A, 5s, die a                   |
							and that hides no other death       | join abc, 2h, die b, join A, 5s, die a           | WARNING 1 DIED 1
							the restarted one stops normally    | join abc, 2h, join A, 5s, die a, 1m, stop A      |
							an earlier growth hides no death    | join ab, 1h, join cd, 3m, die ab                 | WARNING 2 DIED 2
							a deployment hides no death         | join ab, 1h, join cd, stop ab, 30s, die c        | WARNING 1 DIED 1
							a normal restart hides no death     | join ab, 1h, stop a, 20s, join A, 15s, die b     | WARNING 1 DIED 1
					nor does it replace a dead one      | join abc, 1h, die b, stop a, 20s, join d         | WARNING 1 DIED 1
					a crash follows scaling down        | join abc, 1h, stop c, die a, 20s, join A         |
					one leaves while nobody watches     | join abc, 1h, vanish a                           |
					one moves to the other layout       | twin a, join b, 1m, twinDies a, 20s, join a      |
					the only instance is deployed       | join a, 1h, join b, stop a                       |
							the service is scaled down          | join abc, 1h, stop bc                            |
							the service is stopped              | join abc, die a, stop bc                         |
							somebody deletes a znode            | join abc, delete a                               |
							an instance is taken out and killed | join ab, takeOut a, die a                        |
							a failing instance is killed        | join ab, fail a, die a                           | WARNING 1 DIED 1
							all die                             | join ab, die ab                                  | CRITICAL 2 DIED 2
							all have died an hour ago           | join ab, die ab, 61m                             |
							the last znode is deleted           | join a, delete a                                 | CRITICAL 0 DIED 1
							some fail, and more die             | join abcde, fail a, die bc                       | WARNING 3 DIED 2
							each has a znode in both layouts    | join abcd, twin abcd, die a, twinDies a          | NOTICE 1 DIED 1
							the service lives on its reserve    | join ab, die ab, reserve xyz                     | WARNING 2 DIED 2
							a plain client is scaled down       | join abc, 1h, leave c                            | NOTICE 0 LEFT 1
							it is deployed without surge        | join ab, 1h, leave a, 3m, join c                 |
							it is deployed as blue and green    | join ab, 1h, join cd, 10m, leave ab              | NOTICE 0 LEFT 2
							its last instance leaves            | join a, 1h, leave a                              | CRITICAL 0 DIED 1
							it leaves beside a death            | join abcd, 1h, leave a, die b                    | WARNING 1 DIED 1
							a checked instance is killed        | join ab, 1h, kill a                              | WARNING 1 CHECK_FAILED 1
							and stays missing                   | join ab, 1h, kill a, 3h                          | WARNING 1 CHECK_FAILED 1
							and is replaced                     | join ab, 1h, kill a, 5m, join c                  | NOTICE 0 REPLACED 1
							and was replaced long ago           | join ab, 1h, kill a, 5m, join c, 3h              | NOTICE 0 REPLACED 1
							and is replaced much later          | join ab, 1h, kill a, 3h, join c                  | NOTICE 0 REPLACED 1
							and is replaced before it fails     | join ab, 1h, start c, recover c, 20s, kill a     | NOTICE 0 REPLACED 1
							and its replaced entry expires      | join ab, 1h, kill a, join c, 30m, die a          |
							and its entry expires               | join ab, 1h, kill a, 30m, die a                  | WARNING 1 DIED 1
							and its entry is removed            | join ab, 1h, kill a, 30m, stop a                 |
							and a neighbour is restarted        | join ab, 1h, kill a, 5m, stop b, join B          | WARNING 1 CHECK_FAILED 1
							two are killed, and one is replaced | join abc, 1h, kill ab, join d                    | WARNING 1 CHECK_FAILED 1
							a replaced instance still answers   | join ab, 1h, fail a, join c                      | WARNING 1 CHECK_FAILED 1
							a recovery replaces no dead one     | join abc, 1h, kill a, die b, recover a           | WARNING 1 DIED 1
							a new instance never answers        | join a, 1h, start b, kill b, 6m                  | WARNING 1 CHECK_FAILED 1
							its replacement never comes up      | join abc, 1h, kill ab, start de, 6m              | WARNING 4 CHECK_FAILED 4
							most stay missing for long          | join abcd, 1h, kill abc, join e, 3h              | WARNING 2 CHECK_FAILED 2
							it is killed soon after the start   | join ab, 1m, kill a, 3h                          | WARNING 1 CHECK_FAILED 1
							a sick one takes no replacement     | join abcd, 1h, join e, fail a, 20s, die b        | NOTICE 1 CHECK_FAILED 1
							its replacement is deployed         | join ab, 1h, kill a, join c, 9m, stop c, join d  | NOTICE 0 REPLACED 1
							its replacement is killed, too      | join a, 1h, kill a, join b, 9m, kill b, join c   | NOTICE 0 REPLACED 2
							and that was long ago               | join a, 1m, kill a, join b, 9m, kill b, join c, 3h | NOTICE 0 REPLACED 2
							a neighbour is deployed with surge  | join abc, 1h, kill a, 5m, join d, 20s, stop b    | WARNING 1 CHECK_FAILED 1
							a neighbour is deployed twice       | join ab, 1h, kill a, stop b, join c, stop c, join d | WARNING 1 CHECK_FAILED 1
							the service shrinks later           | join ab, 1h, kill a, join c, 9m, stop b          | NOTICE 0 REPLACED 1
							the first of two is never reachable | start a, kill a, 1s, join b, 6m                  | WARNING 1 CHECK_FAILED 1
							and stays unreachable               | start a, kill a, 1s, join b, 3h                  | WARNING 1 CHECK_FAILED 1
							and is replaced later               | start a, kill a, 1s, join b, 6m, join c          | NOTICE 0 REPLACED 1
							the old one is killed last, twice   | join a, 15s, join b, 2s, kill a, 15s, join c, 2s, kill b | NOTICE 0 REPLACED 2
							a slow deployment overlaps          | join ab, 1h, join c, 100s, join d, die a, 30s, die b |
							a replacement is not up yet         | join ab, 1h, die a, start c, 1m                  | WARNING 1 DIED 1
							a failed replacement is removed     | join ab, 1h, kill a, start c, 1m, stop c         | WARNING 1 CHECK_FAILED 1
							the second attempt succeeds         | join ab, 1h, kill a, start c, kill c, 9m, join d | NOTICE 0 REPLACED 2
							a death follows an old loss         | join abcdef, 1h, kill a, 3h, die b               | WARNING 2 CHECK_FAILED 1
							an old replacement is deployed      | join a, 1h, kill a, join b, 3h, join c, 20s, die b | NOTICE 0 REPLACED 1
							a killed instance is started again  | join ab, 1m, join c, 20s, die c, 1m, join C      |
							""")
	void findsWhatIsNotPlanned(String situation, String steps, @Nullable String expected) {
		SimulatedService service = new SimulatedService();
		for (String step : steps.split(", ")) {
			String[] words = step.split(" ");
			if (words.length == 1) {
				service.pass(DurationStyle.detectAndParse(step));
				continue;
			}
			for (String id : words[1].split("")) {
				service.perform(words[0], id);
			}
		}
		assertThat(describe(service.find())).isEqualTo(expected);
	}

	private static @Nullable String describe(@Nullable ServiceFinding finding) {
		if (finding == null) {
			return null;
		}
		String text = finding.level() + " " + (finding.down() + finding.died());
		ServiceFinding.Reason reason = finding.reason();
		return (reason != null) ? text + " " + reason.cause() + " " + reason.instances() : text;
	}

}
