package io.roster.registry.compat.eureka;

import java.io.StringWriter;
import java.util.regex.Pattern;

import javax.xml.stream.XMLOutputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamWriter;

import lombok.AccessLevel;
import lombok.RequiredArgsConstructor;
import tools.jackson.databind.JsonNode;

/**
 * Writes Eureka's JSON as Eureka's XML. The JSON says where they differ: {@code @name} is
 * an attribute, {@code $} the text beside it, and an array an element for each value.
 */
@RequiredArgsConstructor(access = AccessLevel.PRIVATE)
final class EurekaXml {

	private static final XMLOutputFactory FACTORY = XMLOutputFactory.newFactory();

	/** Java rejects a document with a longer one ({@code jdk.xml.maxXMLNameLimit}). */
	private static final int LONGEST_NAME = 1_000;

	private static final Pattern NO_CHARACTER = Pattern
		.compile("[^\\t\\n\\r -\\x{D7FF}\\x{E000}-\\x{FFFD}\\x{10000}-\\x{10FFFF}]");

	private final XMLStreamWriter writer;

	/** Writes an element. */
	static String of(String name, JsonNode json) {
		StringWriter text = new StringWriter();
		try {
			XMLStreamWriter writer = FACTORY.createXMLStreamWriter(text);
			new EurekaXml(writer).element(name, json);
			writer.close();
		}
		catch (XMLStreamException ex) {
			throw new IllegalStateException("Text in memory can always be written", ex);
		}
		return text.toString();
	}

	private void children(JsonNode parent) throws XMLStreamException {
		for (var field : parent.properties()) {
			String name = field.getKey();
			if (name.equals("$")) {
				this.writer.writeCharacters(characters(field.getValue().asString()));
			}
			else if (field.getValue().isArray()) {
				for (JsonNode each : field.getValue()) {
					element(name, each);
				}
			}
			else if (!name.startsWith("@")) {
				element(name, field.getValue());
			}
		}
	}

	/** One key that cannot be a name must not keep clients from reading the rest. */
	private void element(String key, JsonNode value) throws XMLStreamException {
		String name = name(key);
		if (name.isEmpty() || name.length() > LONGEST_NAME) {
			return;
		}
		this.writer.writeStartElement(name);
		if (value.isObject()) {
			for (var field : value.properties()) {
				if (field.getKey().startsWith("@")) {
					this.writer.writeAttribute(field.getKey().substring(1), characters(field.getValue().asString()));
				}
			}
			children(value);
		}
		else {
			this.writer.writeCharacters(characters(value.asString()));
		}
		this.writer.writeEndElement();
	}

	/**
	 * The name of a field, or a key of the metadata, which may be any text. Eureka's
	 * clients read it as XStream's {@code XmlFriendlyNameCoder} writes it.
	 */
	static String name(String name) {
		if (name.equals("overriddenStatus")) {
			return "overriddenstatus";
		}
		if (name.equals("versions__delta") || name.equals("apps__hashcode")) {
			return name;
		}
		StringBuilder result = new StringBuilder();
		for (int i = 0; i < name.length(); i++) {
			char each = name.charAt(i);
			boolean isPlain = (each < 0x80 && Character.isLetter(each)) || (i > 0 && "0123456789-.".indexOf(each) >= 0);
			switch (each) {
				case '_' -> result.append("__");
				case '$' -> result.append("_-");
				default -> result.append(isPlain ? String.valueOf(each) : "_.%04x".formatted((int) each));
			}
		}
		return result.toString();
	}

	/** XML has no place for most control characters, not even escaped. */
	private static String characters(String text) {
		return NO_CHARACTER.matcher(text).replaceAll("\uFFFD");
	}

}
