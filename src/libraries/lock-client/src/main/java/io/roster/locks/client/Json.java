package io.roster.locks.client;

import java.util.List;
import java.util.Map;

import io.roster.locks.client.json.JsonReader;
import io.roster.locks.client.json.JsonReader.Numeral;
import io.roster.locks.client.json.JsonWriter;
import org.jspecify.annotations.Nullable;

/**
 * A JSON value. A field that a value does not have is a missing value, so that a service
 * may say more or less than this client knows.
 *
 * <p>
 * The client uses no JSON library. Jackson would delay the first lock of a process, and
 * an application on the module path would have to require it. The command's nanojson
 * allocates large buffers for each text.
 *
 * @param value a result of {@link JsonReader}; {@code null} if the value is missing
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
			return json.isBlank() ? MISSING : new Json(JsonReader.read(json));
		}
		catch (StackOverflowError ex) {
			throw new IllegalArgumentException("this is not JSON: it is nested too deeply for this thread's stack", ex);
		}
	}

	/** Writes JSON that every connection takes. */
	static String write(@Nullable Object value) {
		return JsonWriter.write(value);
	}

	boolean isMissing() {
		return this.value == null;
	}

	boolean has(String field) {
		return this.value instanceof Map<?, ?> fields && fields.containsKey(field);
	}

	Json field(String name) {
		Object field = (this.value instanceof Map<?, ?> fields) ? fields.get(name) : null;
		return (field != null) ? new Json(field) : MISSING;
	}

	List<Json> elements() {
		return (this.value instanceof List<?> array) ? array.stream().map(Json::new).toList() : List.of();
	}

	/** The text of a string, a number or a boolean; otherwise nothing. */
	String text() {
		if (this.value instanceof String || this.value instanceof Numeral || this.value instanceof Boolean) {
			return String.valueOf(this.value);
		}
		return "";
	}

	/** A whole number, exact up to 2^53; 0 where there is none. */
	long number() {
		return (this.value instanceof Numeral number) ? (long) Double.parseDouble(number.text()) : 0;
	}

	@Override
	public String toString() {
		return write(this.value);
	}

}
