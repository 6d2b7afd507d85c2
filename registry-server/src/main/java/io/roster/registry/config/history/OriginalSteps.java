package io.roster.registry.config.history;

import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Tells the steps that Roster has written in this ensemble from copied records. A program
 * that copies or restores znodes creates each record in a transaction of its own, which
 * looks like a step.
 */
final class OriginalSteps {

	private final ApplicationHistory history;

	private final Predicate<String> isLogged;

	/** The steps that are original by their own records. */
	private final NavigableSet<Long> evident = new TreeSet<>();

	/**
	 * Examines the records.
	 * @param isLogged tells whether the change log has an entry of a transaction
	 */
	OriginalSteps(ApplicationHistory history, Predicate<String> isLogged) {
		this.history = history;
		this.isLogged = isLogged;
		for (Step step : history.steps()) {
			if (step.changes().size() > 1) {
				this.evident.add(Long.parseLong(step.version()));
			}
		}
		for (PropertyHistory property : history.properties()) {
			property.records().forEach((number, record) -> {
				if (record.by() != null && property.isOriginal(number)) {
					this.evident.add(Long.parseLong(record.version()));
				}
			});
		}
	}

	boolean contains(Step step) {
		return this.evident.contains(Long.parseLong(step.version())) || followsOriginal(step)
				|| this.isLogged.test(step.version());
	}

	/**
	 * A copy creates the history of a property at once. So a record is no part of it if
	 * an original step lies between the beginning of that history and the record.
	 */
	private boolean followsOriginal(Step step) {
		Long original = this.evident.lower(Long.parseLong(step.version()));
		for (PropertyHistory property : this.history.properties()) {
			Integer number = property.numberOf(step);
			if (number != null) {
				return original != null && property.since() <= original && property.isInOrder(number);
			}
		}
		return false;
	}

}
