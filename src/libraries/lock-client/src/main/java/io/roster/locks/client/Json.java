package io.roster.locks.client;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import com.grack.nanojson.JsonParser;
import com.grack.nanojson.JsonParserException;
import com.grack.nanojson.JsonWriter;
import org.jspecify.annotations.Nullable;

/**
 * A JSON value with lenient accessors. An absent field yields {@link #MISSING}, so the
 * service may send more or fewer fields than this client knows.
 * <p>
 * The build relocates nanojson into the client's jar, so an application on the module
 * path need not require it. Jackson would delay the first lock of a process.
 *
 * @param value a result of {@link JsonParser}, or {@code null} if the value is missing
 */
record Json(@Nullable Object value) {

	static final Json MISSING = new Json(null);

	/**
	 * Parses a JSON document.
	 * @param json the text to parse; a blank text yields {@link #MISSING}
	 * @throws IllegalArgumentException if the text is not JSON
	 */
	static Json read(String json) {
		if (json.isBlank()) {
			return MISSING;
		}
		try {
			return new Json(JsonParser.any().from(json));
		}
		catch (JsonParserException ex) {
			throw new IllegalArgumentException("this is not JSON: " + ex.getMessage(), ex);
		}
		catch (StackOverflowError ex) {
			throw new IllegalArgumentException("this is not JSON: it is nested too deeply for this thread's stack", ex);
		}
	}

	/**
	 * Serializes a value as JSON that can be sent over both HTTP and WebSocket. A value
	 * that has no JSON type is written as a string.
	 */
	static String write(@Nullable Object value) {
		return escapeUnpairedSurrogates(JsonWriter.string(toJsonType(value)));
	}

	private static @Nullable Object toJsonType(@Nullable Object value) {
		if (value instanceof Map<?, ?> fields) {
			Map<String, @Nullable Object> object = new LinkedHashMap<>();
			for (Map.Entry<?, ?> field : fields.entrySet()) {
				object.put(String.valueOf(field.getKey()), toJsonType(field.getValue()));
			}
			return object;
		}
		if (value instanceof Collection<?> elements) {
			List<@Nullable Object> array = new ArrayList<>();
			for (Object element : elements) {
				array.add(toJsonType(element));
			}
			return array;
		}
		if (value == null || value instanceof Number || value instanceof Boolean) {
			return value;
		}
		return value.toString();
	}

	// UTF-8 cannot encode half of a surrogate pair, so the shared WebSocket would fail.
	private static String escapeUnpairedSurrogates(String json) {
		StringBuilder escaped = new StringBuilder(json.length());
		int index = 0;
		while (index < json.length()) {
			int codePoint = json.codePointAt(index);
			if (codePoint >= Character.MIN_SURROGATE && codePoint <= Character.MAX_SURROGATE) {
				escaped.append("\\u").append(Integer.toHexString(codePoint));
			}
			else {
				escaped.appendCodePoint(codePoint);
			}
			index += Character.charCount(codePoint);
		}
		return escaped.toString();
	}

	boolean isMissing() {
		return this.value == null;
	}

	/**
	 * Returns whether this value is an object that contains the given field, even if the
	 * field is {@code null}.
	 */
	boolean has(String field) {
		return this.value instanceof Map<?, ?> fields && fields.containsKey(field);
	}

	/**
	 * Returns the given field, or {@link #MISSING} if the field is absent or
	 * {@code null}, or if this value is not an object.
	 */
	Json field(String name) {
		if (!(this.value instanceof Map<?, ?> fields)) {
			return MISSING;
		}
		Object field = fields.get(name);
		return (field != null) ? new Json(field) : MISSING;
	}

	/**
	 * Returns the elements of this array, or an empty list if this value is not an array.
	 */
	List<Json> elements() {
		List<Json> elements = new ArrayList<>();
		if (this.value instanceof List<?> array) {
			for (Object element : array) {
				elements.add(new Json(element));
			}
		}
		return elements;
	}

	/**
	 * Returns a string, number or boolean as text, and an empty string for any other
	 * value.
	 */
	String text() {
		if (this.value instanceof String || this.value instanceof Number || this.value instanceof Boolean) {
			return String.valueOf(this.value);
		}
		return "";
	}

	/**
	 * Returns this number as a {@code long}, or 0 if this value is not a number.
	 */
	long number() {
		if (this.value instanceof Number number) {
			return number.longValue();
		}
		return 0;
	}

	/**
	 * Returns this value serialized as JSON.
	 */
	@Override
	public String toString() {
		return write(this.value);
	}

}
