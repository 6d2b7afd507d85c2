package io.roster.registry.config.usage;

import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import io.roster.discovery.report.QuotedValue;
import io.roster.registry.shared.secrets.SecretAccess;
import io.roster.registry.shared.secrets.SecretRule;
import org.jspecify.annotations.Nullable;

/**
 * The reason that an instance reports for the state of a property.
 *
 * @param property the name of the property
 * @param text the whole reason
 * @param quoted the stored values in the text, or {@code null} if the report does not
 * list them
 */
public record ReportedReason(String property, String text, @Nullable List<QuotedValue> quoted) {

	/** Matches a quotation mark, but not the apostrophe in a word. */
	private static final Pattern QUOTATION_MARK = Pattern.compile("(?<!\\w)'");

	static @Nullable ReportedReason of(String property, @Nullable String text, @Nullable List<QuotedValue> quoted) {
		return (text != null) ? new ReportedReason(property, text, quoted) : null;
	}

	/** Returns the text without the values that are masked for the caller. */
	public String textFor(SecretAccess access) {
		if (!access.masksByRole()) {
			return this.text;
		}
		if (this.quoted == null || !this.quoted.stream().allMatch((each) -> this.text.contains(quote(each.text())))) {
			return SecretRule.maskUrls(cutAtFirstQuotation(access));
		}
		// A longer value can contain the quotation of a shorter one.
		List<String> hidden = this.quoted.stream()
			.filter((each) -> isMasked(each, access))
			.map(QuotedValue::text)
			.sorted(Comparator.comparingInt(String::length).reversed())
			.toList();
		String shown = this.text;
		for (String value : hidden) {
			shown = shown.replace(quote(value), quote(SecretRule.MASK));
		}
		return SecretRule.maskUrls(shown);
	}

	/**
	 * Without the list, the whole text counts as a value of the property, in an unknown
	 * application. The text before the first quotation mark never has a value.
	 */
	private String cutAtFirstQuotation(SecretAccess access) {
		Matcher mark = QUOTATION_MARK.matcher(this.text);
		if (!mark.find() || !isMasked(new QuotedValue("", this.property, this.text), access.withoutGrant())) {
			return this.text;
		}
		return this.text.substring(0, mark.start()) + quote(SecretRule.MASK) + "…";
	}

	private static boolean isMasked(QuotedValue value, SecretAccess access) {
		String application = value.context().substring(value.context().lastIndexOf('/') + 1);
		return !access.maskTruncated(application, value.property(), value.text()).equals(value.text());
	}

	private static String quote(String value) {
		return "'" + value + "'";
	}

}
