package io.roster.locks.client.task;

import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.BooleanSupplier;

import io.roster.locks.AcquireRequest;
import io.roster.locks.Mode;
import io.roster.locks.client.ClientAccess;
import io.roster.locks.client.ClientAccess.Answer;
import io.roster.locks.client.LockClient;
import io.roster.locks.client.LockException;
import io.roster.locks.client.LockUnavailableException;
import io.roster.locks.client.TaskScope;
import io.roster.locks.client.json.Json;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides which process runs an occurrence of a scheduled task. This class is
 * thread-safe.
 * <p>
 * A claim is a shared lease whose owner is the due time. Each process adds its claim and
 * then reads all claims. Among the claims with the latest due time, the first in the
 * queue wins. A loser removes its own claim, and the winner removes all others. As a
 * result, one ordinary lease remains for each task, which every version of the lock
 * service can store. The metadata of a claim names the application of the client's
 * {@link TaskScope}.
 */
public final class TaskClaims {

	/**
	 * The time for which the last claim is retained, unless the lock service has a lower
	 * limit for the TTL.
	 */
	public static final Duration RETENTION = Duration.ofHours(24);

	private static final Logger log = LoggerFactory.getLogger(TaskClaims.class);

	/**
	 * The maximum wait of a claim in the queue. A claim has to wait only while another
	 * process reads the claims.
	 */
	private static final Duration WAIT = Duration.ofSeconds(5);

	private static final int MAX_READ_ATTEMPTS = 20;

	private static final Duration RETRY_PAUSE = Duration.ofSeconds(1);

	private TaskClaims() {
	}

	/**
	 * Claims an occurrence of a task. Blocks until the lock service has responded.
	 * @param client the lock client to use
	 * @param task the name of a lock that is used only for the claims of this task
	 * @param due the due time of the occurrence
	 * @return {@code true} if the caller should run the task, {@code false} if this
	 * occurrence or a later one was already claimed
	 * @throws LockException if the result is unknown, in which case the task must not run
	 * @throws InterruptedException if the thread is interrupted
	 */
	public static boolean claim(LockClient client, String task, Instant due) throws InterruptedException {
		return claimWithRetries(client, task, due, () -> false);
	}

	/**
	 * Claims an occurrence of a task, retrying while the lock service is unavailable. All
	 * attempts use the same lease, so a claim whose response was lost still belongs to
	 * the caller.
	 * @param client the lock client to use
	 * @param task the name of a lock that is used only for the claims of this task
	 * @param due the due time of the occurrence
	 * @param isWanted returns whether to make an attempt; called on the calling thread
	 * before each attempt
	 * @return {@code true} if the caller should run the task, {@code false} if this
	 * occurrence or a later one was already claimed
	 * @throws LockUnavailableException if {@code isWanted} returns {@code false}, even
	 * before the first attempt
	 * @throws LockException if the result is unknown, in which case the task must not run
	 * @throws InterruptedException if the thread is interrupted
	 */
	public static boolean claim(LockClient client, String task, Instant due, BooleanSupplier isWanted)
			throws InterruptedException {
		requireWanted(task, isWanted);
		return claimWithRetries(client, task, due, isWanted);
	}

	/**
	 * Returns whether an occurrence after the given one has been claimed. Blocks until
	 * the lock service has responded.
	 * @param client the lock client to use
	 * @param task the name of a lock that is used only for the claims of this task
	 * @param due the due time of the occurrence
	 * @return {@code true} if the occurrence must not start
	 * @throws LockException if the result is unknown
	 * @throws InterruptedException if the thread is interrupted
	 */
	public static boolean isOvertaken(LockClient client, String task, Instant due) throws InterruptedException {
		List<Json> claims = readClaims(client, ClientAccess.leasesPath(task) + "/", UUID.randomUUID().toString());
		return claims.stream().anyMatch((claim) -> dueOf(claim).isAfter(due));
	}

	/**
	 * Blocks until the lock service responds, even with a refusal. Probes the service by
	 * releasing a lease that does not exist, which changes nothing.
	 * @param client the lock client to use
	 * @param task the name of a lock that is used only for the claims of this task
	 * @param isWanted returns whether to make an attempt; called on the calling thread
	 * before each attempt
	 * @throws LockUnavailableException if {@code isWanted} returns {@code false} before
	 * the service has responded, or if an attempt fails and the client is closed
	 * @throws InterruptedException if the thread is interrupted
	 */
	public static void awaitService(LockClient client, String task, BooleanSupplier isWanted)
			throws InterruptedException {
		requireWanted(task, isWanted);
		String leasePath = ClientAccess.leasesPath(task) + "/" + UUID.randomUUID();
		Answer _ = retryWhileUnavailable(client, isWanted, () -> send(client, "DELETE", leasePath, ""));
	}

	private static void requireWanted(String task, BooleanSupplier isWanted) {
		if (!isWanted.getAsBoolean()) {
			throw ClientAccess.unavailable("the lock service did not answer in time for " + task);
		}
	}

	private static <T> T retryWhileUnavailable(LockClient client, BooleanSupplier shouldRetry, Attempt<T> attempt)
			throws InterruptedException {
		while (true) {
			try {
				return attempt.run();
			}
			catch (LockUnavailableException ex) {
				if (ClientAccess.of(client).isClosed() || !shouldRetry.getAsBoolean()) {
					throw ex;
				}
				Thread.sleep(RETRY_PAUSE.toMillis());
			}
		}
	}

	private static boolean claimWithRetries(LockClient client, String task, Instant due, BooleanSupplier shouldRetry)
			throws InterruptedException {
		String leasesPath = ClientAccess.leasesPath(task) + "/";
		String ownLeaseId = UUID.randomUUID().toString();
		String application = ClientAccess.of(client).application();
		Map<String, String> metadata = (application != null) ? Map.of(AcquireRequest.APPLICATION, application)
				: Map.of();
		List<String> obsolete = List.of(ownLeaseId);
		try {
			List<Json> claims = retryWhileUnavailable(client, shouldRetry, () -> {
				addClaim(client, leasesPath + ownLeaseId, due, RETENTION, metadata);
				return readClaims(client, leasesPath, ownLeaseId);
			});
			if (claims.isEmpty()) {
				throw ClientAccess.unavailable("the claim in " + leasesPath + " was removed at once");
			}
			Json winner = findWinner(claims);
			if (leaseOf(winner).equals(ownLeaseId)) {
				// The service hides the lease ids of other principals, so their claims
				// are left to expire.
				obsolete = claims.stream()
					.map(TaskClaims::leaseOf)
					.filter((id) -> !id.isEmpty() && !id.equals(ownLeaseId))
					.toList();
				return true;
			}
			if (dueOf(winner).isAfter(Instant.now().plusSeconds(60))) {
				log.warn("{} is skipped until {}, which is already claimed. Check the clocks", task, dueOf(winner));
			}
			return false;
		}
		finally {
			for (String lease : obsolete) {
				ClientAccess.of(client).release(leasesPath + lease);
			}
		}
	}

	/** Requires at least one claim, in queue order. */
	private static Json findWinner(List<Json> claims) {
		Json winner = claims.getFirst();
		for (Json claim : claims.subList(1, claims.size())) {
			if (dueOf(claim).isAfter(dueOf(winner))) {
				winner = claim;
			}
		}
		return winner;
	}

	private static void addClaim(LockClient client, String leasePath, Instant due, Duration ttl,
			Map<String, String> metadata) throws InterruptedException {
		String body = Json
			.write(Map.of("owner", due, "mode", Mode.SHARED, "ttl", ttl, "wait", WAIT, "metadata", metadata));
		Answer response = send(client, "PUT", leasePath, body);
		if (response.rejectsMetadata() && !metadata.isEmpty()) {
			addClaim(client, leasePath, due, ttl, Map.of());
		}
		else if (response.status() == 400 && ttl.compareTo(client.defaults().ttl()) > 0) {
			addClaim(client, leasePath, due, Duration.ofSeconds(ttl.toSeconds() / 2), metadata);
		}
		else if (response.status() == 202) {
			throw ClientAccess.unavailable("the claim " + leasePath + " waits behind an unfinished read");
		}
		else if (response.status() != 200) {
			throw response.toException();
		}
	}

	/**
	 * Sends an exclusive request for a random lease id, whose refusal lists the holders.
	 * Unlike a view of the lock, that list is never older than the request.
	 */
	private static List<Json> readClaims(LockClient client, String leasesPath, String ownLeaseId)
			throws InterruptedException {
		String body = Json.write(Map.of("owner", ownLeaseId, "ttl", client.defaults().ttl(), "wait", Duration.ZERO));
		for (int i = 0; i < MAX_READ_ATTEMPTS; i++) {
			String leasePath = leasesPath + UUID.randomUUID();
			Answer response = send(client, "PUT", leasePath, body);
			if (response.status() == 200) {
				ClientAccess.of(client).release(leasePath);
				return List.of();
			}
			if (!response.hasProblemType("lock-held")) {
				throw response.toException();
			}
			// A claim that was added or removed during the request may have no owner.
			List<Json> holders = response.body().field("holders").elements();
			List<Json> claims = holders.stream().filter(TaskClaims::isClaim).toList();
			if (!claims.isEmpty() && holders.stream().allMatch((holder) -> holder.has("owner"))) {
				return claims;
			}
		}
		throw ClientAccess.unavailable("the claims in " + leasesPath + " could not be read");
	}

	private static Answer send(LockClient client, String method, String path, String body) throws InterruptedException {
		return ClientAccess.await(ClientAccess.of(client).send(method, path, body, WAIT));
	}

	private static boolean isClaim(Json holder) {
		try {
			var _ = dueOf(holder);
			return true;
		}
		catch (DateTimeParseException _) {
			// Another program shares the lock. Its lease must neither win nor be removed.
			return false;
		}
	}

	private static Instant dueOf(Json claim) {
		return Instant.parse(claim.field("owner").text());
	}

	/** Returns an empty string if the service has hidden the lease id. */
	private static String leaseOf(Json claim) {
		return claim.field("lease").text();
	}

	private interface Attempt<T> {

		T run() throws InterruptedException;

	}

}
