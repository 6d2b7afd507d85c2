package io.roster.locks.api;

import java.util.Map;

/**
 * The kinds of errors that the lock service answers with. The name is part of the API:
 * {@code urn:roster:problem:lock-held} is the type of {@link #LOCK_HELD}.
 */
public enum LockProblem {

	/** A field, a path variable or a parameter is outside of what is allowed. */
	INVALID_REQUEST(400, "The request is not valid",
			"Correct the field and send the request again; nothing was changed."),

	/** The body cannot be read as JSON. */
	MALFORMED_JSON(400, "The body is not valid JSON",
			"Correct the body and send the request again; nothing was changed."),

	/** No such path. */
	NOT_FOUND(404, "There is nothing at this path", "Check the path: /swagger-ui.html describes this API."),

	/** The path exists, with other methods. */
	METHOD_NOT_ALLOWED(405, "This path does not have that method", "Use one of the methods in the header Allow."),

	/** The client accepts neither JSON nor whatever else the path has. */
	NOT_ACCEPTABLE(406, "The answer is not available in that form", "Accept application/json in the header Accept."),

	/** The body is larger than the limit. */
	BODY_TOO_LARGE(413, "The body is too large", "Send less metadata; nothing was changed."),

	/** The body is declared as something else than JSON. */
	UNSUPPORTED_MEDIA_TYPE(415, "The body must be JSON", "Send JSON with the header Content-Type: application/json."),

	/** A request that does not wait found somebody else in front of it. */
	LOCK_HELD(409, "The lock is held by somebody else", "Ask again later, or with a wait."),

	/**
	 * A request that would wait for its own owner, over others, and asked to be refused
	 * then.
	 */
	DEADLOCK(409, "Waiting would be a deadlock",
			"Give back what the owner holds, and this lease if an earlier call was answered 202: it keeps its place. "
					+ "Then begin anew with a new lease."),

	/** A mode that the lock's kind does not have. */
	MODE_NOT_AVAILABLE(409, "The lock does not have that mode",
			"A MUTEX has the mode EXCLUSIVE, other kinds have SHARED too; PUT /api/v1/locks/{lock} declares the kind "
					+ "while nobody uses the lock."),

	/** A lease id that was used before, in another mode. */
	LEASE_IN_OTHER_MODE(409, "The lease was asked for in another mode", "Make up a new lease for another acquisition."),

	/** A declaration while somebody holds the lock or waits for it. */
	LOCK_IN_USE(409, "The lock is in use",
			"Its kind changes only while nobody holds it or waits for it, and permits become fewer only then: ask again "
					+ "then."),

	/** As many wait for the lock as may. */
	QUEUE_FULL(429, "Too many wait for the lock",
			"Ask again later; roster.locks.max-waiters is the limit, and nothing was changed."),

	/** There are as many locks as there may be. */
	TOO_MANY_LOCKS(429, "There are too many locks",
			"Use fewer or shorter names of locks, or raise roster.locks.max-locks; nothing was changed."),

	/** The principal uses its share of the locks. */
	TOO_MANY_OWN_LOCKS(429, "You use too many locks",
			"Release some, use shorter names, or raise roster.locks.max-locks, of which one principal may use three "
					+ "quarters; nothing was changed."),

	/** As many calls of the principal wait at this replica as may. */
	TOO_MANY_WAITS(429, "Too many of your calls wait",
			"Wait with fewer calls at once, or raise roster.locks.max-waits-per-principal; nothing was changed."),

	/** ZooKeeper refuses a write because of a quota. */
	QUOTA_EXCEEDED(429, "The ZooKeeper quota is full",
			"Release locks, deregister instances, or ask an operator of the ensemble to raise the quota; nothing was changed."),

	/** The lease belongs to another principal. */
	NOT_YOUR_LEASE(403, "The lease is another principal's",
			"Use it with the credentials that made it, or make up a new lease; an operator may revoke or remove it. "
					+ "Nothing was changed."),

	/** The lease has expired, or was given back or removed. */
	LEASE_GONE(410, "The lease is gone",
			"Whatever the lock protects may be in other hands: stop, and acquire it anew with a new lease."),

	/** An operator has revoked the lease. */
	LEASE_REVOKED(410, "The lease was revoked",
			"Stop what the lock protects; give the lease back when that is done, and acquire it anew with a new lease."),

	/** This replica is not connected to a quorum of the ensemble. */
	ENSEMBLE_UNREACHABLE(503, "The ensemble cannot be reached",
			"Repeat the same call after the time in the header Retry-After, here or at another replica."),

	/** This replica stops, and answers the calls that wait. */
	REPLICA_STOPPING(503, "The replica stops",
			"Repeat the same call after the time in the header Retry-After, at another replica."),

	/** As many calls wait at this replica as its memory holds. */
	TOO_MANY_WAITS_IN_ALL(503, "Too many calls wait here",
			"Repeat the same call after the time in the header Retry-After, or at another replica; roster.stream.max-open "
					+ "is the limit, and nothing was changed."),

	/** An error of the lock service itself. */
	INTERNAL_ERROR(500, "Something went wrong in the lock service",
			"The log of the lock service has the cause. Every call of this API may be repeated."),

	/** Any other refusal, by its status alone. */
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

	/** Returns what is wrong, in a few words. */
	public String title() {
		return this.title;
	}

	/** Returns what the client can do, as sentences. */
	public String advice() {
		return this.advice;
	}

	/** Creates an answer with this error and a sentence that says what is wrong. */
	public Answer.Refusal because(String fact) {
		boolean mayPassLater = this.status == 429 || this.status == 503;
		return new Answer.Refusal(this, fact, Map.of(), mayPassLater ? 5 : 0);
	}

}
