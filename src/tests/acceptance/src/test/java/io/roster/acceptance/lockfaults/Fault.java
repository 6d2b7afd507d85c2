package io.roster.acceptance.lockfaults;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

import io.roster.acceptance.Hosts;
import org.jspecify.annotations.Nullable;

/**
 * What may go wrong. Two faults with one place do not happen at once.
 *
 * @param name how it is counted
 * @param place where it happens
 * @param happening lasts for as long as it does, and ends with all in order again
 */
record Fault(String name, String place, Happening happening) {

	/** Does it, and undoes it. */
	interface Happening {

		void happen() throws IOException;

	}

	/**
	 * One of each kind, at random places and of random length.
	 * @param hosts where all of them run; {@code null} if that is this machine
	 */
	static List<Fault> oneOfEach(Random random, List<Replica> replicas, Members members, @Nullable Hosts hosts) {
		Dice dice = new Dice(random);
		List<Replica> linked = replicas.stream().filter(Replica::hasLinks).toList();
		Stream<Fault> ofReplicas = Stream.of("killed", "suspended").map((kind) -> ofReplica(kind, dice, replicas));
		Stream<Fault> ofLinks = Stream.of("cut", "flapping", "stalled", "delayed", "lagging")
			.map((kind) -> ofReplica(kind, dice, linked));
		Duration time = dice.between(1_000, 4_000);
		Fault ofLeader = new Fault("leader stopped", "ensemble", () -> members.stopTheLeader(time));
		Stream<Fault> ofHosts = (hosts != null) ? ofHosts(dice, members, hosts) : Stream.empty();
		return Stream.of(ofReplicas, ofLinks, Stream.of(ofLeader), ofHosts).flatMap((each) -> each).toList();
	}

	private static Fault ofReplica(String kind, Dice dice, List<Replica> replicas) {
		int number = dice.random.nextInt(replicas.size());
		Replica replica = replicas.get(number);
		Duration small = dice.between(20, 300);
		Duration large = dice.between(400, 1_500);
		// Longer than the longest TTL, and longer than the session's timeout.
		Duration beyond = dice.between(4_500, 8_000);
		Duration any = dice.between(500, 8_000);
		String process = "process of replica " + number;
		String link = "link of replica " + number;
		return switch (kind) {
			case "killed" -> new Fault("replica killed", process, () -> replica.killAndRestart(dice.shorter(any)));
			case "suspended" -> new Fault("replica suspended", process, () -> replica.suspend(beyond));
			case "cut" -> new Fault("link cut", link, () -> replica.cut(any));
			case "flapping" -> new Fault("link flaps", link, () -> replica.flap(beyond));
			case "stalled" -> new Fault("link stalled", link, () -> replica.stall(any));
			case "delayed" -> new Fault("link delayed", link, () -> replica.delay(small, small, beyond));
			default -> new Fault("replica lags", link, () -> replica.delay(Duration.ZERO, large, beyond));
		};
	}

	/** The leader is suspended; packets are lost, in one direction or both. */
	private static Stream<Fault> ofHosts(Dice dice, Members members, Hosts hosts) {
		Duration beyond = dice.between(4_500, 8_000);
		int alone = 1 + dice.random.nextInt(hosts.count());
		Hosts.Cut cut = dice.cut(hosts.count());
		return Stream.of(new Fault("leader suspended", "ensemble", () -> members.suspendTheLeader(beyond)),
				partition("host cut off", Hosts.Cut.off(alone, hosts.count()), dice, hosts),
				partition("two hosts cut", Hosts.Cut.between(cut.from(), cut.to()), dice, hosts),
				partition("one direction cut", List.of(dice.cut(hosts.count())), dice, hosts));
	}

	private static Fault partition(String name, List<Hosts.Cut> cuts, Dice dice, Hosts hosts) {
		Duration time = dice.between(1_000, 10_000);
		return new Fault(name, name, () -> {
			try {
				hosts.cut(cuts);
				Pause.of(time);
			}
			finally {
				hosts.heal(cuts);
			}
		});
	}

	private record Dice(Random random) {

		Duration between(int fromMs, int toMs) {
			return Duration.ofMillis(this.random.nextInt(fromMs, toMs + 1));
		}

		Duration shorter(Duration time) {
			return time.dividedBy(4);
		}

		/** From one host to another. */
		Hosts.Cut cut(int last) {
			int from = this.random.nextInt(last + 1);
			return new Hosts.Cut(from, (from + 1 + this.random.nextInt(last)) % (last + 1));
		}

	}

}
