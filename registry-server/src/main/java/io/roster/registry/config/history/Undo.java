package io.roster.registry.config.history;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

import io.roster.http.problem.ProblemException;
import io.roster.registry.config.OldVersions;
import io.roster.registry.config.PropertyKey;
import io.roster.registry.config.history.PropertyHistory.PastValue;
import io.roster.registry.config.history.Refusal.Cause;
import io.roster.registry.shared.problem.Problem;

/**
 * Plans the edits that reverse one step. An undo exists only if the history proves what
 * the whole step was, and if none of its properties was written since.
 */
final class Undo {

	private Undo() {
	}

	/**
	 * Compares the step with the stored values.
	 * @param isLogged tells whether the change log has an entry of a transaction
	 * @throws ProblemException if the step cannot be undone as a whole
	 */
	static ReversalPlan plan(ApplicationHistory history, Step step, Predicate<String> isLogged, Instant now) {
		if (OldVersions.mayHaveForgottenSince(step.at(), now)) {
			throw incomplete(step, Refusal.of(Cause.TOO_OLD), Refusal.MAY_BE_FORGOTTEN);
		}
		// A value shows with its version that its record is no copy. A deletion has none.
		if (step.changes().stream().allMatch(Step.Change::deleted)
				&& !new OriginalSteps(history, isLogged).contains(step)) {
			throw incomplete(step, Refusal.of(Cause.RESTORED), Refusal.MAY_BE_COPY);
		}
		ReversalPlan plan = new ReversalPlan(history, step);
		List<PropertyKey> writtenAgain = new ArrayList<>();
		for (PropertyHistory property : history.properties()) {
			Integer number = property.numberOf(step);
			if (number == null) {
				requireNoPartOf(step, property);
			}
			else if (property.isCurrent(number)) {
				plan.bringBack(property, requireKnown(property.valueBefore(number), step, property.key()).value());
			}
			else {
				writtenAgain.add(property.key());
			}
		}
		if (!writtenAgain.isEmpty()) {
			throw writtenAgain(step, writtenAgain);
		}
		return plan;
	}

	private static void requireNoPartOf(Step step, PropertyHistory property) {
		if (property.mayHaveLost(step)) {
			throw incomplete(step, Refusal.of(Cause.TRIMMED, property.key()),
					property.key() + " may have been a part of it, and " + Refusal.WAS_TRIMMED);
		}
	}

	private static PastValue requireKnown(PastValue earlier, Step step, PropertyKey key) {
		if (earlier.gap() != null) {
			throw incomplete(step, Refusal.of(earlier.gap(), key),
					"the earlier value of " + key + " is no longer known, because " + Refusal.WAS_TRIMMED);
		}
		return earlier;
	}

	private static ProblemException writtenAgain(Step step, List<PropertyKey> keys) {
		List<String> names = keys.stream().limit(Refusal.MAX_NAMED_PROPERTIES).map(PropertyKey::toString).toList();
		int unnamed = keys.size() - names.size();
		String detail = "Written again, or restored from a backup, since step %s: %s%s.".formatted(step.version(),
				String.join(", ", names), (unnamed > 0) ? " and " + unnamed + " more" : "");
		String advice = " A rollback with --before %s would also reverse the later steps.".formatted(step.version());
		return new Refusal(Cause.WRITTEN_AGAIN, keys).toException(Problem.UNDO_REFUSED, detail + advice);
	}

	private static ProblemException incomplete(Step step, Refusal refusal, String cause) {
		return refusal.toException(Problem.UNDO_REFUSED,
				"The history of step %s may be incomplete: %s.".formatted(step.version(), cause));
	}

}
