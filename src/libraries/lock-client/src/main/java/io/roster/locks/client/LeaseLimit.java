package io.roster.locks.client;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * Asks the lock service how long a lease may last. The question is the renewal of an
 * unknown lease, which changes nothing. For Roster's own use.
 */
public final class LeaseLimit {

	private static final Duration TIMEOUT = Duration.ofSeconds(2);

	private LeaseLimit() {
	}

	/**
	 * Asks whether a duration is too long for a lease. Blocks for a few seconds at most.
	 * @param client makes the calls
	 * @param duration how long the lease would last
	 * @return the explanation of the lock service, or empty if it accepts the duration
	 * @throws LockException if the result is unknown
	 * @throws InterruptedException if the thread is interrupted
	 */
	public static Optional<String> findViolation(LockClient client, Duration duration) throws InterruptedException {
		Answer answer = renewUnknownLease(client, duration);
		if (answer.status() == Answer.GONE) {
			return Optional.empty();
		}
		// An old lock service rejects this request with any duration.
		if (answer.status() == Answer.INVALID && renewUnknownLease(client, Duration.ZERO).status() == Answer.GONE) {
			return Optional.of(answer.explanation());
		}
		throw answer.refused();
	}

	private static Answer renewUnknownLease(LockClient client, Duration endAfter) throws InterruptedException {
		String path = LeaseCalls.leasesOf("lease-limit") + "/" + UUID.randomUUID() + "/renew";
		Request request = new Request("POST", path, Json.write(Map.of("endAfter", endAfter)), TIMEOUT);
		return LockClient.await(client.replicas().send(() -> request, client.now() + TIMEOUT.toNanos()));
	}

}
