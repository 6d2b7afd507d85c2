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
 * The body of a request that acquires several locks at once.
 */
public record MultiAcquireFields(@Nullable String lease, @Nullable String owner, @Nullable List<@Nullable String> locks,
		@Nullable String ttl, @JsonProperty("wait") @Nullable String maxWait, @Nullable String onDeadlock,
		@Nullable String fencingToken, @Nullable Map<String, String> metadata) {

	/**
	 * Parses the fields and creates the request, whose mode is always exclusive. By
	 * default, a request has a random lease id and the given TTL, does not wait, and is
	 * not refused in a deadlock. Limits and the fencing token are not checked here.
	 * @param principal the only caller that may use the lease, or {@code null} for any
	 * caller
	 * @param principalType the type of the principal's credentials, or {@code null} for
	 * any type
	 * @throws InvalidLockRequestException if a field cannot be parsed, the list of locks
	 * is missing, or a lock name or metadata value is {@code null}
	 */
	public AcquireRequest toRequest(@Nullable String principal, @Nullable String principalType, Duration defaultTtl) {
		UUID id = (this.lease != null) ? LockNames.parseLease(this.lease) : UUID.randomUUID();
		AcquireFields fields = new AcquireFields(this.owner, null, this.ttl, this.maxWait, this.onDeadlock,
				this.fencingToken, this.metadata);
		return fields.toRequest(checkedLocks(), id, principal, principalType, defaultTtl);
	}

	/**
	 * Converts an error about the field {@code lock} into an error about {@code locks},
	 * because this body uses that list even for a single lock. Returns other errors
	 * unchanged.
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
