package io.roster.lockservice.api;

import java.util.List;
import java.util.Set;

import io.roster.http.problem.ProblemException;
import io.roster.locks.AcquireResult;
import io.roster.locks.DeclareResult;
import io.roster.locks.EndResult;
import io.roster.locks.FindResult;
import io.roster.locks.LeaseState;
import io.roster.locks.LockKind;
import io.roster.locks.Place;
import io.roster.locks.ReleaseResult;
import io.roster.locks.RenewResult;
import io.roster.lockservice.problem.Problem;
import io.swagger.v3.oas.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

import org.springframework.http.ProblemDetail;
import org.springframework.http.ResponseEntity;

/**
 * What each outcome looks like over HTTP.
 */
final class LeaseResponses {

	/** Too many of something: there may be room in a while. */
	private static final Set<Integer> LATER = Set.of(429, 503);

	/**
	 * How long all names in a refusal may be, in characters. Thousands of refusals may
	 * wait for their clients, and a hundred holders may have owners of 2,048 characters.
	 */
	private static final int MOST_NAMES = 8 * 1024;

	private LeaseResponses() {
	}

	static ResponseEntity<Object> acquired(AcquireResult result, Requester requester) {
		if (result instanceof AcquireResult.Held held) {
			return ResponseEntity.ok(held.lease());
		}
		if (result instanceof AcquireResult.Waiting waiting) {
			return ResponseEntity.accepted().body(waiting.lease());
		}
		if (result instanceof AcquireResult.Refused refused) {
			List<Place> holders = named(refused.holders()).stream().map(requester::see).toList();
			return Problem.LOCK_HELD
				.exception("The lock was not free and the request did not want to wait; it left nothing behind.")
				.with("holders", holders)
				.with("holderCount", refused.holderCount())
				.toResponse();
		}
		if (result instanceof AcquireResult.NotYours) {
			return notYours();
		}
		if (result instanceof AcquireResult.Deadlocked deadlocked) {
			return problem(
					Problem.DEADLOCK.because("It would wait for itself: %s.".formatted(deadlocked.cycle().describe()),
							"cycle", deadlocked.cycle()));
		}
		if (result instanceof AcquireResult.WrongKind wrong) {
			return problem(Problem.MODE_NOT_AVAILABLE.because(
					"The lock is a %s, which does not have the mode asked for.".formatted(wrong.kind()), "kind",
					wrong.kind()));
		}
		if (result instanceof AcquireResult.OtherMode other) {
			return problem(Problem.LEASE_IN_OTHER_MODE.because(
					"The lease stands in the queue with the mode %s.".formatted(other.mode()), "mode", other.mode()));
		}
		if (result instanceof AcquireResult.Revoked revoked) {
			return revoked(revoked.reason());
		}
		if (result instanceof AcquireResult.QueueFull full) {
			return limited(Problem.QUEUE_FULL, "%d places wait for the lock already.", full.limit());
		}
		if (result instanceof AcquireResult.TooManyLocks tooMany) {
			return limited(Problem.TOO_MANY_LOCKS, "There are %d locks already.", tooMany.limit());
		}
		if (result instanceof AcquireResult.TooManyOwnLocks tooMany) {
			return limited(Problem.TOO_MANY_OWN_LOCKS, "Your principal uses %d locks already.", tooMany.limit());
		}
		return gone();
	}

	/** The first holders: as many as fit, and one in any case. */
	private static List<Place> named(List<Place> holders) {
		int count = 0;
		for (int length = 0; count < holders.size() && length <= MOST_NAMES; count++) {
			Place holder = holders.get(count);
			length += length(holder.owner()) + length(holder.principal()) + length(holder.revoked());
		}
		return holders.subList(0, count);
	}

	private static int length(@Nullable String name) {
		return (name != null) ? name.length() : 0;
	}

	private static ResponseEntity<Object> limited(Problem kind, String fact, int limit) {
		return problem(kind.because(fact.formatted(limit), "limit", limit));
	}

	private static ResponseEntity<Object> revoked(String reason) {
		String fact = "An operator has revoked the lease: %s.".formatted(reason);
		return problem(Problem.LEASE_REVOKED.because(fact, "reason", reason));
	}

	static ResponseEntity<Object> forced(EndResult result) {
		return released((result == EndResult.DONE) ? ReleaseResult.RELEASED : ReleaseResult.GONE);
	}

	static ResponseEntity<Object> revoked(EndResult result) {
		return ResponseEntity.ok(new Revoked((result == EndResult.DONE) ? Revoked.State.REVOKED : Revoked.State.GONE));
	}

	static ResponseEntity<Object> inUse(DeclareResult.InUse inUse) {
		String fact = (inUse.kind() == LockKind.SEMAPHORE) ? "The lock is a SEMAPHORE of %d.".formatted(inUse.permits())
				: "The lock is a %s.".formatted(inUse.kind());
		return Problem.LOCK_IN_USE.exception(fact)
			.with("kind", inUse.kind())
			.with("permits", inUse.permits())
			.toResponse();
	}

	static ResponseEntity<Object> renewed(RenewResult result) {
		if (result instanceof RenewResult.Revoked revoked) {
			return revoked(revoked.reason());
		}
		if (result instanceof RenewResult.NotYours) {
			return notYours();
		}
		return (result instanceof RenewResult.Renewed renewed) ? ResponseEntity.ok(renewed.lease()) : gone();
	}

	static ResponseEntity<Object> found(FindResult result) {
		if (result instanceof FindResult.NotYours) {
			return notYours();
		}
		return (result instanceof FindResult.Found found) ? ResponseEntity.ok(found.lease()) : gone();
	}

	static ResponseEntity<Object> released(ReleaseResult result) {
		return switch (result) {
			case RELEASED -> ResponseEntity.ok(new Released(Released.State.RELEASED));
			case GONE -> ResponseEntity.ok(new Released(Released.State.GONE));
			case NOT_YOURS -> notYours();
		};
	}

	/**
	 * The answer to a call that waits no longer, because the replica stops or the client
	 * has closed the connection.
	 * @param result what was found of its lease
	 */
	static ResponseEntity<Object> interrupted(FindResult result) {
		return (result instanceof FindResult.Found found && found.lease().state() == LeaseState.WAITING)
				? ResponseEntity.accepted().body(found.lease())
				: unavailable(Problem.REPLICA_STOPPING, "The lease does not wait at this replica any more.", 1);
	}

	static ResponseEntity<Object> unavailable(Problem kind, String fact, long retryAfterSeconds) {
		return new ProblemException(kind.because(fact), Math.toIntExact(retryAfterSeconds)).toResponse();
	}

	private static ResponseEntity<Object> notYours() {
		return problem(Problem.NOT_YOUR_LEASE.because("The lease was made by another principal than yours."));
	}

	private static ResponseEntity<Object> gone() {
		return problem(Problem.LEASE_GONE.because("The lease has expired, or was given back or removed."));
	}

	static ResponseEntity<Object> problem(ProblemDetail problem) {
		boolean isLater = LATER.contains(problem.getStatus());
		return (isLater ? new ProblemException(problem, 5) : new ProblemException(problem)).toResponse();
	}

	/**
	 * The answer to a release.
	 *
	 * @param state how it ended
	 */
	@Schema(description = "RELEASED: this call released the lock. GONE: the lease had ended before.")
	record Released(Released.State state) {

		enum State {

			RELEASED, GONE

		}

	}

	/**
	 * The answer to a revocation.
	 *
	 * @param state how it ended
	 */
	@Schema(description = "REVOKED: the lease can no longer be renewed. GONE: the lease had ended before.")
	record Revoked(Revoked.State state) {

		enum State {

			REVOKED, GONE

		}

	}

}
