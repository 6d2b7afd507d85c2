package io.roster.http.access;

import java.util.concurrent.atomic.AtomicBoolean;

import jakarta.servlet.http.HttpServletRequest;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.http.HttpStatus;

/**
 * Logs one line for each request with an unsafe HTTP method. Bodies and headers are never
 * logged.
 * <p>
 * Each line also has these key-value pairs: {@code principal}, {@code principalType} and
 * {@code role} (absent without valid credentials), {@code method}, {@code path} (as it
 * was sent, without the query), {@code status}, {@code outcome} ({@code done},
 * {@code refused} or {@code failed}) and {@code remote}. A dry run also has
 * {@code dryRun}.
 */
public final class AuditLog {

	/**
	 * The name of the request attribute that holds the {@link Caller} who signed in or
	 * out with the request.
	 */
	public static final String SIGNED_IN = AuditLog.class.getName() + ".SIGNED_IN";

	/**
	 * The name of the request attribute that is {@code true} if the request only shows
	 * what it would change.
	 */
	public static final String DRY_RUN = AuditLog.class.getName() + ".DRY_RUN";

	/** The name of the request attribute that holds the {@link #changeFlag}. */
	private static final String CHANGED = AuditLog.class.getName() + ".CHANGED";

	private static final Logger log = LoggerFactory.getLogger("io.roster.audit");

	/** The logger for calls that healthy clients repeat all day, which logs at DEBUG. */
	private static final Logger routine = LoggerFactory.getLogger("io.roster.audit.routine");

	private static final int MAX_PATH_CHARS = 1024;

	private AuditLog() {
	}

	/**
	 * Returns the flag that a {@linkplain AccessRules#routine routine} endpoint sets to
	 * have a call logged as a change. Call this method on the request's thread. Any
	 * thread may set the flag until the response is complete.
	 * @param request the current request
	 * @return the request's flag, initially {@code false}
	 */
	public static AtomicBoolean changeFlag(HttpServletRequest request) {
		if (request.getAttribute(CHANGED) instanceof AtomicBoolean existing) {
			return existing;
		}
		AtomicBoolean flag = new AtomicBoolean();
		request.setAttribute(CHANGED, flag);
		return flag;
	}

	/**
	 * Logs a completed request with the logger for its kind.
	 * @param call the details of the request
	 * @param kind the kind of the request, given its response
	 * @param caller the caller, or {@code null} if unknown
	 * @param status the HTTP status of the response
	 */
	public static void write(Call call, Kind kind, @Nullable Caller caller, int status) {
		write(call, kind, caller, status, false);
	}

	static void write(Call call, Kind kind, @Nullable Caller caller, int status, boolean isDryRun) {
		if (kind == Kind.ROUTINE && !routine.isDebugEnabled()) {
			return;
		}
		String outcome = outcome(status);
		String role = (caller != null && caller.role() != null) ? caller.role().text() : null;
		var event = switch (kind) {
			case CHANGE -> log.atInfo();
			case ROUTINE -> routine.atDebug();
		};
		if (caller != null) {
			event = event.addKeyValue("principal", caller.name());
		}
		if (caller != null && caller.type() != null) {
			event = event.addKeyValue("principalType", caller.type());
		}
		if (role != null) {
			event = event.addKeyValue("role", role);
		}
		if (isDryRun) {
			event = event.addKeyValue("dryRun", true);
		}

		String callerText = (caller != null) ? caller.name() : "somebody unknown";
		String roleText = (role != null) ? role : "no role";
		event.addKeyValue("method", call.method)
			.addKeyValue("path", call.path)
			.addKeyValue("status", status)
			.addKeyValue("outcome", outcome)
			.addKeyValue("remote", call.remote)
			.log("{} {} by {} ({}) from {}: {} {}", call.method, call.path, callerText, roleText, call.remote, status,
					isDryRun ? outcome + " (dry run)" : outcome);
	}

	private static String outcome(int status) {
		if (status >= HttpStatus.INTERNAL_SERVER_ERROR.value()) {
			return "failed";
		}
		return (status >= HttpStatus.BAD_REQUEST.value()) ? "refused" : "done";
	}

	/**
	 * The kinds of requests, which have separate loggers.
	 */
	public enum Kind {

		/** A change, or a request that has failed or was refused unexpectedly. */
		CHANGE,

		/** A request of a healthy client that is not logged by default. */
		ROUTINE

	}

	/**
	 * The details of a request, captured while the request object is still valid.
	 *
	 * @param method the HTTP method
	 * @param path the path as it was sent, truncated if it is long
	 * @param remote the address of the client or of its proxy
	 */
	public record Call(String method, String path, String remote) {

		/**
		 * Creates an instance, truncating a long path.
		 */
		public Call {
			path = path.substring(0, Math.min(path.length(), MAX_PATH_CHARS));
		}

	}

}
