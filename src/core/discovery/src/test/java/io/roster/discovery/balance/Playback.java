package io.roster.discovery.balance;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.SplittableRandom;

import io.roster.discovery.balance.Attempts.Place;
import io.roster.discovery.balance.History.Server;
import org.jspecify.annotations.Nullable;

/**
 * Plays a {@link History} in simulated time, with Roster's balancer or with round robin.
 */
public final class Playback {

	private static final int ATTEMPTS = 5;

	public final LeastRequests<Server> home;

	public final LeastRequests<Server> reserve;

	/** The requests that have ended, in the order of their ends. */
	public final List<Result> results = new ArrayList<>();

	private final History history;

	private final List<Server> listed;

	private final boolean roundRobin;

	private final @Nullable String zone;

	private final Map<Server, Integer> credits = new HashMap<>();

	private final PriorityQueue<Event> events = new PriorityQueue<>(Comparator.comparingDouble(Event::at));

	private double now;

	private Playback(History history, boolean roundRobin, @Nullable String zone) {
		this.zone = zone;
		this.history = history;
		this.listed = List.copyOf(history.home);
		this.roundRobin = roundRobin;
		this.home = balancer();
		this.reserve = balancer();
		for (History.Request request : history.requests) {
			this.events.add(new Event(request.at(),
					() -> attempt(request, new Attempts(ATTEMPTS, request.idempotent()), new ArrayList<>())));
		}
	}

	public static Playback withRoster(History history) {
		return new Playback(history, false, history.zone);
	}

	/**
	 * Creates the oracle. It has the same sticky sessions and retries, and no memory of
	 * failures.
	 * @param zone the zone to prefer, or {@code null} to ignore zones
	 */
	static Playback withRoundRobin(History history, @Nullable String zone) {
		return new Playback(history, true, zone);
	}

	private LeastRequests<Server> balancer() {
		return new LeastRequests<>(Server::candidate, this.zone, (server, ejection) -> {
		}, this::nanos, new SplittableRandom(this.history.requests.size())::nextLong);
	}

	public long nanos() {
		return (long) (this.now * 1e9);
	}

	public void playUntil(double time) {
		while (!this.events.isEmpty() && this.events.element().at() <= time) {
			Event event = this.events.remove();
			this.now = event.at();
			event.action().run();
		}
		this.now = time;
	}

	List<Result> playAll() {
		playUntil(1_000);
		return this.results;
	}

	private void attempt(History.Request request, Attempts attempts, List<Server> tried) {
		Server server = this.roundRobin ? chooseInTurn(request, tried) : choose(request, attempts);
		tried.add(server);
		LeastRequests<Server> balancer = this.history.reserve.contains(server) ? this.reserve : this.home;
		Routing first = server.equals(request.session()) ? Routing.STICKY : Routing.BALANCED;
		Call call = balancer.begin(server, (tried.size() > 1) ? Routing.REPEATED : first);
		History.Reply reply = this.history.reply(request, server, this.now);
		this.events.add(new Event(this.now + reply.after(), () -> {
			call.end(reply.outcome(), reply.status());
			if (attempts.retryAfter(reply.outcome(), (long) (reply.after() * 1e9))) {
				attempt(request, attempts, tried);
			}
			else {
				this.results.add(new Result(request, server, reply, this.now));
			}
		}));
	}

	private Server choose(History.Request request, Attempts attempts) {
		List<Server> preferred = (request.session() != null) ? List.of(request.session()) : this.listed;
		for (Place place : attempts.places(false, true)) {
			Optional<Server> chosen = (place == Place.HOME) ? this.home.choose(this.listed, preferred, attempts, place)
					: this.reserve.choose(this.history.reserve, this.history.reserve, attempts, place);
			if (chosen.isPresent()) {
				return chosen.get();
			}
		}
		return this.home.choose(this.listed, preferred, attempts, null).orElseThrow();
	}

	private Server chooseInTurn(History.Request request, List<Server> tried) {
		if (request.session() != null && tried.isEmpty()) {
			return request.session();
		}
		List<Server> untried = this.listed.stream().filter((server) -> !tried.contains(server)).toList();
		if (!this.history.reserve.isEmpty() && (untried.isEmpty() || tried.size() == ATTEMPTS - 1)) {
			return nextByWeight(this.history.reserve);
		}
		List<Server> near = untried.stream().filter((server) -> server.candidate().isInZone(this.zone)).toList();
		if (!near.isEmpty()) {
			return nextByWeight(near);
		}
		return nextByWeight(untried.isEmpty() ? this.listed : untried);
	}

	/** Chooses by smooth weighted round robin. */
	private Server nextByWeight(List<Server> servers) {
		int weights = 0;
		for (Server server : servers) {
			this.credits.merge(server, server.weight, Integer::sum);
			weights += server.weight;
		}
		Server next = Collections.max(servers,
				Comparator.comparingInt((server) -> this.credits.getOrDefault(server, 0)));
		this.credits.merge(next, -weights, Integer::sum);
		return next;
	}

	/** What the caller finally gets for a request. */
	public record Result(History.Request request, Server server, History.Reply reply, double at) {

		public boolean failed() {
			return this.reply.outcome() != AttemptOutcome.ANSWERED;
		}

	}

	private record Event(double at, Runnable action) {
	}

}
