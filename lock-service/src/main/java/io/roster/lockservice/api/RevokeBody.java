package io.roster.lockservice.api;

import io.roster.http.problem.InvalidRequestException;
import io.swagger.v3.oas.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/**
 * The body of a request to revoke a lease. Also validates the parameters that an operator
 * must supply to end the lease of another principal.
 */
@Schema(name = "Revoke", description = "The reason for a revocation.")
record RevokeBody(@Schema(description = "The reason. The holder receives it, and the audit trail records it.",
		example = "the host of billing-1 is replaced",
		requiredMode = Schema.RequiredMode.REQUIRED) @Nullable String reason) {

	/**
	 * Returns the reason, rejecting a missing or blank value.
	 */
	static String requireReason(@Nullable String reason) {
		if (reason == null || reason.isBlank()) {
			throw new InvalidRequestException("reason",
					"A reason is needed: the holder receives it, and the audit trail records it.");
		}
		return reason;
	}

	/**
	 * Returns whether the parameters of a {@code DELETE} ask for a forced release.
	 * @throws InvalidRequestException if {@code force} is not a boolean, or a reason is
	 * given without {@code force=true}
	 */
	static boolean isForced(@Nullable String force, @Nullable String reason) {
		if (force != null && !force.equals("true") && !force.equals("false")) {
			throw new InvalidRequestException("force", "force is true or false, and not '%s'.".formatted(force));
		}
		boolean isForced = "true".equals(force);
		if (reason != null && !isForced) {
			throw new InvalidRequestException("reason", "A reason is only allowed with force=true.");
		}
		return isForced;
	}

}
