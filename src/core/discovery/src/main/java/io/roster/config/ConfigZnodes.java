package io.roster.config;

/** The names of the znodes that store configuration. For Roster's own use. */
public final class ConfigZnodes {

	/** The root of the recorded versions of all values. */
	public static final String HISTORY = "/roster/config";

	/** Replaces a slash in the name of a znode. A key must not contain this text. */
	public static final String ESCAPED_SLASH = "%2F";

	private ConfigZnodes() {
	}

	/**
	 * Returns the name of the znode for a property.
	 * @param key the name of the property
	 * @return a name without slashes
	 */
	public static String nameOf(String key) {
		return key.replace("/", ESCAPED_SLASH);
	}

	/**
	 * Returns the property that a znode stores. Nested znodes are joined with dots, as in
	 * Spring Cloud ZooKeeper.
	 * @param path the path of the znode, relative to the znode of its application
	 * @return the name of the property
	 */
	public static String keyOf(String path) {
		return path.replace('/', '.').replace(ESCAPED_SLASH, "/");
	}

}
