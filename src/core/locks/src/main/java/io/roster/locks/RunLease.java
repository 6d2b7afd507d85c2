package io.roster.locks;

import java.time.Duration;

import org.jspecify.annotations.Nullable;

/**
 * A held lease under which a scheduled task runs, as one replica has observed it.
 *
 * @param announcement the value of the metadata entry {@link #METADATA_KEY}, unchecked
 * @param owner the owner of the lease, if any
 * @param waited how long the replica saw the lease wait
 * @param held how long the replica has seen the lease hold its lock
 */
public record RunLease(String announcement, @Nullable String owner, Duration waited, Duration held) {

	/** The metadata entry with which a lease announces the run of a task. */
	public static final String METADATA_KEY = "roster.run";

}
