package io.roster.discovery.spring.nacos;

import java.util.ArrayList;
import java.util.List;

import io.roster.discovery.spring.DiscoveryRoot;
import io.roster.discovery.spring.RosterDiscoveryProperties;
import io.roster.discovery.spring.support.Warnings;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.beans.factory.SmartInitializingSingleton;

import static io.roster.discovery.spring.nacos.Settings.NACOS;
import static io.roster.discovery.spring.nacos.Settings.ZOOKEEPER;

/**
 * Warns if a group or a namespace separates the application from others in Nacos, and
 * nothing separates it in Roster.
 */
record EnvironmentWarning(Settings settings, RosterDiscoveryProperties roster) implements SmartInitializingSingleton {

	private static final Logger logger = LoggerFactory.getLogger("io.roster.nacos.environment");

	@Override
	public void afterSingletonsInstantiated() {
		Warnings.check(this::check);
	}

	private void check() {
		List<String> separators = separatorsInNacos();
		if (separators.isEmpty() || hasChroot() || hasOwnRoots()) {
			return;
		}
		logger.warn("Roster ignores Nacos's groups and namespaces ({}), so calls can reach the instances of another "
				+ "environment. Give each environment its own Roster servers and its own chroot, as in "
				+ "spring.cloud.zookeeper.connect-string=zk1:2181/prod. If no other environment uses this ZooKeeper, "
				+ "set logging.level.{}=error", String.join(", ", separators), logger.getName());
	}

	private List<String> separatorsInNacos() {
		List<String> separators = new ArrayList<>();
		String group = this.settings.text(NACOS + "group");
		if (!group.isEmpty() && !group.equals("DEFAULT_GROUP")) {
			separators.add(NACOS + "group=" + group);
		}
		String namespace = this.settings.text(NACOS + "namespace");
		if (!namespace.isEmpty() && !namespace.equals("public")) {
			separators.add(NACOS + "namespace=" + namespace);
		}
		return separators;
	}

	private boolean hasChroot() {
		String connectString = this.settings.text("spring.cloud.zookeeper.connect-string");
		return connectString.contains("/") && !connectString.endsWith("/");
	}

	private boolean hasOwnRoots() {
		if (this.roster.root().equals("/servers")) {
			return false;
		}
		boolean usesCuratorRoot = this.roster.registerIn() == RosterDiscoveryProperties.RegisterIn.BOTH
				|| this.roster.layout() == RosterDiscoveryProperties.InstanceLayout.BY_SERVICE;
		return !usesCuratorRoot || hasOwnCuratorRoot();
	}

	private boolean hasOwnCuratorRoot() {
		String root = this.settings.text(ZOOKEEPER + "root");
		return !root.isEmpty() && !DiscoveryRoot.ofCurator(root).equals("/services");
	}

}
