package io.roster.registry.config;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import io.roster.registry.shared.problem.Problem;
import io.roster.registry.shared.secrets.SecretRule;

/**
 * Rejects a file that may have moved the elements of a list with several masks. Masks
 * look the same, so each secret would stay at its old index, and land on another element.
 */
final class MaskedLists {

	private static final Pattern INDEX = Pattern.compile("\\[\\d+]");

	private MaskedLists() {
	}

	/**
	 * Checks the lists of one profile.
	 * @param stored the stored values
	 * @param values the values of the file
	 */
	static void requireMasksInPlace(Map<String, PropertyNodes> stored, Map<String, String> values) {
		Map<String, List<String>> keysByList = new TreeMap<>();
		for (String key : stored.keySet()) {
			String[] parts = INDEX.split(key, 2);
			if (parts.length == 2) {
				keysByList.computeIfAbsent(parts[0], (_) -> new ArrayList<>()).add(key);
			}
		}
		keysByList.forEach((list, keys) -> {
			if (mayMoveSecrets(keys, keysInGaps(keys, values), stored, values)) {
				throw Problem.INVALID_REQUEST
					.exception(("The list %s has masked passwords, and its elements may have moved. "
							+ "Write the real passwords in place of the masks, or change one value at a time.")
						.formatted(list))
					.with("field", "text")
					.with("cause", "MASKED_LIST")
					.with("key", list);
			}
		});
	}

	/**
	 * Returns the keys of the elements that the file removes without moving the later
	 * ones up, which is evident if the last element keeps its index.
	 */
	private static Set<String> keysInGaps(List<String> keys, Map<String, String> values) {
		Set<String> keptElements = values.keySet().stream().map(MaskedLists::elementOf).collect(Collectors.toSet());
		Comparator<String> byIndex = Comparator.comparingInt(String::length).thenComparing(Comparator.naturalOrder());
		String lastElement = keys.stream().map(MaskedLists::elementOf).max(byIndex).orElseThrow();
		if (!keptElements.contains(lastElement)) {
			return Set.of();
		}
		return keys.stream().filter((key) -> !keptElements.contains(elementOf(key))).collect(Collectors.toSet());
	}

	private static String elementOf(String key) {
		Matcher index = INDEX.matcher(key);
		return index.find() ? key.substring(0, index.end()) : key;
	}

	/** Two elements cannot change places by a change of only one value. */
	private static boolean mayMoveSecrets(List<String> keys, Set<String> inGaps, Map<String, PropertyNodes> stored,
			Map<String, String> values) {
		int secrets = 0;
		int otherChanges = inGaps.isEmpty() ? 0 : 1;
		boolean keepsMask = false;
		for (String key : keys) {
			String before = Objects.requireNonNull(stored.get(key)).value();
			String masked = SecretRule.mask(key, before);
			if (!masked.equals(before)) {
				secrets++;
				keepsMask |= masked.equals(values.get(key));
			}
			else if (!inGaps.contains(key) && !before.equals(values.get(key))) {
				otherChanges++;
			}
		}
		boolean lacksKeys = keys.stream().anyMatch((key) -> !values.containsKey(key) && !inGaps.contains(key));
		boolean mayHaveMoved = otherChanges > 1 || lacksKeys;
		return secrets > 1 && keepsMask && mayHaveMoved;
	}

}
