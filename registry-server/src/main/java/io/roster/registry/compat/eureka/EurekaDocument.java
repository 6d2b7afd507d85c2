package io.roster.registry.compat.eureka;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

import io.roster.registry.shared.GzipPart;
import io.roster.registry.shared.secrets.MetadataAccess;
import lombok.AccessLevel;
import lombok.RequiredArgsConstructor;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.JsonNodeFactory;

import org.springframework.util.function.SingletonSupplier;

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

	private final Supplier<EurekaDocument> masked = SingletonSupplier.of(this::mask);

	/**
	 * Creates a document with the content under the given root element.
	 * @param instances the instances in the content
	 * @param content creates the content for a caller, when it is first needed
	 */
	static EurekaDocument of(String root, List<EurekaInstance> instances, Function<MetadataAccess, JsonNode> content) {
		return new EurekaDocument(List.of(Part.of(instances, (format, access) -> format.select("{\"" + root + "\":", "")
				+ format.serializeValue(root, content.apply(access)) + format.select("}", ""))));
	}

	/**
	 * Returns the document as a caller gets it. All callers share a document or a part
	 * that has no secrets.
	 */
	EurekaDocument shownTo(MetadataAccess access) {
		return (access == MetadataAccess.REAL) ? this : this.masked.get();
	}

	private EurekaDocument mask() {
		List<Part> maskedParts = this.parts.stream().map((part) -> part.masked.get().orElse(part)).toList();
		return maskedParts.equals(this.parts) ? this : new EurekaDocument(maskedParts);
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
	@RequiredArgsConstructor(access = AccessLevel.PRIVATE)
	static final class Part {

		private final Function<Format, String> text;

		/** Supplies the part for viewers, if this part has a secret. */
		private final Supplier<Optional<Part>> masked;

		private final Map<Format, String> plain = new ConcurrentHashMap<>();

		private final Map<Format, GzipPart> compressed = new ConcurrentHashMap<>();

		/** Creates a part that is the same for all callers. */
		Part(Function<Format, String> text) {
			this(text, Optional::empty);
		}

		/**
		 * Creates a part with instances, which are searched for secrets when the first
		 * viewer asks.
		 */
		static Part of(List<EurekaInstance> instances, BiFunction<Format, MetadataAccess, String> text) {
			return new Part((format) -> text.apply(format, MetadataAccess.REAL), SingletonSupplier.of(() -> {
				if (instances.stream().noneMatch((each) -> MetadataAccess.MASKED.masks(each.instance().metadata()))) {
					return Optional.empty();
				}
				return Optional.of(new Part((format) -> text.apply(format, MetadataAccess.MASKED)));
			}));
		}

	}

}
