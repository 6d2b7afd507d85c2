package io.roster.registry.instances.check;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.stream.IntStream;

import io.roster.registry.instances.replicas.CheckReport;
import io.roster.registry.instances.replicas.ReplicaData;
import io.roster.registry.instances.replicas.WorkShares;
import io.roster.registry.instances.replicas.WorkShares.CheckDuty;
import io.roster.registry.instances.replicas.WorkShares.Replica;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Plays the health checks of several replicas in simulated time, with the real
 * {@link StepAsideRule} and {@link WorkShares}. Times are in milliseconds.
 */
final class CheckSimulation {

	static final int INTERVAL = 5_000;

	private static final int TIMEOUT = 900;

	private static final int MAX_LAG = 300;

	private final long seed;

	private final Network network;

	private final List<SimulatedReplica> replicas = new ArrayList<>();

	private final PriorityQueue<Event> events = new PriorityQueue<>(
			Comparator.comparingLong(Event::time).thenComparingLong(Event::number));

	private final Set<Integer> down = new HashSet<>();

	private final List<String> storedResults = new ArrayList<>();

	private final Set<Integer> everAside = new HashSet<>();

	private final Random lags;

	private final WorkShares sharesByHash;

	private WorkShares shares;

	private long now;

	private long eventCount;

	private int sampleCalls;

	private int writes;

	CheckSimulation(long seed, int instances, int replicas, Network network) {
		this(seed, instances, replicas, network, true);
	}

	private CheckSimulation(long seed, int instances, int replicas, Network network, boolean runsRounds) {
		this.seed = seed;
		this.network = network;
		this.lags = new Random(seed);
		Random random = new Random(seed);
		Random names = new Random(seed);
		for (int number = 0; number < replicas; number++) {
			String name = new UUID(names.nextLong(), names.nextLong()).toString();
			SimulatedReplica replica = new SimulatedReplica(number, name);
			this.replicas.add(replica);
			IntStream.range(0, instances)
				.forEach((instance) -> after(random.nextInt(INTERVAL), () -> replica.check(instance)));
			int firstRound = random.nextInt(INTERVAL);
			if (runsRounds) {
				after(firstRound, replica::runRound);
			}
		}
		this.sharesByHash = new WorkShares(this.replicas.stream().map((each) -> new Replica(each.name, null)).toList());
		this.shares = readZnodes();
	}

	/** Creates a simulation for comparison, in which no replica ever steps aside. */
	static CheckSimulation withoutTheRule(long seed, int instances, int replicas, Network network) {
		return new CheckSimulation(seed, instances, replicas, network, false);
	}

	private WorkShares readZnodes() {
		return new WorkShares(this.replicas.stream().map(SimulatedReplica::znode).toList());
	}

	CheckSimulation runUntil(long time) {
		while (this.events.element().time() <= time) {
			Event event = this.events.remove();
			this.now = event.time();
			event.action().run();
		}
		return this;
	}

	/** From now on, a replica neither reads nor changes the reports for a time. */
	void disconnect(int replica, long duration) {
		this.replicas.get(replica).disconnectedUntil = this.now + duration;
	}

	Set<Integer> down() {
		return this.down;
	}

	/** Returns each stored change, with its time. */
	List<String> storedResults() {
		return this.storedResults;
	}

	List<Integer> aside() {
		return this.replicas.stream()
			.filter((replica) -> replica.published.unreachable() != null)
			.map((replica) -> replica.number)
			.toList();
	}

	Set<Integer> everAside() {
		return this.everAside;
	}

	int sampleCalls() {
		return this.sampleCalls;
	}

	int writes() {
		return this.writes;
	}

	/** Returns the replica that checks an instance while none has stepped aside. */
	int ownerOf(int instance) {
		return this.replicas.stream().filter((replica) -> replica.owns(instance)).findAny().orElseThrow().number;
	}

	private void after(long delay, Runnable action) {
		this.events.add(new Event(this.now + delay, this.eventCount++, action));
	}

	/** The chance depends only on the call, so further calls change no other result. */
	private Outcome call(int replica, int instance) {
		long identity = ((this.seed * 31 + replica) * 1_000_003 + instance) * 1_000_000_007L + this.now;
		return this.network.call(replica, instance, this.now, new SplittableRandom(identity).nextDouble());
	}

	private long nanos() {
		return Duration.ofMillis(this.now).toNanos();
	}

	enum Outcome {

		PASSES, FAILS_AFTER_CONNECTING, REFUSED, SILENT;

		boolean connects() {
			return this == PASSES || this == FAILS_AFTER_CONNECTING;
		}

		int duration() {
			return (this == SILENT) ? TIMEOUT : 1;
		}

	}

	interface Network {

		Outcome call(int replica, int instance, long time, double chance);

	}

	private record Event(long time, long number, Runnable action) {
	}

	private final class SimulatedReplica {

		private final int number;

		private final String name;

		private final StepAsideRule rule = new StepAsideRule();

		private final Set<String> callsInProgress = new HashSet<>();

		private final Map<Integer, CheckDuty> duties = new HashMap<>();

		private CheckReport lastReport = CheckReport.EMPTY;

		private CheckReport published = CheckReport.EMPTY;

		private long disconnectedUntil;

		SimulatedReplica(int number, String name) {
			this.number = number;
			this.name = name;
		}

		boolean owns(int instance) {
			return CheckSimulation.this.sharesByHash.dutyFor("rest-" + instance, this.name::equals) == CheckDuty.DECIDE;
		}

		CheckDuty dutyFor(int instance) {
			return CheckSimulation.this.shares.dutyFor("rest-" + instance, this.name::equals);
		}

		private Replica znode() {
			return new Replica(this.name, new ReplicaData(this.name, Set.of(), this.published));
		}

		void check(int instance) {
			after(INTERVAL, () -> check(instance));
			CheckDuty duty = dutyFor(instance);
			if (this.duties.put(instance, duty) != duty) {
				assertThat(CheckSimulation.this.replicas).as("the replicas that decide on instance %d", instance)
					.filteredOn((replica) -> replica.dutyFor(instance) == CheckDuty.DECIDE)
					.hasSize(1);
				if (duty == CheckDuty.NONE) {
					this.rule.checkMoved(String.valueOf(instance));
				}
			}
			if (duty != CheckDuty.NONE) {
				Outcome outcome = call(this.number, instance);
				after(outcome.duration(), () -> handleResult(instance, outcome, duty));
			}
		}

		private void handleResult(int instance, Outcome outcome, CheckDuty duty) {
			Set<Integer> down = CheckSimulation.this.down;
			if (outcome.connects()) {
				this.rule.connected(String.valueOf(instance));
			}
			else {
				this.rule.checkMissed(String.valueOf(instance), !down.contains(instance), nanos());
			}
			if (duty == CheckDuty.DECIDE && dutyFor(instance) != CheckDuty.OBSERVE) {
				boolean changed = (outcome == Outcome.PASSES) ? down.remove(instance) : down.add(instance);
				if (changed) {
					CheckSimulation.this.storedResults.add(CheckSimulation.this.now + " " + instance + " " + outcome);
				}
			}
		}

		void runRound() {
			after(StepAsideRule.ROUND.toMillis(), this::runRound);
			boolean isConnected = CheckSimulation.this.now >= this.disconnectedUntil;
			List<CheckReport> others = CheckSimulation.this.replicas.stream()
				.filter((other) -> isConnected && other.number != this.number)
				.map((other) -> other.published)
				.toList();
			this.rule.beginRound(others, nanos()).forEach(this::tryAddress);
			CheckReport report = this.rule.report(this.name);
			if (isConnected && !report.equals(this.lastReport)) {
				this.lastReport = report;
				CheckSimulation.this.writes++;
				after(CheckSimulation.this.lags.nextInt(MAX_LAG), () -> publish(report));
			}
			if (report.unreachable() != null) {
				CheckSimulation.this.everAside.add(this.number);
			}
		}

		private void publish(CheckReport report) {
			this.published = report;
			CheckSimulation.this.shares = readZnodes();
		}

		private void tryAddress(String address) {
			if (this.callsInProgress.add(address)) {
				CheckSimulation.this.sampleCalls++;
				Outcome outcome = call(this.number, Integer.parseInt(address));
				after(outcome.duration(), () -> {
					this.callsInProgress.remove(address);
					this.rule.tried(address, outcome.connects());
				});
			}
		}

	}

}
