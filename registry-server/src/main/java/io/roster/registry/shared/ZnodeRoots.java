package io.roster.registry.shared;

import io.roster.config.ConfigZnodes;
import io.roster.discovery.spring.RosterDiscoveryProperties;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.cloud.zookeeper.discovery.ZookeeperDiscoveryProperties;
import org.springframework.core.env.Environment;
import org.springframework.stereotype.Component;

/**
 * The configured root paths of Roster's data in ZooKeeper.
 *
 * @param instances the absolute root of the sequential znodes of instances
 * @param services the absolute root of the instances in Curator's layout
 * @param locks the absolute root of the locks
 * @param config the absolute root of the applications' configuration
 */
@Component
public record ZnodeRoots(String instances, String services, String locks, String config) {

	/**
	 * The root of Roster's own records.
	 */
	public static final String ROSTER = "/roster";

	/**
	 * The root of the version history of configuration values, which applications read.
	 */
	public static final String CONFIG_HISTORY = ConfigZnodes.HISTORY;

	/**
	 * The root of the records of the teams that were added over HTTP.
	 */
	public static final String TEAMS = ROSTER + "/teams";

	/**
	 * Takes the roots of the instances from the discovery properties, and the others from
	 * {@code roster.locks.root} (by default {@code /locks}) and
	 * {@code spring.cloud.zookeeper.config.root} (by default {@code /config}). Relative
	 * roots are made absolute.
	 */
	@Autowired
	ZnodeRoots(RosterDiscoveryProperties discovery, ZookeeperDiscoveryProperties curator, Environment environment) {
		this(discovery.root(), absolute(curator.getRoot()),
				absolute(environment.getProperty("roster.locks.root", "/locks")),
				absolute(environment.getProperty("spring.cloud.zookeeper.config.root", "config")));
	}

	/**
	 * Normalizes a configured root by adding a missing leading slash and removing a
	 * trailing slash. Spring Cloud accepts roots in these forms. The root {@code /} is
	 * returned unchanged.
	 * @param root the configured root
	 * @return the absolute path
	 */
	public static String absolute(String root) {
		String path = root.startsWith("/") ? root : "/" + root;
		if (path.length() > 1 && path.endsWith("/")) {
			return path.substring(0, path.length() - 1);
		}
		return path;
	}

	/**
	 * Returns whether the path is the given root or one of its descendants.
	 */
	public static boolean isIn(String path, String root) {
		return path.equals(root) || isBelow(path, root);
	}

	/**
	 * Returns whether the path is a descendant of the given root. Every absolute path
	 * counts as below {@code /}.
	 */
	public static boolean isBelow(String path, String root) {
		String prefix = root.equals("/") ? root : root + "/";
		return path.startsWith(prefix);
	}

}
