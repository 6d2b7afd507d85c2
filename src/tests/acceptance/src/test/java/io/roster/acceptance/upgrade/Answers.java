package io.roster.acceptance.upgrade;

import java.util.Iterator;
import java.util.Optional;
import java.util.Set;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Compares JSON answers. */
final class Answers {

	/** Texts for people, and values that mean something for a moment. */
	private static final Set<String> PASSING = Set.of("note", "why", "expiresInMs", "lastRenewalTimestamp");

	private Answers() {
	}

	/**
	 * Whether an answer still says everything. It may say more: further fields, and
	 * further elements in an array.
	 */
	static boolean contains(JsonNode answer, JsonNode expected) {
		if (expected.isObject()) {
			return expected.properties()
				.stream()
				.allMatch((field) -> answer.has(field.getKey()) && (PASSING.contains(field.getKey())
						|| contains(answer.get(field.getKey()), field.getValue())));
		}
		if (expected.isArray()) {
			Iterator<JsonNode> elements = answer.iterator();
			return answer.isArray() && expected.valueStream().allMatch((element) -> skipTo(element, elements));
		}
		return answer.equals(expected);
	}

	private static boolean skipTo(JsonNode expected, Iterator<JsonNode> elements) {
		while (elements.hasNext()) {
			if (contains(elements.next(), expected)) {
				return true;
			}
		}
		return false;
	}

	/**
	 * What two answers have in common: without the fields that change with the time.
	 */
	static Optional<JsonNode> common(JsonNode one, JsonNode other) {
		if (one.isObject() && other.isObject()) {
			ObjectNode common = JsonMapper.shared().createObjectNode();
			one.properties()
				.stream()
				.filter((field) -> !PASSING.contains(field.getKey()))
				.forEach((field) -> Optional.ofNullable(other.get(field.getKey()))
					.flatMap((value) -> common(field.getValue(), value))
					.ifPresent((value) -> common.set(field.getKey(), value)));
			return Optional.of(common);
		}
		if (one.isArray() && other.isArray()) {
			ArrayNode common = JsonMapper.shared().createArrayNode();
			for (int i = 0; i < Math.min(one.size(), other.size()); i++) {
				common(one.get(i), other.get(i)).ifPresent(common::add);
			}
			return Optional.of(common);
		}
		return one.equals(other) ? Optional.of(one) : Optional.empty();
	}

}
