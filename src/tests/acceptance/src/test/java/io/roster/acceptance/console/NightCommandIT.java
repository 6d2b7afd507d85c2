package io.roster.acceptance.console;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import io.roster.acceptance.InstalledCommand;
import io.roster.acceptance.RunningDemo;
import org.awaitility.Awaitility;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * An operator on call finds and ends the trouble of a {@link Night} with the command
 * {@code roster} alone.
 */
@Tag("console")
class NightCommandIT {

	/** Waits for a lock are reported after a minute. */
	private static final Duration BOUND = Duration.ofMinutes(3);

	@Test
	void anOperatorDiagnosesAndResolvesIncidentsWithTheCommand(@TempDir Path folder) throws Exception {
		try (RunningDemo demo = RunningDemo.start(folder); Night night = new Night(demo, folder)) {
			InstalledCommand roster = new InstalledCommand(folder, demo.uri("registry-server", 0, "/"));
			night.begin();
			theStatusFitsTenLinesTheWorstFirst(roster);
			theEventsTellWhatHappened(roster);
			thePriceIsPutBack(roster);
			theDeadlockIsEnded(roster);
			theLocksPassOn(roster);
		}
	}

	private void theStatusFitsTenLinesTheWorstFirst(InstalledCommand roster) {
		eventually(() -> {
			InstalledCommand.Answer status = roster.run("status");
			assertThat(status.output())
				.containsSubsequence("! " + Night.LOST + ": 0 up since", "! Deadlock: ann, ben", "orders, stock",
						"! " + Night.FLAPPING + " 127.0.0.1:9793 comes and goes",
						"! billing-1 holds " + Night.WAITED_FOR.size() + " locks that others wait for")
				.doesNotContain(Night.FINISHED);
			assertThat(status.output().lines()).hasSizeLessThanOrEqualTo(10);
			assertThat(status.code()).isEqualTo(2);
		});
	}

	private void theEventsTellWhatHappened(InstalledCommand roster) throws Exception {
		eventually(() -> assertThat(roster.output("events")).contains("ride.price: 2.75 → 27.50, by ben")
			.containsPattern("ZooKeeper +member \\d leads, before: member \\d")
			.containsPattern(Night.FLAPPING + " +127.0.0.1:9793 session ended, \\d+ times since")
			.containsPattern(Night.FINISHED.get(0) + " +127.0.0.1:9810 stopped normally"));
		assertThat(roster.output("events", Night.LOST))
			.contains("127.0.0.1:9801 session ended", "127.0.0.1:9802 session ended")
			.doesNotContain(Night.FLAPPING);
		assertThat(roster.output("events", Night.LOST, "--since", "10s")).startsWith("Nothing happened");
	}

	private void thePriceIsPutBack(InstalledCommand roster) throws Exception {
		assertThat(roster.output("config", "revert", "bikesvc", "ride.price", "--why", "a typo"))
			.startsWith("- ride.price=27.50\n+ ride.price=2.75\n");
		eventually(() -> assertThat(roster.output("events", "bikesvc")).contains("27.50 → 2.75", "(a typo)"));
	}

	private void theDeadlockIsEnded(InstalledCommand roster) throws Exception {
		String queue = roster.output("locks", "stock");
		Matcher waiter = Pattern.compile("(?m)^waits +ben .* (\\S+)$").matcher(queue);
		assertThat(waiter.find()).as(queue).isTrue();
		assertThat(roster.output("revoke", "stock", waiter.group(1), "--why", "a deadlock"))
			.startsWith("ben: REVOKED. The lease stays")
			.contains("--force");
		eventually(() -> assertThat(roster.output("locks", "stock")).containsPattern("waits, revoked +ben"));
		assertThat(roster.output("revoke", "stock", waiter.group(1), "--why", "a deadlock", "--force"))
			.isEqualTo("ben: RELEASED\n");
		eventually(() -> assertThat(roster.run("status").output()).contains("Locks").doesNotContain("Deadlock"));
	}

	private void theLocksPassOn(InstalledCommand roster) throws Exception {
		force(roster, "orders", "ben");
		for (String holder : List.of("billing-1", "billing-2", "billing-3")) {
			for (String lock : Night.WAITED_FOR) {
				force(roster, lock, holder);
			}
		}
		eventually(() -> assertThat(roster.run("status").output()).contains(" 0 waiting").doesNotContain("holds"));
	}

	private void force(InstalledCommand roster, String lock, String holder) throws Exception {
		assertThat(roster.output("revoke", lock, "--why", "it hangs", "--force")).startsWith(holder + ": ");
	}

	private static void eventually(ThrowingRunnable assertion) {
		Awaitility.await()
			.atMost(BOUND)
			.pollDelay(Duration.ZERO)
			.pollInterval(Duration.ofSeconds(1))
			.untilAsserted(assertion);
	}

}
