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

	/** Reads a value, and the whitespace around it. */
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

	/**
	 * Returns the next nesting depth, or throws an exception if that would exceed the
	 * maximum.
	 */
	private int nextDepth(int depth) {
		if (depth == MAX_DEPTH) {
			throw syntaxError("at most " + MAX_DEPTH + " levels of nesting");
		}
		return depth + 1;
	}

	/**
	 * Reads an object into a map that keeps the order of the fields. If a name is
	 * repeated, its last value wins.
	 */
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

	/**
	 * Reads up to the next quote, backslash or control character, or to the end of the
	 * text.
	 */
	private String readUnescapedCharacters() {
		int start = this.position;
		for (int next = peek(); next >= ' ' && next != '"' && next != '\\'; next = peek()) {
			this.position++;
		}
		return this.text.substring(start, this.position);
	}

	/**
	 * Reads the escape sequence that follows a backslash, and returns the character that
	 * it represents.
	 */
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

	/**
	 * Reads the four hexadecimal digits of a Unicode escape sequence.
	 */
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

	/**
	 * Consumes one or more digits.
	 * @param description the expected input, for the error message if there is no digit
	 */
	private void requireDigits(String description) {
		int start = this.position;
		while (peek() >= '0' && peek() <= '9') {
			this.position++;
		}
		if (this.position == start) {
			throw syntaxError(description);
		}
	}

	/**
	 * Consumes the given keyword and returns the given value, or throws an exception if
	 * the keyword does not follow.
	 */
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

	/**
	 * Consumes the given character, or throws an exception if it does not follow.
	 */
	private void require(char character) {
		if (!accept(character)) {
			throw syntaxError("'" + character + "'");
		}
	}

	/** Consumes the next character if it is the given one. */
	private boolean accept(char character) {
		if (peek() != character) {
			return false;
		}
		this.position++;
		return true;
	}

	/** Returns the next character without consuming it, or -1 at the end. */
	private int peek() {
		return (this.position < this.text.length()) ? this.text.charAt(this.position) : -1;
	}

	/**
	 * Creates a syntax error that states what was expected at the current position.
	 */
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
