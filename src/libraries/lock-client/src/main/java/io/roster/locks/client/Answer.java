package io.roster.locks.client;

import java.io.IOException;
import java.net.http.HttpResponse.ResponseInfo;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import java.util.concurrent.CompletionException;

import io.roster.locks.LeaseState;

/**
 * What a replica answered.
 *
 * @param status the HTTP status
 * @param body the body; a missing value where there was none
 * @param sentAt the ticker when the answered request was sent, from which every deadline
 * counts
 * @param retryAfter after how many seconds the service wants to be asked again; 0 if it
 * does not say
 */
record Answer(int status, Json body, long sentAt, int retryAfter) {

	static final int OK = 200;

	static final int WAITING = 202;

	static final int INVALID = 400;

	static final int UNAUTHORIZED = 401;

	static final int FORBIDDEN = 403;

	static final int CONFLICT = 409;

	static final int GONE = 410;

	private static final int TOO_MANY_REQUESTS = 429;

	static final int SERVER_ERROR = 500;

	static final String LOCK_HELD = "lock-held";

	static final String REVOKED = "lease-revoked";

	private static final String DEADLOCK = "deadlock";

	/** Of the answers 429, those that another replica gives as well, and for long. */
	private static final Set<String> FULL = Set.of("too-many-locks", "too-many-own-locks", "quota-exceeded");

	/**
	 * Reads a response. Who asks for credentials, or has an error, is believed also
	 * without JSON: it may be what stands in front of the service.
	 * @throws CompletionException if the body is not JSON, so that something else than a
	 * lock service has answered
	 */
	static Answer of(ResponseInfo response, byte[] content, long sentAt) {
		int status = response.statusCode();
		String retryAfter = response.headers().firstValue("Retry-After").orElse("");
		Json body = Json.MISSING;
		try {
			body = Json.read(new String(content, StandardCharsets.UTF_8));
		}
		catch (IllegalArgumentException ex) {
			if (!isDenied(status) && !isLater(status)) {
				throw new CompletionException(new IOException("it answered " + status + " without JSON", ex));
			}
		}
		// The other form of the header, a date, would need a clock in common.
		return new Answer(status, body, sentAt, retryAfter.matches("\\d{1,4}") ? Integer.parseInt(retryAfter) : 0);
	}

	/** A replica that stops can end a call so. It has granted and renewed nothing. */
	boolean isEmpty() {
		return this.body.isMissing() && (this.status == OK || this.status == WAITING);
	}

	/** Whether the service cannot answer at the moment. */
	boolean isOutage() {
		return this.status >= SERVER_ERROR;
	}

	/** Whether the same call may be answered otherwise soon, or by another replica. */
	boolean isLater() {
		return isLater(this.status) && FULL.stream().noneMatch(this::problem);
	}

	private static boolean isLater(int status) {
		return status >= SERVER_ERROR || status == TOO_MANY_REQUESTS;
	}

	private static boolean isDenied(int status) {
		return status == UNAUTHORIZED || status == FORBIDDEN;
	}

	/**
	 * The token of an answer 200 to an acquire.
	 * @throws LockUnavailableException if the answer does not come from a lock service
	 */
	long fencingToken() {
		try {
			return Long.parseLong(text("state").equals(LeaseState.HELD.name()) ? text("fencingToken") : "");
		}
		catch (NumberFormatException ex) {
			throw new LockUnavailableException("the answer does not come from a lock service: " + this.body, ex);
		}
	}

	/**
	 * Whether the replica can vouch for the lease that it called held.
	 */
	boolean vouched() {
		return this.body.field("expiresInMs").number() > 0;
	}

	/**
	 * Why, in words for people: an operator's reason where one was given.
	 */
	String explanation() {
		return text("reason").isEmpty() ? text("detail") : text("reason");
	}

	String text(String field) {
		return this.body.field(field).text();
	}

	boolean problem(String name) {
		return text("type").endsWith(":" + name);
	}

	/**
	 * The error that a refusal means to the caller.
	 */
	LockException refused() {
		String title = (this.status + " " + text("title")).strip();
		String detail = text("detail").isEmpty() ? this.body.toString() : text("detail");
		String message = "the lock service refused with %s: %s".formatted(title,
				this.body.isMissing() ? "it gave no reason, so it may be another server" : detail);
		if (problem(DEADLOCK)) {
			return new DeadlockException(message);
		}
		return isDenied(this.status) ? new LockAccessDeniedException(this.status, message)
				: new LockRefusedException(this.status, message);
	}

}
