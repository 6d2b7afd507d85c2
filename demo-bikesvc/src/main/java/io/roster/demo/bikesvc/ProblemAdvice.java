package io.roster.demo.bikesvc;

import io.roster.fencing.StaleTokenException;
import io.roster.http.problem.PlainProblemAdvice;
import io.roster.http.problem.ProblemException;
import io.roster.http.problem.ProblemType;
import io.roster.locks.client.LeaseLostException;
import io.roster.locks.client.LockException;
import io.roster.locks.client.LockTimeoutException;
import lombok.extern.slf4j.Slf4j;

import org.springframework.dao.DataAccessException;
import org.springframework.http.HttpStatus;
import org.springframework.http.ProblemDetail;
import org.springframework.http.ResponseEntity;
import org.springframework.transaction.TransactionException;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.RestControllerAdvice;

/**
 * Translates lock, fencing and database exceptions into problem details (RFC 9457). The
 * message of a lock's exception stays in the log, because it names internal hosts.
 */
@Slf4j
@RestControllerAdvice
class ProblemAdvice extends PlainProblemAdvice {

	/**
	 * Logs a warning, and responds with 409, the rejected token and the last accepted
	 * token.
	 */
	@ExceptionHandler
	ResponseEntity<Object> onStaleToken(StaleTokenException ex) {
		log.warn("A write under a lock that was lost has been refused: {}", ex.getMessage());
		return new ProblemException(HttpStatus.CONFLICT, "stale-fencing-token", "stale fencing token",
				"The lock was lost before the bike was rented, and somebody else has rented it since: "
						+ ex.getMessage() + ". Nothing was written; start again.")
			.with("fencingToken", Long.toString(ex.token()))
			.with("lastToken", Long.toString(ex.lastToken()))
			.toResponse();
	}

	/**
	 * Logs a warning, and responds with a retryable 503 that reports the outcome of the
	 * write as unknown.
	 */
	@ExceptionHandler({ DataAccessException.class, TransactionException.class })
	ResponseEntity<Object> onDatabase(RuntimeException ex) {
		log.warn("The database failed", ex);
		return retryLater("database-unavailable", "The database gave no answer",
				"Whether anything was written is unknown: GET /bikes shows it. Try again.");
	}

	/**
	 * Responds with a retryable 503 that reports the lock as busy.
	 */
	@ExceptionHandler
	ResponseEntity<Object> onLockTimeout(LockTimeoutException ex) {
		log.info("A bike could not be rented: {}", ex.getMessage());
		return retryLater("lock-busy", "Others are renting this bike",
				"Try again, or wait longer: \"wait\" takes up to 30 s.");
	}

	/**
	 * Responds with a retryable 503 that reports the lock as expired.
	 */
	@ExceptionHandler
	ResponseEntity<Object> onLockExpired(LeaseLostException ex) {
		log.warn("A rental has lost its lock: {}", ex.getMessage());
		return retryLater("lock-expired", "The lock did not last", "GET /bikes shows whether the bike was rented.");
	}

	/**
	 * Logs any other lock failure as a warning, and responds with a retryable 503.
	 */
	@ExceptionHandler
	ResponseEntity<Object> onLockUnavailable(LockException ex) {
		log.warn("A bike could not be rented: {}", ex.getMessage());
		return retryLater("lock-unavailable", "The lock service gave no lock", "Nothing was rented; try again.");
	}

	private static ResponseEntity<Object> retryLater(String name, String title, String detail) {
		ProblemDetail problem = ProblemType.describe(HttpStatus.SERVICE_UNAVAILABLE, name, title, detail);
		return new ProblemException(problem, 1).toResponse();
	}

}
