package io.roster.ensemble;

import java.io.IOException;
import java.util.Properties;
import java.util.function.Consumer;

import org.apache.jute.BinaryInputArchive;
import org.apache.zookeeper.server.ServerCnxnFactory;
import org.apache.zookeeper.server.ZKDatabase;
import org.apache.zookeeper.server.ZooKeeperServer;
import org.apache.zookeeper.server.quorum.QuorumPeerConfig;
import org.apache.zookeeper.server.quorum.QuorumPeerConfig.ConfigException;
import org.apache.zookeeper.util.ServiceUtils;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Manages the settings that all members in a JVM share, because ZooKeeper stores them in
 * system properties and static fields. These include the handling of exit requests, the
 * maximum request size, and the state of the configuration parser.
 * <p>
 * Each setting is either a system property of ZooKeeper or its hook for embedded servers.
 * None of them affects elections or commits.
 */
final class SharedJvm {

	/** The largest request or record, in bytes, that members accept: 4 MiB. */
	static final int JUTE_MAXBUFFER = 4 * 1024 * 1024;

	private static final String JUTE_PROPERTY = "jute.maxbuffer";

	private static final String UNUSED_CONTAINERS_PROPERTY = "znode.container.maxNeverUsedIntervalMs";

	private static final String QUOTA_PROPERTY = "zookeeper.enforceQuota";

	private static final String CONNECTION_LIMIT_PROPERTY = "zookeeper.maxCnxns";

	private static final String AUTOCREATE_PROPERTY = "zookeeper.db.autocreate";

	private static final String KEEP_ALIVE_PROPERTY = "zookeeper.tcpKeepAlive";

	private static final String LOG_SIZE_PROPERTY = "zookeeper.snapSizeLimitInKb";

	private static final Logger log = LoggerFactory.getLogger(SharedJvm.class);

	static {
		// The default procedure exits the JVM, including the application that embeds the
		// member.
		ServiceUtils.setSystemExitProcedure(RunningMember::handleExitRequest);
		TransactionLimit.raise();
		raiseJuteMaxbuffer();
		Properties system = System.getProperties();
		// ZooKeeper 3.10 deletes containers that never had a child, which 3.9 has kept.
		system.putIfAbsent(UNUSED_CONTAINERS_PROPERTY, "0");
		// By default, ZooKeeper accepts a write that exceeds a hard limit.
		system.putIfAbsent(QUOTA_PROPERTY, "true");
		// The default of 0 is unlimited, too, but ZooKeeper warns about it.
		system.putIfAbsent(CONNECTION_LIMIT_PROPERTY, String.valueOf(Integer.MAX_VALUE));
		// A leader must not serve a follower from its log on disk, which lacks the writes
		// that came with a snapshot. The follower would miss them (ZOOKEEPER-2846).
		system.putIfAbsent(ZKDatabase.SNAPSHOT_SIZE_FACTOR, "-1");
		// A purge keeps the logs of the newest snapshots. By default, each can have 4
		// GiB.
		system.putIfAbsent(LOG_SIZE_PROPERTY, String.valueOf(256 * 1024));
		// The connections for votes are idle between elections, so firewalls forget them.
		system.putIfAbsent(KEEP_ALIVE_PROPERTY, "true");
		// The cache counts responses and not bytes, so large znodes would take the heap
		// twice.
		system.putIfAbsent(ZooKeeperServer.GET_DATA_RESPONSE_CACHE_SIZE, "0");
		system.putIfAbsent(ServerCnxnFactory.ZOOKEEPER_SERVER_CNXN_FACTORY, MemberConnections.class.getName());
	}

	private SharedJvm() {
	}

	/**
	 * Triggers the static initializer, which applies the settings once. It intercepts
	 * ZooKeeper's exit requests and raises the limits for requests and transactions.
	 * Unless configured otherwise, it also keeps unused containers, enforces quotas,
	 * sends snapshots to members that are far behind, limits a log to 256 MiB, enables
	 * TCP keepalive, and selects {@link MemberConnections}. Call this method before any
	 * class of ZooKeeper reads data.
	 */
	static void initialize() {
		// The static initializer does the work.
	}

	/**
	 * Opens a member's transaction log. For a member that has lost its data, sets
	 * {@code zookeeper.db.autocreate=false}, which prevents an empty member from voting.
	 * ZooKeeper reads this system property while it opens the files, so the previous
	 * value is restored afterwards.
	 */
	static synchronized GuardedTransactionLog openLog(QuorumPeerConfig config, boolean hasLostData,
			Consumer<IOException> onWriteError) throws IOException {
		if (!hasLostData) {
			return new GuardedTransactionLog(config.getDataLogDir(), config.getDataDir(), onWriteError);
		}
		String before = System.setProperty(AUTOCREATE_PROPERTY, "false");
		try {
			return new GuardedTransactionLog(config.getDataLogDir(), config.getDataDir(), onWriteError);
		}
		finally {
			if (before == null) {
				System.clearProperty(AUTOCREATE_PROPERTY);
			}
			else {
				System.setProperty(AUTOCREATE_PROPERTY, before);
			}
		}
	}

	/**
	 * Parses a configuration with ZooKeeper's own parser, which also stores unknown
	 * parameters as JVM-wide system properties. Synchronized because the parser passes
	 * {@code standaloneEnabled} through a static field.
	 * @param properties the content of a {@code zoo.cfg}
	 * @return the parsed configuration
	 */
	static synchronized QuorumPeerConfig parse(Properties properties) throws IOException, ConfigException {
		QuorumPeerConfig parsed = new QuorumPeerConfig();
		parsed.parseProperties(properties);
		return parsed;
	}

	/**
	 * Sets {@code jute.maxbuffer} only while {@link BinaryInputArchive} is loaded, which
	 * reads it once to limit what a server accepts. Each client reads the property on
	 * creation, to limit the size of responses. Clients thus keep the limit that they
	 * would have in any other JVM, and tests of that limit reflect production.
	 */
	private static void raiseJuteMaxbuffer() {
		if (System.getProperty(JUTE_PROPERTY) != null) {
			return;
		}
		System.setProperty(JUTE_PROPERTY, String.valueOf(JUTE_MAXBUFFER));
		int accepted;
		try {
			accepted = BinaryInputArchive.maxBuffer;
		}
		finally {
			System.clearProperty(JUTE_PROPERTY);
		}
		if (accepted < JUTE_MAXBUFFER) {
			log.warn(
					"Members of this JVM accept requests of {} bytes only, because a client was made before them; "
							+ "start them first, or start with -D{}={} for more",
					accepted, JUTE_PROPERTY, JUTE_MAXBUFFER);
		}
	}

}
