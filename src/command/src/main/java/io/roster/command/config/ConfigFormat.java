package io.roster.command.config;

import java.util.Locale;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/**
 * The formats of configuration files. The command writes them, and the server reads them.
 */
public enum ConfigFormat {

	/**
	 * YAML with quoted values, so that {@code 2.50} and {@code 010} are preserved.
	 */
	YAML,

	/**
	 * A properties file, written in ASCII because Spring Boot reads it as ISO 8859-1.
	 */
	PROPERTIES;

	/**
	 * Matches keys that need no quotes in YAML. A dot is required, because YAML reads
	 * some single words, such as {@code no}, as another type.
	 */
	private static final Pattern PLAIN_KEY = Pattern.compile("[A-Za-z][\\w-]*\\.[\\w.\\[\\]-]+");

	/**
	 * Formats a property as one line, with the necessary quoting and escaping.
	 */
	public String formatProperty(String key, String value) {
		if (this == YAML) {
			String yamlKey = PLAIN_KEY.matcher(key).matches() ? key : quoted(key);
			return yamlKey + ": " + quoted(value);
		}
		return escaped(key, " =:#!", true) + "=" + escaped(value, "", true).replaceFirst("^ ", "\\\\ ");
	}

	/**
	 * Returns the line that separates two documents.
	 */
	public String separator() {
		return (this == YAML) ? "---" : "#---";
	}

	/**
	 * Returns the format for a file name or extension, or {@code null} if it is not
	 * recognized.
	 */
	public static @Nullable ConfigFormat of(String name) {
		return switch (name.substring(name.lastIndexOf('.') + 1).toLowerCase(Locale.ROOT)) {
			case "yaml", "yml" -> YAML;
			case "properties" -> PROPERTIES;
			default -> null;
		};
	}

	private static String quoted(String text) {
		return '"' + escaped(text, "\"", false) + '"';
	}

	private static String escaped(String text, String special, boolean isAscii) {
		StringBuilder escaped = new StringBuilder();
		for (int i = 0; i < text.length(); i++) {
			char character = text.charAt(i);
			if (character == '\\' || special.indexOf(character) >= 0) {
				escaped.append('\\').append(character);
			}
			else if (character == '\n') {
				escaped.append("\\n");
			}
			else if ((character >= ' ' && character <= '~') || (!isAscii && isVisible(character))) {
				escaped.append(character);
			}
			else {
				escaped.append(String.format("\\u%04x", (int) character));
			}
		}
		return escaped.toString();
	}

	private static boolean isVisible(char character) {
		return switch (Character.getType(character)) {
			case Character.CONTROL, Character.FORMAT, Character.SURROGATE, Character.UNASSIGNED,
					Character.LINE_SEPARATOR, Character.PARAGRAPH_SEPARATOR ->
				false;
			default -> true;
		};
	}

	/**
	 * Converter for the value of {@code --format}.
	 */
	public static final class Converter implements ITypeConverter<ConfigFormat> {

		@Override
		public ConfigFormat convert(String text) {
			ConfigFormat format = of(text);
			if (format == null) {
				throw new TypeConversionException("'" + text + "' is neither yaml nor properties");
			}
			return format;
		}

	}

}
