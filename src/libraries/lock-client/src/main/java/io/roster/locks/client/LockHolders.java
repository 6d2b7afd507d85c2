package io.roster.locks.client;

import java.util.List;

import io.roster.locks.AcquireRequest;
import io.roster.locks.Holder;
import org.jspecify.annotations.Nullable;

/**
 * The holders of a busy lock. The refusal of a request without a wait lists them. The end
 * of a wait names only the {@code first}. Intended for internal use by Roster.
 *
 * @param owners the owner of each holder, or an empty text if it is unknown
 * @param application the application whose task is the first holder, if known
 * @param first the first holder, if known
 */
public record LockHolders(List<String> owners, @Nullable String application, @Nullable Holder first) {

	/**
	 * How often a task asks again who holds a lock. A refusal cannot describe a holder
	 * that came or went during the request.
	 */
	static final int MAX_QUESTIONS = 3;

	/**
	 * Returns whether the first holder is known to be a task of the requester's
	 * application.
	 * @param request the options of the task that was refused
	 * @return {@code true} if both name the same application
	 */
	public boolean isSameApplication(AcquireOptions request) {
		return this.application != null && this.application.equals(request.metadata().get(AcquireRequest.APPLICATION));
	}

	boolean areKnown() {
		return !this.owners.isEmpty() && !this.owners.contains("");
	}

}
