package io.roster.lockservice.api;

import io.roster.http.problem.ProblemException;
import io.roster.locks.DeclareResult;
import io.roster.locks.EndResult;
import io.roster.locks.FindResult;
import io.roster.locks.LockKind;
import io.roster.locks.ReleaseResult;
import io.roster.locks.api.Answer;
import io.roster.locks.api.LeaseAnswers;
import io.roster.locks.api.LockProblem;
import io.roster.lockservice.problem.Problem;
import io.swagger.v3.oas.annotations.media.Schema;

import org.springframework.http.ProblemDetail;
import org.springframework.http.ResponseEntity;

/**
 * Turns the answers of the lock API into Spring's responses, and answers the calls of
 * operators.
 */
final class LeaseResponses {

	private LeaseResponses() {
	}

	static ResponseEntity<Object> of(Answer answer) {
		if (answer instanceof Answer.Success success) {
			return ResponseEntity.status(success.status()).body(success.body());
		}
		Answer.Refusal refusal = (Answer.Refusal) answer;
		ProblemDetail problem = new Problem(refusal.problem()).because(refusal.fact());
		refusal.members().forEach(problem::setProperty);
		if (refusal.retryAfterSeconds() > 0) {
			return new ProblemException(problem, refusal.retryAfterSeconds()).toResponse();
		}
		return new ProblemException(problem).toResponse();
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
		return of(LockProblem.LOCK_IN_USE.because(fact).with("kind", inUse.kind()).with("permits", inUse.permits()));
	}

	static ResponseEntity<Object> found(FindResult result) {
		return of(LeaseAnswers.found(result));
	}

	static ResponseEntity<Object> released(ReleaseResult result) {
		return of(LeaseAnswers.released(result));
	}

	/**
	 * Describes the answer to a release in the OpenAPI document.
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
