package io.roster.registry.compat.consul;

import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

import io.roster.http.problem.InvalidRequestException;
import io.roster.registry.shared.problem.Problem;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.MissingNode;

/**
 * A JSON object sent by a Consul client. The object is read leniently, because clients
 * write field names in any case and with underscores, send {@code null} for any field,
 * and include unknown fields.
 *
 * @param fields the non-null fields, keyed by their lower-case names without underscores
 */
record ConsulBody(Map<String, JsonNode> fields) {

	static ConsulBody parse(byte @Nullable [] body) {
		try {
			JsonNode root = JsonMapper.shared().readTree((body != null) ? body : new byte[0]);
			Problem.requireCharacters("body", root.toString());
			if (root.isObject()) {
				return of(root);
			}
		}
		catch (JacksonException ex) {
			throw new InvalidRequestException("body", "The body is no JSON.");
		}
		throw new InvalidRequestException("body", "The body is no JSON object.");
	}

	static ConsulBody of(JsonNode object) {
		Map<String, JsonNode> fields = new HashMap<>();
		object.properties().forEach((entry) -> {
			if (!entry.getValue().isNull()) {
				fields.put(name(entry.getKey()), entry.getValue());
			}
		});
		return new ConsulBody(fields);
	}

	private static String name(String field) {
		return field.replace("_", "").toLowerCase(Locale.ROOT);
	}

	private JsonNode get(String field) {
		return this.fields.getOrDefault(name(field), MissingNode.getInstance());
	}

	/**
	 * Returns the text of a field without surrounding whitespace, or an empty string if
	 * the field is missing.
	 */
	String text(String field) {
		return get(field).asString("").strip();
	}

	String text(String field, String byDefault) {
		String text = text(field);
		return text.isEmpty() ? byDefault : text;
	}

	int number(String field, int byDefault) {
		String text = text(field);
		try {
			return text.isEmpty() ? byDefault : Integer.parseInt(text);
		}
		catch (NumberFormatException ex) {
			throw new InvalidRequestException(field, field + " is a number, and not '" + text + "'.");
		}
	}

	Duration duration(String field, Duration byDefault) {
		String text = text(field);
		return text.isEmpty() ? byDefault : GoDuration.parse(field, text);
	}

	/**
	 * Returns whether a field is present and has a value other than a blank string, 0 or
	 * {@code false}. An object or array must contain such a value.
	 */
	boolean has(String field) {
		return !get(field).isMissingNode() && meansSomething(get(field));
	}

	/**
	 * Returns whether the node is, or contains at any depth, a value other than
	 * {@code null}, a blank string, 0 or {@code false}.
	 */
	private static boolean meansSomething(JsonNode value) {
		return value.isContainer() ? value.valueStream().anyMatch(ConsulBody::meansSomething) : !value.isNull()
				&& !value.asString().isBlank() && !value.asString().equals("0") && !value.asString().equals("false");
	}

	/**
	 * Returns the objects of a field that holds an array or a single object. The list is
	 * empty if the field is missing.
	 */
	List<ConsulBody> objects(String field) {
		JsonNode value = get(field);
		return value.isObject() ? List.of(of(value)) : value.valueStream().map(ConsulBody::of).toList();
	}

	List<String> texts(String field) {
		return get(field).valueStream().map((each) -> each.asString("")).toList();
	}

	/**
	 * Returns an object field as a map of strings, with its keys unchanged. If a value is
	 * an array, its first element is used.
	 */
	Map<String, String> map(String field) {
		Map<String, String> map = new LinkedHashMap<>();
		get(field).properties().forEach((entry) -> {
			JsonNode text = entry.getValue().isArray() ? entry.getValue().path(0) : entry.getValue();
			if (text.isValueNode() && !text.isNull()) {
				map.put(entry.getKey(), text.asString());
			}
		});
		return map;
	}

}
