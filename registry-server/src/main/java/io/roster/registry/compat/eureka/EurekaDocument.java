package io.roster.registry.compat.eureka;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;

import lombok.RequiredArgsConstructor;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.JsonNodeFactory;

/**
 * An answer in each form that clients ask for. Each form is made once, when it is asked
 * for first, of parts that other documents can share. Thread-safe.
 */
@RequiredArgsConstructor
final class EurekaDocument {

	private final List<Part> parts;

	private final Map<Format, byte[]> plain = new ConcurrentHashMap<>();

	private final Map<Format, byte[]> compressed = new ConcurrentHashMap<>();

	/** The content must not change afterwards. */
	static EurekaDocument of(String root, JsonNode content) {
		return new EurekaDocument(List.of(new Part((format) -> format.either("{\"" + root + "\":", "")
				+ format.value(root, content) + format.either("}", ""))));
	}

	byte[] bytes(Format format, boolean gzip) {
		return gzip ? this.compressed.computeIfAbsent(format, this::compress)
				: this.plain.computeIfAbsent(format, this::write);
	}

	private byte[] write(Format format) {
		return this.parts.stream()
			.map((part) -> part.plain.computeIfAbsent(format, part.text))
			.collect(Collectors.joining())
			.getBytes(StandardCharsets.UTF_8);
	}

	private byte[] compress(Format format) {
		return GzipPart.join(this.parts.stream()
			.map((part) -> part.compressed.computeIfAbsent(format, part.text.andThen(GzipPart::of)))
			.toList());
	}

	/** What clients read. */
	enum Format {

		JSON, XML;

		<T> T either(T json, T xml) {
			return (this == JSON) ? json : xml;
		}

		/** Writes a value. Only XML has the name around it. */
		String value(String name, JsonNode value) {
			return (this == JSON) ? new String(JsonMapper.shared().writeValueAsBytes(value), StandardCharsets.UTF_8)
					: EurekaXml.of(name, value);
		}

		/** Writes a field that another field follows. */
		String field(String name, String text) {
			String value = value(name, JsonNodeFactory.instance.stringNode(text));
			return either("\"" + name + "\":" + value + ",", value);
		}

	}

	/** A piece of text that is written and compressed once. */
	@RequiredArgsConstructor
	static final class Part {

		private final Function<Format, String> text;

		private final Map<Format, String> plain = new ConcurrentHashMap<>();

		private final Map<Format, GzipPart> compressed = new ConcurrentHashMap<>();

	}

}
