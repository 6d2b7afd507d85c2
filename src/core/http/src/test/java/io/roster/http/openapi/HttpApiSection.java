package io.roster.http.openapi;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

import tools.jackson.databind.JsonNode;

/**
 * The calls of a service in src/docs/reference/http-api.md, generated from the OpenAPI
 * document of the service. What several calls have in common stands there once.
 */
public final class HttpApiSection {

	private final JsonNode document;

	private final List<ApiCall> calls = new ArrayList<>();

	private final List<String> paragraphs = new ArrayList<>();

	private HttpApiSection(JsonNode document) {
		this.document = document;
		document.path("paths")
			.forEachEntry((path, item) -> item.forEachEntry((method, operation) -> this.calls
				.add(ApiCall.read(method.toUpperCase(Locale.ROOT) + " " + path, operation, this::resolve))));
		this.calls.sort(Comparator.comparing(ApiCall::path));
	}

	/**
	 * Checks that the page is what the OpenAPI document says.
	 * @param service the name of the module
	 * @param openApi the OpenAPI document
	 * @throws IOException if the page cannot be read or written
	 */
	public static void verify(String service, String openApi) throws IOException {
		GeneratedSection.verify("reference/http-api.md", service, of(openApi));
	}

	static String of(String openApi) {
		HttpApiSection section = new HttpApiSection(NullTypes.readWithout(openApi));
		section.write();
		return String.join("\n\n", section.paragraphs);
	}

	private void write() {
		referToEqualBodies();
		moveUp("These parts of a path mean the same in all calls:", ApiCall::parameters, "` (path): ");
		referToEqual(ApiCall::parameters);
		referToEqual(ApiCall::fields);
		moveUp("Many calls also have these answers:", ApiCall::answers, "");
		Map<String, List<ApiCall>> tags = this.calls.stream()
			.collect(Collectors.groupingBy(ApiCall::tag, () -> new TreeMap<>(String.CASE_INSENSITIVE_ORDER),
					Collectors.toList()));
		tags.forEach((tag, tagged) -> {
			this.paragraphs.add("### " + Character.toUpperCase(tag.charAt(0)) + tag.substring(1));
			this.document.path("tags")
				.valueStream()
				.filter((described) -> described.path("name").asString().equals(tag) && described.has("description"))
				.forEach((described) -> this.paragraphs.add(Markdown.of(described.path("description").asString())));
			tagged.forEach((call) -> this.paragraphs.add(call.text()));
		});
	}

	/**
	 * Of several calls with the same body, only that with the longest path lists the
	 * fields.
	 */
	private void referToEqualBodies() {
		Map<List<String>, ApiCall> described = this.calls.stream()
			.filter((call) -> call.fields().size() > 1)
			.collect(Collectors.toMap((call) -> List.copyOf(call.fields()), Function.identity(),
					(one, other) -> (one.path().length() < other.path().length()) ? other : one));
		this.calls.forEach((call) -> {
			ApiCall home = described.getOrDefault(call.fields(), call);
			if (home != call) {
				call.fields().clear();
				call.fields().add("- The body is that of `" + home.name() + "`.");
			}
		});
	}

	/**
	 * Of two calls that share more than two parameters or fields, only the first one
	 * describes them.
	 */
	private void referToEqual(Function<ApiCall, List<String>> items) {
		for (ApiCall call : this.calls) {
			for (ApiCall first : this.calls.subList(0, this.calls.indexOf(call))) {
				List<String> heads = items.apply(first).stream().map(HttpApiSection::head).toList();
				List<String> shared = items.apply(call)
					.stream()
					.map(HttpApiSection::head)
					.filter(heads::contains)
					.toList();
				if (shared.size() > 2) {
					items.apply(call).removeIf((item) -> shared.contains(head(item)));
					items.apply(call)
						.add("- %s: as for `%s`.".formatted(
								shared.stream().map((head) -> head.split(" ")[1]).collect(Collectors.joining(", ")),
								first.name()));
				}
			}
		}
	}

	/** The name and the type of an item, without its description. */
	private static String head(String item) {
		return item.split(": ", 2)[0];
	}

	/**
	 * Writes the items that at least three calls have, and removes them from these calls.
	 */
	private void moveUp(String title, Function<ApiCall, List<String>> items, String kind) {
		List<String> common = this.calls.stream()
			.flatMap((call) -> items.apply(call).stream())
			.filter((item) -> item.contains(kind))
			.collect(Collectors.groupingBy(Function.identity(), TreeMap::new, Collectors.counting()))
			.entrySet()
			.stream()
			.filter((item) -> item.getValue() >= 3)
			.map(Map.Entry::getKey)
			.toList();
		if (!common.isEmpty()) {
			this.calls.forEach((call) -> items.apply(call).removeAll(common));
			this.paragraphs.add(title + "\n\n" + String.join("\n", common));
		}
	}

	private JsonNode resolve(JsonNode schema) {
		return schema.has("$ref") ? this.document.at(schema.path("$ref").asString().substring(1)) : schema;
	}

}
