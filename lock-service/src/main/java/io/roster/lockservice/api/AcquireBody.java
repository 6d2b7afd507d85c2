package io.roster.lockservice.api;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.roster.locks.AcquireRequest;
import io.roster.locks.api.AcquireFields;
import io.swagger.v3.oas.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/**
 * The body of a request to acquire a lock. Mirrors {@link AcquireFields}, and adds the
 * descriptions for the OpenAPI document.
 */
@Schema(name = "Acquire", description = "How to acquire the lock. All fields are optional, and so is the body.",
		example = "{\"owner\":\"billing-1\",\"ttl\":\"5m\"}")
record AcquireBody(
		@Schema(description = "The name of the holder, shown in the queue.",
				example = "billing-1") @Nullable String owner,
		@Schema(description = "EXCLUSIVE (default): one holder. SHARED: together with other SHARED leases; a "
				+ "mutex rejects SHARED with 409. A semaphore accepts both, and each lease takes one permit. "
				+ "Fencing tokens of SHARED leases and of semaphores are unique, but do not protect a resource.",
				allowableValues = {
						"EXCLUSIVE", "SHARED" },
				example = "EXCLUSIVE") @Nullable String mode,
		@Schema(description = "The time to live of the lease, from 1s to 24h. 30s by default. A waiting lease "
				+ "keeps its place for the same time after the call.", example = "30s") @Nullable String ttl,
		@JsonProperty("wait") @Schema(name = "wait",
				description = "How long the call waits for the lock, from 0s to 5m. 0s by default: if the lock "
						+ "is not free, the answer is 409 with the holders. For a moment, the node of a "
						+ "call that has ended at another replica, or of a Curator client that has given up, can "
						+ "still count as a holder.",
				example = "10s") @Nullable String maxWait,
		@Schema(description = "What to do if the wait would close a cycle of owners who wait for each other. "
				+ "WAIT (default): wait. REFUSE: answer 409 with the cycle.", allowableValues = { "WAIT", "REFUSE" },
				example = "WAIT") @Nullable String onDeadlock,
		@Schema(description = "The fencing token of the lease. Set it to extend the TTL of a held lease. The "
				+ "call then renews the lease and never joins the queue again. The answer is 410 if the lease "
				+ "has ended.", example = "134639120126312459") @Nullable String fencingToken,
		@Schema(description = "Strings that are shown in the queue. The service does not interpret them.",
				example = "{\"invoice\":\"42\"}") @Nullable Map<String, String> metadata){

	static final AcquireBody EMPTY = new AcquireBody(null, null, null, null, null, null, null);

	/**
	 * Parses the fields into a request to the lock engine on behalf of the requester.
	 * Uses defaults for missing fields, and throws an exception for a malformed one.
	 */
	AcquireRequest toRequest(List<String> locks, UUID lease, Requester requester, Duration defaultTtl) {
		return new AcquireFields(this.owner, this.mode, this.ttl, this.maxWait, this.onDeadlock, this.fencingToken,
				this.metadata)
			.toRequest(locks, lease, requester.principal(), requester.type(), defaultTtl);
	}

}
