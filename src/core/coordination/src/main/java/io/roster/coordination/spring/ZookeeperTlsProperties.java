package io.roster.coordination.spring;

import org.springframework.boot.context.properties.ConfigurationProperties;

/**
 * Encrypts the connections to ZooKeeper.
 *
 * @param bundle the name of the SSL bundle for the connections to ZooKeeper. With a key
 * in the bundle, TLS is mutual. Without a name, the connections are not encrypted
 */
@ConfigurationProperties("roster.zookeeper.ssl")
record ZookeeperTlsProperties(String bundle) {
}
