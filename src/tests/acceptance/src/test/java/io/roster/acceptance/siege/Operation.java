package io.roster.acceptance.siege;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.StreamSupport;

import tools.jackson.databind.JsonNode;

/**
 * A call that a service describes in its OpenAPI document.
 *
 * @param document the OpenAPI document
 * @param method the method, in upper case
 * @param path the path, with the names of its variables in braces
 */
record Operation(JsonNode document, String method, String path) {

	private static final Set<String> METHODS = Set.of("get", "put", "post", "delete", "patch", "head", "options");

	/**
	 * All calls of a document.
	 * @param document an OpenAPI document
	 * @return in the order of the document
	 */
	static List<Operation> of(JsonNode document) {
		return document.path("paths")
			.properties()
			.stream()
			.flatMap((path) -> path.getValue()
				.properties()
				.stream()
				.map(Map.Entry::getKey)
				.filter(METHODS::contains)
				.map((method) -> new Operation(document, method.toUpperCase(Locale.ROOT), path.getKey())))
			.toList();
	}

	/** Whether an error is a problem: other registries answer in other forms. */
	boolean hasProblems() {
		return this.path.startsWith("/api/");
	}

	/** The parameters in the path, the query and the headers. */
	List<JsonNode> parameters() {
		return StreamSupport.stream(description().path("parameters").spliterator(), false).toList();
	}

	/** The schema of the body; missing where there is none. */
	JsonNode body() {
		return description().at("/requestBody/content/application~1json/schema");
	}

	private JsonNode description() {
		return this.document.path("paths").path(this.path).path(this.method.toLowerCase(Locale.ROOT));
	}

	/** A schema that is a reference stands elsewhere in the document. */
	JsonNode resolve(JsonNode schema) {
		String reference = schema.path("$ref").asString("");
		return reference.isEmpty() ? schema : this.document.at(reference.substring(1));
	}

	/** As the report names it. */
	@Override
	public String toString() {
		return this.method + " " + this.path;
	}

}
