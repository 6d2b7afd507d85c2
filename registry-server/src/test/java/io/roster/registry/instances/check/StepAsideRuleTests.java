package io.roster.registry.instances.check;

import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

import io.roster.registry.instances.check.CheckSimulation.Network;
import io.roster.registry.instances.check.CheckSimulation.Outcome;
import io.roster.registry.instances.replicas.CheckReport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs the rule in a {@link CheckSimulation}. {@code -Dsimulation.histories} sets the
 * number of seeds.
 */
class StepAsideRuleTests {

	private static final int SECOND = 1_000;

	private static final int MINUTE = 60 * SECOND;

	private static final int INSTANCES = 120;

	/** The time for the first failed checks, and for the next checks after a change. */
	private static final int TWO_INTERVALS = 2 * CheckSimulation.INTERVAL;

	static LongStream seeds() {
		return LongStream.range(0, Integer.getInteger("simulation.histories", 4));
	}

	@ParameterizedTest
	@Tag("slow")
	@MethodSource("seeds")
	void onASoundNetworkTheRuleChangesNoResultAndNoTime(long seed) {
		Network network = sickInstancesAndDeadRacks(seed);
		int replicas = 2 + (int) (seed % 2);
		CheckSimulation simulation = new CheckSimulation(seed, INSTANCES, replicas, network).runUntil(10 * MINUTE);
		CheckSimulation withoutRule = CheckSimulation.withoutTheRule(seed, INSTANCES, replicas, network)
			.runUntil(10 * MINUTE);
		assertThat(simulation.storedResults()).hasSizeGreaterThan(INSTANCES).isEqualTo(withoutRule.storedResults());
		assertThat(simulation.everAside()).isEmpty();
		assertThat(simulation.sampleCalls()).isPositive();
	}

	/** Each kind of trouble is the same for every caller. */
	private static Network sickInstancesAndDeadRacks(long seed) {
		Random random = new Random(seed);
		int rackPeriod = (3 + random.nextInt(60)) * SECOND;
		return (replica, instance, time, chance) -> switch (instance % 8) {
			case 0 -> (chance < 0.5) ? Outcome.REFUSED : Outcome.PASSES;
			case 1 -> (chance < 0.5) ? Outcome.SILENT : Outcome.PASSES;
			case 2 -> (chance < 0.8) ? Outcome.FAILS_AFTER_CONNECTING : Outcome.PASSES;
			case 3 -> (time / rackPeriod % 2 == 1) ? Outcome.SILENT : Outcome.PASSES;
			case 4 -> (time / (instance * 100L) % 2 == 1) ? Outcome.REFUSED : Outcome.PASSES;
			default -> Outcome.PASSES;
		};
	}

	@ParameterizedTest
	@MethodSource("seeds")
	void aCutReplicaStepsAsideUntilTheRepair(long seed) {
		Outcome fault = (seed % 2 == 0) ? Outcome.SILENT : Outcome.REFUSED;
		Network network = (replica, instance, time, chance) -> {
			boolean isCut = replica == 0 && time >= MINUTE && time < 3 * MINUTE;
			boolean isDead = instance == 7 && time >= 2 * MINUTE;
			return (isCut || isDead) ? fault : Outcome.PASSES;
		};
		CheckSimulation simulation = new CheckSimulation(seed, INSTANCES, 3, network);
		assertThat(simulation.runUntil(MINUTE + 10 * SECOND).aside()).containsExactly(0);
		assertThat(simulation.runUntil(MINUTE + 10 * SECOND + TWO_INTERVALS).down()).isEmpty();
		assertThat(simulation.runUntil(3 * MINUTE - SECOND).down()).containsExactly(7);
		assertThat(simulation.runUntil(3 * MINUTE + 5 * SECOND).aside()).isEmpty();
		assertThat(simulation.runUntil(4 * MINUTE).down()).containsExactly(7);
		assertThat(simulation.everAside()).containsExactly(0);
		CheckSimulation withoutRule = CheckSimulation.withoutTheRule(seed, INSTANCES, 3, network).runUntil(2 * MINUTE);
		assertThat(withoutRule.down()).hasSizeGreaterThan(INSTANCES / 6);
	}

	@ParameterizedTest
	@MethodSource("seeds")
	void aReplicaReturnsAfterAShortCutInWhichAMissedInstanceHasDied(long seed) {
		int owner = ownerOf(5, seed, 2);
		AtomicBoolean isCut = new AtomicBoolean(true);
		AtomicBoolean isDead = new AtomicBoolean();
		Network network = (replica, instance, time, chance) -> {
			boolean isMissed = replica == owner && time >= MINUTE && isCut.get();
			return (isMissed || (instance == 5 && isDead.get())) ? Outcome.SILENT : Outcome.PASSES;
		};
		CheckSimulation simulation = new CheckSimulation(seed, 12, 2, network);
		int time = MINUTE;
		while (simulation.runUntil(time).aside().isEmpty() && time < 2 * MINUTE) {
			time += SECOND;
		}
		assertThat(simulation.runUntil(time + 4 * SECOND).aside()).containsExactly(owner);
		isDead.set(true);
		simulation.runUntil(time + 8 * SECOND);
		isCut.set(false);
		assertThat(simulation.runUntil(time + 13 * SECOND).aside()).isEmpty();
		assertThat(simulation.runUntil(time + MINUTE).down()).containsExactly(5);
	}

	@ParameterizedTest
	@MethodSource("seeds")
	void aReplicaStaysAsideAfterARepairThatLeavesOneInstanceMissed(long seed) {
		int owner = ownerOf(5, seed, 2);
		Network network = (replica, instance, time, chance) -> {
			boolean isMissed = replica == owner && time >= MINUTE && (time < 2 * MINUTE || instance == 5);
			return isMissed ? Outcome.SILENT : Outcome.PASSES;
		};
		CheckSimulation simulation = new CheckSimulation(seed, 8, 2, network);
		for (int time = 2 * MINUTE; time < 3 * MINUTE; time += SECOND) {
			assertThat(simulation.runUntil(time).aside()).containsExactly(owner);
		}
		assertThat(simulation.down()).isEmpty();
	}

	@ParameterizedTest
	@CsvSource({ "4, false", "5, true" })
	void connectionsCountAsOneRepairOnlyWithinFiveSeconds(int secondsApart, boolean staysAside) {
		StepAsideRule rule = new StepAsideRule();
		Map<String, Integer> reached = Map.of("first:80", 12, "second:80", 12, "dead:80", 12);
		reached.keySet().forEach((address) -> rule.checkMissed(address, false, 0));
		List<CheckReport> beforeTheDeath = List.of(new CheckReport(true, Set.of(), reached, null));
		long now = 0;
		for (int round = 0; round < 20; round++) {
			now += StepAsideRule.ROUND.toNanos();
			rule.beginRound(beforeTheDeath, now).forEach((address) -> rule.tried(address, false));
		}
		List<CheckReport> others = List
			.of(new CheckReport(true, Set.of(), Map.of("first:80", 12, "second:80", 12), null));
		rule.beginRound(others, now);
		rule.tried("first:80", true);
		rule.beginRound(others, now + TimeUnit.SECONDS.toNanos(secondsApart));
		rule.tried("second:80", true);
		assertThat(rule.report("replica").unreachable() != null).isEqualTo(staysAside);
	}

	@ParameterizedTest
	@MethodSource("seeds")
	void aReplicaThatMissesOneInstanceStepsAsideWithinHalfAMinuteOfTheFirstFailure(long seed) {
		int owner = ownerOf(5, seed, 2);
		Network network = (replica, instance, time, chance) -> {
			boolean isMissed = replica == owner && instance == 5 && time >= MINUTE;
			return isMissed ? Outcome.SILENT : Outcome.PASSES;
		};
		CheckSimulation simulation = new CheckSimulation(seed, INSTANCES, 2, network);
		assertThat(simulation.runUntil(MINUTE + TWO_INTERVALS).down()).containsExactly(5);
		assertThat(simulation.runUntil(MINUTE + CheckSimulation.INTERVAL + 30 * SECOND).aside()).containsExactly(owner);
		int writes = simulation.runUntil(2 * MINUTE).writes();
		assertThat(simulation.runUntil(5 * MINUTE).down()).isEmpty();
		assertThat(simulation.writes()).isEqualTo(writes);
	}

	@ParameterizedTest
	@MethodSource("seeds")
	void aReplicaStaysAsideWhileTheMissedInstanceRestarts(long seed) {
		int owner = ownerOf(5, seed, 2);
		Network network = (replica, instance, time, chance) -> {
			boolean isRestarting = time >= 3 * MINUTE && time < 4 * MINUTE;
			return (instance == 5 && (replica == owner || isRestarting)) ? Outcome.REFUSED : Outcome.PASSES;
		};
		CheckSimulation simulation = new CheckSimulation(seed, 10, 2, network);
		assertThat(simulation.runUntil(4 * MINUTE - SECOND).down()).containsExactly(5);
		assertThat(simulation.aside()).containsExactly(owner);
		assertThat(simulation.runUntil(4 * MINUTE + CheckSimulation.INTERVAL + SECOND).down()).isEmpty();
	}

	@ParameterizedTest
	@MethodSource("seeds")
	void aReplicaStaysAsideWhileTheMissedInstanceIgnoresSomeConnections(long seed) {
		int owner = ownerOf(5, seed, 2);
		Network network = (replica, instance, time, chance) -> {
			boolean isIgnored = time >= MINUTE && chance < 0.05;
			return (instance == 5 && (replica == owner || isIgnored)) ? Outcome.SILENT : Outcome.PASSES;
		};
		CheckSimulation simulation = new CheckSimulation(seed, 10, 2, network);
		for (int time = MINUTE; time < 10 * MINUTE; time += SECOND) {
			assertThat(simulation.runUntil(time).aside()).containsExactly(owner);
		}
	}

	@ParameterizedTest
	@MethodSource("seeds")
	void aReplicaStaysAsideWhileEitherReplicaLosesZooKeeper(long seed) {
		int owner = ownerOf(5, seed, 2);
		Network network = (replica, instance, time, chance) -> {
			return (instance == 5 && replica == owner) ? Outcome.SILENT : Outcome.PASSES;
		};
		CheckSimulation simulation = new CheckSimulation(seed, 10, 2, network).runUntil(MINUTE);
		List<String> results = List.copyOf(simulation.storedResults());
		simulation.disconnect(1 - owner, 2 * SECOND);
		simulation.runUntil(2 * MINUTE).disconnect(owner, 2 * SECOND);
		assertThat(simulation.runUntil(3 * MINUTE).storedResults()).isEqualTo(results);
		assertThat(simulation.down()).isEmpty();
	}

	@ParameterizedTest
	@MethodSource("seeds")
	void aReplicaWhoseMissedInstanceHasDiedTakesOverFromACutReplica(long seed) {
		int owner = ownerOf(5, seed, 2);
		Network network = (replica, instance, time, chance) -> {
			boolean isCut = replica != owner && time >= 2 * MINUTE;
			boolean isMissed = instance == 5 && (replica == owner || time >= MINUTE);
			return (isCut || isMissed) ? Outcome.REFUSED : Outcome.PASSES;
		};
		CheckSimulation simulation = new CheckSimulation(seed, INSTANCES, 2, network);
		assertThat(simulation.runUntil(2 * MINUTE - SECOND).aside()).containsExactly(owner);
		assertThat(simulation.runUntil(2 * MINUTE + 10 * SECOND + TWO_INTERVALS).down()).containsExactly(5);
		assertThat(simulation.aside()).containsExactly(1 - owner);
	}

	@Test
	void aReplicaReturnsFiveMinutesAfterTheMissedInstanceHasDied() {
		int owner = ownerOf(5, 1, 2);
		Network network = (replica, instance, time, chance) -> {
			return (instance == 5 && (replica == owner || time >= MINUTE)) ? Outcome.REFUSED : Outcome.PASSES;
		};
		CheckSimulation simulation = new CheckSimulation(1, 10, 2, network);
		assertThat(simulation.runUntil(6 * MINUTE - 5 * SECOND).aside()).containsExactly(owner);
		assertThat(simulation.runUntil(6 * MINUTE + 5 * SECOND).aside()).isEmpty();
		assertThat(simulation.down()).containsExactly(5);
	}

	@ParameterizedTest
	@Tag("slow")
	@MethodSource("seeds")
	@Tag("variant")
	void sickInstancesAndDeadRacksDoNotHideAMissedInstance(long seed) {
		int owner = ownerOf(5, seed, 2);
		Network trouble = sickInstancesAndDeadRacks(seed);
		Network network = (replica, instance, time, chance) -> {
			boolean isMissed = replica == owner && instance == 5 && time >= MINUTE;
			return isMissed ? Outcome.SILENT : trouble.call(replica, instance, time, chance);
		};
		CheckSimulation simulation = new CheckSimulation(seed, 4 * INSTANCES, 2, network).runUntil(4 * MINUTE);
		assertThat(simulation.aside()).containsExactly(owner);
		assertThat(simulation.everAside()).containsExactly(owner);
		assertThat(simulation.down()).doesNotContain(5);
	}

	@ParameterizedTest
	@MethodSource("seeds")
	void ifEachReplicaMissesOtherInstancesEachKeepsItsShare(long seed) {
		Network network = (replica, instance, time, chance) -> {
			boolean isDead = instance == 7 && time >= 2 * MINUTE;
			return (instance % 4 == replica || isDead) ? Outcome.REFUSED : Outcome.PASSES;
		};
		CheckSimulation simulation = new CheckSimulation(seed, INSTANCES, 2, network).runUntil(3 * MINUTE);
		CheckSimulation withoutRule = CheckSimulation.withoutTheRule(seed, INSTANCES, 2, network).runUntil(3 * MINUTE);
		assertThat(simulation.aside()).containsExactly(0, 1);
		assertThat(simulation.down()).contains(7).isEqualTo(withoutRule.down());
	}

	@Test
	void instancesThatAcceptConnectionsCostNothing() {
		Network network = (replica, instance, time, chance) -> {
			return (chance < 0.5) ? Outcome.FAILS_AFTER_CONNECTING : Outcome.PASSES;
		};
		CheckSimulation simulation = new CheckSimulation(1, INSTANCES, 3, network).runUntil(2 * MINUTE);
		assertThat(List.of(simulation.sampleCalls(), simulation.writes())).containsOnly(0);
	}

	@Test
	@Tag("slow")
	@Tag("variant")
	void theCallsForADeadRackDoNotGrowWithItsSize() {
		long rounds = MINUTE / StepAsideRule.ROUND.toMillis();
		IntStream.of(400, 4_000).forEach((instances) -> {
			CheckSimulation simulation = new CheckSimulation(1, instances, 2,
					(replica, instance, time, chance) -> Outcome.REFUSED);
			assertThat((long) simulation.runUntil(MINUTE).sampleCalls()).isBetween(1L,
					2 * rounds * StepAsideRule.SAMPLE_SIZE);
		});
	}

	@Test
	void anInstanceThatStaysDeadIsTriedLessAndLessOften() {
		CheckSimulation simulation = new CheckSimulation(1, 1, 2, (replica, instance, time, chance) -> Outcome.REFUSED);
		int earlyWrites = simulation.runUntil(30 * MINUTE).writes();
		assertThat(simulation.runUntil(90 * MINUTE).writes() - earlyWrites).isBetween(20, 24);
	}

	private static int ownerOf(int instance, long seed, int replicas) {
		return new CheckSimulation(seed, 0, replicas, (replica, any, time, chance) -> Outcome.PASSES).ownerOf(instance);
	}

}
