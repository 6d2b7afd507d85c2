package io.roster.discovery;

import io.roster.coordination.ReadableNames;
import org.apache.zookeeper.common.PathUtils;

/**
 * Checks the names of services. Together with a sequence number, a name must be a valid
 * name of a znode.
 */
public final class ServiceName {

	private static final int LONGEST = 200;

	private ServiceName() {
	}

	/**
	 * Checks the name of a service. A valid name has no slash, no control characters and
	 * no invisible characters, is in one spelling ({@link ReadableNames}), and is not
	 * {@code .} or {@code ..}. These are ZooKeeper's rules for the name of a znode
	 * ({@link PathUtils#validatePath(String)}), and some more. A name must not end with a
	 * minus sign, because the sequence number behind it can become negative.
	 * @param name the name of a service
	 * @return the same name
	 * @throws InvalidServiceNameException if the name is not valid. The message says why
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

	/** The part of the rule that also holds for the id of an instance. */
	public static void requireNode(String what, String name) {
		if (name.isBlank()) {
			throw new IllegalArgumentException(what + " must not be blank");
		}
		if (name.length() > LONGEST) {
			throw new IllegalArgumentException(
					what + " must have at most " + LONGEST + " characters, and this one has " + name.length());
		}
		ReadableNames.check(what, name);
		requirePossible(what, name);
	}

	/**
	 * Checks only ZooKeeper's rule. Other programs may have registered a service under a
	 * name that {@link #requireValid} refuses.
	 * @param what what the name is, the subject of the refusal
	 * @param name a name
	 * @throws IllegalArgumentException if no znode can have it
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
