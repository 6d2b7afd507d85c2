package io.roster.lockservice.api;

import io.roster.http.problem.InvalidRequestException;
import io.roster.locks.InvalidLockRequestException;
import io.roster.locks.LocksUnavailableException;
import io.roster.lockservice.problem.Problem;
import org.apache.zookeeper.KeeperException.QuotaExceededException;

import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.http.ProblemDetail;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.RestControllerAdvice;

/**
 * What this API and its queues refuse.
 */
@RestControllerAdvice(basePackageClasses = LockProblems.class)
@Order(Ordered.HIGHEST_PRECEDENCE)
class LockProblems {

	@ExceptionHandler
	ResponseEntity<Object> onInvalid(InvalidRequestException ex) {
		return invalid(ex.field(), ex.fact());
	}

	@ExceptionHandler
	ResponseEntity<Object> onInvalid(InvalidLockRequestException ex) {
		return invalid(ex.field(), String.valueOf(ex.getMessage()));
	}

	private static ResponseEntity<Object> invalid(String field, String fact) {
		ProblemDetail problem = Problem.INVALID_REQUEST.because(fact);
		problem.setProperty("field", field);
		return LeaseResponses.problem(problem);
	}

	/** The locks give it as the cause of their failure. */
	@ExceptionHandler
	ResponseEntity<Object> onFullQuota(QuotaExceededException ex) {
		return LeaseResponses.problem(Problem.QUOTA_EXCEEDED.because("The ZooKeeper quota is full."));
	}

	@ExceptionHandler
	ResponseEntity<Object> onUnavailable(LocksUnavailableException ex) {
		return LeaseResponses.unavailable(String.valueOf(ex.getMessage()), Math.max(1, ex.retryAfter().toSeconds()));
	}

}
