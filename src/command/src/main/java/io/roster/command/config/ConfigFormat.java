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

	/** Values are in quotes, so that {@code 2.50} and {@code 010} stay as they are. */
	YAML,

	/** In ASCII, because Spring Boot reads such a file as ISO 8859-1. */
	PROPERTIES;

	/** Without a dot, a key may be a word that YAML reads as another type, such as no. */
	private static final Pattern PLAIN_KEY = Pattern.compile("[A-Za-z][\\w-]*\\.[\\w.\\[\\]-]+");

	public String line(String key, String value) {
		if (this == YAML) {
			return (PLAIN_KEY.matcher(key).matches() ? key : quoted(key)) + ": " + quoted(value);
		}
		return escaped(key, " =:#!", true) + "=" + escaped(value, "", true).replaceFirst("^ ", "\\\\ ");
	}

	/** The line between two documents. */
	public String separator() {
		return (this == YAML) ? "---" : "#---";
	}

	/** The format of a file name or an extension, or {@code null}. */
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
			char each = text.charAt(i);
			if (each == '\\' || special.indexOf(each) >= 0) {
				escaped.append('\\').append(each);
			}
			else if (each == '\n') {
				escaped.append("\\n");
			}
			else if ((each >= ' ' && each <= '~') || (!isAscii && isVisible(each))) {
				escaped.append(each);
			}
			else {
				escaped.append(String.format("\\u%04x", (int) each));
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

	/** Reads the option {@code --format}. */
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
