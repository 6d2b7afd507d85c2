package io.roster.benchmark;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The rounds of one load, for each contender.
 */
final class CallRow {

	static final List<String> HEADING = List.of("one healthy call", "instances", "threads", "Roster, microseconds",
			"peer, microseconds", "equipped peer, microseconds", "Roster / peer", "Roster / equipped peer",
			"Roster, bytes", "peer, bytes", "equipped peer, bytes", "compilers");

	private final CallClient client;

	private final int instances;

	private final int threads;

	private final Map<CallSetup, List<CallCost>> costs = new EnumMap<>(CallSetup.class);

	private int rounds;

	CallRow(CallClient client, int instances, int threads) {
		this.client = client;
		this.instances = instances;
		this.threads = threads;
	}

	/** Gives each contender one turn. Their order rotates between the rounds. */
	void runRound(List<CallContender> contenders, Duration turn) throws Exception {
		List<CallContender> order = new ArrayList<>(contenders);
		order.removeIf((contender) -> !contender.setup.supports(this.client));
		Collections.rotate(order, this.rounds);
		this.rounds++;
		for (CallContender contender : order) {
			CallCost cost = contender.run(this.client, this.instances, this.threads, turn);
			this.costs.computeIfAbsent(contender.setup, (setup) -> new ArrayList<>()).add(cost);
		}
	}

	List<String> cells() {
		String size = (this.instances == CallContender.FIXED) ? "a fixed address" : String.valueOf(this.instances);
		List<String> cells = new ArrayList<>(List.of(this.client.title, size, String.valueOf(this.threads)));
		cells.addAll(cells(CallRow::micros, CallSetup.ROSTER, CallSetup.PEER, CallSetup.EQUIPPED_PEER));
		cells.addAll(cells(this::ratio, CallSetup.PEER, CallSetup.EQUIPPED_PEER));
		cells.addAll(cells(CallRow::bytes, CallSetup.ROSTER, CallSetup.PEER, CallSetup.EQUIPPED_PEER));
		cells.add(this.costs.values().stream().map(CallRow::compilers).collect(Collectors.joining(", ")));
		return cells;
	}

	private List<String> cells(Function<List<CallCost>, String> figure, CallSetup... setups) {
		return Stream.of(setups)
			.map((setup) -> setup.supports(this.client) ? figure.apply(this.costs.get(setup)) : "")
			.toList();
	}

	private String ratio(List<CallCost> peer) {
		List<CallCost> roster = Objects.requireNonNull(this.costs.get(CallSetup.ROSTER));
		List<Double> ratios = IntStream.range(0, this.rounds)
			.mapToObj((round) -> roster.get(round).micros() / peer.get(round).micros())
			.toList();
		return Rounds.spread("%.2f [%.2f to %.2f]", ratios);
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
