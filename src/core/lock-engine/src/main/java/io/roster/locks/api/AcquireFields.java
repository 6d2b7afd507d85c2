package io.roster.locks.api;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.roster.locks.AcquireRequest;
import io.roster.locks.InvalidLockRequestException;
import io.roster.locks.Mode;
import io.roster.locks.OnDeadlock;
import org.jspecify.annotations.Nullable;

/**
 * The body of an acquire request. Every field is bound as text and validated here, so
 * that an error response can name the invalid field and its allowed values.
 */
public record AcquireFields(@Nullable String owner, @Nullable String mode, @Nullable String ttl,
		@JsonProperty("wait") @Nullable String maxWait, @Nullable String onDeadlock, @Nullable String fencingToken,
		@Nullable Map<String, String> metadata) {

	/**
	 * Parses the fields and creates the request. By default, a request is exclusive, has
	 * the given TTL, does not wait, and is not refused in a deadlock. Limits and the
	 * fencing token are not checked here.
	 * @param principal the only caller that may use the lease, or {@code null} for any
	 * caller
	 * @param principalType the type of the principal's credentials, or {@code null} for
	 * any type
	 * @throws InvalidLockRequestException if a field cannot be parsed, or a metadata
	 * value is {@code null}
	 */
	public AcquireRequest toRequest(List<String> locks, UUID lease, @Nullable String principal,
			@Nullable String principalType, Duration defaultTtl) {
		return new AcquireRequest(locks, lease, this.owner,
				RequestText.parseEnum("mode", this.mode, Mode.EXCLUSIVE, "EXCLUSIVE or SHARED"),
				RequestText.parseDuration("ttl", this.ttl, defaultTtl),
				RequestText.parseDuration("wait", this.maxWait, Duration.ZERO), checkedMetadata(), principal,
				RequestText.parseEnum("onDeadlock", this.onDeadlock, OnDeadlock.WAIT, "WAIT or REFUSE"),
				this.fencingToken, principalType);
	}

	private Map<String, String> checkedMetadata() {
		if (this.metadata == null) {
			return Map.of();
		}
		for (Map.Entry<String, String> entry : this.metadata.entrySet()) {
			if (entry.getValue() == null) {
				throw new InvalidLockRequestException("metadata." + entry.getKey(),
						"The values of metadata are strings, not null.");
			}
		}
		return this.metadata;
	}

}
