package io.roster.lockservice.problem;

import io.roster.http.problem.ProblemType;
import io.roster.locks.api.LockProblem;

import org.springframework.http.HttpStatus;

/**
 * Adapts an error of the lock API to the error handling of Roster's services.
 *
 * @param kind the error
 */
public record LockProblemType(LockProblem kind) implements ProblemType {

	@Override
	public String name() {
		return this.kind.name();
	}

	@Override
	public Text text() {
		return new Text(HttpStatus.valueOf(this.kind.status()), this.kind.title(), this.kind.advice());
	}

}
