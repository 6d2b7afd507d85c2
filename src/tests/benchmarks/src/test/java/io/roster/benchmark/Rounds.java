package io.roster.benchmark;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

import io.roster.benchmark.LoadProcess.Load;
import io.roster.benchmark.Outcomes.Told;

/**
 * The rounds of one process with one load. A rate or a ratio is the median of the rounds,
 * with the lowest and the highest in brackets.
 */
final class Rounds {

	private final LoadProcess process;

	private final Load load;

	private final long servicePid;

	private final List<Double> rates = new ArrayList<>();

	/** Of all rounds so far. */
	private Told total = new Told(0, 0, 0, 0, 0, 0, 0, 0);

	private double seconds;

	private Duration serviceTime = Duration.ZERO;

	private Duration clientTime = Duration.ZERO;

	Rounds(LoadProcess process, Load load, long servicePid) {
		this.process = process;
		this.load = load;
		this.servicePid = servicePid;
	}

	/** Runs one more round. */
	void run(Duration time) throws Exception {
		Duration service = EurekaSide.processorTime(this.servicePid);
		Duration clients = EurekaSide.processorTime(this.process.pid());
		this.process.run(this.load, time);
		this.serviceTime = this.serviceTime.plus(EurekaSide.processorTime(this.servicePid)).minus(service);
		this.clientTime = this.clientTime.plus(EurekaSide.processorTime(this.process.pid())).minus(clients);
		Told told = this.process.tell(this.load);
		if (told.failedCalls() > 0) {
			throw new IllegalStateException(told.failedCalls() + " calls failed");
		}
		double elapsed = told.done() / told.rate();
		this.rates.add((told.done() - this.total.done()) / (elapsed - this.seconds));
		this.seconds = elapsed;
		this.total = told;
	}

	/**
	 * Compares each round with the same round of a peer. At a fixed rate, all do as many
	 * pairs, and the slowest pairs are compared.
	 */
	String ratioTo(Rounds peer) {
		if (this.load.rate() > 0) {
			return String.format(Locale.ROOT, "%.2f", peer.total.p999() / this.total.p999());
		}
		return spread("%.2f [%.2f to %.2f]",
				IntStream.range(0, this.rates.size())
					.mapToObj((round) -> this.rates.get(round) / peer.rates.get(round))
					.toList());
	}

	String processorTimes() {
		return String.format(Locale.ROOT, "lock-service %.2f ms, clients %.2f ms",
				this.serviceTime.toNanos() / 1e6 / this.total.done(),
				this.clientTime.toNanos() / 1e6 / this.total.done());
	}

	@Override
	public String toString() {
		return spread("%,.0f [%,.0f to %,.0f]", this.rates) + String.format(Locale.ROOT, " pairs/s (%.1f/%.1f/%.1f ms)",
				this.total.median(), this.total.p99(), this.total.p999());
	}

	/** Formats the median, the lowest and the highest value. */
	static String spread(String format, List<Double> values) {
		List<Double> sorted = values.stream().sorted().toList();
		return String.format(Locale.ROOT, format, sorted.get(sorted.size() / 2), sorted.get(0),
				sorted.get(sorted.size() - 1));
	}

}
