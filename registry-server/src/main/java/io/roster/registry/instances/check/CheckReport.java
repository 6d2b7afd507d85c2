package io.roster.registry.instances.check;

import java.util.Objects;
import java.util.Set;

import io.roster.registry.instances.check.ChecksView.UnreachableInstances;
import org.jspecify.annotations.Nullable;

/**
 * What a replica publishes about its health checks. The sets contain the keys of checks.
 *
 * @param questions the replica's own checks that get no answer
 * @param answering the questions of other replicas whose last call got an answer here
 * @param lost the questions whose calls got an answer here, but no longer do
 * @param silent the questions whose calls have never got an answer here
 * @param unreachable the instances that only other replicas reach, if any
 */
record CheckReport(Set<String> questions, Set<String> answering, Set<String> lost, Set<String> silent,
		@Nullable UnreachableInstances unreachable) {

	static final CheckReport EMPTY = new CheckReport(Set.of(), Set.of(), Set.of(), Set.of(), null);

	CheckReport {
		Objects.requireNonNull(questions);
		Objects.requireNonNull(answering);
		Objects.requireNonNull(lost);
		Objects.requireNonNull(silent);
	}

	Opinion opinionOn(String key) {
		if (this.answering.contains(key)) {
			return Opinion.ANSWERING;
		}
		if (this.lost.contains(key)) {
			return Opinion.LOST;
		}
		return this.silent.contains(key) ? Opinion.SILENT : Opinion.NONE;
	}

	/**
	 * What the second replica of a check has found since it was asked.
	 */
	enum Opinion {

		/** No call has ended yet. */
		NONE,

		/** No call has got an answer. */
		SILENT,

		/** The last call got an answer. */
		ANSWERING,

		/** An earlier call got an answer, but the last call did not. */
		LOST;

		/**
		 * Returns whether the second replica stores the results in place of the first.
		 */
		boolean takesOver() {
			return this == ANSWERING || this == LOST;
		}

	}

}
