package io.roster.registry.config.history;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Predicate;

import io.roster.http.problem.ProblemException;
import io.roster.registry.config.OldVersions;
import io.roster.registry.config.Reversal;
import io.roster.registry.config.history.Refusal.Cause;
import io.roster.registry.shared.problem.Problem;
import org.jspecify.annotations.Nullable;

/**
 * Plans the edits that give an application and all its profiles the values that they had
 * after a step. A rollback exists only if the history proves each of these values.
 * <p>
 * Another program leaves a gap if it deletes a value at an unknown time, or writes a
 * value more often than the history shows. A step with a single value can look like a
 * restored one after it has left the change log, which keeps 1,000 steps.
 */
final class Rollback {

	private final ApplicationHistory history;

	private final List<Step> oldestFirst;

	private final ForgottenProperties forgotten;

	private final Predicate<String> isLogged;

	private final Instant now;

	/**
	 * Creates the planner.
	 * @param isLogged tells whether the change log has an entry of a transaction
	 */
	Rollback(ApplicationHistory history, ForgottenProperties forgotten, Predicate<String> isLogged, Instant now) {
		this.history = history;
		this.oldestFirst = new ArrayList<>(history.steps());
		Collections.reverse(this.oldestFirst);
		this.forgotten = forgotten;
		this.isLogged = isLogged;
		this.now = now;
	}

	/**
	 * Compares the values after a step with the stored values.
	 * @throws ProblemException if there is no such step, or its values are not certain
	 */
	ReversalPlan plan(String version) {
		List<Step> candidates = stepsWithValuesOf(version);
		for (Step step : candidates) {
			if (findGap(step) == null) {
				ReversalPlan plan = new ReversalPlan(this.history, step);
				for (PropertyHistory property : this.history.properties()) {
					plan.bringBack(property, property.valueAfter(Long.parseLong(step.version())).value());
				}
				return plan;
			}
		}
		throw refuse(version, candidates.isEmpty() ? null : findGap(candidates.get(0)));
	}

	/**
	 * Returns the step, followed by the rollbacks to it. The records of a rollback can
	 * displace the very records that it has read, and it must still be repeatable.
	 */
	private List<Step> stepsWithValuesOf(String version) {
		Reversal rollback = new Reversal(Reversal.Kind.ROLLBACK, version);
		return this.oldestFirst.stream()
			.filter((step) -> step.version().equals(version) || rollback.equals(step.reversal()))
			.toList();
	}

	private @Nullable Refusal findGap(Step step) {
		long version = Long.parseLong(step.version());
		if (OldVersions.mayHaveForgottenSince(step.at(), this.now) && this.forgotten.mayExistSince(version)) {
			return Refusal.of(Cause.TOO_OLD);
		}
		for (PropertyHistory property : this.history.properties()) {
			Cause gap = property.valueAfter(version).gap();
			if (gap != null) {
				return Refusal.of(gap, property.key());
			}
		}
		return isOriginal(step) ? null : Refusal.of(Cause.RESTORED);
	}

	/**
	 * A restore creates each record in a transaction of its own, which looks like a step.
	 */
	private boolean isOriginal(Step step) {
		for (PropertyHistory property : this.history.properties()) {
			Integer number = property.numberOf(step);
			if (number != null && (step.changes().size() > 1 || property.isOriginal(number))) {
				return true;
			}
		}
		return this.isLogged.test(step.version());
	}

	/** Without a gap, the history has no such step. */
	private ProblemException refuse(String version, @Nullable Refusal gap) {
		Step oldest = this.oldestFirst.stream().filter((step) -> findGap(step) == null).findFirst().orElse(null);
		String advice = (oldest != null)
				? "The oldest version that the history can prove is %s.".formatted(oldest.version())
				: "The history can prove no version.";
		ProblemException problem;
		if (gap == null) {
			problem = Problem.NO_SUCH_STEP
				.exception("%s has no step %s. %s".formatted(this.history.application(), version, advice));
		}
		else {
			problem = gap.toException(Problem.ROLLBACK_REFUSED,
					"The values after step %s are not certain: %s. %s".formatted(version, describe(gap), advice));
		}
		return (oldest != null) ? problem.with("oldestVersion", oldest.version()) : problem;
	}

	private static String describe(Refusal gap) {
		return switch (gap.cause()) {
			case TOO_OLD -> "it is older than %d days, and deleted properties are forgotten by then"
				.formatted(OldVersions.KEPT_AFTER_DELETION.toDays());
			case RESTORED -> "it was restored from a backup, or the list of changes no longer has it";
			case TRIMMED, WRITTEN_AGAIN -> gap.properties().get(0) + " was written too often since";
			case OTHER_PROGRAM -> "another program has changed " + gap.properties().get(0);
		};
	}

}
