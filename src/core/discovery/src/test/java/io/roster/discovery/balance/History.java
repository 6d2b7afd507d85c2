package io.roster.discovery.balance;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

import org.jspecify.annotations.Nullable;

/**
 * The instances of a service, their faults, and the requests of one caller. A history
 * does not depend on the load balancer, so several can play it. All times are seconds.
 */
public final class History {

	static final double CONNECT_TIMEOUT = 2;

	public final List<Server> home = new ArrayList<>();

	public final List<Server> reserve = new ArrayList<>();

	public final List<Request> requests = new ArrayList<>();

	/** The times in which the caller's network loses all packets. */
	public final List<Interval> outages = new ArrayList<>();

	/** The zone of the caller. */
	public @Nullable String zone;

	double latency = 0.2;

	private final SplittableRandom random;

	History(long seed, int instances) {
		this.random = new SplittableRandom(seed);
		for (int i = 0; i < instances; i++) {
			this.home.add(new Server("home-" + i));
		}
	}

	/** Creates a history of two minutes that combines faults at random. */
	public static History random(long seed) {
		SplittableRandom random = new SplittableRandom(~seed);
		History history = new History(seed, (int) between(random, 2, 61));
		history.latency = between(random, 0.005, 1);
		history.zone = (random.nextInt(3) == 0) ? "zone-0" : null;
		boolean weighted = random.nextInt(3) == 0;
		double troubled = (random.nextInt(4) == 0) ? 0 : between(random, 0.05, 0.8);
		for (int i = 0; i < history.home.size(); i++) {
			Server server = history.home.get(i);
			server.zone = "zone-" + i % 3;
			server.weight = weighted ? (int) between(random, 1, 20) : 1;
			if (random.nextDouble() < troubled) {
				double from = random.nextDouble(-20, 100);
				server.fault = Fault.values()[random.nextInt(1, Fault.values().length)];
				server.during = new Interval(from, from + between(random, 3, 200));
			}
		}
		if (random.nextBoolean()) {
			history.reserve.add(new Server("reserve"));
		}
		while (random.nextInt(4) == 0) {
			double from = random.nextDouble(110);
			history.outages.add(new Interval(from, from + between(random, 0.5, 15)));
		}
		double sticky = (random.nextInt(3) == 0) ? 0.8 : 0;
		double broken = (random.nextInt(3) == 0) ? between(random, 0.002, 0.8) : 0;
		history.addRequests(between(random, 1, 60), sticky, broken);
		if (random.nextInt(3) == 0) {
			history.requests.add(new Request(random.nextDouble(120), true, null, AttemptOutcome.DROPPED, 0));
		}
		return history;
	}

	/** Returns a number that is as often between 1 and 10 as between 10 and 100. */
	private static double between(SplittableRandom random, double least, double most) {
		return least * Math.pow(most / least, random.nextDouble());
	}

	/**
	 * Adds requests at random times for two minutes.
	 * @param sticky the part of the requests that has a session
	 * @param broken the part of the requests that gets 500 everywhere
	 */
	void addRequests(double perSecond, double sticky, double broken) {
		for (double at = 0; at < 120; at += this.random.nextExponential() / perSecond) {
			Server session = (this.random.nextDouble() < sticky) ? this.home.get(this.random.nextInt(this.home.size()))
					: null;
			AttemptOutcome everywhere = (this.random.nextDouble() < broken) ? AttemptOutcome.FAILED : null;
			this.requests
				.add(new Request(at, this.random.nextBoolean(), session, everywhere, this.random.nextDouble()));
		}
	}

	/** Returns what happens to an attempt that begins at the given time. */
	Reply reply(Request request, Server server, double now) {
		Fault fault = server.faultAt(now);
		// TCP repeats a lost packet after one second.
		double delay = isCutOff(now) ? 1 : 0;
		if (fault == Fault.SILENT || isCutOff(now + delay)) {
			return new Reply(AttemptOutcome.REFUSED, CONNECT_TIMEOUT, false);
		}
		double atOnce = delay + 0.001;
		double normal = delay + this.latency * (0.5 + request.luck());
		if (request.everywhere() != null && fault != Fault.DEAD) {
			return new Reply(request.everywhere(), normal, false);
		}
		return switch (fault) {
			case DEAD -> new Reply(AttemptOutcome.REFUSED, atOnce, false);
			case DROPS -> new Reply(AttemptOutcome.DROPPED, atOnce, false);
			case SICK -> new Reply(AttemptOutcome.FAILED, atOnce, false);
			case FLAKY ->
				new Reply((request.luck() < 0.3) ? AttemptOutcome.FAILED : AttemptOutcome.ANSWERED, normal, false);
			case FROZEN -> new Reply(AttemptOutcome.CANCELLED, delay + 5, false);
			case FAST_AND_WRONG -> new Reply(AttemptOutcome.ANSWERED, atOnce, true);
			case SLOW -> new Reply(AttemptOutcome.ANSWERED, normal + 10 * this.latency, false);
			case NONE, SILENT -> new Reply(AttemptOutcome.ANSWERED, normal, false);
		};
	}

	private boolean isCutOff(double time) {
		return this.outages.stream().anyMatch((outage) -> outage.contains(time));
	}

	@Override
	public String toString() {
		List<Server> troubled = this.home.stream().filter((server) -> server.fault != Fault.NONE).toList();
		return "%d requests, %d instances, %d in reserve, zone %s, outages %s, %s".formatted(this.requests.size(),
				this.home.size(), this.reserve.size(), this.zone, this.outages, troubled);
	}

	/** A fault of one instance. */
	public enum Fault {

		NONE, SICK, FLAKY, FROZEN, SLOW, FAST_AND_WRONG, DEAD, SILENT, DROPS

	}

	/** An instance with at most one fault. */
	public static final class Server {

		public final String name;

		public Fault fault = Fault.NONE;

		public Interval during = new Interval(0, Double.MAX_VALUE);

		@Nullable String zone;

		int weight = 1;

		Server(String name) {
			this.name = name;
		}

		public Fault faultAt(double time) {
			return this.during.contains(time) ? this.fault : Fault.NONE;
		}

		public Candidate candidate() {
			return new Candidate(this.name, this.zone, this.weight, false);
		}

		@Override
		public String toString() {
			return this.name + " (weight " + this.weight + ") " + this.fault + " " + this.during;
		}

	}

	/** A span of time. */
	public record Interval(double from, double until) {

		public boolean contains(double time) {
			return time >= this.from && time < this.until;
		}

		@Override
		public String toString() {
			return Math.round(this.from) + ".." + Math.round(this.until);
		}

	}

	/**
	 * A request of the caller.
	 *
	 * @param session the instance of its sticky session
	 * @param everywhere how it fails at every instance
	 * @param luck a random number from 0 to 1
	 */
	public record Request(double at, boolean idempotent, @Nullable Server session, @Nullable AttemptOutcome everywhere,
			double luck) {
	}

	/**
	 * The end of an attempt.
	 *
	 * @param wrong whether the body has an error that the status does not show
	 */
	public record Reply(AttemptOutcome outcome, double after, boolean wrong) {

		public int status() {
			return switch (this.outcome) {
				case ANSWERED -> 200;
				case FAILED -> 500;
				default -> 0;
			};
		}

	}

}
