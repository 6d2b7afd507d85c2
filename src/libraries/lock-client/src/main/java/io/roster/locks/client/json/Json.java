package io.roster.locks.client.json;

import java.util.List;
import java.util.Map;

import io.roster.locks.client.json.JsonReader.Numeral;
import org.jspecify.annotations.Nullable;

/**
 * A JSON value with lenient accessors. An absent field yields {@link #MISSING}, so the
 * service may send more or fewer fields than this client knows.
 * <p>
 * The client uses no JSON library. Jackson would delay the first lock of a process, and
 * an application on the module path would have to require it. The nanojson library, which
 * the {@code roster} command uses, allocates large buffers for each document.
 *
 * @param value a result of {@link JsonReader}, or {@code null} if the value is missing
 */
public record Json(@Nullable Object value) {

	public static final Json MISSING = new Json(null);

	/**
	 * Parses a JSON document.
	 * @param json the text to parse; a blank text yields {@link #MISSING}
	 * @throws IllegalArgumentException if the text is not JSON
	 */
	public static Json read(String json) {
		if (json.isBlank()) {
			return MISSING;
		}
		try {
			return new Json(JsonReader.read(json));
		}
		catch (StackOverflowError ex) {
			throw new IllegalArgumentException("this is not JSON: it is nested too deeply for this thread's stack", ex);
		}
	}

	/**
	 * Serializes a value as JSON that can be sent over both HTTP and WebSocket.
	 */
	public static String write(@Nullable Object value) {
		return JsonWriter.write(value);
	}

	public boolean isMissing() {
		return this.value == null;
	}

	/**
	 * Returns whether this value is an object that contains the given field, even if the
	 * field is {@code null}.
	 */
	public boolean has(String field) {
		return this.value instanceof Map<?, ?> fields && fields.containsKey(field);
	}

	/**
	 * Returns the given field, or {@link #MISSING} if the field is absent or
	 * {@code null}, or if this value is not an object.
	 */
	public Json field(String name) {
		if (!(this.value instanceof Map<?, ?> fields)) {
			return MISSING;
		}
		Object field = fields.get(name);
		return (field != null) ? new Json(field) : MISSING;
	}

	/**
	 * Returns the elements of this array, or an empty list if this value is not an array.
	 */
	public List<Json> elements() {
		if (this.value instanceof List<?> array) {
			return array.stream().map(Json::new).toList();
		}
		return List.of();
	}

	/**
	 * Returns a string, number or boolean as text, and an empty string for any other
	 * value.
	 */
	public String text() {
		if (this.value instanceof String || this.value instanceof Numeral || this.value instanceof Boolean) {
			return String.valueOf(this.value);
		}
		return "";
	}

	/**
	 * Returns this number as a {@code long}, which is exact up to 2^53, or 0 if this
	 * value is not a number.
	 */
	public long number() {
		if (this.value instanceof Numeral number) {
			return (long) Double.parseDouble(number.text());
		}
		return 0;
	}

	@Override
	public String toString() {
		return write(this.value);
	}

}
