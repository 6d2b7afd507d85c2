package io.roster.registry.compat.consul;

import java.net.URI;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Settings for Consul clients.
 *
 * @param port another port for the same API, for clients that expect their Consul agent
 * at port 8500. -1 for none, 0 selects a free port
 * @param datacenter the name of the only datacenter, as Consul's clients see it
 * @param uniqueIds whether the ids of Consul's services are unique in the whole registry.
 * By default, they are unique for each address from which clients call. Set this if one
 * client calls from several addresses, for example through several proxies
 * @param peer the URL of a Consul agent with which instances are exchanged in both
 * directions while applications move from Consul to Roster
 */
@ConfigurationProperties("roster.consul")
record ConsulProperties(@DefaultValue("-1") int port, @DefaultValue("dc1") String datacenter,
		@DefaultValue("false") boolean uniqueIds, @Nullable URI peer) {

	/**
	 * Returns the scope in which a client's service ids are unique: the client's address,
	 * as with a Consul agent, or an empty string if ids are unique in the whole registry.
	 */
	String scope(String address) {
		return this.uniqueIds ? "" : address;
	}

}
