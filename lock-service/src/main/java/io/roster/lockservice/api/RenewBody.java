package io.roster.lockservice.api;

import java.time.Duration;

import io.roster.locks.api.RenewFields;
import io.swagger.v3.oas.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/**
 * The body of a request to renew a lease. Mirrors {@link RenewFields}, and adds the
 * descriptions for the OpenAPI document.
 */
@Schema(name = "Renew", description = "The body is optional.", example = "{}")
record RenewBody(
		@Schema(description = "The fencing token of the lease. With the token, the answer is HELD as long as the "
				+ "lease is valid, at any replica.", example = "134639120126312459") @Nullable String fencingToken,
		@Schema(description = "The time after which the lease ends, from 0s to 24h. Set it in the last renewal, to "
				+ "keep others out after the work. The lease ends then, even if the client has stopped. It cannot be "
				+ "renewed again, but released.", example = "10s") @Nullable String endAfter) {

	static final RenewBody EMPTY = new RenewBody(null, null);

	/**
	 * Parses {@code endAfter} as a duration, rejecting a malformed value. Returns
	 * {@code null} if the field is absent.
	 */
	@Nullable Duration parseEndAfter() {
		return new RenewFields(this.fencingToken, this.endAfter).parseEndAfter();
	}

}
