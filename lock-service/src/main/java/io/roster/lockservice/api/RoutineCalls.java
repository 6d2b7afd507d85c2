package io.roster.lockservice.api;

import java.util.LinkedHashSet;
import java.util.SequencedSet;

import io.roster.locks.AcquireRequest;
import io.roster.locks.ClaimedTask;
import io.roster.locks.RunLease;
import io.roster.locks.api.LeaseRoute;

import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Component;

/**
 * Recognizes the lease calls that healthy clients repeat all day: renewals, and the calls
 * with which scheduled tasks claim occurrences, and take and release their locks. The
 * audit trail still records each grant of a task's lock. This class is thread-safe.
 */
@Component
class RoutineCalls {

	private static final int MAX_TASK_LEASES = 10_000;

	/** A release has no metadata, so only its id shows that it belongs to a task. */
	private final SequencedSet<String> recentTaskLeases = new LinkedHashSet<>();

	/** Remembers the lease of a request that comes from a scheduled task. */
	void observe(AcquireRequest request) {
		boolean isTask = request.metadata().containsKey(RunLease.METADATA_KEY)
				|| request.metadata().containsKey(AcquireRequest.APPLICATION)
				|| request.locks().stream().allMatch(ClaimedTask::mayHaveClaims);
		if (isTask && request.locks().size() == 1) {
			remember(request.lease().toString());
		}
	}

	private synchronized void remember(String lease) {
		this.recentTaskLeases.addLast(lease);
		if (this.recentTaskLeases.size() > MAX_TASK_LEASES) {
			this.recentTaskLeases.removeFirst();
		}
	}

	/** A task expects a conflict: it reads the claims from one, and skips a busy lock. */
	boolean isRoutine(LeaseRoute route, int status) {
		boolean succeeded = status < HttpStatus.BAD_REQUEST.value();
		return switch (route.type()) {
			case RENEW, RENEW_SEVERAL -> succeeded;
			case ACQUIRE -> (succeeded || status == HttpStatus.CONFLICT.value()) && isTaskLease(route.lease());
			case RELEASE -> succeeded && (isTaskLease(route.lease()) || hasClaims(route));
			case ACQUIRE_SEVERAL, RELEASE_SEVERAL -> false;
		};
	}

	private synchronized boolean isTaskLease(String lease) {
		return this.recentTaskLeases.contains(lease);
	}

	/** The winner of a claim also releases the claims that other replicas have added. */
	private static boolean hasClaims(LeaseRoute route) {
		String lock = route.decodeLockName();
		return lock != null && ClaimedTask.mayHaveClaims(lock);
	}

}
