package io.roster.registry.shared.secrets;

import java.util.regex.Pattern;

/**
 * The closed rule for callers who may not configure an application: they see only the
 * values that cannot be secrets.
 */
final class ViewerRule {

	private static final Pattern VISIBLE = Pattern.compile("""
			  true|false|on|off|yes|no                                 # a boolean
			| trace|debug|info|warn|error|fatal                        # a log level
			| [+-]?\\d{1,19}(\\.\\d{1,19})?(ns|us|ms|[smhd]|[kmgt]?b)? # a number, a duration or a size
			| -?P(?=T?\\d)(\\d{1,9}D)?(T(\\d{1,9}H)?(\\d{1,9}M)?(\\d{1,9}(\\.\\d{1,9})?S)?)? # an ISO duration
			| \\$\\{[\\w.\\[\\]-]++}                                   # a placeholder without a default
			""", Pattern.COMMENTS | Pattern.CASE_INSENSITIVE);

	private ViewerRule() {
	}

	/**
	 * Returns the value or the mask. A number with a secret key, such as a PIN, is
	 * masked.
	 */
	static String mask(String key, String value) {
		return (value.isEmpty() || VISIBLE.matcher(value).matches()) ? SecretRule.mask(key, value) : SecretRule.MASK;
	}

}
