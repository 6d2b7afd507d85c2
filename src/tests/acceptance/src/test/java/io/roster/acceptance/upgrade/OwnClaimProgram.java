package io.roster.acceptance.upgrade;

import java.net.URI;
import java.time.Instant;
import java.util.List;

import io.roster.locks.client.LockClient;
import io.roster.locks.client.TaskScope;

/**
 * Claims occurrences of an application's own task, and prints for each whether the claim
 * has won. The lock client computes the name of the lock, so two builds compete only if
 * they agree on it.
 */
public final class OwnClaimProgram {

	/** The lock that has the claims in the recorded data. */
	static final String LOCK = "task:shop:Subscriptions.charge:5f0c7c2e";

	private OwnClaimProgram() {
	}

	/**
	 * Runs the program.
	 * @param args the URL of the lock service, and the due times
	 */
	public static void main(String[] args) throws ReflectiveOperationException {
		TaskScope scope = TaskScope.ownedBy("shop");
		String task = scope.claimName("Subscriptions.charge", 0x5f0c7c2e);
		try (LockClient client = LockClient.builder().urls(List.of(URI.create(args[0]))).taskScope(scope).build()) {
			for (String due : List.of(args).subList(1, args.length)) {
				System.out.println(ClaimProgram.RESULT + ClaimProgram.claim(client, task, Instant.parse(due)));
			}
		}
	}

}
