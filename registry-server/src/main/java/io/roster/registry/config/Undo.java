package io.roster.registry.config;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;

import io.roster.http.problem.ProblemException;
import io.roster.registry.config.ApplicationHistory.PropertyHistory;
import io.roster.registry.shared.problem.Problem;
import org.jspecify.annotations.Nullable;

/**
 * The edits that reverse one step. An undo exists only if the history proves what the
 * whole step was, and if none of its properties was written since.
 */
final class Undo {

	private static final int MAX_NAMED_PROPERTIES = 10;

	private final Step step;

	private final List<Edit> edits = new ArrayList<>();

	private final List<DiffView.Line> lines = new ArrayList<>();

	private final List<PropertyKey> writtenAgain = new ArrayList<>();

	/**
	 * Compares the step with the stored values.
	 * @param isLogged tells whether the change log has an entry of a transaction
	 * @throws ProblemException if the step cannot be undone as a whole
	 */
	Undo(ApplicationHistory history, Step step, ConfigTree tree, Predicate<String> isLogged, Instant now) {
		this.step = step;
		if (step.at().isBefore(now.minus(OldVersions.KEPT_AFTER_DELETION))) {
			throw incomplete("it is older than %d days, and deleted properties are forgotten by then"
				.formatted(OldVersions.KEPT_AFTER_DELETION.toDays()));
		}
		// A restore creates each record in a transaction of its own, which looks like a
		// step. A value refutes that with its version, but a deletion has none.
		if (step.changes().stream().allMatch(Step.Change::deleted) && !isLogged.test(step.version())) {
			throw incomplete("it was restored from a backup, or the list of changes no longer has it");
		}
		Map<String, Map<String, PropertyNodes>> stored = new HashMap<>();
		for (PropertyHistory property : history.properties()) {
			Integer number = property.numberOf(step);
			if (number != null) {
				PropertyKey key = property.key();
				add(property, number, stored.computeIfAbsent(key.application(), tree::getProperties).get(key.key()));
			}
			else if (property.mayHaveLost(step)) {
				throw incomplete(property.key() + " was written too often since, and may have been a part of it");
			}
		}
		requireNoneWrittenAgain();
	}

	private void add(PropertyHistory property, int number, @Nullable PropertyNodes current) {
		PropertyKey key = property.key();
		boolean isDeletion = Objects.requireNonNull(property.records().get(number)).value() == null;
		boolean isCurrent = (current != null) ? current.version().equals(this.step.version())
				: isDeletion && number == property.records().lastKey();
		if (!isCurrent) {
			this.writtenAgain.add(key);
			return;
		}
		String storedValue = (current != null) ? current.value() : null;
		String earlierValue = valueBefore(property, number, current);
		if (!Objects.equals(storedValue, earlierValue)) {
			String version = (current != null) ? current.version() : Precondition.NO_VERSION;
			this.edits.add(new Edit(key, earlierValue, Precondition.ofVersion("version", version)));
			this.lines.add(new DiffView.Line(PropertyKey.profileOf(key.application()), key.key(), storedValue,
					earlierValue, version));
		}
	}

	private @Nullable String valueBefore(PropertyHistory property, int number, @Nullable PropertyNodes current) {
		// If another program deletes a value, the history learns it only minutes later.
		boolean isCreatedByStep = current != null && Long.toString(current.node().czxid()).equals(this.step.version());
		if (isCreatedByStep || number == 0) {
			return null;
		}
		PropertyVersion earlier = property.records().get(number - 1);
		if (earlier == null) {
			throw incomplete("the earlier value of " + property.key() + " is no longer known");
		}
		return earlier.value();
	}

	private void requireNoneWrittenAgain() {
		if (this.writtenAgain.isEmpty()) {
			return;
		}
		List<String> names = this.writtenAgain.stream().limit(MAX_NAMED_PROPERTIES).map(PropertyKey::toString).toList();
		int unnamed = this.writtenAgain.size() - names.size();
		throw Problem.UNDO_REFUSED.exception("Written again, or restored from a backup, since step %s: %s%s.".formatted(
				this.step.version(), String.join(", ", names), (unnamed > 0) ? " and " + unnamed + " more" : ""));
	}

	private ProblemException incomplete(String cause) {
		return Problem.UNDO_REFUSED
			.exception("The history of step %s may be incomplete: %s.".formatted(this.step.version(), cause));
	}

	Step step() {
		return this.step;
	}

	/**
	 * Returns the edits, each on the condition that its property is not written first.
	 */
	List<Edit> edits() {
		return this.edits;
	}

	/** Returns the edits, with the values that they replace. */
	List<DiffView.Line> lines() {
		return this.lines;
	}

}
