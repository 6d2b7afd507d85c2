package io.roster.http.limit;

import org.jspecify.annotations.Nullable;

/**
 * A limit that fills up and then refuses work.
 *
 * @param name the stable name, for metrics and for the console's translations
 * @param resource what the limit counts, as an English plural. A {@code %s} stands for
 * the subject
 * @param setting the setting that raises the limit, or {@code null} if there is none
 */
public record Limit(String name, String resource, @Nullable String setting) {

	/**
	 * Returns a usage of this limit.
	 * @param subject the lock or the server that has the limit, or {@code null} if the
	 * whole installation has it
	 * @param principal the principal whose share is meant, or {@code null} for the total
	 * @param used the amount in use
	 * @param max the amount at which work is refused
	 * @return the usage
	 */
	public LimitUsage usage(@Nullable String subject, @Nullable String principal, long used, long max) {
		return new LimitUsage(this.name, subject, principal, used, max, this.setting,
				describe(subject, principal, used, max));
	}

	private String describe(@Nullable String subject, @Nullable String principal, long used, long max) {
		String amount = "%s of %s %s".formatted(used, max, this.resource.formatted(subject));
		String usage = (principal != null) ? "The principal '" + principal + "' uses " + amount
				: amount + " are in use";
		String advice = (this.setting != null) ? " The limit depends on " + this.setting + "." : "";
		return "%s (%s%%).%s".formatted(usage, LimitUsage.percent(used, max), advice);
	}

}
