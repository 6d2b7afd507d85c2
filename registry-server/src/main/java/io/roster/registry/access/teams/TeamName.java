package io.roster.registry.access.teams;

import java.util.regex.Pattern;

import io.roster.http.problem.InvalidRequestException;
import io.roster.registry.shared.ZnodeRoots;
import org.jspecify.annotations.Nullable;

/**
 * The name of a team, which is also valid as a znode name, a ZooKeeper username and a
 * Kubernetes name.
 *
 * @param text the name
 */
record TeamName(String text) {

	private static final Pattern FORM = Pattern.compile("[a-z](?:[a-z0-9-]{0,38}[a-z0-9])?");

	/**
	 * Creates a validated team name from a request value.
	 * @param field the request field that contains the name
	 * @throws InvalidRequestException if the name is missing or invalid
	 */
	static TeamName of(String field, @Nullable String text) {
		if (text == null || !isValid(text)) {
			throw new InvalidRequestException(field, "The name of a team has 1 to 40 characters of a-z, 0-9 and '-'. "
					+ "It begins with a letter, and does not end with '-'.");
		}
		return new TeamName(text);
	}

	/**
	 * Returns whether the text consists of 1 to 40 lowercase letters, digits and hyphens,
	 * begins with a letter, and does not end with a hyphen.
	 */
	static boolean isValid(String text) {
		return FORM.matcher(text).matches();
	}

	/**
	 * Returns the path of the team's top-level znode, such as {@code /team-a}.
	 */
	String path() {
		return "/" + this.text;
	}

	/**
	 * Returns the path of the znode that stores the {@link TeamRecord}, such as
	 * {@code /roster/teams/team-a}.
	 */
	String recordPath() {
		return ZnodeRoots.TEAMS + path();
	}

}
