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
 * The kinds of errors that the registry server answers with. The name is part of the API:
 * {@code urn:roster:problem:not-found} is the type of {@link #NOT_FOUND}.
 */
public enum Problem implements ProblemType {

	/** A path variable or a parameter is outside of what is allowed. */
	INVALID_REQUEST(HttpStatus.BAD_REQUEST, "The request is not valid",
			"Correct it and send it again; nothing was changed."),

	/** The caller's role is too weak for what a path or a parameter names. */
	FORBIDDEN(HttpStatus.FORBIDDEN, "The credentials are not enough",
			"Ask an operator for credentials with that role; nothing was changed."),

	/** No such path. */
	NOT_FOUND(HttpStatus.NOT_FOUND, "There is nothing at this path",
			"Check the path: /swagger-ui.html describes this API."),

	/** The path exists, with other methods. */
	METHOD_NOT_ALLOWED(HttpStatus.METHOD_NOT_ALLOWED, "This path does not have that method",
			"Use one of the methods in the header Allow."),

	/** The client accepts nothing that the path has. */
	NOT_ACCEPTABLE(HttpStatus.NOT_ACCEPTABLE, "The answer is not available in that form",
			"Accept application/json, or text/event-stream of a stream, in the header Accept."),

	/** The body is larger than the limit. */
	BODY_TOO_LARGE(HttpStatus.CONTENT_TOO_LARGE, "The body is too large",
			"Send less; roster.access.max-body-size is the limit, and nothing was changed."),

	/** Nothing is known yet, which is not the same as knowing that there is nothing. */
	NOT_READ_YET(HttpStatus.SERVICE_UNAVAILABLE, "The registry has not been read yet",
			"Ask again after the time in the header Retry-After, here or at another replica."),

	/** There is no instance with an id. */
	NO_SUCH_INSTANCE(HttpStatus.NOT_FOUND, "There is no such instance",
			"Read the list of its service again: it may be back under another id. Nothing was changed."),

	/** What stands in an instance's znode has no place for a status. */
	FOREIGN_INSTANCE(HttpStatus.CONFLICT, "The instance is another program's",
			"Change it with the program that has registered it; nothing was changed."),

	/** A registration over REST is no longer there. */
	INSTANCE_GONE(HttpStatus.GONE, "The instance is gone",
			"It has expired, or was removed: register it again, under a new id."),

	/** A registration belongs to another principal. */
	NOT_YOURS(HttpStatus.FORBIDDEN, "The instance is another principal's",
			"Use the credentials with which it was registered, or an operator's; nothing was changed."),

	/** The registrations over HTTP take as much of ZooKeeper as they may. */
	TOO_MANY_REGISTRATIONS(HttpStatus.TOO_MANY_REQUESTS, "The registrations take too much space",
			"Remove instances, or raise roster.registrations.max-names, max-data or max-percent-per-principal; "
					+ "nothing was changed."),

	/** ZooKeeper refuses a write because of a quota. */
	QUOTA_EXCEEDED(HttpStatus.TOO_MANY_REQUESTS, "The ZooKeeper quota is full",
			"Deregister instances, release locks, or ask an operator of the ensemble to raise the quota; nothing was changed."),

	/** There is no znode at a path, or no parent for a new one. */
	NO_SUCH_ZNODE(HttpStatus.NOT_FOUND, "There is no such znode",
			"Check the path, and make the parents first; nothing was changed."),

	/** A znode that is to be made is there. */
	ZNODE_EXISTS(HttpStatus.CONFLICT, "The znode exists", "Write to it, or choose another name; nothing was changed."),

	/** A znode that is to be deleted has children. */
	ZNODE_HAS_CHILDREN(HttpStatus.CONFLICT, "The znode has children",
			"Delete them first, or all of it with recursive=true; nothing was changed."),

	/** A znode that ends with its session has no children. */
	EPHEMERAL_PARENT(HttpStatus.CONFLICT, "An ephemeral znode has no children",
			"Choose another parent; nothing was changed."),

	/** A change was made on a version that stands no more. */
	STALE_VERSION(HttpStatus.PRECONDITION_FAILED, "The znode was changed in between",
			"Read it again and decide anew; nothing was changed."),

	/** There is no property of a name. */
	NO_SUCH_PROPERTY(HttpStatus.NOT_FOUND, "There is no such property",
			"Read the properties of the application again; nothing was changed."),

	/** A property was to be changed on a version that stands no more. */
	CONFIG_CHANGED(HttpStatus.PRECONDITION_FAILED, "The property was changed in between",
			"Read it again and decide anew; nothing was changed."),

	/** Something that others rely on was to be changed without saying so. */
	PROTECTED_ZNODE(HttpStatus.FORBIDDEN, "The znode is protected from accidents", "Nothing was changed."),

	/** The ACL of a znode does not let this server do it. */
	NOT_PERMITTED(HttpStatus.FORBIDDEN, "The ensemble does not permit it",
			"Its ACL must name this server's user; nothing was changed."),

	/** There is no team of a name. */
	NO_SUCH_TEAM(HttpStatus.NOT_FOUND, "There is no such team", "Read the list of the teams; nothing was changed."),

	/** A team cannot be added, changed or removed as things are. */
	TEAM_REFUSED(HttpStatus.CONFLICT, "The team cannot be added, changed or removed", "Nothing was changed."),

	/** A removal has met a znode that it cannot delete. */
	TEAM_PARTLY_REMOVED(HttpStatus.CONFLICT, "The team is only partly removed",
			"Until then, the team has the state REMOVING."),

	/** A part is missing, and the caller may accept that. */
	BACKUP_PARTIAL(HttpStatus.CONFLICT, "A part of the backup is missing",
			"To go on without it, add --partial, or partial=true."),

	/** No backup can be made. */
	BACKUP_IMPOSSIBLE(HttpStatus.CONFLICT, "No backup can be made", "Keep the last backup."),

	/** The connection was lost during a restore. */
	RESTORE_INTERRUPTED(HttpStatus.SERVICE_UNAVAILABLE, "The restore is only partly done",
			"Repeat the same restore: it writes the rest."),

	/** The floor of the fencing tokens cannot be written. */
	TOKENS_NOT_RAISED(HttpStatus.CONFLICT, "The fencing tokens cannot be raised", "They may be lower than before."),

	/** Larger than what ZooKeeper takes. */
	TOO_LARGE_FOR_ZOOKEEPER(HttpStatus.CONTENT_TOO_LARGE, "ZooKeeper does not take so much at once",
			"Its jute.maxbuffer is the limit, and nothing was changed."),

	/** No member of the ensemble answers. */
	ENSEMBLE_UNREACHABLE(HttpStatus.SERVICE_UNAVAILABLE, "The ensemble cannot be reached",
			"Look what stands there, and ask again after the time in the header Retry-After."),

	/** The console's lock service gives no answer, or none that is one. */
	LOCK_SERVICE_UNREACHABLE(HttpStatus.SERVICE_UNAVAILABLE, "The lock service cannot be reached",
			"Whether something was changed is not known: look at the queue before you ask again."),

	/** The console has no lock service. */
	NO_LOCK_SERVICE(HttpStatus.NOT_FOUND, "There is no lock service",
			"Say where it is with roster.console.lock-service."),

	/** The issuer, or the configuration of the roles, does not let somebody sign in. */
	SIGN_IN_REFUSED(HttpStatus.FORBIDDEN, "The sign-in was refused", "Sign in again, or with an API key."),

	/** Nobody can sign in at the issuer now. */
	ISSUER_AWAY(HttpStatus.SERVICE_UNAVAILABLE, "The issuer does not answer",
			"Sign in with an API key, or try again later."),

	/** An error of the registry server itself. */
	INTERNAL_ERROR(HttpStatus.INTERNAL_SERVER_ERROR, "Something went wrong in the registry server",
			"Its log has the cause."),

	/** The web server gives no answer, for example because one takes too long. */
	UNAVAILABLE(HttpStatus.SERVICE_UNAVAILABLE, "There is no answer now",
			"Send the request again later, here or at another replica."),

	/** Any other refusal, by its status alone. */
	REFUSED(HttpStatus.BAD_REQUEST, "The request was refused",
			"Correct the request and send it again; nothing was changed.");

	/** By characters, so that this finds no half of a whole pair. */
	private static final Pattern HALF_PAIR = Pattern.compile("\\p{Cs}");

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
	 * Refuses to answer before something has been read: an empty answer would say that
	 * there is nothing.
	 * @param loaded whether it has been read
	 * @param refusal why ZooKeeper refuses to be read, {@code null} if it does not
	 * @throws ProblemException if it has not been read
	 */
	public static void requireLoaded(boolean loaded, Supplier<@Nullable String> refusal) {
		if (!loaded) {
			String cause = refusal.get();
			throw new ProblemException((cause != null) ? NOT_READ_YET.because(cause) : NOT_READ_YET.detail(), 1);
		}
	}

	/**
	 * Refuses half a surrogate pair. It is no character and cannot be written in UTF-8,
	 * so that it would spoil each answer that contains it.
	 * @param field the part of the request
	 * @param text its text
	 * @throws InvalidRequestException if the text has one
	 */
	public static void requireCharacters(String field, String text) {
		if (HALF_PAIR.matcher(text).find()) {
			throw new InvalidRequestException(field, field + " has half a surrogate pair, which is no character.");
		}
	}

	/**
	 * ZooKeeper has refused a write because of a quota.
	 * @param refusal its answer
	 * @return the body of the answer
	 */
	public static ProblemDetail quotaExceeded(KeeperException refusal) {
		return QUOTA_EXCEEDED.because("The ZooKeeper quota is full: there is no room for '" + refusal.getPath() + "'.");
	}

	/**
	 * What Spring MVC and the web server refuse, in the words of this API. They tell only
	 * the status, so that none of these errors may name a reason of ours.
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
