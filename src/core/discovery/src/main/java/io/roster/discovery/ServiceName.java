package io.roster.discovery;

import io.roster.coordination.ReadableNames;
import org.apache.zookeeper.common.PathUtils;

/**
 * Validates service names. A service name followed by a sequence number must be a valid
 * znode name.
 */
public final class ServiceName {

	private static final int MAX_LENGTH = 200;

	private ServiceName() {
	}

	/**
	 * Validates the name of a service. A valid name is not blank, has at most 200
	 * characters, contains no slashes, control characters or invisible characters, has an
	 * unambiguous spelling (see {@link ReadableNames}), and is not {@code .} or
	 * {@code ..}. These rules extend ZooKeeper's rules for znode names
	 * ({@link PathUtils#validatePath(String)}). In addition, a name must not end with a
	 * minus sign, because the sequence number that follows it can become negative.
	 * @param name the name to validate
	 * @return the given name
	 * @throws InvalidServiceNameException if the name is invalid; the message contains
	 * the reason
	 */
	public static String requireValid(String name) {
		try {
			requireNode("the name of a service", name);
		}
		catch (IllegalArgumentException ex) {
			throw new InvalidServiceNameException(String.valueOf(ex.getMessage()), ex);
		}
		if (name.endsWith("-")) {
			throw new InvalidServiceNameException("the name of a service must not end with a minus sign, "
					+ "which could belong to the number behind it: '" + name + "'");
		}
		return name;
	}

	/**
	 * Validates a name against the rules that apply to both service names and instance
	 * ids. These are the rules of {@link #requireValid}, except that a trailing minus
	 * sign is allowed.
	 * @param what a description of the name, used as the subject of the error message
	 * @param name the name to validate
	 * @throws IllegalArgumentException if the name is blank, too long or otherwise
	 * invalid
	 */
	public static void requireNode(String what, String name) {
		if (name.isBlank()) {
			throw new IllegalArgumentException(what + " must not be blank");
		}
		if (name.length() > MAX_LENGTH) {
			throw new IllegalArgumentException(
					what + " must have at most " + MAX_LENGTH + " characters, and this one has " + name.length());
		}
		ReadableNames.check(what, name);
		requirePossible(what, name);
	}

	/**
	 * Validates a name against ZooKeeper's rules only. Other programs may have registered
	 * a service under a name that {@link #requireValid} rejects. An empty name is not
	 * rejected.
	 * @param what a description of the name, used as the subject of the error message
	 * @param name the name to validate
	 * @throws IllegalArgumentException if the name contains a slash or is otherwise not a
	 * valid znode name
	 */
	public static void requirePossible(String what, String name) {
		if (name.indexOf('/') >= 0) {
			throw new IllegalArgumentException(what + " must not contain a slash: '" + name + "'");
		}
		try {
			PathUtils.validatePath("/" + name);
		}
		catch (IllegalArgumentException ex) {
			throw new IllegalArgumentException(what + " must be valid as the name of a znode: " + ex.getMessage(), ex);
		}
	}

}
