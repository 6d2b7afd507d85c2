package io.roster.discovery.spring;

import org.apache.zookeeper.common.PathUtils;

import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;

/**
 * Validates the path of the znode below which instances are registered.
 */
public final class DiscoveryRoot {

	private DiscoveryRoot() {
	}

	/**
	 * Validates a path by the rules of the ZooKeeper client.
	 * @param path the value of {@code roster.discovery.root}
	 * @return the given path
	 * @throws InvalidConfigurationPropertyValueException if the value is not a valid
	 * absolute path
	 */
	static String requireValid(String path) {
		return requireValid("roster.discovery.root", path);
	}

	/**
	 * Normalizes and validates the root of Curator's layout. As in Spring Cloud
	 * ZooKeeper, the leading slash is optional and a trailing slash is ignored.
	 * @param path the value of {@code spring.cloud.zookeeper.discovery.root}
	 * @return the absolute path of the znode
	 * @throws InvalidConfigurationPropertyValueException if the value is not a valid path
	 */
	public static String ofCurator(String path) {
		String absolute = path.startsWith("/") ? path : "/" + path;
		if (absolute.length() > 1 && absolute.endsWith("/")) {
			absolute = absolute.substring(0, absolute.length() - 1);
		}
		return requireValid("spring.cloud.zookeeper.discovery.root", absolute);
	}

	private static String requireValid(String property, String path) {
		try {
			PathUtils.validatePath(path);
			return path;
		}
		catch (IllegalArgumentException ex) {
			throw new InvalidConfigurationPropertyValueException(property, path,
					"It must be the absolute path of a znode, such as /servers: " + ex.getMessage() + ".");
		}
	}

}
