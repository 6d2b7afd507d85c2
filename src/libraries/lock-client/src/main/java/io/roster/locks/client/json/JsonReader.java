package io.roster.locks.client.json;

import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;

/**
 * A strict parser of one JSON text, as RFC 8259 defines it.
 */
public final class JsonReader {

	private static final int MAX_DEPTH = 1000;

	private final String text;

	private int position;

	private JsonReader(String text) {
		this.text = text;
	}

	/**
	 * Parses a text.
	 * @param text the text
	 * @return a map, a list, a string, a {@link Numeral}, a boolean or {@code null}
	 * @throws IllegalArgumentException if the text is not JSON, or is nested too deeply
	 */
	public static @Nullable Object read(String text) {
		JsonReader reader = new JsonReader(text);
		Object value = reader.readValue(0);
		if (reader.position < text.length()) {
			throw reader.syntaxError("the end");
		}
		return value;
	}

	private @Nullable Object readValue(int depth) {
		skipWhitespace();
		Object value = switch (peek()) {
			case '{' -> readObject(nextDepth(depth));
			case '[' -> readArray(nextDepth(depth));
			case '"' -> readString();
			case 't' -> readLiteral("true", true);
			case 'f' -> readLiteral("false", false);
			case 'n' -> readLiteral("null", null);
			default -> readNumber();
		};
		skipWhitespace();
		return value;
	}

	private int nextDepth(int depth) {
		if (depth == MAX_DEPTH) {
			throw syntaxError("at most " + MAX_DEPTH + " levels of nesting");
		}
		return depth + 1;
	}

	private Map<String, @Nullable Object> readObject(int depth) {
		Map<String, @Nullable Object> fields = new LinkedHashMap<>();
		require('{');
		skipWhitespace();
		if (peek() != '}') {
			do {
				skipWhitespace();
				String name = readString();
				skipWhitespace();
				require(':');
				fields.put(name, readValue(depth));
			}
			while (accept(','));
		}
		require('}');
		return fields;
	}

	private List<@Nullable Object> readArray(int depth) {
		List<@Nullable Object> elements = new ArrayList<>();
		require('[');
		skipWhitespace();
		if (peek() != ']') {
			do {
				elements.add(readValue(depth));
			}
			while (accept(','));
		}
		require(']');
		return elements;
	}

	private String readString() {
		require('"');
		String start = readUnescapedCharacters();
		if (accept('"')) {
			return start;
		}
		StringBuilder string = new StringBuilder(start);
		while (accept('\\')) {
			string.append(readEscapedCharacter()).append(readUnescapedCharacters());
		}
		require('"');
		return string.toString();
	}

	private String readUnescapedCharacters() {
		int start = this.position;
		for (int next = peek(); next >= ' ' && next != '"' && next != '\\'; next = peek()) {
			this.position++;
		}
		return this.text.substring(start, this.position);
	}

	private char readEscapedCharacter() {
		if (accept('u')) {
			return readHexCharacter();
		}
		char character = switch (peek()) {
			case '"', '\\', '/' -> (char) peek();
			case 'b' -> '\b';
			case 'f' -> '\f';
			case 'n' -> '\n';
			case 'r' -> '\r';
			case 't' -> '\t';
			default -> throw syntaxError("an escape sequence");
		};
		this.position++;
		return character;
	}

	private char readHexCharacter() {
		int start = this.position;
		while (this.position < start + 4) {
			if (!HexFormat.isHexDigit(peek())) {
				throw syntaxError("a hexadecimal digit");
			}
			this.position++;
		}
		return (char) HexFormat.fromHexDigits(this.text, start, this.position);
	}

	private Numeral readNumber() {
		int start = this.position;
		accept('-');
		if (!accept('0')) {
			requireDigits("a value");
		}
		if (accept('.')) {
			requireDigits("a fraction");
		}
		if (accept('e') || accept('E')) {
			if (!accept('+')) {
				accept('-');
			}
			requireDigits("an exponent");
		}
		return new Numeral(this.text.substring(start, this.position));
	}

	private void requireDigits(String description) {
		int start = this.position;
		while (peek() >= '0' && peek() <= '9') {
			this.position++;
		}
		if (this.position == start) {
			throw syntaxError(description);
		}
	}

	private @Nullable Boolean readLiteral(String word, @Nullable Boolean value) {
		if (!this.text.startsWith(word, this.position)) {
			throw syntaxError(word);
		}
		this.position += word.length();
		return value;
	}

	private void skipWhitespace() {
		for (int next = peek(); next == ' ' || next == '\t' || next == '\n' || next == '\r'; next = peek()) {
			this.position++;
		}
	}

	private void require(char character) {
		if (!accept(character)) {
			throw syntaxError("'" + character + "'");
		}
	}

	private boolean accept(char character) {
		if (peek() != character) {
			return false;
		}
		this.position++;
		return true;
	}

	private int peek() {
		return (this.position < this.text.length()) ? this.text.charAt(this.position) : -1;
	}

	private IllegalArgumentException syntaxError(String description) {
		return new IllegalArgumentException(
				"this is not JSON: expected " + description + " at position " + (this.position + 1));
	}

	/**
	 * A number as it was written, so that no digit of a fencing token is lost.
	 *
	 * @param text the characters of the number
	 */
	public record Numeral(String text) {

		@Override
		public String toString() {
			return this.text;
		}

	}

}
