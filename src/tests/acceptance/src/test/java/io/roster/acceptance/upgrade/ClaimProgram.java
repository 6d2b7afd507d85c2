package io.roster.acceptance.upgrade;

import java.net.URI;
import java.time.Instant;
import java.util.List;

import io.roster.locks.client.LockClient;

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
	public static void main(String[] args) throws ReflectiveOperationException {
		try (LockClient client = LockClient.builder().urls(List.of(URI.create(args[0]))).build()) {
			for (String due : List.of(args).subList(2, args.length)) {
				System.out.println(RESULT + claim(client, args[1], Instant.parse(due)));
			}
		}
	}

	/** The program runs with each release, and the class has changed its package. */
	static Object claim(LockClient client, String task, Instant due) throws ReflectiveOperationException {
		Class<?> claims;
		try {
			claims = Class.forName("io.roster.locks.client.task.TaskClaims");
		}
		catch (ClassNotFoundException _) {
			claims = Class.forName("io.roster.locks.client.TaskClaims");
		}
		return claims.getMethod("claim", LockClient.class, String.class, Instant.class).invoke(null, client, task, due);
	}

}
