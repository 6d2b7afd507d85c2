package io.roster.registry.console.locks;

import java.util.List;
import java.util.Objects;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * The overview of the locks that the console displays.
 *
 * @param available whether the locks could be read from the lock service
 * @param trouble the kind of failure, if the locks are unavailable
 * @param gone whether the lock service {@link LockServiceException#isGone() is gone}
 * @param reason the description of the failure
 * @param locks the locks in use, limited to those with the longest waits if there are
 * very many
 * @param counts the totals of all locks in use
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
record LocksView(boolean available, @Nullable FailureKind trouble, boolean gone, @Nullable String reason,
		List<Queue> locks, Counts counts) {

	static LocksView of(List<Queue> locks, Counts counts) {
		return new LocksView(true, null, false, null, locks, counts);
	}

	static LocksView unavailable(LockServiceException ex) {
		return new LocksView(false, ex.kind(), ex.isGone(), ex.getMessage(), List.of(), Counts.NONE);
	}

	/**
	 * The totals of all locks in use.
	 *
	 * @param locks the number of locks
	 * @param holders the number of holders
	 * @param waiters the number of waiters
	 * @param tasks the number of scheduled tasks with a claim (a lease that reserves a
	 * due run for one instance), which the other totals exclude
	 */
	record Counts(int locks, int holders, int waiters, int tasks) {

		static final Counts NONE = new Counts(0, 0, 0, 0);

	}

	/**
	 * The reason why the locks are unavailable.
	 */
	enum FailureKind {

		/**
		 * No lock service is configured.
		 */
		@JsonProperty("none")
		NONE,

		/**
		 * The lock service does not respond.
		 */
		@JsonProperty("unreachable")
		UNREACHABLE,

		/**
		 * The lock service rejects the user's credentials.
		 */
		@JsonProperty("refused")
		REFUSED,

		/**
		 * The lock service returns an error or an unusable response.
		 */
		@JsonProperty("failed")
		FAILED

	}

	/**
	 * A summary of one lock and its queue.
	 *
	 * @param name the name of the lock
	 * @param kind the type of the lock
	 * @param holders the number of holders
	 * @param waiters the number of waiters
	 * @param holder the owner or principal of the first holder, if known
	 * @param heldSince the time at which the first holder acquired the lock, in
	 * milliseconds since the epoch
	 * @param waitingSince the time at which the first waiter started to wait, in
	 * milliseconds since the epoch
	 * @param task the name and the last due time of the scheduled task, if the lock
	 * stores a task's claims
	 * @param application the application with the task's last claim, if known
	 */
	@JsonInclude(JsonInclude.Include.NON_NULL)
	record Queue(String name, String kind, int holders, int waiters, @Nullable String holder, @Nullable Long heldSince,
			@Nullable Long waitingSince, @Nullable JsonNode task, @Nullable JsonNode application) {

		/**
		 * The tolerance for comparing timestamps, in milliseconds. The timestamps are
		 * computed from reported ages, so they vary with the latency of the response.
		 */
		private static final long TOLERANCE = 1_000;

		/**
		 * Returns whether another summary of this lock has the same content, ignoring
		 * small differences in the timestamps.
		 */
		boolean isSame(Queue other) {
			return this.holders == other.holders && this.waiters == other.waiters && this.kind.equals(other.kind)
					&& Objects.equals(this.holder, other.holder) && isSame(this.heldSince, other.heldSince)
					&& isSame(this.waitingSince, other.waitingSince) && Objects.equals(this.task, other.task)
					&& Objects.equals(this.application, other.application);
		}

		private static boolean isSame(@Nullable Long time, @Nullable Long other) {
			if (time == null || other == null) {
				return time == null && other == null;
			}
			return Math.abs(time - other) < TOLERANCE;
		}

	}

}
