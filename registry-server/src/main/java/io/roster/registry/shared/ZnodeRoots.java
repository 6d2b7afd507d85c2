package io.roster.registry.shared;

import io.roster.config.ConfigZnodes;
import io.roster.discovery.spring.RosterDiscoveryProperties;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.cloud.zookeeper.discovery.ZookeeperDiscoveryProperties;
import org.springframework.core.env.Environment;
import org.springframework.stereotype.Component;

/**
 * The znodes below which everything lives that Roster knows, as they are configured.
 *
 * @param instances the absolute root of the sequential znodes of instances
 * @param services the absolute root of the instances in Curator's layout
 * @param locks the absolute root of the locks
 * @param config the absolute root of the applications' configuration
 */
@Component
public record ZnodeRoots(String instances, String services, String locks, String config) {

	/** Roster's own records. */
	public static final String ROSTER = "/roster";

	/** Where the starters up to 0.1.0-preview.3 report on their configuration. */
	public static final String REFUSALS = ROSTER + "/refusals";

	/** The versions of configuration values; applications read them. */
	public static final String CONFIG_HISTORY = ConfigZnodes.HISTORY;

	/** The records of the teams that were added over HTTP. */
	public static final String TEAMS = ROSTER + "/teams";

	@Autowired
	ZnodeRoots(RosterDiscoveryProperties discovery, ZookeeperDiscoveryProperties curator, Environment environment) {
		this(discovery.root(), absolute(curator.getRoot()),
				absolute(environment.getProperty("roster.locks.root", "/locks")),
				absolute(environment.getProperty("spring.cloud.zookeeper.config.root", "config")));
	}

	/**
	 * Spring Cloud's roots may lack their first slash, or have one at their end.
	 * @param root a root as it is configured
	 * @return an absolute path
	 */
	public static String absolute(String root) {
		String path = root.startsWith("/") ? root : "/" + root;
		return (path.length() > 1 && path.endsWith("/")) ? path.substring(0, path.length() - 1) : path;
	}

	/** Whether the path is the root, or below the root. */
	public static boolean isIn(String path, String root) {
		return path.equals(root) || isBelow(path, root);
	}

	public static boolean isBelow(String path, String root) {
		return path.startsWith(root.equals("/") ? root : root + "/");
	}

}
