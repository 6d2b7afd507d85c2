package io.roster.acceptance.siege;

import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.stream.Stream;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Values for the parameters and bodies of calls: mostly such as a service accepts, and
 * often such as no program would send.
 */
final class RandomValues {

	private static final JsonMapper JSON = JsonMapper.builder().build();

	/** One value in so many is hostile. */
	private static final int HOSTILE = 4;

	private static final int DEEPEST = 4;

	private static final String LONG = "x".repeat(3_000);

	private static final List<String> HOSTILE_TEXTS = List.of("", " ", ".", "..", "../..", "a/b", "a;b", "%", "%00",
			"\u0000", "\n", "\u202e", "\u200b", "\ufffe", "e\u0301", "\ud83d\udeb2", "-1", "0", "1.5",
			"9223372036854775807", "9223372036854775808", "1e999", "NaN", "null", "true", "*", "\"", "\\", "{}", "[]",
			"/zookeeper/quota", "PT-1S", "P99999999999D", "99999999999h", "24h1s", LONG);

	private static final List<String> DURATIONS = List.of("0s", "1s", "1500ms", "2s", "PT3S", "5s");

	private static final List<String> PATHS = List.of("/", "/siege", "/siege/a", "/siege/b", "/siege/a/c",
			"/zookeeper");

	private static final List<Long> NUMBERS = List.of(-1L, 0L, 1L, 2L, 3L, 100L, 1_000L, 65_535L, 65_536L,
			(long) Integer.MAX_VALUE, Long.MAX_VALUE, Long.MIN_VALUE);

	private final Random random;

	private final List<String> names;

	/**
	 * Makes values.
	 * @param random chooses them
	 * @param others names of things that others use, for callers who may not harm them
	 */
	RandomValues(Random random, List<String> others) {
		this.random = random;
		this.names = Stream.concat(Stream.of("siege-a", "siege-b", "siege-c", "siege.key"), others.stream()).toList();
	}

	<T> T pick(List<T> list) {
		return list.get(this.random.nextInt(list.size()));
	}

	boolean oneIn(int number) {
		return this.random.nextInt(number) == 0;
	}

	/** A value for a parameter, or for a text in a body. */
	String text(String name, JsonNode schema) {
		if (oneIn(HOSTILE)) {
			return pick(HOSTILE_TEXTS);
		}
		List<String> allowed = schema.path("enum").valueStream().map(JsonNode::asString).toList();
		if (!allowed.isEmpty()) {
			return pick(allowed);
		}
		return switch (name) {
			case "path" -> pick(PATHS);
			case "ttl", "wait" -> pick(DURATIONS);
			case "lease" -> oneIn(2) ? pick(this.names) : new UUID(0, this.random.nextInt(50)).toString();
			case "address" -> "127.0.0.1";
			default -> switch (schema.path("type").asString("")) {
				case "integer", "number" -> pick(NUMBERS).toString();
				case "boolean" -> Boolean.toString(this.random.nextBoolean());
				default -> pick(this.names);
			};
		};
	}

	/** A body for a call. */
	String json(Operation operation) {
		return value(operation, "", operation.body(), 0).toString();
	}

	private JsonNode value(Operation operation, String name, JsonNode reference, int depth) {
		JsonNode schema = operation.resolve(reference);
		if (oneIn(3 * HOSTILE)) {
			return pick(List.<JsonNode>of(JSON.nullNode(), JSON.createArrayNode(), JSON.createObjectNode(),
					JSON.getNodeFactory().numberNode(pick(NUMBERS)), JSON.getNodeFactory().stringNode(LONG)));
		}
		return switch ((depth < DEEPEST) ? schema.path("type").asString("") : "string") {
			case "object" -> object(operation, schema, depth);
			case "array" -> array(operation, name, schema.path("items"), depth);
			case "integer", "number" -> JSON.getNodeFactory().numberNode(pick(NUMBERS));
			case "boolean" -> JSON.getNodeFactory().booleanNode(this.random.nextBoolean());
			default -> JSON.getNodeFactory().stringNode(text(name, schema));
		};
	}

	private ObjectNode object(Operation operation, JsonNode schema, int depth) {
		ObjectNode object = JSON.createObjectNode();
		schema.path("properties")
			.properties()
			.stream()
			.filter((property) -> !oneIn(HOSTILE))
			.forEach((property) -> object.set(property.getKey(),
					value(operation, property.getKey(), property.getValue(), depth + 1)));
		JsonNode others = schema.path("additionalProperties");
		if (others.isObject() || oneIn(10 * HOSTILE)) {
			object.set(pick(HOSTILE_TEXTS), value(operation, "", others, depth + 1));
		}
		return object;
	}

	private ArrayNode array(Operation operation, String name, JsonNode items, int depth) {
		ArrayNode array = JSON.createArrayNode();
		int size = oneIn(10 * HOSTILE) ? 1_000 : this.random.nextInt(4);
		for (int i = 0; i < size; i++) {
			array.add(value(operation, name, items, depth + 1));
		}
		return array;
	}

}
