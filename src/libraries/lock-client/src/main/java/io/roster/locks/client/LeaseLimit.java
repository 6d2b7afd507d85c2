package io.roster.locks.client;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

import io.roster.locks.client.json.Json;

/**
 * Checks a duration against the maximum lease duration of the lock service. The check
 * renews a lease that does not exist, and therefore changes nothing.
 */
public final class LeaseLimit {

	private static final Duration TIMEOUT = Duration.ofSeconds(2);

	private LeaseLimit() {
	}

	/**
	 * Asks the lock service whether a duration is too long for a lease. Blocks for at
	 * most a few seconds.
	 * @param client the lock client to use
	 * @param duration the lease duration to check
	 * @return the explanation of the lock service, or empty if it accepts the duration or
	 * the client was closed meanwhile
	 * @throws LockException if the result is unknown, because the request fails
	 * @throws InterruptedException if the thread is interrupted
	 */
	public static Optional<String> findViolation(LockClient client, Duration duration) throws InterruptedException {
		try {
			return ask(client, duration);
		}
		catch (LockException ex) {
			if (client.isClosed()) {
				// A short job has ended before the answer, and takes no more locks.
				return Optional.empty();
			}
			throw ex;
		}
	}

	private static Optional<String> ask(LockClient client, Duration duration) throws InterruptedException {
		ServiceResponse response = renewUnknownLease(client, duration);
		if (response.status() == ServiceResponse.GONE) {
			return Optional.empty();
		}
		if (response.status() == ServiceResponse.INVALID) {
			return Optional.of(response.explanation());
		}
		throw response.toException();
	}

	private static ServiceResponse renewUnknownLease(LockClient client, Duration endAfter) throws InterruptedException {
		String path = LeaseCalls.leasesPath("lease-limit") + "/" + UUID.randomUUID() + "/renew";
		Request request = new Request("POST", path, Json.write(Map.of("endAfter", endAfter)), TIMEOUT);
		return LockClient.await(client.replicas().send(() -> request, client.now() + TIMEOUT.toNanos()));
	}

}
