package io.roster.lockservice.api;

import java.util.concurrent.CompletionException;

import io.roster.http.problem.InvalidRequestException;
import io.roster.http.problem.ProblemCatalog;
import io.roster.http.problem.ProblemException;
import io.roster.locks.InvalidLockRequestException;
import io.roster.locks.LocksUnavailableException;
import io.roster.locks.api.LockApiResponse;
import io.roster.locks.api.LeaseResultMapper;
import io.roster.locks.api.LockProblem;
import lombok.RequiredArgsConstructor;
import lombok.extern.slf4j.Slf4j;
import org.apache.zookeeper.KeeperException.QuotaExceededException;
import tools.jackson.core.JacksonException;

import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.RestControllerAdvice;

/**
 * Maps the failures of lock calls to HTTP problem responses.
 */
@Slf4j
@RestControllerAdvice(basePackageClasses = LockProblems.class)
@Order(Ordered.HIGHEST_PRECEDENCE)
@RequiredArgsConstructor
class LockProblems {

	private final ProblemCatalog catalog;

	/**
	 * Returns the problem response for a failure, unwrapping a
	 * {@link CompletionException}. An invalid request results in status 400, and an
	 * unavailable ensemble or a timeout in 503. A full ZooKeeper quota, unreadable JSON
	 * and a {@link ProblemException} have their own problem types. Any other failure is
	 * logged and results in 500.
	 * <p>
	 * Spring MVC also calls this method if a controller throws one of the exceptions that
	 * the annotation lists.
	 */
	@ExceptionHandler({ InvalidRequestException.class, InvalidLockRequestException.class,
			LocksUnavailableException.class })
	ResponseEntity<Object> toResponse(Throwable failure) {
		Throwable cause = failure;
		if (failure instanceof CompletionException && failure.getCause() != null) {
			cause = failure.getCause();
		}
		if (cause instanceof InvalidRequestException invalid) {
			return LeaseResponses.of(LeaseResultMapper.invalid(invalid.field(), invalid.reason()));
		}
		LockApiResponse known = LeaseResultMapper.forException(cause);
		if (known != null) {
			return LeaseResponses.of(known);
		}
		if (cause.getCause() instanceof QuotaExceededException) {
			return LeaseResponses.of(LockProblem.QUOTA_EXCEEDED.because("The ZooKeeper quota is full."));
		}
		if (cause instanceof ProblemException problem) {
			return problem.toResponse();
		}
		if (cause instanceof JacksonException) {
			return new ProblemException(this.catalog.unreadableBody(cause)).toResponse();
		}
		log.error("A call failed", cause);
		return new ProblemException(this.catalog.ofStatus(HttpStatus.INTERNAL_SERVER_ERROR.value())).toResponse();
	}

}
