package io.roster.locks.client;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

import io.roster.locks.Mode;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides which process runs an occurrence of a task. Thread-safe.
 * <p>
 * A claim is a shared lease whose owner is the due time. Each process adds its claim, and
 * then reads all claims. The first claim in the queue with the latest due time wins. A
 * loser removes its own claim, and the winner removes all others. So one lease stays for
 * each task, and every release of the lock service can store it.
 */
public final class TaskClaims {

	/** How long the last claim stays, unless the lock service limits the TTL further. */
	public static final Duration RETENTION = Duration.ofHours(24);

	private static final Logger log = LoggerFactory.getLogger(TaskClaims.class);

	/** A claim waits only while another process reads the claims. */
	private static final Duration WAIT = Duration.ofSeconds(5);

	private static final int MOST_READS = 20;

	private static final Duration RETRY_PAUSE = Duration.ofSeconds(1);

	private TaskClaims() {
	}

	/**
	 * Claims an occurrence. Blocks until the lock service has answered.
	 * @param client makes the calls
	 * @param task the name of a lock that serves only the claims of this task
	 * @param due when the occurrence is due
	 * @return {@code false} if this occurrence or a later one was claimed before
	 * @throws LockException if the result is unknown. The task must not run then
	 * @throws InterruptedException if the thread is interrupted
	 */
	public static boolean claim(LockClient client, String task, Instant due) throws InterruptedException {
		return claimWithRetries(client, task, due, () -> false);
	}

	/**
	 * Claims an occurrence, and keeps trying while the lock service is unavailable. All
	 * attempts use one lease, so a claim whose answer was lost still belongs to the
	 * caller.
	 * @param client makes the calls
	 * @param task the name of a lock that serves only the claims of this task
	 * @param due when the occurrence is due
	 * @param isWanted asked before each attempt, on the calling thread
	 * @return {@code false} if this occurrence or a later one was claimed before
	 * @throws LockException if the result is unknown. The task must not run then
	 * @throws InterruptedException if the thread is interrupted
	 */
	public static boolean claim(LockClient client, String task, Instant due, BooleanSupplier isWanted)
			throws InterruptedException {
		requireWanted(task, isWanted);
		return claimWithRetries(client, task, due, isWanted);
	}

	/**
	 * Blocks until the lock service answers a request that changes nothing: the release
	 * of an unknown lease.
	 * @param client makes the calls
	 * @param task the name of a lock that serves only the claims of this task
	 * @param isWanted asked before each attempt, on the calling thread
	 * @throws LockUnavailableException if the answer is no longer wanted
	 * @throws InterruptedException if the thread is interrupted
	 */
	public static void awaitService(LockClient client, String task, BooleanSupplier isWanted)
			throws InterruptedException {
		requireWanted(task, isWanted);
		String lease = LeaseCalls.leasesOf(task) + "/" + UUID.randomUUID();
		Answer unused = repeat(client, isWanted, () -> LockClient.await(send(client, "DELETE", lease, "")));
	}

	private static void requireWanted(String task, BooleanSupplier isWanted) {
		if (!isWanted.getAsBoolean()) {
			throw new LockUnavailableException("the lock service did not answer in time for " + task, null);
		}
	}

	private static <T> T repeat(LockClient client, BooleanSupplier retries, Attempt<T> attempt)
			throws InterruptedException {
		while (true) {
			try {
				return attempt.run();
			}
			catch (LockUnavailableException ex) {
				if (client.isClosed() || !retries.getAsBoolean()) {
					throw ex;
				}
				Thread.sleep(RETRY_PAUSE.toMillis());
			}
		}
	}

	private static boolean claimWithRetries(LockClient client, String task, Instant due, BooleanSupplier retries)
			throws InterruptedException {
		String leases = LeaseCalls.leasesOf(task) + "/";
		String own = UUID.randomUUID().toString();
		List<String> obsolete = List.of(own);
		try {
			List<Json> claims = repeat(client, retries, () -> {
				add(client, leases + own, due, RETENTION);
				return read(client, leases, own);
			});
			Json winner = claims.stream()
				.reduce((one, next) -> dueOf(next).isAfter(dueOf(one)) ? next : one)
				.orElseThrow();
			if (leaseOf(winner).equals(own)) {
				// The service conceals the leases of other principals. They expire.
				obsolete = claims.stream()
					.map(TaskClaims::leaseOf)
					.filter((id) -> !id.isEmpty() && !id.equals(own))
					.toList();
				return true;
			}
			if (dueOf(winner).isAfter(Instant.now().plusSeconds(60))) {
				log.warn("{} is skipped until {}, which is already claimed. Check the clocks", task, dueOf(winner));
			}
			return false;
		}
		finally {
			obsolete.forEach((lease) -> client.releasing(send(client, "DELETE", leases + lease, "")));
		}
	}

	private static void add(LockClient client, String lease, Instant due, Duration ttl) throws InterruptedException {
		String body = Json.write(Map.of("owner", due, "mode", Mode.SHARED, "ttl", ttl, "wait", WAIT));
		Answer answer = LockClient.await(send(client, "PUT", lease, body));
		if (answer.status() == Answer.INVALID && ttl.compareTo(client.defaults().ttl()) > 0) {
			add(client, lease, due, Duration.ofSeconds(ttl.toSeconds() / 2));
		}
		else if (answer.status() == Answer.WAITING) {
			throw new LockUnavailableException("the claim " + lease + " waits behind an unfinished read", null);
		}
		else if (answer.status() != Answer.OK) {
			throw answer.refused();
		}
	}

	/**
	 * The refusal of an exclusive request lists the holders. Unlike a view of the lock,
	 * the list is never older than the request.
	 */
	private static List<Json> read(LockClient client, String leases, String own) throws InterruptedException {
		String body = Json.write(Map.of("owner", own, "ttl", client.defaults().ttl(), "wait", Duration.ZERO));
		for (int i = 0; i < MOST_READS; i++) {
			Answer answer = LockClient.await(send(client, "PUT", leases + UUID.randomUUID(), body));
			if (!answer.problem(Answer.LOCK_HELD)) {
				throw answer.refused();
			}
			// A claim that came or went during the request may have no owner.
			List<Json> claims = answer.body().field("holders").elements();
			if (!claims.isEmpty() && claims.stream().allMatch((claim) -> claim.has("owner"))) {
				return claims;
			}
		}
		throw new LockUnavailableException("the claims in " + leases + " could not be read", null);
	}

	private static CompletableFuture<Answer> send(LockClient client, String method, String path, String body) {
		Request request = new Request(method, path, body, WAIT.plus(client.answerTimeout()));
		return client.replicas().send(() -> request, client.now() + WAIT.plus(client.patience()).toNanos());
	}

	private static Instant dueOf(Json claim) {
		return Instant.parse(claim.field("owner").text());
	}

	private static String leaseOf(Json claim) {
		return claim.field("lease").text();
	}

	private interface Attempt<T> {

		T run() throws InterruptedException;

	}

}
