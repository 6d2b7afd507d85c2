package io.roster.registry.config.history;

import java.util.List;

import io.roster.http.problem.ProblemException;
import io.roster.registry.config.OldVersions;
import io.roster.registry.config.PropertyKey;
import io.roster.registry.shared.problem.Problem;

/**
 * The cause for which an undo or a rollback is not possible.
 *
 * @param cause the kind of the cause
 * @param properties the properties that it concerns, if any
 */
record Refusal(Cause cause, List<PropertyKey> properties) {

	static final int MAX_NAMED_PROPERTIES = 10;

	static final String MAY_BE_COPY = "another program may have copied or restored its record";

	/** The explanation of {@link Cause#TRIMMED}, after the name of a property. */
	static final String WAS_TRIMMED = "its old versions were trimmed (roster.config.versions or max-memory)";

	/** The explanation of {@link Cause#TOO_OLD}. */
	static final String MAY_BE_FORGOTTEN = "it is older than %d days, and deleted properties are forgotten by then"
		.formatted(OldVersions.KEPT_AFTER_DELETION.toDays());

	static Refusal of(Cause cause, PropertyKey... properties) {
		return new Refusal(cause, List.of(properties));
	}

	/**
	 * Returns the problem, with members from which a client can word it in another
	 * language.
	 */
	ProblemException toException(Problem problem, String detail) {
		return problem.exception(detail)
			.with("cause", this.cause)
			// Spring's clients cannot read a ProblemDetail with a list named
			// "properties".
			.with("keys", this.properties.stream().limit(MAX_NAMED_PROPERTIES).toList())
			.with("total", this.properties.size());
	}

	enum Cause {

		/** A property was written after the step that is to be undone. */
		WRITTEN_AGAIN,

		/** The history of a deleted property may have been forgotten. */
		TOO_OLD,

		/**
		 * The step may be a single record that another program has copied or restored.
		 */
		RESTORED,

		/** A record that is needed has been deleted. */
		TRIMMED,

		/**
		 * Another program has changed a property, and the history lacks a part of that.
		 */
		OTHER_PROGRAM

	}

}
