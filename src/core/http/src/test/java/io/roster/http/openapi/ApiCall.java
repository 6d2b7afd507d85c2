package io.roster.http.openapi;

import java.util.ArrayList;
import java.util.List;

import tools.jackson.databind.JsonNode;

/**
 * A call of an HTTP API, as the reference page describes it.
 *
 * @param name the method and the path
 * @param operation the operation of the OpenAPI document
 * @param answers the answers that say more than that the call has succeeded
 */
record ApiCall(String name, JsonNode operation, List<String> answers) {

	/** The beginning of the page says what these mean. */
	private static final String GENERAL = "- (204: No Content|400: A \\w+ is invalid\\..*|404: The \\w+ does not exist\\."
			+ "|412: .* Nothing was changed\\.|429: The limit of waiting calls .*|503: The replica .*)";

	private static final String PLAIN_SUCCESS = "- 200: (OK|The [\\w ]+\\.)";

	/**
	 * Reads a call.
	 * @param name the method and the path
	 * @param operation the operation of the OpenAPI document
	 * @return the call, with a list of answers that can be changed
	 */
	static ApiCall read(String name, JsonNode operation) {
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
		return new ApiCall(name, operation, answers);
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

	/** The name, the role, what the call does, and its answers. */
	String text() {
		String start = "**`%s`**, role `%s`: %s.".formatted(this.name,
				this.operation.path("security").path(0).path("bearer").path(0).asString(),
				this.operation.path("summary").asString());
		List<String> lines = new ArrayList<>();
		lines.add((start + " " + Markdown.of(this.operation.path("description").asString(""))).strip());
		lines.addAll(this.answers);
		return String.join("\n", lines);
	}

}
