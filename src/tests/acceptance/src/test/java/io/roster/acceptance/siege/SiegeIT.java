package io.roster.acceptance.siege;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Random;
import java.util.regex.Pattern;

import io.roster.acceptance.RunningApplication;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Both services under attack. {@code -Dsiege.seconds} says how long, {@code -Dsiege.seed}
 * repeats the choices of an earlier run.
 */
@Tag("siege")
class SiegeIT {

	private static final Logger log = LoggerFactory.getLogger(SiegeIT.class);

	/**
	 * Threads and connections end a minute after their last use; a busy machine is slow.
	 */
	private static final Duration RECOVERY = Duration.ofMinutes(5);

	/** Tomcat logs this if a reader leaves while its stream begins. */
	private static final Pattern READER_LEFT = Pattern
		.compile("Error reading request, ignored|Calling \\[asyncPostProcess\\(\\)] is not valid");

	private final long seed = Long.getLong("siege.seed", new Random().nextInt(1_000_000));

	private final Duration time = Duration.ofSeconds(Long.getLong("siege.seconds", 60));

	private final Findings findings = new Findings();

	@TempDir
	private Path folder;

	@Test
	void anAttackerHarmsNobodyElse() throws Exception {
		log.info("seed {}, {}", this.seed, this.time);
		try (Deployment deployment = Deployment.start(this.folder);
				RegularClients clients = new RegularClients(deployment, this.findings)) {
			Condition before = Condition.of(deployment);
			log.info("before: {}", before);
			long strikes = new Attacker(deployment.registryTarget(), deployment.lockTarget(), deployment.dnsPort(),
					clients.names(), this.findings)
				.run(this.seed, this.time);
			log.info("{} attacks, answers {}, {} lists read meanwhile", strikes, this.findings.statuses(),
					clients.lists());
			clients.renewAll();
			deployment.services().forEach(this::searchLog);
			awaitRecovery(deployment, before);
			clients.renewAll();
			deployment.services().forEach(this::searchLog);
		}
		assertThat(this.findings.all()).as("seed %d", this.seed).isEmpty();
	}

	private static void awaitRecovery(Deployment deployment, Condition before) {
		Awaitility.await("recovery")
			.atMost(RECOVERY)
			.pollInterval(Duration.ofSeconds(5))
			.until(() -> look(deployment), (now) -> now.isBackTo(before));
	}

	private static Condition look(Deployment deployment) throws IOException, InterruptedException {
		Condition now = Condition.of(deployment);
		log.info("after: {}", now);
		return now;
	}

	/** No request is a reason for a stack trace, but for the one that Tomcat makes. */
	private void searchLog(RunningApplication service) {
		String[] lines = service.output().split("\n", -1);
		for (int i = 1; i < lines.length; i++) {
			if (READER_LEFT.matcher(lines[i - 1] + lines[i]).find()) {
				continue;
			}
			if (lines[i].startsWith("\tat ") && !lines[i - 1].startsWith("\tat ")) {
				String cause = lines[i - 1];
				this.findings.add("%s logs %s".formatted(service.name(), cause.replaceAll("\\d+", "N")), () -> cause);
			}
			if (lines[i].contains(" ERROR ") || lines[i].contains("OutOfMemoryError")) {
				String line = lines[i];
				this.findings.add("%s logs an error: %s".formatted(service.name(),
						line.replaceFirst(".* : ", "").replaceAll("\\d+", "N")), () -> line);
			}
		}
	}

}
