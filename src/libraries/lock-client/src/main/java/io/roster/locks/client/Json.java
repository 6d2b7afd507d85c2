package io.roster.locks.client;

import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import com.grack.nanojson.JsonParser;
import com.grack.nanojson.JsonParserException;
import com.grack.nanojson.JsonWriter;
import org.jspecify.annotations.Nullable;

/**
 * A JSON value. A field that a value does not have is a missing value, so that a service
 * may say more or less than this client knows.
 *
 * <p>
 * The parser is a small one: loading the classes of Jackson would delay the first lock of
 * a process.
 *
 * @param value a map, a list, a string, a number, a boolean, or {@code null} where the
 * value is missing or {@code null}
 */
record Json(@Nullable Object value) {

	static final Json MISSING = new Json(null);

	/**
	 * Reads one JSON value.
	 * @param json the text; if it is empty, the value is missing
	 * @throws IllegalArgumentException if the text is not JSON
	 */
	static Json read(String json) {
		try {
			return json.isBlank() ? MISSING : new Json(JsonParser.any().from(json));
		}
		catch (JsonParserException | StackOverflowError ex) {
			throw new IllegalArgumentException("this is not JSON: " + ex.getMessage(), ex);
		}
	}

	/** Writes JSON that every connection takes. */
	static String write(@Nullable Object value) {
		String json = JsonWriter.string(plain(value));
		if (StandardCharsets.UTF_8.newEncoder().canEncode(json)) {
			return json;
		}
		StringBuilder sent = new StringBuilder(json.length());
		json.codePoints().forEach((character) -> {
			if (character >= Character.MIN_SURROGATE && character <= Character.MAX_SURROGATE) {
				// Half of a pair cannot be sent as UTF-8.
				sent.append("\\u").append(Integer.toHexString(character));
			}
			else {
				sent.appendCodePoint(character);
			}
		});
		return sent.toString();
	}

	/** The same value of the types that JSON has. */
	private static @Nullable Object plain(@Nullable Object value) {
		if (value instanceof Map<?, ?> fields) {
			Map<String, @Nullable Object> plain = new LinkedHashMap<>();
			fields.forEach((name, field) -> plain.put(String.valueOf(name), plain(field)));
			return plain;
		}
		if (value instanceof Collection<?> elements) {
			return elements.stream().map(Json::plain).toList();
		}
		return (value == null || value instanceof Number || value instanceof Boolean) ? value : value.toString();
	}

	boolean has(String field) {
		return this.value instanceof Map<?, ?> fields && fields.containsKey(field);
	}

	Json field(String name) {
		return (this.value instanceof Map<?, ?> fields) ? new Json(fields.get(name)) : MISSING;
	}

	List<Json> elements() {
		return (this.value instanceof List<?> elements) ? elements.stream().map(Json::new).toList() : List.of();
	}

	/** The text of a string, a number or a boolean; otherwise nothing. */
	String text() {
		return (this.value == null || this.value instanceof Map || this.value instanceof List) ? ""
				: this.value.toString();
	}

	/** A number; 0 where there is none. */
	long number() {
		return (this.value instanceof Number number) ? number.longValue() : 0;
	}

	@Override
	public String toString() {
		return write(this.value);
	}

}
