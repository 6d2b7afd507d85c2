package io.roster.registry.ensemble.embedded;

import java.time.Duration;
import java.util.List;

import io.roster.coordination.DigestCredentials;
import io.roster.coordination.ZnodeAccess;
import io.roster.ensemble.MemberConfig;
import io.roster.ensemble.MemberTiming;
import io.roster.ensemble.MemberTls.Mode;
import io.roster.ensemble.status.ServerEntry;

import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;

/**
 * Builds the configuration of the embedded member from its properties.
 *
 * @param properties the properties of the member
 * @param access the ZooKeeper credentials of this process, which all members share
 * @param ownIssuer whether the certificates are issued from the shared secret, so that
 * only members have one
 */
record MemberSetup(EmbeddedProperties properties, ZnodeAccess access, boolean ownIssuer) {

	private static final Duration MIN_INIT_LIMIT = Duration.ofSeconds(10);

	private static final Duration MAX_INIT_LIMIT = Duration.ofHours(1);

	/**
	 * Returns the configuration of a standalone server if no members are listed, and
	 * otherwise of an ensemble member whose quorum ports listen on all addresses.
	 * <p>
	 * Members need a ZooKeeper user and must authenticate to each other. If all of
	 * Roster's own users have passwords, this method installs {@link MemberLogin} as the
	 * JVM-wide JAAS configuration. If any uses a certificate, TLS must be mandatory and
	 * come from the shared secret. Any other setup is rejected.
	 */
	MemberConfig toConfig() {
		if (this.properties.members().isEmpty()) {
			return MemberConfig.standalone(this.properties.dataDir(), this.properties.clientPort());
		}
		MemberList members = new MemberList(this.properties);
		if (!this.access.closed()) {
			throw members.invalidMembers("It opens ZooKeeper to the network, and no ZooKeeper user is configured. Set "
					+ "roster.zookeeper.username and roster.zookeeper.password to the same values on all members.");
		}
		List<ServerEntry> servers = members.servers();
		MemberConfig config = MemberConfig.member(members.ownId(servers), this.properties.dataDir(), servers)
			.withTiming(timing())
			// A follower tries a new leader's port five times. By default, it gives up
			// after 0.4 s, too early for a busy machine.
			.with("leaderConnectDelayDuringRetryMs", "1000")
			// On the host itself, its name may resolve to a loopback address.
			.with("quorumListenOnAllIPs", "true");
		if (this.access.own().stream().noneMatch(DigestCredentials::isCertificate)) {
			return MemberLogin.enableAuthentication(config, this.access.own());
		}
		// With another issuer, the certificate of an application would be enough to join.
		if (!this.ownIssuer || this.properties.tls() != Mode.REQUIRED) {
			throw members
				.invalidMembers("Its members log in to each other with a password. Set roster.zookeeper.password. "
						+ "Only roster.embedded.tls-secret with roster.embedded.tls=required needs none.");
		}
		return config;
	}

	private MemberTiming timing() {
		Duration limit = this.properties.initLimit();
		if (limit.compareTo(MIN_INIT_LIMIT) < 0 || limit.compareTo(MAX_INIT_LIMIT) > 0) {
			throw new InvalidConfigurationPropertyValueException("roster.embedded.init-limit", limit,
					"It must be from 10s to 1h. Give a time with its unit, as in 60s, and not a number of ticks.");
		}
		MemberTiming defaults = MemberTiming.DEFAULTS;
		int ticks = (int) Math.ceil((double) limit.toMillis() / defaults.tickTime().toMillis());
		return MemberTiming.ofTicks(defaults.tickTime(), ticks, defaults.syncLimit());
	}

}
