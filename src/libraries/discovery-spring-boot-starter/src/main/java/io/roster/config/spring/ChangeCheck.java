package io.roster.config.spring;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import io.roster.config.spring.ImportedConfig.Choice;
import io.roster.config.spring.ImportedConfig.Refusal;
import io.roster.config.spring.Reasons.Reason;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.source.ConfigurationPropertyName;

/**
 * Decides which changes an application refuses. The changes of one step are taken whole,
 * or not at all. If a use fails, it refuses the step whose value Spring names. Otherwise
 * it refuses one step without which it works, or else all steps that it reads.
 * <p>
 * Each refusal has a control: the use must work without the refused steps. If it does
 * not, it refuses nothing.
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

	/**
	 * Tries the changes with each use that may read them.
	 * @param outcomes gets each tried use, and its failure if no change explains it
	 */
	Choice run(List<PropertyReader> uses, BiConsumer<PropertyReader, @Nullable Reason> outcomes) {
		int before;
		do {
			// What one use refuses, an earlier one may have needed.
			before = this.refused.size();
			for (PropertyReader use : uses) {
				if (!suspects(use).isEmpty()) {
					outcomes.accept(use, check(use));
				}
			}
		}
		while (this.refused.size() > before && uses.size() > 1);
		return new Choice(ImportedValues.with(this.base.values(), without(Set.of())), this.refused);
	}

	/** Refuses changes until the use works. Returns its failure if that does not help. */
	private @Nullable Reason check(PropertyReader use) {
		Set<ValueAddress> refusedByOthers = Set.copyOf(this.refused.keySet());
		while (true) {
			RuntimeException failure = attempt(use, without(Set.of()));
			if (failure == null) {
				return null;
			}
			List<Change> suspects = suspects(use);
			Set<ConfigurationPropertyName> named = Reasons.namedBy(failure);
			List<Change> culprits = suspects.stream().filter((change) -> isNamed(change, named)).toList();
			if (!culprits.isEmpty()) {
				refuse(List.of(culprits.get(0)), Reasons.of("", suspects, failure));
			}
			else if (blame(use, suspects, failure)) {
				return null;
			}
			else {
				this.refused.keySet().retainAll(refusedByOthers);
				return Reasons.of("", suspects(use), failure);
			}
		}
	}

	/** Returns the changes that are not refused yet, and that the use may read. */
	private List<Change> suspects(PropertyReader use) {
		List<Change> taken = without(Set.of());
		List<Change> read = taken.stream().filter((change) -> use.reads(change.names())).toList();
		return (use.kind() == PropertyReader.Kind.REFRESHED && read.isEmpty()) ? taken : read;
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
	 * Refuses the steps without which a use works. Tries the earlier refusals first.
	 * @return whether there are such steps
	 */
	private boolean blame(PropertyReader use, List<Change> suspects, RuntimeException failure) {
		List<List<Change>> guesses = new ArrayList<>(List.of(suspects.stream().filter(this.base::refuses).toList()));
		suspects.stream()
			.collect(Collectors.groupingBy(Change::step, LinkedHashMap::new, Collectors.toList()))
			.values()
			.stream()
			.limit(MOST_TRIES)
			.forEach(guesses::add);
		guesses.add(suspects);
		if (use.kind() == PropertyReader.Kind.REFRESHED) {
			// The bean's code may read more than its annotations name.
			guesses.add(without(Set.of()).stream().filter(this.base::refuses).toList());
			guesses.add(without(Set.of()));
		}
		for (List<Change> guess : guesses.stream().distinct().toList()) {
			if (!guess.isEmpty() && attempt(use, without(steps(guess))) == null) {
				refuse(guess, Reasons.of((guess.size() == 1) ? "" : use.user() + " fails: ", guess, failure));
				return true;
			}
		}
		return false;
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
