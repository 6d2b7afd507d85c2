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
 * An object that a client has sent. Clients write the names of fields in any case and
 * with underscores, {@code null} for anything, and fields that are not known here.
 *
 * @param fields the fields that are not {@code null}, by their names in lower case
 * without underscores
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

	/** The text of a field, {@code ""} if it is missing. */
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
	 * Whether a field has a value that means something: not {@code ""}, 0 or
	 * {@code false}, nor an object or an array with nothing else.
	 */
	boolean has(String field) {
		return !get(field).isMissingNode() && meansSomething(get(field));
	}

	private static boolean meansSomething(JsonNode value) {
		return value.isContainer() ? value.valueStream().anyMatch(ConsulBody::meansSomething) : !value.isNull()
				&& !value.asString().isBlank() && !value.asString().equals("0") && !value.asString().equals("false");
	}

	/** The objects of an array, or the only object; none if the field is missing. */
	List<ConsulBody> objects(String field) {
		JsonNode value = get(field);
		return value.isObject() ? List.of(of(value)) : value.valueStream().map(ConsulBody::of).toList();
	}

	List<String> texts(String field) {
		return get(field).valueStream().map((each) -> each.asString("")).toList();
	}

	/** An object of texts, or of arrays of texts, whose keys are kept as they are. */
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
