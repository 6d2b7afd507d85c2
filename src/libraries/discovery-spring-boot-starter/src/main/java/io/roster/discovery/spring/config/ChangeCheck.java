package io.roster.discovery.spring.config;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import io.roster.discovery.spring.config.ImportedConfig.Choice;
import io.roster.discovery.spring.config.ImportedConfig.Refusal;
import io.roster.discovery.spring.config.Reasons.Reason;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.source.ConfigurationPropertyName;

/**
 * Decides which changes an application refuses. The changes of one step are taken whole,
 * or not at all. If a use fails, it refuses the step whose value Spring names. Otherwise
 * it refuses one step without which it works, or else all steps that it reads.
 */
final class ChangeCheck {

	/** How many steps are left out singly. Each try runs the code of a bean. */
	private static final int MOST_TRIES = 20;

	private final ImportedValues values;

	private final Choice base;

	private final List<Change> changes;

	private final Map<ValueAddress, Refusal> refused = new LinkedHashMap<>();

	/**
	 * Prepares a check.
	 * @param base the result of the last check
	 * @param changes the newest first
	 */
	ChangeCheck(ImportedValues values, Choice base, List<Change> changes) {
		this.values = values;
		this.base = base;
		this.changes = changes;
	}

	Choice run(List<PropertyReader> uses) {
		int before;
		do {
			// What one use refuses, an earlier one may have needed.
			before = this.refused.size();
			uses.forEach(this::check);
		}
		while (this.refused.size() > before && uses.size() > 1);
		return new Choice(ImportedValues.with(this.base.values(), without(Set.of())), this.refused);
	}

	private void check(PropertyReader use) {
		while (true) {
			List<Change> taken = without(Set.of());
			List<Change> read = taken.stream().filter((change) -> use.reads(change.names())).toList();
			List<Change> suspects = (use.kind() == PropertyReader.Kind.REFRESHED && read.isEmpty()) ? taken : read;
			RuntimeException failure = suspects.isEmpty() ? null : attempt(use, taken);
			if (failure == null) {
				return;
			}
			Set<ConfigurationPropertyName> named = Reasons.namedBy(failure);
			List<Change> culprits = suspects.stream().filter((change) -> isNamed(change, named)).toList();
			if (culprits.isEmpty()) {
				blame(use, suspects, failure);
				return;
			}
			refuse(List.of(culprits.get(0)), Reasons.of("", suspects, failure));
		}
	}

	private static boolean isNamed(Change change, Set<ConfigurationPropertyName> named) {
		return change.names()
			.stream()
			.anyMatch((name) -> named.stream()
				.map(ChangeCheck::listOf)
				.anyMatch((bad) -> bad.equals(name) || bad.isAncestorOf(name)));
	}

	/** The name of the list that an element belongs to; any other name as it is. */
	static ConfigurationPropertyName listOf(ConfigurationPropertyName name) {
		return name.chop(IntStream.range(0, name.getNumberOfElements())
			.filter(name::isNumericIndex)
			.findFirst()
			.orElse(name.getNumberOfElements()));
	}

	/**
	 * A use that also fails without all suspects refuses none: they are not the cause.
	 */
	private void blame(PropertyReader use, List<Change> suspects, RuntimeException failure) {
		List<List<Change>> guesses = new ArrayList<>(List.of(suspects.stream().filter(this.base::refuses).toList()));
		suspects.stream()
			.collect(Collectors.groupingBy(Change::step, LinkedHashMap::new, Collectors.toList()))
			.values()
			.stream()
			.limit(MOST_TRIES)
			.forEach(guesses::add);
		guesses.add(suspects);
		guesses.stream()
			.distinct()
			.filter((guess) -> !guess.isEmpty() && attempt(use, without(steps(guess))) == null)
			.findFirst()
			.ifPresent((guess) -> refuse(guess,
					Reasons.of((guess.size() == 1) ? "" : use.user() + " fails: ", guess, failure)));
	}

	private void refuse(List<Change> culprits, Reason reason) {
		Set<Long> steps = steps(culprits);
		String others = "it goes with " + culprits.get(0).key().property() + ", which is refused";
		Reason shared = new Reason(others, others);
		culprits.forEach((change) -> this.refused.put(change.key(), new Refusal(change, reason)));
		this.changes.stream()
			.filter((change) -> steps.contains(change.step()))
			.forEach((change) -> this.refused.putIfAbsent(change.key(), new Refusal(change, shared)));
	}

	private static Set<Long> steps(List<Change> changes) {
		return changes.stream().map(Change::step).collect(Collectors.toSet());
	}

	private List<Change> without(Set<Long> steps) {
		return this.changes.stream()
			.filter((change) -> !this.refused.containsKey(change.key()) && !steps.contains(change.step()))
			.toList();
	}

	private @Nullable RuntimeException attempt(PropertyReader use, List<Change> taken) {
		return this.values.attempt(this.base.values(), taken, use);
	}

}
