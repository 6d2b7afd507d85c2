package io.roster.registry.access.teams;

import java.util.regex.Pattern;

import io.roster.http.problem.InvalidRequestException;
import io.roster.registry.shared.ZnodeRoots;
import org.jspecify.annotations.Nullable;

/**
 * The name of a team. It is valid as a znode, as a ZooKeeper user, and in Kubernetes.
 *
 * @param text the name
 */
record TeamName(String text) {

	private static final Pattern FORM = Pattern.compile("[a-z](?:[a-z0-9-]{0,38}[a-z0-9])?");

	/**
	 * Checks a name.
	 * @param field the part of the request that has the name
	 * @throws InvalidRequestException if it is no name
	 */
	static TeamName of(String field, @Nullable String text) {
		if (text == null || !isValid(text)) {
			throw new InvalidRequestException(field, "The name of a team has 1 to 40 characters of a-z, 0-9 and '-'. "
					+ "It begins with a letter, and does not end with '-'.");
		}
		return new TeamName(text);
	}

	static boolean isValid(String text) {
		return FORM.matcher(text).matches();
	}

	/** The znode of the team. */
	String path() {
		return "/" + this.text;
	}

	String recordPath() {
		return ZnodeRoots.TEAMS + path();
	}

}
