package io.roster.lockservice.api;

import io.roster.http.problem.InvalidRequestException;
import io.roster.locks.LockKind;
import io.roster.locks.api.RequestText;
import io.swagger.v3.oas.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/**
 * The body of a request that declares the kind of a lock.
 */
@Schema(name = "Declare", description = "The kind of a lock.")
record DeclareBody(
		@Schema(description = "MUTEX: one holder. READ_WRITE: one EXCLUSIVE holder or many SHARED holders. "
				+ "SEMAPHORE: as many holders as permits.",
				allowableValues = {
						"MUTEX", "READ_WRITE", "SEMAPHORE" },
				example = "SEMAPHORE", requiredMode = Schema.RequiredMode.REQUIRED) @Nullable String kind,
		@Schema(description = "The number of holders of a SEMAPHORE, from 1 to 10000. Required for a SEMAPHORE. "
				+ "Other kinds have 1.", types = "integer", minimum = "1", maximum = "10000",
				example = "3") @Nullable Object permits){

	/**
	 * Returns the kind of the lock, rejecting a missing or unknown value.
	 */
	LockKind parseKind() {
		if (this.kind == null) {
			throw new InvalidRequestException("kind", "kind is missing: MUTEX, READ_WRITE or SEMAPHORE.");
		}
		return RequestText.parseEnum("kind", this.kind, LockKind.MUTEX, "MUTEX, READ_WRITE or SEMAPHORE");
	}

	/**
	 * Returns the number of permits, which defaults to 1 unless the lock is a semaphore.
	 * Does not check the range.
	 * @throws InvalidRequestException if the value is not an integer, or is missing for a
	 * semaphore
	 */
	int parsePermits() {
		if (this.permits == null && parseKind() != LockKind.SEMAPHORE) {
			return 1;
		}
		if (this.permits instanceof Integer number) {
			return number;
		}
		if (this.permits == null) {
			throw new InvalidRequestException("permits",
					"permits is missing: how many may hold the SEMAPHORE at once, from 1 to 10000.");
		}
		throw new InvalidRequestException("permits",
				"permits is a whole number from 1 to 10000, and not '%s'.".formatted(this.permits));
	}

}
