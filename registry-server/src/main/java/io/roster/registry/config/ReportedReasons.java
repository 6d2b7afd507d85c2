package io.roster.registry.config;

import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import io.roster.registry.shared.secrets.SecretRule;

import org.springframework.util.function.SingletonSupplier;

/**
 * Masks the reasons that instances report. A reason can quote any value of the refused
 * step, also one that is no longer stored. So a quotation stays only if it is a stored
 * value without a secret.
 */
final class ReportedReasons {

	/** Matches a quotation mark, but not the apostrophe in a word. */
	private static final Pattern OPENING = Pattern.compile("(?<!\\w)'");

	private static final Pattern QUOTATION = Pattern.compile("(?<!\\w)'([^']*+)'(?!\\S)");

	private final Supplier<Set<String>> quotable;

	/** Takes the values of one application by their keys. */
	ReportedReasons(Map<String, String> values) {
		this.quotable = SingletonSupplier.of(() -> findQuotable(values));
	}

	private static Set<String> findQuotable(Map<String, String> values) {
		Set<String> quotable = new HashSet<>(values.values());
		quotable.add("");
		values.forEach((key, value) -> {
			if (!SecretRule.mask(key, value).equals(value)) {
				quotable.remove(value);
			}
		});
		return quotable;
	}

	String mask(String reason) {
		Matcher opening = OPENING.matcher(reason);
		if (!opening.find() || quotesNoSecret(reason)) {
			return SecretRule.maskUrls(reason);
		}
		// A secret can contain quotation marks, and a long reason is truncated.
		int closing = reason.lastIndexOf("' ");
		boolean isClosed = closing > opening.start() && !reason.endsWith("…") && !reason.endsWith("'");
		String end = isClosed ? reason.substring(closing) : "'";
		return SecretRule.maskUrls(reason.substring(0, opening.end()) + SecretRule.MASK + end);
	}

	private boolean quotesNoSecret(String reason) {
		String rest = QUOTATION.matcher(reason)
			.replaceAll((match) -> this.quotable.get().contains(match.group(1)) ? "" : "'");
		return !rest.replace("application's", "").contains("'") && !reason.endsWith("…");
	}

}
