package io.roster.acceptance.machines;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import java.util.regex.Pattern;

import io.roster.acceptance.lockfaults.Pause;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Causes one fault in a healthy ensemble, and does what the manual tells an operator to
 * do. The random choices are roles, such as "the leader", so that a seed repeats them.
 */
final class Round {

	private static final Logger log = LoggerFactory.getLogger(Round.class);

	private static final Pattern REMEDY = Pattern.compile("\\bmove .*version-2|version-2.* move ");

	private static final List<Duration> CLOCK_ERRORS = List.of(Duration.ofDays(-4000), Duration.ofHours(-3),
			Duration.ofHours(3), Duration.ofDays(400));

	/** Enough time for two machines to elect a leader and to serve the users. */
	private static final int MIN_GAP_MS = 2_000;

	private static final int MAX_GAP_MS = 5_000;

	private final Site site;

	private final Machines machines;

	private final Disks disks;

	private final Users users;

	private final Random random;

	Round(Site site, Users users, Random random) {
		this.site = site;
		this.machines = site.machines();
		this.disks = site.disks();
		this.users = users;
		this.random = random;
	}

	/** Starts the machines as members for the first time, in any order. */
	void grow() {
		boot(shuffled(this.machines.all()), this.random.nextBoolean());
	}

	void cause(Fault fault) {
		Machine leader = this.machines.leader();
		List<Machine> roles = new ArrayList<>(List.of(leader));
		roles.addAll(this.machines.without(leader));
		Machine victim = oneOf(roles);
		List<Machine> others = shuffled(roles.stream().filter((machine) -> machine != victim).toList());
		log.info("The leader is {}", leader);
		switch (fault) {
			case KILL -> restart(victim, Round::keepAsItIs);
			case POWER_CUT -> cutPowerAfterAbsence(victim, others, Round::keepAsItIs);
			case FULL_DISKS -> fillDisks(this.random.nextBoolean() ? leader : victim);
			case EMPTIED_DIRECTORY -> damage(victim, others, this::empty);
			case OTHER_ENSEMBLE -> {
				damage(victim, others, replaceWith(this.site.otherEnsemble(victim)));
				followTheRemedy(victim);
			}
			case USED_SINGLE_MACHINE -> {
				damage(victim, others, replaceWith(this.site.usedSingleMachine()));
				followTheRemedy(victim);
			}
			case UNUSED_SINGLE_MACHINE -> damage(victim, others, replaceWith(this.site.unusedSingleMachine()));
			case WRONG_CLOCK -> {
				damage(victim, others, this::shiftClock);
				victim.setClock(Duration.ZERO);
			}
		}
	}

	private static void keepAsItIs(Machine machine) {
		log.info("The disk and the clock of {} stay as they are", machine);
	}

	private void empty(Machine machine) {
		if (this.random.nextBoolean()) {
			log.info("Deleting the data directory of {}", machine);
			this.disks.erase(machine);
		}
		else {
			log.info("Deleting version-2 of {}", machine);
			this.disks.eraseZooKeepersFiles(machine);
		}
	}

	private Consumer<Machine> replaceWith(Path directory) {
		return (machine) -> {
			log.info("Replacing the data directory of {} with {}", machine, directory.getFileName());
			this.disks.replace(machine, directory);
		};
	}

	private void shiftClock(Machine machine) {
		Duration error = oneOf(CLOCK_ERRORS);
		log.info("Shifting the clock of {} by {} hours", machine, error.toHours());
		machine.setClock(error);
	}

	/** Damages a machine while it is down: alone, or more often in a power cut. */
	private void damage(Machine victim, List<Machine> others, Consumer<Machine> damage) {
		if (this.random.nextInt(3) == 0) {
			restart(victim, damage);
		}
		else {
			cutPowerAfterAbsence(victim, others, damage);
		}
	}

	private void restart(Machine victim, Consumer<Machine> damage) {
		killAndGoOn(victim);
		damage.accept(victim);
		start(victim);
	}

	/** Only the victim and one other machine have the last writes. */
	private void cutPowerAfterAbsence(Machine victim, List<Machine> others, Consumer<Machine> damage) {
		killAndGoOn(others.get(0));
		cutPower();
		damage.accept(victim);
		bootAfterPowerCut(others.get(1));
	}

	private void killAndGoOn(Machine machine) {
		log.info("Killing {}", machine);
		machine.kill();
		this.users.awaitProgress(this.machines.without(machine));
	}

	private void fillDisks(Machine spared) {
		for (Machine machine : shuffled(this.machines.without(spared))) {
			log.info("Filling the disk of {}", machine);
			this.disks.fill(machine);
			machine.await("serves with a full disk", () -> !machine.member().isServing());
			this.users.awaitProgress(this.machines.without(machine));
			log.info("Freeing the disk of {}", machine);
			this.disks.free(machine);
			machine.awaitServing();
		}
		this.users.awaitProgress(this.machines.all());
		cutPower();
		bootAfterPowerCut(spared);
	}

	private void cutPower() {
		log.info("Cutting the power");
		this.machines.killAll();
	}

	/**
	 * Boots all machines. Half of the time, the order is the worst one: the machine with
	 * the best data is late.
	 */
	private void bootAfterPowerCut(Machine best) {
		if (this.random.nextBoolean()) {
			List<Machine> order = shuffled(this.machines.without(best));
			order.add(best);
			boot(order, true);
		}
		else {
			boot(shuffled(this.machines.all()), this.random.nextBoolean());
		}
	}

	private void boot(List<Machine> order, boolean lastIsLate) {
		start(order.get(0));
		if (this.random.nextInt(4) == 0) {
			leaveGap(order.subList(0, 1));
		}
		start(order.get(1));
		if (lastIsLate) {
			leaveGap(order.subList(0, 2));
		}
		start(order.get(2));
	}

	/** The pause is part of the fault. No check depends on its length. */
	private void leaveGap(List<Machine> started) {
		started.forEach(Machine::awaitStarted);
		int gap = this.random.nextInt(MIN_GAP_MS, MAX_GAP_MS);
		log.info("Leaving a gap of {} ms", gap);
		Pause.of(Duration.ofMillis(gap));
	}

	private void start(Machine machine) {
		log.info("Starting {}", machine);
		this.site.start(machine);
	}

	/**
	 * A machine with foreign data must not serve, and its log must name the remedy. The
	 * other machines must work meanwhile.
	 */
	private void followTheRemedy(Machine machine) {
		machine.await("does not name the remedy for foreign data",
				() -> !machine.isRunning() || machine.member().isServing() || namesTheRemedy(machine));
		this.users.awaitProgress(this.machines.without(machine));
		if (machine.member().isServing()) {
			throw machine.failure("has joined with foreign data", null);
		}
		if (!namesTheRemedy(machine)) {
			throw machine.failure("has ended without naming the remedy for foreign data", null);
		}
		log.info("Stopping {}, and deleting its version-2", machine);
		machine.stop();
		this.disks.eraseZooKeepersFiles(machine);
		start(machine);
	}

	private static boolean namesTheRemedy(Machine machine) {
		return REMEDY.matcher(machine.output()).find();
	}

	private <T> T oneOf(List<T> choices) {
		return choices.get(this.random.nextInt(choices.size()));
	}

	private List<Machine> shuffled(List<Machine> some) {
		List<Machine> shuffled = new ArrayList<>(some);
		Collections.shuffle(shuffled, this.random);
		return shuffled;
	}

}
