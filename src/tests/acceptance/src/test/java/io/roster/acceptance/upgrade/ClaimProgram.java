package io.roster.acceptance.upgrade;

import java.net.URI;
import java.time.Instant;
import java.util.List;

import io.roster.locks.client.LockClient;
import io.roster.locks.client.TaskClaims;

/**
 * Claims occurrences of a scheduled task, and prints for each whether the claim has won.
 */
public final class ClaimProgram {

	static final String RESULT = "claimed: ";

	private ClaimProgram() {
	}

	/**
	 * Runs the program.
	 * @param args the URL of the lock service, the task, and the due times
	 */
	public static void main(String[] args) throws InterruptedException {
		try (LockClient client = LockClient.builder().urls(List.of(URI.create(args[0]))).build()) {
			for (String due : List.of(args).subList(2, args.length)) {
				System.out.println(RESULT + TaskClaims.claim(client, args[1], Instant.parse(due)));
			}
		}
	}

}
