package io.roster.acceptance.machines;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

import io.roster.acceptance.Http;
import io.roster.acceptance.Repository;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/**
 * An installation grows from one machine to three, and then suffers one random fault
 * after the other, under load. After each fault, all machines must serve again, with
 * every acknowledged write and the same data, and the fencing tokens must have risen. The
 * status must be quiet again. A machine with foreign data must not join, and its log must
 * name the remedy.
 */
@Tag("faults")
class MachineFaultsIT {

	private static final Logger log = LoggerFactory.getLogger(MachineFaultsIT.class);

	private static final int ROUNDS = 12;

	private final long seed = Long.getLong("machine-faults.seed", new Random().nextInt(1_000_000));

	private final Random random = new Random(this.seed);

	@Test
	void noAcknowledgedWriteIsLostAndTokensRise() throws Exception {
		assumeTrue(Disks.available() && WrongClock.available(), "needs Linux, root, and the package libfaketime");
		List<Fault> faults = Fault.draw(kinds(), Integer.getInteger("machine-faults.rounds", ROUNDS), this.random);
		Path runs = Files.createDirectories(Repository.root().resolve("src/tests/acceptance/target/machine-faults"));
		Path folder = Files.createTempDirectory(runs, "seed-" + this.seed + "-");
		String run = "-Dmachine-faults.seed=%d, with the faults %s and the logs in %s".formatted(this.seed, faults,
				folder);
		log.info("Running {}", run);
		try (Site site = new Site(Repository.jar("src/server"), folder)) {
			site.mountDisks();
			run(site, faults);
		}
		catch (AssertionError | RuntimeException ex) {
			throw new AssertionError("The run with " + run + " has failed: " + ex.getMessage(), ex);
		}
	}

	private static List<Fault> kinds() {
		String names = System.getProperty("machine-faults.kinds");
		if (names == null) {
			return List.of(Fault.values());
		}
		return Stream.of(names.split(",")).map(Fault::valueOf).toList();
	}

	private void run(Site site, List<Fault> faults) {
		if (faults.contains(Fault.OTHER_ENSEMBLE)) {
			site.runOtherEnsemble();
		}
		Ledger ledger = new Ledger();
		site.runSingleMachines(ledger);
		try (Users users = new Users(site.machines().all(), ledger)) {
			log.info("Growing from one machine to three");
			nextRound(site, users).grow();
			verify(site, users, ledger);
			for (Fault fault : faults) {
				log.info("Next fault: {}", fault);
				nextRound(site, users).cause(fault);
				verify(site, users, ledger);
			}
		}
	}

	private Round nextRound(Site site, Users users) {
		return new Round(site, users, new Random(this.random.nextLong()));
	}

	private static void verify(Site site, Users users, Ledger ledger) {
		site.machines().awaitServing();
		users.verify();
		for (Machine machine : site.machines().all()) {
			assertThat(machine.output()).as("the log of %s", machine)
				.doesNotContain("The data of the ZooKeeper members differs");
			assertThat(Http.get(machine.uri("/api/v1/ensemble")).body()).contains("findings")
				.doesNotContain("data-differs", "certificate-expire", "port-blocked");
			machine.awaitQuiet();
		}
		log.info("All machines agree: {}", ledger);
	}

}
