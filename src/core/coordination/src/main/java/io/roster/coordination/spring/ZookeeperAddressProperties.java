package io.roster.coordination.spring;

import io.roster.coordination.handle.KnownAddressFactory;
import org.apache.curator.framework.CuratorFrameworkFactory;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * How the client finds the addresses of ZooKeeper's servers.
 *
 * @param keepAddresses whether the client reconnects by the last known addresses of the
 * servers, without waiting for DNS. A thread keeps the addresses current. The client then
 * uses only the servers of the connect string, and Curator's reconfig() fails with it
 */
@ConfigurationProperties("roster.zookeeper")
record ZookeeperAddressProperties(@DefaultValue("false") boolean keepAddresses) {

	void applyTo(CuratorFrameworkFactory.Builder builder) {
		if (this.keepAddresses) {
			KnownAddressFactory.applyTo(builder, (hosts) -> hosts);
		}
	}

}
