package io.roster.registry.compat.eureka;

import java.io.ByteArrayInputStream;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

import lombok.AccessLevel;
import lombok.RequiredArgsConstructor;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Reads an instance that is written in Eureka's XML as the same instance in Eureka's
 * JSON: an attribute is {@code @name}, and the text beside attributes is {@code $}. Lists
 * are not read, because clients send none.
 */
@RequiredArgsConstructor(access = AccessLevel.PRIVATE)
final class EurekaXmlReader {

	/** An instance needs four levels. */
	private static final int DEEPEST = 10;

	private static final Pattern ESCAPE = Pattern.compile("__|_-|_\\.([0-9a-f]{4})");

	private final XMLStreamReader reader;

	/**
	 * Without document types there are no entities that name files or grow. The factory
	 * of the JDK is not safe for several threads.
	 */
	private static XMLInputFactory factory() {
		XMLInputFactory factory = XMLInputFactory.newDefaultFactory();
		factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
		factory.setProperty(XMLInputFactory.IS_SUPPORTING_EXTERNAL_ENTITIES, false);
		factory.setProperty(XMLInputFactory.IS_NAMESPACE_AWARE, false);
		factory.setProperty(XMLInputFactory.IS_COALESCING, true);
		return factory;
	}

	/**
	 * Reads a document.
	 * @param xml the document, in any encoding that it names
	 * @return an object with one field, the root
	 * @throws XMLStreamException if it is no XML, or has a document type
	 */
	static JsonNode read(byte[] xml) throws XMLStreamException {
		// A reader of bytes in memory has nothing to close.
		XMLStreamReader reader = factory().createXMLStreamReader(new ByteArrayInputStream(xml));
		// Rejects a document type.
		reader.nextTag();
		ObjectNode document = JsonNodeFactory.instance.objectNode();
		document.set(name(reader.getLocalName()), new EurekaXmlReader(reader).element(1));
		while (reader.hasNext()) {
			reader.next();
		}
		return document;
	}

	/** Reads from the start of an element to its end. */
	private JsonNode element(int depth) throws XMLStreamException {
		if (depth > DEEPEST) {
			throw new XMLStreamException("There are more than " + DEEPEST + " levels", this.reader.getLocation());
		}
		ObjectNode fields = JsonNodeFactory.instance.objectNode();
		for (int i = 0; i < this.reader.getAttributeCount(); i++) {
			fields.put("@" + this.reader.getAttributeLocalName(i), this.reader.getAttributeValue(i));
		}
		StringBuilder text = new StringBuilder();
		boolean parent = false;
		while (this.reader.next() != XMLStreamConstants.END_ELEMENT) {
			if (this.reader.isStartElement()) {
				parent = true;
				fields.set(name(this.reader.getLocalName()), element(depth + 1));
			}
			else if (this.reader.isCharacters()) {
				text.append(this.reader.getText());
			}
		}
		if (parent) {
			return fields;
		}
		return fields.isEmpty() ? JsonNodeFactory.instance.stringNode(text.toString())
				: fields.put("$", text.toString());
	}

	/**
	 * The name that {@link EurekaXml#name} has written. Other names stay as they are:
	 * programs without XStream do not write names in its way.
	 */
	static String name(String written) {
		return ESCAPE.matcher(written).replaceAll((escape) -> Matcher.quoteReplacement(switch (escape.group()) {
			case "__" -> "_";
			case "_-" -> "$";
			default -> Character.toString(Integer.parseInt(escape.group(1), 16));
		}));
	}

}
