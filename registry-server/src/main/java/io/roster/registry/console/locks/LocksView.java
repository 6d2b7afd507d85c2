package io.roster.registry.console.locks;

import java.util.List;
import java.util.Objects;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * What the console shows of the locks.
 *
 * @param available whether the lock service tells it
 * @param trouble why not
 * @param reason the same as a sentence
 * @param locks the locks that are in use; if there are very many, those with the longest
 * waits
 * @param counts how many are in use in all
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
record LocksView(boolean available, @Nullable Trouble trouble, @Nullable String reason, List<Queue> locks,
		Counts counts) {

	static LocksView of(List<Queue> locks, Counts counts) {
		return new LocksView(true, null, null, locks, counts);
	}

	static LocksView without(LockServiceException ex) {
		return new LocksView(false, ex.trouble(), ex.getMessage(), List.of(), Counts.NONE);
	}

	/**
	 * The numbers of all locks in use.
	 *
	 * @param locks how many there are
	 * @param holders how many hold them
	 * @param waiters how many wait for them
	 * @param tasks how many scheduled tasks have a claim; the other numbers exclude them
	 */
	record Counts(int locks, int holders, int waiters, int tasks) {

		static final Counts NONE = new Counts(0, 0, 0, 0);

	}

	/** Why nothing is known of the locks. */
	enum Trouble {

		/** There is no address of a lock service. */
		@JsonProperty("none")
		NONE,

		/** It does not answer. */
		@JsonProperty("unreachable")
		UNREACHABLE,

		/** It does not accept the reader's credentials. */
		@JsonProperty("refused")
		REFUSED,

		/** It answers with an error. */
		@JsonProperty("failed")
		FAILED

	}

	/**
	 * One lock.
	 *
	 * @param name its name
	 * @param kind what it is
	 * @param holders how many hold it
	 * @param waiters how many wait for it
	 * @param holder the owner or the principal of the first holder, if it is known
	 * @param heldSince since when the first holder has held it, in milliseconds since
	 * 1970
	 * @param waitingSince since when the first waiter has waited, likewise
	 * @param task the name and the last due time of the scheduled task, if the lock
	 * stores its claims
	 */
	@JsonInclude(JsonInclude.Include.NON_NULL)
	record Queue(String name, String kind, int holders, int waiters, @Nullable String holder, @Nullable Long heldSince,
			@Nullable Long waitingSince, @Nullable JsonNode task) {

		/** Ages are told in milliseconds, and take some to arrive. */
		private static final long TOLERANCE = 1_000;

		boolean isSame(Queue other) {
			return this.holders == other.holders && this.waiters == other.waiters && this.kind.equals(other.kind)
					&& Objects.equals(this.holder, other.holder) && isSame(this.heldSince, other.heldSince)
					&& isSame(this.waitingSince, other.waitingSince) && Objects.equals(this.task, other.task);
		}

		private static boolean isSame(@Nullable Long one, @Nullable Long other) {
			return (one != null && other != null) ? Math.abs(one - other) < TOLERANCE : one == null && other == null;
		}

	}

}
