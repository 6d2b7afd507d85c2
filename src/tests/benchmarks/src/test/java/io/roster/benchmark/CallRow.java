package io.roster.benchmark;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The rounds of one load, with Roster and without it.
 */
final class CallRow {

	static final List<String> HEADING = List.of("one healthy call", "instances", "threads", "Roster, microseconds",
			"peer, microseconds", "Roster / peer", "Roster, bytes", "peer, bytes", "compilers");

	private final CallClient client;

	private final int instances;

	private final int threads;

	private final List<CallCost> ours = new ArrayList<>();

	private final List<CallCost> theirs = new ArrayList<>();

	CallRow(CallClient client, int instances, int threads) {
		this.client = client;
		this.instances = instances;
		this.threads = threads;
	}

	/** Gives each contender one turn. Their order alternates between the rounds. */
	void runRound(CallContender roster, CallContender peer, Duration turn) throws Exception {
		if (this.ours.size() % 2 == 0) {
			this.ours.add(run(roster, turn));
			this.theirs.add(run(peer, turn));
		}
		else {
			this.theirs.add(run(peer, turn));
			this.ours.add(run(roster, turn));
		}
	}

	private CallCost run(CallContender contender, Duration turn) throws Exception {
		return contender.run(this.client, this.instances, this.threads, turn);
	}

	List<String> cells() {
		List<Double> ratios = IntStream.range(0, this.ours.size())
			.mapToObj((round) -> this.ours.get(round).micros() / this.theirs.get(round).micros())
			.toList();
		String size = (this.instances == CallContender.FIXED) ? "a fixed address" : String.valueOf(this.instances);
		return List.of(this.client.title, size, String.valueOf(this.threads), micros(this.ours), micros(this.theirs),
				Rounds.spread("%.2f [%.2f to %.2f]", ratios), bytes(this.ours), bytes(this.theirs),
				compilers(this.ours) + ", " + compilers(this.theirs));
	}

	private static String micros(List<CallCost> costs) {
		return Rounds.spread("%,.0f [%,.0f to %,.0f]", costs.stream().map(CallCost::micros).toList());
	}

	private static String bytes(List<CallCost> costs) {
		return Rounds.spread("%,.0f", costs.stream().map(CallCost::bytes).toList());
	}

	private static String compilers(List<CallCost> costs) {
		return Rounds.spread("%.0f%%",
				costs.stream().map((cost) -> 100 * cost.compilerMicros() / cost.micros()).toList());
	}

}
