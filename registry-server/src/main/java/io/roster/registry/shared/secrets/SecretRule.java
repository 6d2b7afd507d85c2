package io.roster.registry.shared.secrets;

import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import io.roster.http.problem.InvalidRequestException;
import org.jspecify.annotations.Nullable;

import org.springframework.util.StringUtils;

/**
 * The best-effort masks, which keep usual passwords off the screens and out of the logs
 * of callers who may read them. The time of each method is linear in the length of the
 * value.
 * <p>
 * These patterns are frozen: do not add any. No list recognizes every secret, so the
 * {@link ViewerRule} protects the values from other callers.
 */
public final class SecretRule {

	/** The text that replaces a secret of any length. */
	public static final String MASK = "******";

	/** Matches the mask, but no part of a longer row of asterisks. */
	private static final Pattern WHOLE_MASK = Pattern.compile("(?<!\\*)" + Pattern.quote(MASK) + "(?!\\*)");

	/** The end of a value of which only the beginning was kept. */
	private static final String ELLIPSIS = "…";

	/** The endings of a secret name, once it is reduced to lower-case letters. */
	private static final List<String> SECRET_ENDINGS = Stream
		.concat(Stream.of("token", "authorization"),
				Stream
					.of("password", "passwd", "pwd", "passphrase", "secret", "credential", "apikey", "secretkey",
							"accesskey", "privatekey", "signingkey", "encryptkey", "encryptionkey", "masterkey",
							"accountkey", "licensekey", "sessionkey", "sharedkey", "encodedkey", "jwtkey", "hmackey")
					.flatMap((word) -> Stream.of(word, word + "s", word + "value", word + "hash")))
		.toList();

	/**
	 * Matches the word "pass" at the end of a name, and the entry of a map of secrets.
	 */
	private static final Pattern SECRET_WORD = Pattern
		.compile("(?:^|[._-])(?:pass$|(?:passwords|api-?keys)[.\\[][^.]*+$)");

	private static final Set<String> SECRET_QUERY_PARAMETERS = Set.of("key", "sig", "signature", "auth");

	private static final Pattern ENCRYPTED = Pattern.compile("(?s)\\{cipher}.*|ENC\\(.*\\)");

	/** Matches an empty value, a boolean or a file location. */
	private static final Pattern HARMLESS = Pattern.compile("(?s)|true|false|(?:classpath|file):.*");

	/** The syntax of a placeholder, without its default value. */
	private static final Pattern PLACEHOLDER = Pattern.compile("\\$\\{[^:{}]++[:}]|}");

	/**
	 * Matches the beginning of a URL up to its password or port. Group 1 is the rest of
	 * this URL.
	 */
	private static final Pattern AFTER_USER = Pattern
		.compile("(?:://(?:\\$\\{[^{}]*+}|[^:/\\[\\s])*+:|:oracle:\\w++:[^:/@\\s]++/)((?:(?!\\w{1,20}://)\\S)*+)");

	/** Matches a port, which is followed by a path, a parameter or another host. */
	private static final Pattern PORT = Pattern
		.compile("(?:\\d{1,5}|\\$\\{[^{}]*+})(?:[/?\"']|;\\w++=|,[\\w.-]++:\\d)");

	private static final Pattern PARAMETER = Pattern.compile("[?;&][\\w.-]++=");

	/**
	 * Matches a URL whose user is the secret: a token, or the password of Redis.
	 */
	private static final Pattern SECRET_USER = Pattern
		.compile("(?:rediss?://(?=[^:/@\\s]++@)|://(?=[^:/@\\s]{20,}+@|[^:/@\\s]++(?<=…)$))([^:/@\\s…]++)");

	/** Matches a name and the sign that assigns a value to it. */
	private static final Pattern ASSIGNMENT = Pattern.compile("(?<![\\w.-])([\\w.-]++)([\"']?+ *+[=:] *+)");

	/** Matches a PEM block, which may have been truncated. Group 1 is its content. */
	private static final Pattern PEM = Pattern.compile("(?s)-----BEGIN [A-Z0-9 ]{1,40}+-----((?:(?!-----END ).)++)");

	/** A text that the rule masks wherever it masks anything. */
	private static final String PROBE = "qqqqqqqqqqzzzzzzzzzzxxxxxxxxxx";

	private SecretRule() {
	}

	/**
	 * Returns the value without its secrets. A secret key masks the whole value. In any
	 * other value, only the passwords and PEM blocks are masked.
	 */
	public static String mask(String key, String value) {
		if (ENCRYPTED.matcher(value).matches()) {
			return value;
		}
		if (isSecretName(key) && isPlain(value)) {
			return MASK;
		}
		return maskAssignments(maskUrls(maskGroup(PEM, value, (_) -> MASK)));
	}

	/**
	 * Masks a value that may have been truncated. Omits the text after the first mask in
	 * that case, because its length would reveal the length of the secret.
	 */
	public static String maskTruncated(String key, String value) {
		String masked = mask(key, value);
		if (!value.endsWith(ELLIPSIS) || masked.equals(value) || masked.equals(MASK)) {
			return masked;
		}
		return masked.substring(0, masked.indexOf(MASK)) + MASK + ELLIPSIS;
	}

	/** Masks the passwords before the {@code @} of the URLs in a text. */
	public static String maskUrls(String text) {
		if (!text.contains("://") && !text.contains(":oracle:")) {
			return text;
		}
		String withoutPasswords = maskGroup(AFTER_USER, text, SecretRule::maskPassword);
		return maskGroup(SECRET_USER, withoutPasswords, (user) -> isPlain(user) ? MASK : user);
	}

	/** Returns whether the value has the mask in a place where the masking puts it. */
	public static boolean carriesMask(String value, UnaryOperator<String> masking) {
		if (!value.contains(MASK)) {
			return false;
		}
		String probed = WHOLE_MASK.matcher(value).replaceAll(PROBE);
		return StringUtils.countOccurrencesOf(masking.apply(probed), PROBE) < StringUtils.countOccurrencesOf(probed,
				PROBE);
	}

	/** Returns whether a write of the value is the masked form of the stored value. */
	public static boolean standsFor(String key, String value, @Nullable String stored) {
		return stored != null && value.contains(MASK) && value.equals(mask(key, stored));
	}

	/** Returns the refusal of a mask that does not stand for the stored value. */
	public static InvalidRequestException maskRefused(String field, String subject) {
		return new InvalidRequestException(field,
				("The value of %s contains the mask %s, and is not the masked form "
						+ "of the stored value. Write the real password in place of the mask. "
						+ "If you mean the asterisks themselves, write more or fewer than six.")
					.formatted(subject, MASK));
	}

	private static boolean isSecretName(String name) {
		String lowerCase = name.toLowerCase(Locale.ROOT);
		if (lowerCase.startsWith("logging.level.")) {
			return false;
		}
		String letters = lettersOf(lowerCase);
		for (String ending : SECRET_ENDINGS) {
			if (letters.endsWith(ending)) {
				return true;
			}
		}
		return (letters.contains("pass") || letters.contains("apikeys")) && SECRET_WORD.matcher(lowerCase).find();
	}

	private static String lettersOf(String lowerCase) {
		StringBuilder letters = new StringBuilder(lowerCase.length());
		for (int i = 0; i < lowerCase.length(); i++) {
			char each = lowerCase.charAt(i);
			if (each >= 'a' && each <= 'z') {
				letters.append(each);
			}
		}
		return letters.toString();
	}

	private static boolean isPlain(String value) {
		String literal = value.startsWith("${") ? PLACEHOLDER.matcher(value).replaceAll("") : value;
		return !HARMLESS.matcher(literal).matches() && !ENCRYPTED.matcher(literal).matches();
	}

	private static String maskGroup(Pattern pattern, String text, UnaryOperator<String> masking) {
		return pattern.matcher(text)
			.replaceAll((match) -> Matcher
				.quoteReplacement(text.substring(match.start(), match.start(1)) + masking.apply(match.group(1))));
	}

	/** A password may contain an {@code @} or a slash that nobody has escaped. */
	private static String maskPassword(String rest) {
		if (PORT.matcher(rest).lookingAt()) {
			return rest;
		}
		int first = rest.indexOf('@');
		if (first < 0) {
			return rest.endsWith(ELLIPSIS) ? MASK + ELLIPSIS : rest;
		}
		Matcher parameter = PARAMETER.matcher(rest);
		int end = rest.lastIndexOf('@', parameter.find(first) ? parameter.start() : rest.length());
		boolean mayBeCutInPassword = rest.endsWith(ELLIPSIS);
		if (!isPlain(rest.substring(0, end))) {
			return rest;
		}
		return MASK + (mayBeCutInPassword ? ELLIPSIS : rest.substring(end));
	}

	/**
	 * Masks what is assigned to a secret name within a text: in the parameters of a URL,
	 * in a placeholder's default, and in embedded JSON, YAML or properties.
	 */
	private static String maskAssignments(String text) {
		if (text.indexOf('=') < 0 && text.indexOf(':') < 0) {
			return text;
		}
		StringBuilder masked = new StringBuilder();
		Matcher assignment = ASSIGNMENT.matcher(text);
		int copied = 0;
		int position = 0;
		while (assignment.find(position)) {
			position = assignment.end();
			if (position == text.length() || !assignsSecret(text, assignment)) {
				continue;
			}
			boolean isDefault = text.startsWith("${", assignment.start() - 2);
			boolean isQuoted = !isDefault && "\"'".indexOf(text.charAt(position)) >= 0;
			int start = isQuoted ? position + 1 : position;
			if (isDefault) {
				position = endOfBraces(text, start);
			}
			else if (isQuoted) {
				position = endOfQuote(text, start);
			}
			else {
				position = endOfUnquoted(text, start, charBefore(text, assignment.start()));
			}
			if (isPlain(text.substring(start, position))) {
				masked.append(text, copied, start).append(MASK);
				copied = position;
			}
		}
		return (copied == 0) ? text : masked.append(text, copied, text.length()).toString();
	}

	private static boolean assignsSecret(String text, Matcher assignment) {
		String name = assignment.group(1);
		String sign = assignment.group(2);
		char before = charBefore(text, assignment.start());
		if (sign.contains("=")) {
			boolean isQuery = before == '?' || before == '&';
			return isSecretName(name) || (isQuery && SECRET_QUERY_PARAMETERS.contains(name.toLowerCase(Locale.ROOT)));
		}
		// A colon also occurs in sentences, and between a host and its port.
		boolean isJson = sign.startsWith("\"") || sign.startsWith("'");
		boolean isYaml = sign.endsWith(" ") && beginsLine(text, assignment.start());
		return (before == '{' || isJson || isYaml) && isSecretName(name);
	}

	private static char charBefore(String text, int index) {
		return (index > 0) ? text.charAt(index - 1) : '\n';
	}

	private static boolean beginsLine(String text, int index) {
		int start = index;
		while (" \t-".indexOf(charBefore(text, start)) >= 0) {
			start--;
		}
		return charBefore(text, start) == '\n';
	}

	private static int endOfBraces(String text, int start) {
		int depth = 0;
		for (int i = start; i < text.length(); i++) {
			if (text.charAt(i) == '{') {
				depth++;
			}
			else if (text.charAt(i) == '}' && --depth < 0) {
				return i;
			}
		}
		return text.length();
	}

	private static int endOfQuote(String text, int start) {
		char quote = text.charAt(start - 1);
		int end = start;
		while (end < text.length() && text.charAt(end) != quote) {
			end += (text.charAt(end) == '\\') ? 2 : 1;
		}
		return Math.min(end, text.length());
	}

	/**
	 * A parameter ends at the separator that precedes its name. SQL Server puts a
	 * password that contains the separator in braces. A block of YAML has many lines.
	 */
	private static int endOfUnquoted(String text, int start, char beforeName) {
		char first = text.charAt(start);
		if (first == '|' || first == '>') {
			return text.length();
		}
		char separator = switch (beforeName) {
			case '?', '&' -> '&';
			case ';' -> ';';
			default -> '\n';
		};
		int end = (first == '{') ? endOfBraces(text, start + 1) : start;
		while (end < text.length() && text.charAt(end) != separator && text.charAt(end) != '\n') {
			end++;
		}
		return end;
	}

}
