package io.roster.discovery.balance;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.SplittableRandom;
import java.util.function.DoubleUnaryOperator;
import java.util.function.LongToIntFunction;
import java.util.function.UnaryOperator;

import io.roster.discovery.balance.Attempts.Place;
import org.jspecify.annotations.Nullable;

/**
 * Callers and the instances of one service, on a clock that the events move. Requests
 * arrive at random times, whatever the answers do. All times are seconds.
 */
final class Simulation {

	/** Fails at every instance, at once. */
	static final int BROKEN_ROUTE = -1;

	private static final int ATTEMPTS = 5;

	private static final double AT_ONCE = 0.001;

	private static final double SLOW = 3;

	final SplittableRandom random;

	final List<Server> servers = new ArrayList<>();

	private final List<Caller> callers = new ArrayList<>();

	private final PriorityQueue<Answer> answers = new PriorityQueue<>(Comparator.comparingDouble(Answer::at));

	/** The route of the request with this number. */
	LongToIntFunction routes = (number) -> 1;

	/** The instances that a request prefers. */
	UnaryOperator<List<Server>> preferred = UnaryOperator.identity();

	/** Whether the preference comes from a sticky session. */
	boolean sticky;

	/** Whether instances may process a request twice. */
	boolean idempotent = true;

	/** How long a caller waits for an answer. */
	double timeout = Double.POSITIVE_INFINITY;

	/** The instances in another centre. */
	List<Server> reserve = List.of();

	double now;

	long requests;

	long failed;

	/** The successful requests that took over three seconds. */
	long slow;

	/** What weighted round robin would fail on the average. It ignores zones. */
	double failedByRoundRobin;

	int ejectionsForFailures;

	private List<Server> listed = List.of();

	Simulation(long seed) {
		this.random = new SplittableRandom(seed);
	}

	Server server(int weight, double latency) {
		Server server = new Server(weight, latency);
		this.servers.add(server);
		this.listed = List.copyOf(this.servers);
		return server;
	}

	void caller(@Nullable String zone) {
		this.callers.add(new Caller(balancer(zone), balancer(zone)));
	}

	private LeastRequests<Server> balancer(@Nullable String zone) {
		return new LeastRequests<>((server) -> server.candidate(this.now), zone, this::ejected,
				() -> (long) (this.now * 1e9), this.random::nextLong);
	}

	private void ejected(Server server, Ejection ejection) {
		this.ejectionsForFailures += (ejection.cause() == Ejection.Cause.FAILURES) ? 1 : 0;
	}

	/** How many instances the first caller has ejected. */
	long ejected() {
		return this.servers.stream().flatMap((each) -> this.callers.get(0).balancer().ejection(each).stream()).count();
	}

	/** As often between 1 and 10 as between 10 and 100. */
	double between(double least, double most) {
		return least * Math.pow(most / least, this.random.nextDouble());
	}

	/** Sends requests for a time, and counts only these. */
	Simulation run(double time, double perSecond) {
		this.requests = 0;
		this.failed = 0;
		this.slow = 0;
		this.failedByRoundRobin = 0;
		this.servers.forEach((server) -> server.requests = 0);
		double end = this.now + time;
		for (double next = this.now + gap(perSecond); next < end; next += gap(perSecond)) {
			passUntil(next);
			request(this.callers.get(this.random.nextInt(this.callers.size())));
		}
		passUntil(end);
		return this;
	}

	private double gap(double perSecond) {
		return this.random.nextExponential() / perSecond;
	}

	private void passUntil(double time) {
		while (!this.answers.isEmpty() && this.answers.peek().at() <= time) {
			Answer answer = this.answers.remove();
			this.now = answer.at();
			answer.call().end(answer.outcome());
		}
		this.now = time;
	}

	private void request(Caller caller) {
		int route = this.routes.applyAsInt(this.requests++);
		int sampled = 1 + this.servers.size() / 16;
		this.failedByRoundRobin += (this.requests % sampled == 0) ? sampled * meanFailure() : 0;
		List<Server> first = this.preferred.apply(this.listed);
		Attempts attempts = new Attempts(ATTEMPTS, this.idempotent);
		Server server;
		do {
			server = choose(caller, attempts, first);
			LeastRequests<Server> balancer = this.reserve.contains(server) ? caller.abroad() : caller.balancer();
			Call call = balancer.begin(server,
					(this.sticky && first.contains(server)) ? Routing.STICKY : Routing.BALANCED);
			if (!server.dead) {
				serve(server, call, route, balancer.inFlight(server) > server.room);
				return;
			}
			server.requests += (server.death == AttemptOutcome.REFUSED) ? 0 : 1;
			call.end(server.death);
		}
		while (attempts.retryAfter(server.death, (long) (server.timeToFail * 1e9)));
		this.failed++;
	}

	private Server choose(Caller caller, Attempts attempts, List<Server> first) {
		List<Server> abroad = this.reserve;
		for (Place place : attempts.places(false, this.listed.stream().anyMatch((server) -> !server.suspect))) {
			Optional<Server> chosen = (place == Place.HOME)
					? caller.balancer().choose(this.listed, first, attempts, place)
					: caller.abroad().choose(abroad, abroad, attempts, place);
			if (chosen.isPresent()) {
				return chosen.get();
			}
		}
		return caller.balancer().choose(this.listed, first, attempts, null).orElseThrow();
	}

	private void serve(Server server, Call call, int route, boolean full) {
		server.requests++;
		boolean fails = full || route == BROKEN_ROUTE
				|| this.random.nextDouble() < server.failure.applyAsDouble(this.now);
		double time = fails ? server.timeToFail : server.latency * (0.5 + this.random.nextDouble());
		if (!fails) {
			time += server.enqueue(this.now);
		}
		if (time > this.timeout) {
			fails = true;
			time = this.timeout;
		}
		this.failed += fails ? 1 : 0;
		this.slow += (!fails && time > SLOW) ? 1 : 0;
		this.answers.add(new Answer(this.now + time, call,
				full ? server.overload : fails ? server.error : AttemptOutcome.ANSWERED));
	}

	/** Sends requests at even gaps, and counts only these. */
	Simulation send(int count, double gap) {
		run(0, 1);
		for (int i = 0; i < count; i++) {
			request(this.callers.get(0));
			passUntil(this.now + gap);
		}
		return this;
	}

	/** Round robin, too, repeats a request that is refused. */
	private double meanFailure() {
		double weights = 0;
		double failures = 0;
		for (Server server : this.servers) {
			if (!server.dead) {
				weights += server.weight;
				failures += server.weight * server.failure.applyAsDouble(this.now);
			}
		}
		return (weights > 0) ? failures / weights : 1;
	}

	double failedPart() {
		return this.failed / (double) this.requests;
	}

	/** Returns the part of the requests that failed, were shed or were slow. */
	double harmedPart() {
		return (this.failed + this.slow) / (double) this.requests;
	}

	double share(Server server) {
		return server.requests / (double) this.requests;
	}

	@Override
	public String toString() {
		return this.servers.size() + " instances, " + this.callers.size() + " callers, " + this.requests + " requests";
	}

	/** An instance. */
	static final class Server {

		final int weight;

		double latency;

		double timeToFail = AT_ONCE;

		@Nullable String zone;

		boolean dead;

		/** How a request ends while the instance is dead. */
		AttemptOutcome death = AttemptOutcome.REFUSED;

		/** How a request ends that the living instance fails. */
		AttemptOutcome error = AttemptOutcome.FAILED;

		/** The requests that the instance serves in a second. Further requests wait. */
		double capacity = Double.POSITIVE_INFINITY;

		private double busyUntil;

		/** It sheds the requests in progress beyond this number. */
		int room = Integer.MAX_VALUE;

		/** How a request ends that the instance sheds. */
		AttemptOutcome overload = AttemptOutcome.OVERLOADED;

		boolean suspect;

		/** The part of the requests that fail at a time. */
		DoubleUnaryOperator failure = (time) -> 0;

		Duration warmUp = Duration.ZERO;

		double registeredAt;

		long requests;

		Server(int weight, double latency) {
			this.weight = weight;
			this.latency = latency;
		}

		/** Accepts a request, and returns how long it waits for earlier requests. */
		private double enqueue(double now) {
			double wait = Math.max(0, this.busyUntil - now);
			this.busyUntil = now + wait + 1 / this.capacity;
			return wait;
		}

		void fails(double part) {
			this.failure = (time) -> part;
		}

		Candidate candidate(double now) {
			return new Candidate(this, this.zone, this.weight, this.suspect, this.warmUp,
					this.warmUp.isZero() ? Duration.ZERO : Duration.ofMillis((long) (1e3 * (now - this.registeredAt))));
		}

	}

	private record Caller(LeastRequests<Server> balancer, LeastRequests<Server> abroad) {
	}

	private record Answer(double at, Call call, AttemptOutcome outcome) {
	}

}
