package io.roster.discovery.spring.nacos;

import io.roster.discovery.spring.RosterDiscoveryProperties;
import io.roster.discovery.spring.support.Warnings;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.beans.factory.SmartInitializingSingleton;

/**
 * Warns if Nacos's load balancer is enabled. It needs the metadata {@code nacos.weight}
 * and Nacos's class of instances, so it cannot choose an instance from Roster.
 */
record LoadBalancerWarning(Settings settings, RosterDiscoveryProperties roster) implements SmartInitializingSingleton {

	private static final Logger logger = LoggerFactory.getLogger("io.roster.nacos.loadbalancer");

	private static final String ENABLED = "spring.cloud.loadbalancer.nacos.enabled";

	@Override
	public void afterSingletonsInstantiated() {
		Warnings.check(this::check);
	}

	private void check() {
		// Nacos's condition compares the text, so "on" and "yes" do not count.
		boolean enabled = this.settings.text(ENABLED).equalsIgnoreCase("true");
		if (enabled && this.roster.follow() && !this.settings.isFalse("spring.cloud.loadbalancer.enabled")) {
			logger.warn("Nacos's load balancer replaces Roster's, and fails each call of a service that is only in "
					+ "Roster. Remove {}=true", ENABLED);
		}
	}

}
