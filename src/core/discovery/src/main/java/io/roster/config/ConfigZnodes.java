package io.roster.config;

/**
 * Maps between property names and the names of the znodes that store configuration. For
 * internal use only.
 */
public final class ConfigZnodes {

	/** The root of the recorded versions of all values. */
	public static final String HISTORY = "/roster/config";

	/**
	 * The escape sequence for a slash in a znode name. A property name must not contain
	 * this sequence.
	 */
	public static final String ESCAPED_SLASH = "%2F";

	private ConfigZnodes() {
	}

	/**
	 * Returns the name of the znode for a property, replacing each slash with
	 * {@value #ESCAPED_SLASH}.
	 * @param key the name of the property
	 * @return a name without slashes
	 */
	public static String nameOf(String key) {
		return key.replace("/", ESCAPED_SLASH);
	}

	/**
	 * Returns the property that a znode stores. Nested znodes are joined with dots, as in
	 * Spring Cloud ZooKeeper, and escaped slashes are restored.
	 * @param path the path of the znode, relative to the znode of its application
	 * @return the name of the property
	 */
	public static String keyOf(String path) {
		return path.replace('/', '.').replace(ESCAPED_SLASH, "/");
	}

}
