package io.roster.registry.ensemble.embedded;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

import io.roster.ensemble.MemberTls.Mode;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The embedded ZooKeeper member. It runs in this process if
 * {@code spring.cloud.zookeeper.connect-string} is not set.
 *
 * @param clientPort the client port of the embedded ZooKeeper member
 * @param dataDir the data directory of the embedded ZooKeeper member, by default
 * ~/.roster/ensemble. The data survives a restart
 * @param members the host names of all members of the ensemble, in the same order on each
 * host. The ports of the member are then open to the network, so a ZooKeeper user is
 * required (roster.zookeeper.username). If the list is empty, the embedded ZooKeeper
 * member is the only one and listens on loopback only
 * @param memberId the position of this member in the list of members, from 1. By default
 * the member finds its position by the names and addresses of its host
 * @param tls which connections of the embedded ZooKeeper member use TLS, if
 * roster.zookeeper.ssl.bundle or roster.embedded.tls-secret is set. required: all.
 * preferred: clients may connect without TLS. offered: the members also use no TLS among
 * each other
 * @param clientCertificates whether the embedded ZooKeeper member accepts only clients
 * with a certificate that it trusts
 * @param initLimit the time in which a majority must copy the data of a new leader, from
 * 10s to 1h, the same on all members. Raise it for slow links. A member that fails right
 * after an election can delay the next election by this time
 */
@ConfigurationProperties("roster.embedded")
record EmbeddedProperties(@DefaultValue("2181") int clientPort, Path dataDir, @DefaultValue List<String> members,
		@Nullable Integer memberId, @DefaultValue("required") Mode tls, boolean clientCertificates,
		@DefaultValue("20s") Duration initLimit) {
}
