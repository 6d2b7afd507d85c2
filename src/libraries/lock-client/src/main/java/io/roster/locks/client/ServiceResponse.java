package io.roster.locks.client;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpResponse.ResponseInfo;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionException;

import io.roster.locks.Holder;
import io.roster.locks.LeaseState;
import io.roster.locks.client.json.Json;
import org.jspecify.annotations.Nullable;

/**
 * A response from a replica of the lock service.
 *
 * @param status the HTTP status
 * @param body the body, or {@link Json#MISSING} if there was none
 * @param sentAt the ticker value at which the request was sent, from which all deadlines
 * are counted
 * @param retryAfter the retry delay requested by the service, in seconds; 0 if
 * unspecified
 * @param proxyHint the {@link ProxyHint} for an error without JSON, and otherwise empty
 */
record ServiceResponse(int status, Json body, long sentAt, int retryAfter,
		String proxyHint) implements ClientAccess.Answer {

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

	static final String MODE_NOT_AVAILABLE = "mode-not-available";

	static final String REVOKED = "lease-revoked";

	private static final String DEADLOCK = "deadlock";

	/**
	 * The problem types of 429 responses that are not worth retrying, because every
	 * replica would return them for a long time.
	 */
	private static final Set<String> CAPACITY_PROBLEMS = Set.of("too-many-locks", "too-many-own-locks",
			"too-many-tasks", "quota-exceeded");

	ServiceResponse(int status, Json body, long sentAt, int retryAfter) {
		this(status, body, sentAt, retryAfter, "");
	}

	/**
	 * Parses an HTTP response. An authentication or authorization failure, a 429 response
	 * or a server error need not have a JSON body, because it may come from a proxy. The
	 * {@code Retry-After} header is ignored unless it is a number of seconds with at most
	 * four digits.
	 * @throws CompletionException if any other response has a body that is not JSON,
	 * which means that it does not come from a lock service
	 */
	static ServiceResponse of(URI url, ResponseInfo response, byte[] content, long sentAt) {
		int status = response.statusCode();
		String retryAfter = response.headers().firstValue("Retry-After").orElse("");
		Json body = Json.MISSING;
		try {
			body = Json.read(new String(content, StandardCharsets.UTF_8));
		}
		catch (IllegalArgumentException ex) {
			if (!isAccessDenied(status) && !isRetryable(status)) {
				throw new CompletionException(new IOException("it answered " + status + " without JSON", ex));
			}
		}
		// The date form of the header is ignored, because it requires synchronized
		// clocks.
		int retryAfterSeconds = retryAfter.matches("\\d{1,4}") ? Integer.parseInt(retryAfter) : 0;
		// The lock service explains each of its errors in JSON.
		boolean isForeignError = status >= INVALID && body.isMissing();
		String proxyHint = isForeignError ? ProxyHint.of(url) : "";
		return new ServiceResponse(status, body, sentAt, retryAfterSeconds, proxyHint);
	}

	/**
	 * Returns whether this is a 200 or 202 response without a body. A replica that is
	 * shutting down can end a call this way without having granted or renewed anything.
	 */
	boolean isEmpty() {
		return this.body.isMissing() && (this.status == OK || this.status == WAITING);
	}

	/**
	 * Returns whether the status is a server error, which means that the service is
	 * currently unavailable.
	 */
	boolean isServerError() {
		return this.status >= SERVER_ERROR;
	}

	/**
	 * Returns whether the request may succeed if it is retried soon or at another
	 * replica. This applies to server errors and to 429 responses, except for those that
	 * report a lock limit or an exceeded quota.
	 */
	@Override
	public boolean isRetryable() {
		return isRetryable(this.status) && CAPACITY_PROBLEMS.stream().noneMatch(this::hasProblemType);
	}

	private static boolean isRetryable(int status) {
		return status >= SERVER_ERROR || status == TOO_MANY_REQUESTS;
	}

	private static boolean isAccessDenied(int status) {
		return status == UNAUTHORIZED || status == FORBIDDEN;
	}

	/**
	 * Returns the fencing token from the 200 response to an acquire request.
	 * @throws LockUnavailableException if the body does not describe a held lease with a
	 * token, and therefore does not come from a lock service
	 */
	long fencingToken() {
		boolean held = text("state").equals(LeaseState.HELD.name());
		String token = held ? text("fencingToken") : "";
		try {
			return Long.parseLong(token);
		}
		catch (NumberFormatException ex) {
			throw new LockUnavailableException("the answer does not come from a lock service: " + this.body, ex);
		}
	}

	/**
	 * Returns whether the replica guarantees that the granted lease is still valid, which
	 * it indicates with a positive {@code expiresInMs}.
	 */
	boolean hasRemainingTtl() {
		return this.body.field("expiresInMs").number() > 0;
	}

	/**
	 * Returns a human-readable explanation: the operator's reason if there is one, and
	 * otherwise the problem detail.
	 */
	String explanation() {
		String reason = text("reason");
		return reason.isEmpty() ? text("detail") : reason;
	}

	/**
	 * Returns a field of the body as text, or an empty string if the field is missing.
	 */
	String text(String field) {
		return this.body.field(field).text();
	}

	/**
	 * Returns whether the body is a problem detail whose type ends with a colon and the
	 * given name, regardless of its prefix.
	 */
	@Override
	public boolean hasProblemType(String name) {
		return text("type").endsWith(":" + name);
	}

	/**
	 * Creates the exception for a refused request: a {@link DeadlockException} for a
	 * deadlock, a {@link LockAccessDeniedException} for 401 or 403, and a
	 * {@link LockRefusedException} otherwise.
	 */
	@Override
	public LockException toException() {
		String title = (this.status + " " + text("title")).strip();
		String message = "the lock service refused with %s: %s".formatted(title, describeRefusal());
		if (hasProblemType(DEADLOCK)) {
			return new DeadlockException(message);
		}
		if (isAccessDenied(this.status)) {
			return new LockAccessDeniedException(this.status, message);
		}
		return new LockRefusedException(this.status, text("type"), message);
	}

	/**
	 * Returns the holders that the refusal of a busy lock, or the end of a wait, names.
	 */
	LockHolders lockHolders() {
		List<Json> listed = this.body.field("holders").elements();
		List<String> owners = listed.stream().map((holder) -> holder.field("owner").text()).toList();
		String application = text("application");
		Json first = listed.isEmpty() ? this.body.field("holder") : listed.getFirst();
		return new LockHolders(owners, application.isEmpty() ? null : application, toHolder(first));
	}

	private static @Nullable Holder toHolder(Json holder) {
		if (!holder.has("lock")) {
			return null;
		}
		String owner = holder.field("owner").text();
		return new Holder(holder.field("lock").text(), owner.isEmpty() ? null : owner,
				holder.field("sinceMs").number());
	}

	/** Returns whether the metadata of the request exceeds the service's limit. */
	@Override
	public boolean rejectsMetadata() {
		return this.status == INVALID && text("field").equals("metadata");
	}

	private String describeRefusal() {
		if (this.body.isMissing()) {
			return "it gave no reason, so it may be another server" + this.proxyHint;
		}
		String detail = text("detail");
		return detail.isEmpty() ? this.body.toString() : detail;
	}

}
