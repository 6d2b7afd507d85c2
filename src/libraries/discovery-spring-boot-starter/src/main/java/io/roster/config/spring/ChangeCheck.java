package io.roster.config.spring;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;

import io.roster.config.spring.ImportedConfig.Choice;
import io.roster.config.spring.ImportedConfig.Refusal;
import io.roster.config.spring.Reasons.Reason;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.source.ConfigurationPropertyName;

/**
 * Decides which changes an application refuses, by trying them with each
 * {@link PropertyReader}. The changes of one ZooKeeper transaction are accepted or
 * refused together.
 * <p>
 * If a reader fails, the check refuses the transaction whose property is named in
 * Spring's exception. Otherwise it refuses a single transaction without which the reader
 * succeeds, or else all transactions that affect the reader.
 * <p>
 * Each refusal is confirmed by a control run: the reader must succeed without the refused
 * transactions. If it still fails, nothing is refused on its account.
 */
final class ChangeCheck {

	/**
	 * The maximum number of transactions that are left out one at a time. Each trial runs
	 * the code of a bean.
	 */
	private static final int MOST_TRIES = 20;

	private final ImportedValues values;

	private final Choice base;

	private final List<Change> changes;

	private final Map<ValueAddress, Refusal> refused = new LinkedHashMap<>();

	/**
	 * Creates a check of the given changes.
	 * @param base the result of the previous check
	 * @param changes the changes to check, newest first
	 */
	ChangeCheck(ImportedValues values, Choice base, List<Change> changes) {
		this.values = values;
		this.base = base;
		this.changes = changes;
	}

	/**
	 * Tries the changes with each reader that may read them.
	 * @param outcomes callback that receives each tried reader, with the failure that no
	 * change explains, or with {@code null} if there is no such failure
	 * @return the values to use, and the refused changes
	 */
	Choice run(List<PropertyReader> uses, BiConsumer<PropertyReader, @Nullable Reason> outcomes) {
		int before;
		do {
			// Repeat after a refusal, because an earlier reader may have needed the
			// refused value.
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

	/**
	 * Refuses changes until the reader succeeds, and returns {@code null}. If no refusal
	 * helps, withdraws the refusals of this call and returns the reason for the failure.
	 */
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

	/**
	 * Returns the changes that are not refused yet and that the reader may read. A
	 * refresh-scoped bean that is not known to read any of them may read all of them.
	 */
	private List<Change> suspects(PropertyReader use) {
		List<Change> taken = without(Set.of());
		List<Change> read = taken.stream().filter((change) -> use.reads(change.names())).toList();
		if (use.kind() == PropertyReader.Kind.REFRESHED && read.isEmpty()) {
			return taken;
		}
		return read;
	}

	/**
	 * Returns whether a change affects one of the given properties, or a property under
	 * it. A list element is treated as its whole list.
	 */
	private static boolean isNamed(Change change, Set<ConfigurationPropertyName> named) {
		for (ConfigurationPropertyName changed : change.names()) {
			for (ConfigurationPropertyName property : named) {
				ConfigurationPropertyName failed = listOf(property);
				if (failed.equals(changed) || failed.isAncestorOf(changed)) {
					return true;
				}
			}
		}
		return false;
	}

	/**
	 * Returns the name of the outermost list that contains a property, or the given name
	 * if it has no list index.
	 */
	static ConfigurationPropertyName listOf(ConfigurationPropertyName name) {
		for (int i = 0; i < name.getNumberOfElements(); i++) {
			if (name.isNumericIndex(i)) {
				return name.chop(i);
			}
		}
		return name;
	}

	/**
	 * Searches for transactions without which the reader succeeds, and refuses them.
	 * Leaves out the previously refused changes first, then single transactions, and then
	 * all suspects.
	 * @return whether such transactions were found
	 */
	private boolean blame(PropertyReader use, List<Change> suspects, RuntimeException failure) {
		List<List<Change>> guesses = new ArrayList<>();
		guesses.add(suspects.stream().filter(this.base::refuses).toList());
		Map<Long, List<Change>> byTransaction = suspects.stream()
			.collect(Collectors.groupingBy(Change::step, LinkedHashMap::new, Collectors.toList()));
		guesses.addAll(byTransaction.values().stream().limit(MOST_TRIES).toList());
		guesses.add(suspects);
		if (use.kind() == PropertyReader.Kind.REFRESHED) {
			// The bean's code may read properties that its annotations do not mention.
			guesses.add(without(Set.of()).stream().filter(this.base::refuses).toList());
			guesses.add(without(Set.of()));
		}
		for (List<Change> guess : guesses.stream().distinct().toList()) {
			if (!guess.isEmpty() && attempt(use, without(steps(guess))) == null) {
				String prefix = (guess.size() == 1) ? "" : use.user() + " fails: ";
				refuse(guess, Reasons.of(prefix, guess, failure));
				return true;
			}
		}
		return false;
	}

	/**
	 * Refuses the given changes, and all other changes of their transactions.
	 */
	private void refuse(List<Change> culprits, Reason reason) {
		Set<Long> steps = steps(culprits);
		String others = "it goes with " + culprits.get(0).key().property() + ", which is refused";
		Reason shared = new Reason(others, others);
		for (Change change : culprits) {
			this.refused.put(change.key(), new Refusal(change, reason));
		}
		for (Change change : this.changes) {
			if (steps.contains(change.step())) {
				this.refused.putIfAbsent(change.key(), new Refusal(change, shared));
			}
		}
	}

	private static Set<Long> steps(List<Change> changes) {
		return changes.stream().map(Change::step).collect(Collectors.toSet());
	}

	/**
	 * Returns the changes that are neither refused nor part of the given transactions.
	 */
	private List<Change> without(Set<Long> steps) {
		return this.changes.stream()
			.filter((change) -> !this.refused.containsKey(change.key()) && !steps.contains(change.step()))
			.toList();
	}

	/**
	 * Tries the changes with a reader, and returns its exception, or {@code null} if it
	 * succeeds.
	 */
	private @Nullable RuntimeException attempt(PropertyReader use, List<Change> taken) {
		return this.values.attempt(this.base.values(), taken, use);
	}

}
