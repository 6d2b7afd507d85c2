package io.roster.lockservice.api;

import java.util.Set;

import io.roster.http.access.Caller;
import io.roster.http.access.Role;
import io.roster.http.guard.AccessProblem;
import io.roster.http.problem.ProblemException;

/**
 * The rule that only an operator, or credentials for its application, may act on a task.
 */
final class TaskAccess {

	private TaskAccess() {
	}

	/**
	 * Fails with 403 unless the caller may act for all applications of a task. A task
	 * without an application needs an operator.
	 */
	static void require(Caller caller, Set<String> applications) {
		boolean isGranted = !applications.isEmpty() && applications.stream().allMatch(caller::mayConfigure);
		if (caller.role() != Role.OPERATOR && !isGranted) {
			throw new ProblemException(AccessProblem.FORBIDDEN
				.because("These credentials are only for the tasks of %s. Other tasks need the role operator."
					.formatted(String.join(", ", caller.grant().names()))));
		}
	}

}
