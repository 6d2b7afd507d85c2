package io.roster.http.access;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.http.HttpStatus;

/**
 * One line for each request that is not safe, with what it has to say as key-value pairs
 * too: {@code principal}, {@code principalType} and {@code role} (absent where there are
 * no valid credentials), {@code method}, {@code path} (as it was sent, without the
 * query), {@code status}, {@code outcome} ({@code done}, {@code refused} or
 * {@code failed}) and {@code remote}. Neither bodies nor headers are in it.
 */
public final class AuditLog {

	/**
	 * The attribute of a request with the {@link Caller} who has signed in or out by it.
	 */
	public static final String SIGNED_IN = AuditLog.class.getName() + ".SIGNED_IN";

	private static final Logger log = LoggerFactory.getLogger("io.roster.audit");

	/** What is done again and again while nothing changes hands, to be silenced alone. */
	private static final Logger renewals = LoggerFactory.getLogger("io.roster.audit.renewals");

	private static final int MAX_PATH_CHARS = 1024;

	private AuditLog() {
	}

	/**
	 * Writes the line.
	 * @param call what was called
	 * @param caller who called it; {@code null} if nobody knows
	 * @param status the status of the answer
	 */
	public static void write(Call call, @Nullable Caller caller, int status) {
		String outcome = outcome(status);
		Logger logger = (call.renewal && status < HttpStatus.BAD_REQUEST.value()) ? renewals : log;
		String role = (caller != null && caller.role() != null) ? caller.role().text() : null;
		var event = logger.atInfo();
		if (caller != null) {
			event = event.addKeyValue("principal", caller.name());
		}
		if (caller != null && caller.type() != null) {
			event = event.addKeyValue("principalType", caller.type());
		}
		if (role != null) {
			event = event.addKeyValue("role", role);
		}
		event.addKeyValue("method", call.method)
			.addKeyValue("path", call.path)
			.addKeyValue("status", status)
			.addKeyValue("outcome", outcome)
			.addKeyValue("remote", call.remote)
			.log("{} {} by {} ({}) from {}: {} {}", call.method, call.path,
					(caller != null) ? caller.name() : "somebody unknown", (role != null) ? role : "no role",
					call.remote, status, outcome);
	}

	private static String outcome(int status) {
		if (status >= HttpStatus.INTERNAL_SERVER_ERROR.value()) {
			return "failed";
		}
		return (status >= HttpStatus.BAD_REQUEST.value()) ? "refused" : "done";
	}

	/**
	 * What is called, noted before the request is gone.
	 *
	 * @param method the method
	 * @param path the path as it was sent; only the beginning of a long one is kept
	 * @param remote the address of the client, or of the proxy before it
	 * @param renewal whether it keeps alive what there is
	 */
	public record Call(String method, String path, String remote, boolean renewal) {

		/**
		 * Notes a call.
		 */
		public Call {
			path = path.substring(0, Math.min(path.length(), MAX_PATH_CHARS));
		}

	}

}
