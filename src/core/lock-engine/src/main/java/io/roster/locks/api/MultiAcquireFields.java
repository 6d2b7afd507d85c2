package io.roster.locks.api;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.roster.locks.AcquireRequest;
import io.roster.locks.InvalidLockRequestException;
import io.roster.locks.LockNames;
import org.jspecify.annotations.Nullable;

/**
 * The body of an acquire of several locks.
 */
public record MultiAcquireFields(@Nullable String lease, @Nullable String owner, @Nullable List<@Nullable String> locks,
		@Nullable String ttl, @JsonProperty("wait") @Nullable String maxWait, @Nullable String onDeadlock,
		@Nullable String fencingToken, @Nullable Map<String, String> metadata) {

	/** Checks the fields, and creates the request. */
	public AcquireRequest toRequest(@Nullable String principal, @Nullable String principalType, Duration defaultTtl) {
		UUID id = (this.lease != null) ? LockNames.parseLease(this.lease) : UUID.randomUUID();
		return new AcquireFields(this.owner, null, this.ttl, this.maxWait, this.onDeadlock, this.fencingToken,
				this.metadata)
			.toRequest(checkedLocks(), id, principal, principalType, defaultTtl);
	}

	/**
	 * Renames the field {@code lock} of an error, because this body has even a single
	 * lock in the list {@code locks}.
	 */
	public static InvalidLockRequestException renameField(InvalidLockRequestException invalid) {
		if (invalid.field().equals("lock")) {
			return new InvalidLockRequestException("locks", String.valueOf(invalid.getMessage()));
		}
		return invalid;
	}

	private List<String> checkedLocks() {
		if (this.locks == null || this.locks.stream().anyMatch(Objects::isNull)) {
			throw new InvalidLockRequestException("locks", "locks is a list of the names of locks, without null.");
		}
		return this.locks;
	}

}
