package io.roster.locks;

import java.time.Duration;
import java.util.UUID;

import org.jspecify.annotations.Nullable;

/**
 * A lease that announces the run of a scheduled task, as one replica has observed it.
 *
 * @param lock one of the locks of the lease
 * @param id the id of the lease
 * @param announcement the value of the metadata entry {@link #METADATA_KEY}, unchecked
 * @param owner the owner of the lease, if any
 * @param ttl the TTL of the lease
 * @param revoked whether an operator has revoked the lease
 * @param waited how long the replica saw the lease wait
 * @param held how long the replica has seen the lease hold all of its locks, or
 * {@code null} if the lease still waits
 */
public record RunLease(String lock, UUID id, String announcement, @Nullable String owner, Duration ttl, boolean revoked,
		Duration waited, @Nullable Duration held) {

	/** The metadata entry with which a lease announces the run of a task. */
	public static final String METADATA_KEY = "roster.run";

}
