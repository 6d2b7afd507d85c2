package io.roster.discovery;

/**
 * A folder of instances that is more than one level below the root of Curator's layout.
 * Spring Cloud ZooKeeper creates such a folder for a name that contains a slash.
 *
 * @param path the path relative to the root, such as {@code acme/pay}
 */
public record NestedFolder(String path) {

	/**
	 * Validates the path.
	 * @throws IllegalArgumentException if the path is absolute or has only one segment
	 */
	public NestedFolder {
		if (path.indexOf('/') <= 0) {
			throw new IllegalArgumentException(
					"a nested folder must have a path such as 'acme/pay', not '" + path + "'");
		}
	}

	/**
	 * Returns the service to which the instances in this folder belong.
	 * @return the path with dots instead of slashes, such as {@code acme.pay}
	 */
	public String service() {
		return this.path.replace('/', '.');
	}

	/**
	 * Returns the name of the root's child that contains this folder.
	 * @return the first segment of the path, such as {@code acme}
	 */
	public String topFolder() {
		return this.path.substring(0, this.path.indexOf('/'));
	}

}
