package io.roster.discovery.spring.nacos;

import io.roster.coordination.Coordination;
import io.roster.discovery.spring.DiscoveryRoot;
import io.roster.discovery.spring.RosterDiscoveryProperties;

import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;

import static io.roster.discovery.spring.nacos.Settings.NACOS;
import static io.roster.discovery.spring.nacos.Settings.ZOOKEEPER;

/**
 * Fails the start if a group or a namespace separates the application from others in
 * Nacos, and nothing separates it in Roster.
 */
record EnvironmentCheck(Settings settings, RosterDiscoveryProperties roster,
		Coordination coordination) implements SmartInitializingSingleton {

	private static final String SINGLE_ENVIRONMENT = "roster.discovery.single-environment";

	@Override
	public void afterSingletonsInstantiated() {
		if (!this.settings.isTrue(SINGLE_ENVIRONMENT) && !hasChroot() && !hasOwnRoots()) {
			requireDefault(NACOS + "namespace", "public");
			requireDefault(NACOS + "group", "DEFAULT_GROUP");
		}
	}

	private void requireDefault(String property, String defaultValue) {
		String value = this.settings.text(property);
		if (!value.isEmpty() && !value.equals(defaultValue)) {
			throw new InvalidConfigurationPropertyValueException(property, value,
					"Roster has no namespaces or groups, so calls could reach the instances of another environment. "
							+ "If no other environment uses this ZooKeeper ensemble, set " + SINGLE_ENVIRONMENT
							+ "=true. Otherwise give each environment its own Roster servers and its own chroot, "
							+ "as in spring.cloud.zookeeper.connect-string=zk-1:2181/prod.");
		}
	}

	/** An import or the application's own client may replace the property's address. */
	private boolean hasChroot() {
		String connectString = this.coordination.client().getZookeeperClient().getCurrentConnectionString();
		String serversAndChroot = connectString.replace("://", ":");
		return serversAndChroot.contains("/") && !serversAndChroot.endsWith("/");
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
