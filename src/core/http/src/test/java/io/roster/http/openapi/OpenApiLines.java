package io.roster.http.openapi;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Locale;
import java.util.SortedSet;
import java.util.TreeSet;

import tools.jackson.databind.JsonNode;

/**
 * What an OpenAPI document says to a client: a line for each operation, parameter, field
 * and value. {@link ReleasedLines} compares the lines.
 */
public final class OpenApiLines {

	private final JsonNode document;

	private final SortedSet<String> lines = new TreeSet<>();

	/** Schemas that contain themselves are written once. */
	private final Deque<JsonNode> open = new ArrayDeque<>();

	private OpenApiLines(JsonNode document) {
		this.document = document;
	}

	/**
	 * Writes the lines.
	 * @param openApi the document
	 * @return the lines, sorted
	 */
	public static SortedSet<String> of(String openApi) {
		OpenApiLines writer = new OpenApiLines(NullTypes.readWithout(openApi));
		writer.document.path("paths")
			.forEachEntry((path, item) -> item.forEachEntry(
					(method, operation) -> writer.write(method.toUpperCase(Locale.ROOT) + " " + path, operation)));
		return writer.lines;
	}

	private void write(String call, JsonNode operation) {
		this.lines.add(call);
		String start = call + ReleasedLines.OF;
		this.lines.add(start + "role " + operation.path("security").path(0).path("bearer").path(0).asString("none"));
		for (JsonNode parameter : operation.path("parameters")) {
			String name = parameter.path("in").asString() + " " + parameter.path("name").asString();
			writeSchema(start, name, parameter.path("schema"), true);
			if (parameter.path("required").asBoolean(false)) {
				this.lines.add(start + ReleasedLines.NEEDS + name);
			}
		}
		JsonNode body = operation.path("requestBody");
		body.path("content").forEachEntry((type, content) -> writeSchema(start, "body", content.path("schema"), true));
		if (body.path("required").asBoolean(false)) {
			this.lines.add(start + ReleasedLines.NEEDS + "body");
		}
		operation.path("responses").forEachEntry((status, response) -> {
			this.lines.add(start + status);
			if (status.startsWith("2")) {
				response.path("content")
					.forEachEntry(
							(type, content) -> writeSchema(start, status + " " + type, content.path("schema"), false));
			}
		});
	}

	private void writeSchema(String start, String name, JsonNode reference, boolean request) {
		JsonNode schema = reference.has("$ref") ? this.document.at(reference.path("$ref").asString().substring(1))
				: reference;
		if (this.open.contains(schema)) {
			return;
		}
		this.open.push(schema);
		this.lines.add(start + name + " is " + schema.path("type").asString("any"));
		if (schema.has("default")) {
			this.lines.add(start + name + " is by default " + schema.path("default").asString());
		}
		schema.path("enum").forEach((value) -> this.lines.add(start + name + " may be " + value.asString()));
		schema.path("properties")
			.forEachEntry((field, value) -> writeSchema(start, name + "." + field, value, request));
		if (request) {
			schema.path("required")
				.forEach((field) -> this.lines.add(start + ReleasedLines.NEEDS + name + "." + field.asString()));
		}
		if (schema.has("items")) {
			writeSchema(start, name + "[]", schema.path("items"), request);
		}
		if (schema.path("additionalProperties").isObject()) {
			writeSchema(start, name + ".*", schema.path("additionalProperties"), request);
		}
		this.open.pop();
	}

}
