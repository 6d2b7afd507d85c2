package io.roster.locks.client;

import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import com.eclipsesource.json.JsonArray;
import com.eclipsesource.json.JsonObject;
import com.eclipsesource.json.JsonValue;
import com.eclipsesource.json.ParseException;
import org.jspecify.annotations.Nullable;

import static com.eclipsesource.json.Json.NULL;
import static com.eclipsesource.json.Json.parse;

/**
 * A JSON value. A field that a value does not have is a missing value, so that a service
 * may say more or less than this client knows.
 *
 * <p>
 * The parser is a small one: loading the classes of Jackson would delay the first lock of
 * a process.
 *
 * @param value JSON's {@code null} where the value is missing
 */
record Json(JsonValue value) {

	static final Json MISSING = new Json(NULL);

	private static final Pattern HALF_PAIR = Pattern.compile("\\p{Cs}");

	/**
	 * Reads one JSON value.
	 * @param json the text; if it is empty, the value is missing
	 * @throws IllegalArgumentException if the text is not JSON
	 */
	static Json read(String json) {
		try {
			return json.isBlank() ? MISSING : new Json(parse(json));
		}
		catch (ParseException | StackOverflowError ex) {
			throw new IllegalArgumentException("this is not JSON: " + ex.getMessage(), ex);
		}
	}

	/** Writes JSON that every connection takes. */
	static String write(@Nullable Object value) {
		return escapeSurrogates(plain(value).toString());
	}

	/** Escapes each half of a surrogate pair that is alone: UTF-8 cannot encode it. */
	private static String escapeSurrogates(String json) {
		// This check is much cheaper than the search, above all in a new JVM.
		if (new String(json.getBytes(StandardCharsets.UTF_8), StandardCharsets.UTF_8).equals(json)) {
			return json;
		}
		return HALF_PAIR.matcher(json)
			.replaceAll((half) -> Matcher.quoteReplacement("\\u" + Integer.toHexString(half.group().charAt(0))));
	}

	/** The same value of the types that JSON has. */
	private static JsonValue plain(@Nullable Object value) {
		if (value instanceof Map<?, ?> fields) {
			JsonObject plain = new JsonObject();
			fields.forEach((name, field) -> plain.add(String.valueOf(name), plain(field)));
			return plain;
		}
		if (value instanceof Collection<?> elements) {
			JsonArray plain = new JsonArray();
			elements.forEach((element) -> plain.add(plain(element)));
			return plain;
		}
		return (value == null || value instanceof Number || value instanceof Boolean) ? parse(String.valueOf(value))
				: com.eclipsesource.json.Json.value(value.toString());
	}

	boolean isMissing() {
		return this.value.isNull();
	}

	boolean has(String field) {
		return this.value instanceof JsonObject fields && fields.get(field) != null;
	}

	Json field(String name) {
		JsonValue field = (this.value instanceof JsonObject fields) ? fields.get(name) : null;
		return (field != null) ? new Json(field) : MISSING;
	}

	List<Json> elements() {
		return (this.value instanceof JsonArray array) ? array.values().stream().map(Json::new).toList() : List.of();
	}

	/** The text of a string, a number or a boolean; otherwise nothing. */
	String text() {
		if (this.value.isString()) {
			return this.value.asString();
		}
		return (this.value.isNumber() || this.value.isBoolean()) ? toString() : "";
	}

	/** A whole number, exact up to 2^53; 0 where there is none. */
	long number() {
		return this.value.isNumber() ? (long) this.value.asDouble() : 0;
	}

	@Override
	public String toString() {
		return this.value.toString();
	}

}
