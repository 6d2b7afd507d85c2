package io.roster.lockservice.api;

import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeoutException;

import io.roster.http.problem.InvalidRequestException;
import io.roster.http.problem.ProblemCatalog;
import io.roster.http.problem.ProblemException;
import io.roster.locks.InvalidLockRequestException;
import io.roster.locks.LocksUnavailableException;
import io.roster.lockservice.problem.Problem;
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

/** What each failure of a call looks like over HTTP. */
@Slf4j
@RestControllerAdvice(basePackageClasses = LockProblems.class)
@Order(Ordered.HIGHEST_PRECEDENCE)
@RequiredArgsConstructor
class LockProblems {

	private final ProblemCatalog catalog;

	/** Spring MVC gets here with what a controller throws. */
	@ExceptionHandler({ InvalidRequestException.class, InvalidLockRequestException.class,
			LocksUnavailableException.class })
	ResponseEntity<Object> toResponse(Throwable failure) {
		Throwable cause = (failure instanceof CompletionException && failure.getCause() != null) ? failure.getCause()
				: failure;
		if (cause instanceof InvalidRequestException invalid) {
			return invalid(invalid.field(), invalid.fact());
		}
		if (cause instanceof InvalidLockRequestException invalid) {
			return invalid(invalid.field(), String.valueOf(invalid.getMessage()));
		}
		if (cause instanceof LocksUnavailableException unavailable) {
			return LeaseResponses.unavailable(Problem.ENSEMBLE_UNREACHABLE, String.valueOf(cause.getMessage()),
					Math.max(1, unavailable.retryAfter().toSeconds()));
		}
		if (cause instanceof TimeoutException || cause instanceof CancellationException) {
			return LeaseResponses.unavailable(Problem.ENSEMBLE_UNREACHABLE, "There was no answer in time.", 1);
		}
		if (cause.getCause() instanceof QuotaExceededException) {
			return LeaseResponses.problem(Problem.QUOTA_EXCEEDED.because("The ZooKeeper quota is full."));
		}
		if (cause instanceof ProblemException problem) {
			return problem.toResponse();
		}
		if (cause instanceof JacksonException) {
			return LeaseResponses.problem(this.catalog.unreadableBody(cause));
		}
		log.error("A call failed", cause);
		return LeaseResponses.problem(this.catalog.ofStatus(HttpStatus.INTERNAL_SERVER_ERROR.value()));
	}

	private static ResponseEntity<Object> invalid(String field, String fact) {
		return LeaseResponses.problem(Problem.INVALID_REQUEST.because(fact, "field", field));
	}

}
