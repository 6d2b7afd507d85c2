package io.roster.acceptance.machines;

import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;

import io.roster.acceptance.Http;
import org.awaitility.Awaitility;
import tools.jackson.databind.JsonNode;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The load on an installation. At each machine, one user writes new configuration values,
 * and another takes a lock that all share. They also call machines that are down or not
 * ready. A call may fail, but each success goes into the {@link Ledger}, and must hold.
 */
public final class Users implements AutoCloseable {

	/** Leaves processor time for the starts of machines. */
	private static final Duration PAUSE = Duration.ofMillis(250);

	private static final int VALUES_PER_APPLICATION = 200;

	/** The successes of each user that count as progress. */
	private static final int PROGRESS = 3;

	private static final Duration AGREEMENT = Duration.ofMinutes(1);

	private final Ledger ledger;

	private final List<Machine> machines;

	private final List<User> users = new ArrayList<>();

	private final ScheduledExecutorService threads;

	/**
	 * Starts the load.
	 * @param machines the machines that the users call
	 * @param ledger where the successes are recorded
	 */
	public Users(List<Machine> machines, Ledger ledger) {
		this.ledger = ledger;
		this.machines = machines;
		this.threads = Executors.newScheduledThreadPool(2 * machines.size());
		for (Machine machine : machines) {
			add(machine, "acknowledges no writes", this::write);
			add(machine, "grants no locks", this::lock);
		}
	}

	private void add(Machine machine, String problem, Predicate<Machine> call) {
		AtomicInteger successes = new AtomicInteger();
		Future<?> task = this.threads.scheduleWithFixedDelay(() -> {
			if (call.test(machine)) {
				successes.incrementAndGet();
			}
		}, 0, PAUSE.toMillis(), TimeUnit.MILLISECONDS);
		this.users.add(new User(machine, problem, successes, task));
	}

	private boolean write(Machine machine) {
		int write = this.ledger.nextWrite();
		Http.Answer answer = Http.put(machine.uri(application(write) + "/" + key(write)),
				"{\"value\":\"" + write + "\"}");
		boolean isAcknowledged = answer.status() / 100 == 2;
		if (isAcknowledged) {
			this.ledger.acknowledge(write);
		}
		return isAcknowledged;
	}

	private static String application(int write) {
		return "/api/v1/config/load-" + write / VALUES_PER_APPLICATION;
	}

	private static String key(int write) {
		return "write" + write;
	}

	private boolean lock(Machine machine) {
		URI lease = machine.uri("/api/v1/locks/load/leases/" + UUID.randomUUID());
		long highest = this.ledger.highestToken();
		// The short TTL frees the lock soon if the machine dies before the release.
		Http.Answer answer = Http.put(lease, "{\"owner\":\"user\",\"ttl\":\"3s\",\"wait\":\"2s\"}");
		if (answer.is(200)) {
			this.ledger.grant(machine, answer.json().required("fencingToken").asLong(), highest);
		}
		Http.delete(lease);
		return answer.is(200);
	}

	/**
	 * Waits until machines have acknowledged more writes, and granted more locks.
	 * @param working the machines that must work
	 */
	public void awaitProgress(List<Machine> working) {
		Map<User, Integer> goals = new LinkedHashMap<>();
		for (User user : this.users) {
			if (working.contains(user.machine())) {
				goals.put(user, user.successes().get() + PROGRESS);
			}
		}
		goals.forEach(User::awaitSuccesses);
	}

	/**
	 * Checks that all machines work, that each has all acknowledged writes, that they
	 * agree on the writes without an answer, and that the tokens have always risen.
	 */
	public void verify() {
		awaitProgress(this.machines);
		SortedSet<Integer> acknowledged = this.ledger.acknowledged();
		int writes = this.ledger.writes();
		// A follower may lag behind for a moment.
		Awaitility.await().atMost(AGREEMENT).pollInterval(Machine.POLL).untilAsserted(() -> {
			List<SortedSet<Integer>> stored = new ArrayList<>();
			for (Machine machine : this.machines) {
				SortedSet<Integer> found = stored(machine, writes);
				assertThat(difference(acknowledged, found)).as("acknowledged writes that %s lacks", machine).isEmpty();
				stored.add(found);
			}
			SortedSet<Integer> anywhere = new TreeSet<>();
			stored.forEach(anywhere::addAll);
			assertThat(stored.stream().map((found) -> difference(anywhere, found)))
				.as("for each machine, the writes that only others have")
				.allMatch(SortedSet::isEmpty);
		});
		assertThat(this.ledger.wrongTokens()).as("tokens that did not rise").isEmpty();
	}

	/** Returns those of the first writes that a machine has, with their right values. */
	private static SortedSet<Integer> stored(Machine machine, int writes) {
		SortedSet<Integer> stored = new TreeSet<>();
		for (int first = 0; first < writes; first += VALUES_PER_APPLICATION) {
			Http.Answer answer = Http.get(machine.uri(application(first)));
			assertThat(answer.status()).as("%s answers %s", machine, answer).isIn(200, 404);
			JsonNode application = answer.json();
			assertThat(application.path("stale").asBoolean(false)).as("whether %s is stale", machine).isFalse();
			for (int write = first; write < Math.min(first + VALUES_PER_APPLICATION, writes); write++) {
				String value = application.path("properties").path(key(write)).path("value").asString("");
				if (value.equals(String.valueOf(write))) {
					stored.add(write);
				}
			}
		}
		return stored;
	}

	private static SortedSet<Integer> difference(SortedSet<Integer> these, SortedSet<Integer> without) {
		SortedSet<Integer> rest = new TreeSet<>(these);
		rest.removeAll(without);
		return rest;
	}

	/** Ends the load, and waits for the calls in progress. */
	@Override
	public void close() {
		this.threads.shutdown();
		Awaitility.await("the end of the load").atMost(Machine.BOUND).until(this.threads::isTerminated);
	}

	private record User(Machine machine, String problem, AtomicInteger successes, Future<?> task) {

		void awaitSuccesses(int goal) {
			this.machine.await(this.problem, () -> {
				if (this.task.isDone()) {
					// Throws the exception that has ended the user.
					this.task.get();
				}
				return this.successes.get() >= goal;
			});
		}

	}

}
