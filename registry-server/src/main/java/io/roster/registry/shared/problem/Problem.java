package io.roster.registry.shared.problem;

import java.util.function.Supplier;
import java.util.regex.Pattern;

import io.roster.http.problem.InvalidRequestException;
import io.roster.http.problem.ProblemCatalog;
import io.roster.http.problem.ProblemException;
import io.roster.http.problem.ProblemType;
import org.apache.zookeeper.KeeperException;
import org.jspecify.annotations.Nullable;

import org.springframework.http.HttpStatus;
import org.springframework.http.ProblemDetail;
import org.springframework.stereotype.Component;

/**
 * The types of errors that the registry server returns. The names of the constants are
 * part of the API: for example, {@link #NOT_FOUND} has the type
 * {@code urn:roster:problem:not-found}.
 */
public enum Problem implements ProblemType {

	/**
	 * A path variable or a parameter has an invalid value.
	 */
	INVALID_REQUEST(HttpStatus.BAD_REQUEST, "The request is not valid",
			"Correct it and send it again; nothing was changed."),

	/**
	 * The caller's role does not permit access to the requested resource.
	 */
	FORBIDDEN(HttpStatus.FORBIDDEN, "The credentials are not enough",
			"Ask an operator for credentials with that role; nothing was changed."),

	/**
	 * The requested path does not exist.
	 */
	NOT_FOUND(HttpStatus.NOT_FOUND, "There is nothing at this path",
			"Check the path: /swagger-ui.html describes this API."),

	/**
	 * The path exists but does not support the HTTP method.
	 */
	METHOD_NOT_ALLOWED(HttpStatus.METHOD_NOT_ALLOWED, "This path does not have that method",
			"Use one of the methods in the header Allow."),

	/**
	 * The client accepts none of the media types that the endpoint produces.
	 */
	NOT_ACCEPTABLE(HttpStatus.NOT_ACCEPTABLE, "The answer is not available in that form",
			"Accept application/json, or text/event-stream of a stream, in the header Accept."),

	/** The body is larger than the limit. */
	BODY_TOO_LARGE(HttpStatus.CONTENT_TOO_LARGE, "The body is too large",
			"Send less; roster.access.max-body-size is the limit, and nothing was changed."),

	/**
	 * The data has not been loaded from ZooKeeper yet, which is different from being
	 * empty.
	 */
	NOT_READ_YET(HttpStatus.SERVICE_UNAVAILABLE, "The registry has not been read yet",
			"Ask again after the time in the header Retry-After, here or at another replica."),

	/**
	 * No instance has the given id.
	 */
	NO_SUCH_INSTANCE(HttpStatus.NOT_FOUND, "There is no such instance",
			"Read the list of its service again: it may be back under another id. Nothing was changed."),

	/** No instance has the given address. */
	NO_SUCH_HOST(HttpStatus.NOT_FOUND, "There is no such host",
			"Give the whole address as the instances have registered it, without a port; nothing was changed."),

	/** The drain of a host would leave a service without a usable instance. */
	LAST_INSTANCES(HttpStatus.CONFLICT, "A service would have no usable instance",
			"Start instances on another host, or force the drain; nothing was changed."),

	/** Instances are not in the state that a request has named as its condition. */
	INSTANCES_CHANGED(HttpStatus.PRECONDITION_FAILED, "The instances are not in the expected state",
			"Check their state before you retry; nothing was changed."),

	/** A lane has another share than a request has named as its condition. */
	SHARE_CHANGED(HttpStatus.PRECONDITION_FAILED, "The share was changed in between",
			"Read it again before you retry; nothing was changed."),

	/**
	 * The instance's znode has a format that cannot store a status.
	 */
	FOREIGN_INSTANCE(HttpStatus.CONFLICT, "The instance is another program's",
			"Change it with the program that has registered it; nothing was changed."),

	/**
	 * An instance that was registered over HTTP no longer exists.
	 */
	INSTANCE_GONE(HttpStatus.GONE, "The instance is gone",
			"It has expired, or was removed: register it again, under a new id."),

	/** A registration belongs to another principal. */
	NOT_YOURS(HttpStatus.FORBIDDEN, "The instance is another principal's",
			"Use the credentials with which it was registered, or an operator's; nothing was changed."),

	/**
	 * The registrations over HTTP have reached their storage limit in ZooKeeper.
	 */
	TOO_MANY_REGISTRATIONS(HttpStatus.TOO_MANY_REQUESTS, "The registrations take too much space",
			"Remove instances, or raise roster.registrations.max-names, max-data or max-percent-per-principal, "
					+ "or the heap; nothing was changed."),

	/** The configuration would exceed its budget, even without old versions. */
	TOO_MUCH_CONFIG(HttpStatus.TOO_MANY_REQUESTS, "The configuration takes too much space",
			"Delete or shorten values, or raise the heap or roster.config.max-memory; nothing was changed."),

	/** ZooKeeper refuses a write because of a quota. */
	QUOTA_EXCEEDED(HttpStatus.TOO_MANY_REQUESTS, "The ZooKeeper quota is full",
			"Deregister instances, release locks, or ask an operator of the ensemble to raise the quota; nothing was changed."),

	/**
	 * The znode, or the parent of a new znode, does not exist.
	 */
	NO_SUCH_ZNODE(HttpStatus.NOT_FOUND, "There is no such znode",
			"Check the path, and make the parents first; nothing was changed."),

	/**
	 * The znode to create already exists.
	 */
	ZNODE_EXISTS(HttpStatus.CONFLICT, "The znode exists", "Write to it, or choose another name; nothing was changed."),

	/**
	 * The znode to delete has children.
	 */
	ZNODE_HAS_CHILDREN(HttpStatus.CONFLICT, "The znode has children",
			"Delete them first, or all of it with recursive=true; nothing was changed."),

	/**
	 * The parent is an ephemeral znode, which cannot have children.
	 */
	EPHEMERAL_PARENT(HttpStatus.CONFLICT, "An ephemeral znode has no children",
			"Choose another parent; nothing was changed."),

	/**
	 * The change is based on an outdated version of the znode.
	 */
	STALE_VERSION(HttpStatus.PRECONDITION_FAILED, "The znode was changed in between",
			"Read it again before you retry; nothing was changed."),

	/**
	 * No property has the given name.
	 */
	NO_SUCH_PROPERTY(HttpStatus.NOT_FOUND, "There is no such property",
			"Read the properties of the application again; nothing was changed."),

	/**
	 * The change is based on an outdated version of the property.
	 */
	CONFIG_CHANGED(HttpStatus.PRECONDITION_FAILED, "The property was changed in between",
			"Read it again before you retry; nothing was changed."),

	/** The history of an application has no such step. */
	NO_SUCH_STEP(HttpStatus.NOT_FOUND, "There is no such step",
			"Read the history of the application; nothing was changed."),

	/** A step cannot be undone as a whole. */
	UNDO_REFUSED(HttpStatus.CONFLICT, "The step cannot be undone",
			"Write the values that you want as a new step; nothing was changed."),

	/** The history does not prove the values that an application had after a step. */
	ROLLBACK_REFUSED(HttpStatus.CONFLICT, "The history cannot prove these values", "Nothing was changed."),

	/** A rollback would delete more than half of an application's values. */
	DELETES_MOST_VALUES(HttpStatus.CONFLICT, "Most values would be deleted",
			"If that is intended, add --force, or force: true; nothing was changed."),

	/**
	 * The change affects ZooKeeper's own znodes, or affects a protected znode without
	 * {@code force=true}.
	 */
	PROTECTED_ZNODE(HttpStatus.FORBIDDEN, "The znode is protected from accidents", "Nothing was changed."),

	/**
	 * The ACL of a znode denies the operation to this server.
	 */
	NOT_PERMITTED(HttpStatus.FORBIDDEN, "The ensemble does not permit it",
			"Its ACL must name this server's user; nothing was changed."),

	/**
	 * No team has the given name.
	 */
	NO_SUCH_TEAM(HttpStatus.NOT_FOUND, "There is no such team", "Read the list of the teams; nothing was changed."),

	/**
	 * A team cannot be added, changed or removed in the current state.
	 */
	TEAM_REFUSED(HttpStatus.CONFLICT, "The team cannot be added, changed or removed", "Nothing was changed."),

	/**
	 * The removal of a team stopped at a znode that cannot be deleted.
	 */
	TEAM_PARTLY_REMOVED(HttpStatus.CONFLICT, "The team is only partly removed",
			"Until then, the team has the state REMOVING."),

	/**
	 * The backup is incomplete. The caller can choose to accept a partial backup.
	 */
	BACKUP_PARTIAL(HttpStatus.CONFLICT, "A part of the backup is missing",
			"To go on without it, add --partial, or partial=true."),

	/** No backup can be made. */
	BACKUP_IMPOSSIBLE(HttpStatus.CONFLICT, "No backup can be made", "Keep the last backup."),

	/** A restore would write other znodes than its dry run has shown. */
	RESTORE_CHANGED(HttpStatus.PRECONDITION_FAILED, "The znodes were changed in between",
			"Look at a new preview before you retry; nothing was changed."),

	/** The connection was lost during a restore. */
	RESTORE_INTERRUPTED(HttpStatus.SERVICE_UNAVAILABLE, "The restore is only partly done",
			"Repeat the same restore: it writes the rest."),

	/** The floor of the fencing tokens cannot be written. */
	TOKENS_NOT_RAISED(HttpStatus.CONFLICT, "The fencing tokens cannot be raised", "They may be lower than before."),

	/**
	 * The request exceeds ZooKeeper's size limit.
	 */
	TOO_LARGE_FOR_ZOOKEEPER(HttpStatus.CONTENT_TOO_LARGE, "ZooKeeper does not take so much at once",
			"Its jute.maxbuffer is the limit, and nothing was changed."),

	/** No member of the ensemble answers. */
	ENSEMBLE_UNREACHABLE(HttpStatus.SERVICE_UNAVAILABLE, "The ensemble cannot be reached",
			"Check the current state, and try again after the time in the header Retry-After."),

	/**
	 * The console's lock service does not respond, or its response is invalid.
	 */
	LOCK_SERVICE_UNREACHABLE(HttpStatus.SERVICE_UNAVAILABLE, "The lock service cannot be reached",
			"Whether something was changed is not known: look at the queue before you ask again."),

	/**
	 * No lock service is configured for the console.
	 */
	NO_LOCK_SERVICE(HttpStatus.NOT_FOUND, "There is no lock service",
			"Say where it is with roster.console.lock-service."),

	/**
	 * The issuer or the role configuration does not allow the user to sign in.
	 */
	SIGN_IN_REFUSED(HttpStatus.FORBIDDEN, "The sign-in was refused", "Sign in again, or with an API key."),

	/**
	 * The issuer is currently unavailable for signing in.
	 */
	ISSUER_AWAY(HttpStatus.SERVICE_UNAVAILABLE, "The issuer does not answer",
			"Sign in with an API key, or try again later."),

	/** An error of the registry server itself. */
	INTERNAL_ERROR(HttpStatus.INTERNAL_SERVER_ERROR, "Something went wrong in the registry server",
			"Its log has the cause."),

	/**
	 * The web server cannot produce a response, for example because of a timeout.
	 */
	UNAVAILABLE(HttpStatus.SERVICE_UNAVAILABLE, "There is no answer now",
			"Send the request again later, here or at another replica."),

	/**
	 * Any other client error, for which only the status code is known.
	 */
	REFUSED(HttpStatus.BAD_REQUEST, "The request was refused",
			"Correct the request and send it again; nothing was changed.");

	/**
	 * Matches an unpaired surrogate. Patterns match by code point, so the halves of a
	 * valid pair do not match.
	 */
	private static final Pattern UNPAIRED_SURROGATE = Pattern.compile("\\p{Cs}");

	@SuppressWarnings("ImmutableEnumChecker") // A record of an enum and two strings.
	private final Text text;

	Problem(HttpStatus status, String title, String advice) {
		this.text = new Text(status, title, advice);
	}

	@Override
	public Text text() {
		return this.text;
	}

	/**
	 * Rejects a request if its data has not been loaded yet, because an empty response
	 * would wrongly suggest that there is no data.
	 * @param loaded whether the data has been loaded
	 * @param refusal supplies the reason why ZooKeeper refuses the read, or {@code null}
	 * if it does not. Used only for the error message
	 * @throws ProblemException of the type {@link #NOT_READ_YET}, with a retry delay of
	 * one second, if the data has not been loaded
	 */
	public static void requireLoaded(boolean loaded, Supplier<@Nullable String> refusal) {
		if (!loaded) {
			String cause = refusal.get();
			ProblemDetail detail = (cause != null) ? NOT_READ_YET.because(cause) : NOT_READ_YET.detail();
			throw new ProblemException(detail, 1);
		}
	}

	/**
	 * Rejects text that contains an unpaired surrogate. Such text cannot be encoded in
	 * UTF-8, so it would break every response that contains it.
	 * @param field the name of the request field
	 * @param text the text to check
	 * @throws InvalidRequestException if the text contains an unpaired surrogate
	 */
	public static void requireValidUnicode(String field, String text) {
		if (UNPAIRED_SURROGATE.matcher(text).find()) {
			throw new InvalidRequestException(field, field + " has half a surrogate pair, which is not a character.");
		}
	}

	/**
	 * Creates the response body for a write that ZooKeeper rejected because of a quota.
	 * @param refusal the exception from ZooKeeper
	 * @return the response body
	 */
	public static ProblemDetail quotaExceeded(KeeperException refusal) {
		return QUOTA_EXCEEDED.because("The ZooKeeper quota is full: there is no room for '" + refusal.getPath() + "'.");
	}

	/**
	 * Maps the errors of Spring MVC and the web server to the problem types of this API.
	 * Only the status code of such an error is known, so the mapped types must not imply
	 * a Roster-specific cause.
	 */
	@Component
	static class Catalog implements ProblemCatalog {

		@Override
		public ProblemType kindOf(int status) {
			return switch (status) {
				case 400 -> INVALID_REQUEST;
				case 403 -> FORBIDDEN;
				case 404 -> NOT_FOUND;
				case 405 -> METHOD_NOT_ALLOWED;
				case 406 -> NOT_ACCEPTABLE;
				case 413 -> BODY_TOO_LARGE;
				case 503 -> UNAVAILABLE;
				default -> (status >= 500) ? INTERNAL_ERROR : REFUSED;
			};
		}

	}

}
