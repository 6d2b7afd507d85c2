package io.roster.locks.client.json;

import java.util.Collection;
import java.util.HexFormat;
import java.util.Map;

import io.roster.locks.client.json.JsonReader.Numeral;
import org.jspecify.annotations.Nullable;

/**
 * A writer of one JSON text, without whitespace.
 */
public final class JsonWriter {

	private final StringBuilder json = new StringBuilder(128);

	private JsonWriter() {
	}

	/**
	 * Writes maps, collections, numbers, booleans and {@code null} as their JSON types,
	 * and any other value as a string. Numbers must be finite, which is not checked.
	 * @param value the value
	 * @return the text
	 */
	public static String write(@Nullable Object value) {
		JsonWriter writer = new JsonWriter();
		writer.writeValue(value);
		return writer.json.toString();
	}

	private void writeValue(@Nullable Object value) {
		if (value instanceof Map<?, ?> fields) {
			writeObject(fields);
		}
		else if (value instanceof Collection<?> elements) {
			writeArray(elements);
		}
		else if (value == null || value instanceof Number || value instanceof Numeral || value instanceof Boolean) {
			this.json.append(value);
		}
		else {
			writeString(value.toString());
		}
	}

	private void writeObject(Map<?, ?> fields) {
		this.json.append('{');
		String separator = "";
		for (Map.Entry<?, ?> field : fields.entrySet()) {
			this.json.append(separator);
			writeString(String.valueOf(field.getKey()));
			this.json.append(':');
			writeValue(field.getValue());
			separator = ",";
		}
		this.json.append('}');
	}

	private void writeArray(Collection<?> elements) {
		this.json.append('[');
		String separator = "";
		for (Object element : elements) {
			this.json.append(separator);
			writeValue(element);
			separator = ",";
		}
		this.json.append(']');
	}

	private void writeString(String text) {
		this.json.append('"');
		int index = 0;
		while (index < text.length()) {
			int codePoint = text.codePointAt(index);
			switch (codePoint) {
				case '"', '\\' -> this.json.append('\\').appendCodePoint(codePoint);
				case '\n' -> this.json.append("\\n");
				case '\r' -> this.json.append("\\r");
				case '\t' -> this.json.append("\\t");
				default -> writeCodePoint(codePoint);
			}
			index += Character.charCount(codePoint);
		}
		this.json.append('"');
	}

	private void writeCodePoint(int codePoint) {
		// UTF-8 cannot encode half of a surrogate pair.
		if (codePoint < ' ' || Character.getType(codePoint) == Character.SURROGATE) {
			this.json.append("\\u").append(HexFormat.of().toHexDigits((char) codePoint));
		}
		else {
			this.json.appendCodePoint(codePoint);
		}
	}

}
