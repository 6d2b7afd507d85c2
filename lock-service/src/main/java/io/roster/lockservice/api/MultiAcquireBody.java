package io.roster.lockservice.api;

import java.time.Duration;
import java.util.List;
import java.util.Map;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.roster.locks.AcquireRequest;
import io.roster.locks.api.MultiAcquireFields;
import io.swagger.v3.oas.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/**
 * The body of a request to acquire several locks. Mirrors {@link MultiAcquireFields}, and
 * adds the descriptions for the OpenAPI document.
 */
@Schema(name = "MultiAcquire", description = "Which locks to acquire, and how.", example = "{\"lease\":\""
		+ MultiLeaseId.EXAMPLE + "\",\"owner\":\"billing-1\",\"locks\":[\"account-1\",\"account-2\"],\"ttl\":\"5m\"}")
record MultiAcquireBody(
		@Schema(description = "The id of the lease: a UUID that the client creates for each acquisition. If it "
				+ "is missing, the server creates one, and the call cannot be repeated.",
				example = "5f0c7c2e-8f3b-4a53-9c0e-6a2f6f1f3f11") @Nullable String lease,
		@Schema(description = "The name of the holder, shown in the queues.",
				example = "billing-1") @Nullable String owner,
		@Schema(description = "The names of 1 to 16 different locks. Each lock is taken exclusively. Of a "
				+ "semaphore, one permit is taken.", example = "[\"account-1\",\"account-2\"]",
				requiredMode = Schema.RequiredMode.REQUIRED) @Nullable List<@Nullable String> locks,
		@Schema(description = "The time to live of the lease, from 1s to 24h. 30s by default.",
				example = "30s") @Nullable String ttl,
		@JsonProperty("wait") @Schema(name = "wait",
				description = "How long the call waits for all locks, from 0s to 5m. 0s by default: if one of "
						+ "the locks is not free, the answer is 409 with the holders. For a moment, the node of a "
						+ "call that has ended at another replica, or of a Curator client that has given up, can "
						+ "still count as a holder.",
				example = "10s") @Nullable String maxWait,
		@Schema(description = "What to do if the wait would close a cycle of owners who wait for each other. "
				+ "WAIT (default): wait. REFUSE: answer 409 with the cycle.",
				allowableValues = {
						"WAIT", "REFUSE" },
				example = "WAIT") @Nullable String onDeadlock,
		@Schema(description = "The fencing token of the lease. Set it to extend the TTL of a held lease.",
				example = "134639120126312459") @Nullable String fencingToken,
		@Schema(description = "Strings that are shown in the queues. The service does not interpret them.",
				example = "{\"transfer\":\"42\"}") @Nullable Map<String, String> metadata){

	/**
	 * Parses the fields into a request to the lock engine, using defaults for missing
	 * optional fields.
	 */
	AcquireRequest toRequest(Requester requester, Duration defaultTtl) {
		return new MultiAcquireFields(this.lease, this.owner, this.locks, this.ttl, this.maxWait, this.onDeadlock,
				this.fencingToken, this.metadata)
			.toRequest(requester.principal(), requester.type(), defaultTtl);
	}

}
