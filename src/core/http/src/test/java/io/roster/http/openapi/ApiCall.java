package io.roster.http.openapi;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.UnaryOperator;

import tools.jackson.databind.JsonNode;

/**
 * A call of an HTTP API, as the reference page describes it. The lists have an item of a
 * Markdown list for each parameter, field and answer.
 *
 * @param name the method and the path
 * @param operation the operation of the OpenAPI document
 * @param parameters the parameters in the path, the query and the headers
 * @param fields the fields of the body, also those of objects in the body
 * @param answers the answers that say more than that the call has succeeded
 */
record ApiCall(String name, JsonNode operation, List<String> parameters, List<String> fields, List<String> answers) {

	/** The beginning of the page says what these mean. */
	private static final String GENERAL = "- (204: No Content|400: A \\w+ is invalid\\..*|404: The \\w+ does not exist\\."
			+ "|412: .* Nothing was changed\\.|429: The limit of waiting calls .*|503: The replica .*)";

	private static final String PLAIN_SUCCESS = "- 200: (OK|The [\\w ]+\\.)";

	/**
	 * Reads a call.
	 * @param name the method and the path
	 * @param operation the operation of the OpenAPI document
	 * @param schemas finds the schema to which a schema refers
	 * @return the call, with lists that can be changed
	 */
	static ApiCall read(String name, JsonNode operation, UnaryOperator<JsonNode> schemas) {
		List<String> parameters = new ArrayList<>();
		for (JsonNode parameter : operation.path("parameters")) {
			String in = parameter.path("in").asString();
			boolean required = parameter.path("required").asBoolean(false) && !in.equals("path");
			parameters.add(item(parameter.path("name").asString(), in, required, parameter));
		}
		List<String> fields = new ArrayList<>();
		addFields(fields, "", operation.path("requestBody").path("content").path("application/json").path("schema"),
				schemas);
		List<String> answers = new ArrayList<>(operation.path("responses")
			.propertyStream()
			.filter((answer) -> !answer.getKey().equals("default"))
			.map((answer) -> "- " + answer.getKey() + ": " + text(answer.getValue()))
			.filter((answer) -> !answer.matches(GENERAL))
			.sorted()
			.toList());
		if (answers.stream().filter((answer) -> answer.startsWith("- 2")).count() == 1) {
			answers.removeIf((answer) -> answer.matches(PLAIN_SUCCESS));
		}
		return new ApiCall(name, operation, parameters, fields, answers);
	}

	private static void addFields(List<String> fields, String prefix, JsonNode reference,
			UnaryOperator<JsonNode> schemas) {
		JsonNode schema = schemas.apply(reference);
		schema.path("properties").forEachEntry((name, field) -> {
			boolean required = schema.path("required").valueStream().anyMatch((each) -> each.asString().equals(name));
			fields.add(item(prefix + name, type(field, schemas), required, field));
			addFields(fields, prefix + name + ".", field, schemas);
			addFields(fields, prefix + name + "[].", schemas.apply(field).path("items"), schemas);
		});
	}

	private static String type(JsonNode reference, UnaryOperator<JsonNode> schemas) {
		JsonNode schema = schemas.apply(reference);
		String type = schema.path("type").asString("any");
		return type.equals("array") ? "array of " + type(schema.path("items"), schemas) : type;
	}

	private static String item(String name, String kind, boolean required, JsonNode described) {
		return "- `%s` (%s%s): %s".formatted(name, kind, required ? ", required" : "", text(described));
	}

	private static String text(JsonNode described) {
		return Markdown.of(described.path("description").asString("")).replace("\n\n", " ");
	}

	/** The path without the method, by which the page is sorted. */
	String path() {
		return this.name.substring(this.name.indexOf('/'));
	}

	String tag() {
		return this.operation.path("tags").path(0).asString();
	}

	/** The name, the role, what the call does, and the lists. */
	String text() {
		String start = "**`%s`**, role `%s`: %s.".formatted(this.name,
				this.operation.path("security").path(0).path("bearer").path(0).asString(),
				this.operation.path("summary").asString());
		List<String> lines = new ArrayList<>();
		lines.add((start + " " + Markdown.of(this.operation.path("description").asString(""))).strip());
		lines.addAll(this.parameters);
		lines.addAll(this.fields);
		lines.addAll(this.answers);
		return String.join("\n", lines);
	}

}
