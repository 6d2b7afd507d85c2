package io.roster.http.limit;

import java.util.Objects;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.swagger.v3.oas.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/**
 * The usage of a limit, or of a principal's share of it.
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
@Schema(description = "The usage of a limit, or of a principal's share of it.")
public record LimitUsage(
		@Schema(description = "The name of the limit, as in the metric roster.limits.usage") String limit,
		@Schema(description = "The lock, znode, address or server that has the limit") @Nullable String subject,
		@Schema(description = "The principal, if its share is meant") @Nullable String principal,
		@Schema(description = "The amount in use") long used,
		@Schema(description = "The amount at which work is refused") long max,
		@Schema(description = "The setting on which the limit depends") @Nullable String setting,
		@Schema(description = "The same facts as an English text") String text) {

	private static final int NEAR_PERCENT = 80;

	/**
	 * Returns the percentage of a limit that is in use, rounded down.
	 * @param used the amount in use
	 * @param max the limit
	 * @return the percentage, which can exceed 100
	 */
	public static long percent(long used, long max) {
		return used * 100 / Math.max(1, max);
	}

	/**
	 * Returns whether an amount deserves a warning.
	 * @param used the amount in use
	 * @param max the limit
	 * @return whether at least 80% of the limit are in use
	 */
	public static boolean reachesWarning(long used, long max) {
		return percent(used, max) >= NEAR_PERCENT;
	}

	/**
	 * Returns whether this usage deserves a warning.
	 * @return whether at least 80% of the limit are in use
	 */
	public boolean reachesWarning() {
		return reachesWarning(this.used, this.max);
	}

	/**
	 * Returns the fraction of the limit that is in use.
	 * @return the fraction, which is 1 at the limit
	 */
	public double fraction() {
		return (double) this.used / Math.max(1, this.max);
	}

	/**
	 * Returns whether another usage has the same limit, subject and principal.
	 * @param other the other usage
	 * @return whether both measure the same thing
	 */
	public boolean measuresSameAs(LimitUsage other) {
		return this.limit.equals(other.limit) && Objects.equals(this.subject, other.subject)
				&& Objects.equals(this.principal, other.principal);
	}

}
