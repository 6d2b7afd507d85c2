package io.roster.locks;

import java.time.Instant;

import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;

/**
 * An entry of the audit trail.
 *
 * @param revision the ZooKeeper transaction id (zxid) at the time of the change, as a
 * decimal string; entries are ordered by revision
 * @param at the time of the change, according to the clock of the replica that made it
 * @param change the type of change
 * @param lock the name of the lock, or of the task for an action on a task
 * @param node the name of the place's znode; absent for a grant
 * @param lease the id of the lease; absent if the place was not a lease
 * @param owner the owner, if known
 * @param fencingToken the token that was granted; absent for other changes
 * @param reason the reason given by the operator; absent for grants and expirations
 * @param principal the principal that the lease belonged to, if any
 * @param by the principal of the operator who made the change; absent for grants and
 * expirations, and if no credentials were used
 * @param state whether an operator removed a holder or a waiter; absent for other changes
 * @param task the id of the scheduled task; absent for the changes of a lock
 * @param application the application of that task, if known
 * @param run the id of the run that was requested or stopped
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record AuditRecord(String revision, Instant at, Change change, String lock, @Nullable String node,
		@Nullable String lease, @Nullable String owner, @Nullable String fencingToken, @Nullable String reason,
		@Nullable String principal, @Nullable String by, @Nullable LeaseState state, @Nullable String task,
		@Nullable String application, @Nullable String run) {

	/** Creates the record for a change of a lock. */
	public static AuditRecord ofLock(String revision, Instant at, Change change, String lock, @Nullable String node,
			@Nullable String lease, @Nullable String owner, @Nullable String fencingToken, @Nullable String reason,
			@Nullable String principal, @Nullable String by, @Nullable LeaseState state) {
		return new AuditRecord(revision, at, change, lock, node, lease, owner, fencingToken, reason, principal, by,
				state, null, null, null);
	}

	/**
	 * Returns a copy of this record with the given revision.
	 * @param zxid the ZooKeeper transaction id to use as the revision
	 * @return the new record
	 */
	public AuditRecord at(long zxid) {
		return new AuditRecord(Long.toString(zxid), this.at, this.change, this.lock, this.node, this.lease, this.owner,
				this.fencingToken, this.reason, this.principal, this.by, this.state, this.task, this.application,
				this.run);
	}

	/**
	 * The types of change that are audited.
	 */
	public enum Change {

		/**
		 * A lock was granted to a lease.
		 */
		GRANTED,

		/**
		 * A lease expired because it was not renewed within its TTL.
		 */
		EXPIRED,

		/**
		 * An operator revoked a lease, which ends when its TTL has elapsed.
		 */
		REVOKED,

		/**
		 * An operator removed a place with immediate effect.
		 */
		FORCED,

		/** An operator asked for a run of a task. */
		TASK_RUN,

		/** An operator paused a task. */
		TASK_PAUSE,

		/** An operator resumed a task. */
		TASK_RESUME,

		/** An operator stopped a run of a task. */
		TASK_STOP,

		/** An operator deleted the runs of a task. */
		TASK_FORGET

	}

}
