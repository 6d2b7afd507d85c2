package io.roster.registry.compat.eureka;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;

import io.roster.registry.shared.GzipPart;
import lombok.RequiredArgsConstructor;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.JsonNodeFactory;

/**
 * A response body that is available as JSON or XML, with or without gzip. Each
 * representation is created on first use and then cached. A document consists of parts,
 * which other documents can share. Thread-safe.
 */
@RequiredArgsConstructor
final class EurekaDocument {

	private final List<Part> parts;

	private final Map<Format, byte[]> plain = new ConcurrentHashMap<>();

	private final Map<Format, byte[]> compressed = new ConcurrentHashMap<>();

	/**
	 * Creates a document with the content under the given root element. The content is
	 * serialized lazily, so it must not be modified afterwards.
	 */
	static EurekaDocument of(String root, JsonNode content) {
		return new EurekaDocument(List.of(new Part((format) -> format.select("{\"" + root + "\":", "")
				+ format.serializeValue(root, content) + format.select("}", ""))));
	}

	byte[] bytes(Format format, boolean gzip) {
		if (gzip) {
			return this.compressed.computeIfAbsent(format, this::joinCompressedParts);
		}
		return this.plain.computeIfAbsent(format, this::joinPlainParts);
	}

	private byte[] joinPlainParts(Format format) {
		return this.parts.stream()
			.map((part) -> part.plain.computeIfAbsent(format, part.text))
			.collect(Collectors.joining())
			.getBytes(StandardCharsets.UTF_8);
	}

	private byte[] joinCompressedParts(Format format) {
		return GzipPart.join(this.parts.stream()
			.map((part) -> part.compressed.computeIfAbsent(format, part.text.andThen(GzipPart::of)))
			.toList());
	}

	/**
	 * The formats that clients can request.
	 */
	enum Format {

		JSON, XML;

		/**
		 * Returns the argument that belongs to this format.
		 */
		<T> T select(T json, T xml) {
			return (this == JSON) ? json : xml;
		}

		/**
		 * Serializes a value. XML wraps the value in an element with the given name,
		 * whereas JSON ignores the name.
		 */
		String serializeValue(String name, JsonNode value) {
			if (this == JSON) {
				return new String(JsonMapper.shared().writeValueAsBytes(value), StandardCharsets.UTF_8);
			}
			return EurekaXml.of(name, value);
		}

		/**
		 * Serializes a named text field. The JSON form ends with a comma, so another
		 * field must follow.
		 */
		String serializeField(String name, String text) {
			String value = serializeValue(name, JsonNodeFactory.instance.stringNode(text));
			return select("\"" + name + "\":" + value + ",", value);
		}

	}

	/**
	 * A fragment of a document that caches its plain and compressed text for each format.
	 */
	@RequiredArgsConstructor
	static final class Part {

		private final Function<Format, String> text;

		private final Map<Format, String> plain = new ConcurrentHashMap<>();

		private final Map<Format, GzipPart> compressed = new ConcurrentHashMap<>();

	}

}
