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
 * document of the service. Parameters and fields are left to that document.
 */
public final class HttpApiSection {

	private final JsonNode document;

	private final List<ApiCall> calls = new ArrayList<>();

	private final List<String> paragraphs = new ArrayList<>();

	private HttpApiSection(JsonNode document) {
		this.document = document;
		document.path("paths")
			.forEachEntry((path, item) -> item.forEachEntry((method, operation) -> this.calls
				.add(ApiCall.read(method.toUpperCase(Locale.ROOT) + " " + path, operation))));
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
		moveUpCommonAnswers();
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

	private void moveUpCommonAnswers() {
		List<String> common = this.calls.stream()
			.flatMap((call) -> call.answers().stream())
			.collect(Collectors.groupingBy(Function.identity(), TreeMap::new, Collectors.counting()))
			.entrySet()
			.stream()
			.filter((item) -> item.getValue() >= 3)
			.map(Map.Entry::getKey)
			.toList();
		if (!common.isEmpty()) {
			this.calls.forEach((call) -> call.answers().removeAll(common));
			this.paragraphs.add("Many calls also have these answers:\n\n" + String.join("\n", common));
		}
	}

}
