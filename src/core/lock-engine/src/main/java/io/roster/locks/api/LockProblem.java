package io.roster.locks.api;

import java.util.Map;

/**
 * The kinds of errors that the lock service returns. The names of the constants are part
 * of the API: for example, the problem type of {@link #LOCK_HELD} is
 * {@code urn:roster:problem:lock-held}.
 */
public enum LockProblem {

	/**
	 * A field, a path variable or a parameter has an invalid value.
	 */
	INVALID_REQUEST(400, "The request is not valid",
			"Correct the field and send the request again; nothing was changed."),

	/** The body cannot be read as JSON. */
	MALFORMED_JSON(400, "The body is not valid JSON",
			"Correct the body and send the request again; nothing was changed."),

	/**
	 * The path does not exist.
	 */
	NOT_FOUND(404, "There is nothing at this path", "Check the path: /swagger-ui.html describes this API."),

	/**
	 * The path exists, but does not support the HTTP method.
	 */
	METHOD_NOT_ALLOWED(405, "This path does not have that method", "Use one of the methods in the header Allow."),

	/**
	 * The client accepts none of the media types that the endpoint produces.
	 */
	NOT_ACCEPTABLE(406, "The answer is not available in that form", "Accept application/json in the header Accept."),

	/** The body is larger than the limit. */
	BODY_TOO_LARGE(413, "The body is too large", "Send less metadata; nothing was changed."),

	/**
	 * The content type of the request is not JSON.
	 */
	UNSUPPORTED_MEDIA_TYPE(415, "The body must be JSON", "Send JSON with the header Content-Type: application/json."),

	/**
	 * The lock is not free, and the request has no wait time.
	 */
	LOCK_HELD(409, "The lock is held by somebody else", "Try again later, or set a wait time."),

	/**
	 * Waiting would close a cycle back to the request's own owner, and the request asked
	 * to be refused in that case.
	 */
	DEADLOCK(409, "Waiting would be a deadlock",
			"Release the owner's locks. Also release this lease if an earlier call was answered 202, because it is still queued. "
					+ "Then start again with a new lease."),

	/**
	 * The kind of the lock does not support the requested mode.
	 */
	MODE_NOT_AVAILABLE(409, "The lock does not have that mode",
			"A MUTEX has the mode EXCLUSIVE, other kinds have SHARED too; PUT /api/v1/locks/{lock} declares the kind "
					+ "while nobody uses the lock."),

	/**
	 * The lease id is already in use with another mode.
	 */
	LEASE_IN_OTHER_MODE(409, "The lease was asked for in another mode", "Use a new lease id for another acquisition."),

	/**
	 * The declaration of the lock cannot be changed while the lock has holders or
	 * waiters.
	 */
	LOCK_IN_USE(409, "The lock is in use",
			"The kind can be changed, and the permits decreased, only while the lock has no holders or waiters. Try again "
					+ "then."),

	/**
	 * One of Curator's semaphore recipes uses the path of the lock.
	 */
	INCOMPATIBLE_RECIPE(409, "A Curator semaphore uses the lock's path",
			"These recipes ignore Roster's leases. Move all clients of the lock to Roster or to InterProcessMutex. "
					+ "Delete the znode if it remains afterwards."),

	/** The lease announces a scheduled run of a task that is paused. */
	TASK_PAUSED(409, "The task is paused", "Skip this occurrence. An operator can resume the task."),

	/** No instance has accepted the request for a run. */
	TASK_NOT_STARTED(409, "The task was not started", "The request has ended, and will not run later."),

	/** Another request for a run of the task waits for an instance. */
	TASK_ALREADY_REQUESTED(409, "A run of the task has already been requested",
			"Wait for that request, which ends within 30 seconds."),

	/** The request for a run has expired, or another instance has accepted it. */
	TASK_REQUEST_GONE(409, "The request for the run is gone", "Do not run the task."),

	/** The task that an operator wants to stop has no such run. */
	TASK_NOT_RUNNING(409, "The task is not running", "Nothing was changed."),

	/**
	 * The waiter that an operator wants to remove has got the lock.
	 */
	NOT_WAITING(412, "The waiter has got the lock",
			"Nothing was changed. Revoke the lease, or release it by force, if the holder must lose the lock."),

	/** The task that an operator wants to forget has a newer run. */
	TASK_HAS_RUN(412, "The task has run again", "Nothing was changed. Look at the task again before you forget it."),

	/**
	 * The lock has reached the maximum number of waiters.
	 */
	QUEUE_FULL(429, "Too many wait for the lock",
			"Ask again later; roster.locks.max-waiters is the limit, and nothing was changed."),

	/**
	 * The lock has used up its sequence numbers.
	 */
	QUEUE_DRAINING(429, "The lock accepts no new lease until its queue is empty",
			"Repeat the call after the time in the header Retry-After. The numbers start over when all holders and "
					+ "waiters have left."),

	/**
	 * The maximum number of locks has been reached.
	 */
	TOO_MANY_LOCKS(429, "There are too many locks",
			"Use fewer or shorter names of locks, or raise roster.locks.max-locks; nothing was changed."),

	/**
	 * The principal has used up its share of the maximum number of locks.
	 */
	TOO_MANY_OWN_LOCKS(429, "You use too many locks",
			"Release some, use shorter names, or raise roster.locks.max-locks, of which one principal may use three "
					+ "quarters; nothing was changed."),

	/**
	 * The principal has reached its maximum number of waiting calls at this replica.
	 */
	TOO_MANY_WAITS(429, "Too many of your calls wait",
			"Wait with fewer calls at once, or raise roster.locks.max-waits-per-principal; nothing was changed."),

	/** The maximum number of tasks with recorded runs has been reached. */
	TOO_MANY_TASKS(429, "There are too many tasks",
			"Forget tasks that no longer run, or raise roster.locks.max-tasks. The runs of known tasks were stored."),

	/** ZooKeeper refuses a write because of a quota. */
	QUOTA_EXCEEDED(429, "The ZooKeeper quota is full",
			"Release locks, deregister instances, or ask an operator of the ensemble to raise the quota; nothing was changed."),

	/** The lease belongs to another principal. */
	NOT_YOUR_LEASE(403, "The lease is another principal's",
			"Use it with the credentials that created it, or use a new lease id. An operator may revoke or remove the lease. "
					+ "Nothing was changed."),

	/**
	 * The lease has expired, or was released or removed.
	 */
	LEASE_GONE(410, "The lease is gone",
			"Another owner may hold the lock now. Stop the protected work, and acquire the lock again with a new lease."),

	/** An operator has revoked the lease. */
	LEASE_REVOKED(410, "The lease was revoked",
			"Stop the protected work, then release the lease and acquire the lock again with a new lease."),

	/** This replica is not connected to a quorum of the ensemble. */
	ENSEMBLE_UNREACHABLE(503, "The ensemble cannot be reached",
			"Repeat the same call after the time in the header Retry-After, here or at another replica."),

	/**
	 * This replica is stopping, and ends the waiting calls early.
	 */
	REPLICA_STOPPING(503, "The replica stops",
			"Repeat the same call after the time in the header Retry-After, at another replica."),

	/**
	 * This replica has reached the total number of waiting calls that its memory allows.
	 */
	TOO_MANY_WAITS_IN_ALL(503, "Too many calls wait here",
			"Repeat the same call after the time in the header Retry-After, or at another replica; roster.stream.max-open "
					+ "is the limit, and nothing was changed."),

	/** An error of the lock service itself. */
	INTERNAL_ERROR(500, "Something went wrong in the lock service",
			"The log of the lock service has the cause. Every call of this API may be repeated."),

	/**
	 * Any other rejected request, for which only the HTTP status is known.
	 */
	REFUSED(400, "The request was refused", "Correct the request and send it again; nothing was changed.");

	private final int status;

	private final String title;

	private final String advice;

	LockProblem(int status, String title, String advice) {
		this.status = status;
		this.title = title;
		this.advice = advice;
	}

	/** Returns the HTTP status. */
	public int status() {
		return this.status;
	}

	/**
	 * Returns a short summary of the error.
	 */
	public String title() {
		return this.title;
	}

	/**
	 * Returns the text that explains how the client can resolve the error.
	 */
	public String advice() {
		return this.advice;
	}

	/**
	 * Creates an error response of this kind with the given description. For the statuses
	 * 429 and 503, the response asks the client to retry after five seconds.
	 */
	public LockApiResponse.Refusal because(String description) {
		boolean isTemporary = this.status == 429 || this.status == 503;
		int retryAfterSeconds = isTemporary ? 5 : 0;
		return new LockApiResponse.Refusal(this, description, Map.of(), retryAfterSeconds);
	}

}
