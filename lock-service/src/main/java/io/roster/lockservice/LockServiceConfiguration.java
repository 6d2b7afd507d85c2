package io.roster.lockservice;

import java.time.Clock;

import io.roster.coordination.ClientTls;
import io.roster.coordination.Coordination;
import io.roster.coordination.CoordinationOptions;
import io.roster.coordination.ZnodeAccess;
import io.roster.coordination.handle.KnownAddressFactory;
import io.roster.http.limit.HeapBudget;
import io.roster.http.stream.OpenRequestLimit;
import io.roster.http.stream.StreamProperties;
import io.roster.locks.api.LockProblem;
import io.roster.locks.replica.ZooKeeperLocks;
import io.roster.lockservice.problem.LockProblemType;
import io.roster.lockservice.tasks.ScheduledTasks;
import org.apache.curator.framework.CuratorFramework;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.web.server.autoconfigure.ServerProperties;
import org.springframework.cloud.zookeeper.CuratorFrameworkCustomizer;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/**
 * Configures the lock engine on top of the single ZooKeeper connection of this process.
 */
@Configuration(proxyBeanMethods = false)
class LockServiceConfiguration {

	/**
	 * The bytes to reserve for a waiting call, which uses about 54 KB including its
	 * connection.
	 */
	private static final int WAITING_CALL_BYTES = 64 * 1024;

	/**
	 * Makes Curator create ZooKeeper clients that use {@link QuickReconnects}, and keep
	 * the configured servers. Curator's ensemble tracking would replace them with the
	 * addresses in {@code /zookeeper/config}, which may be outdated or unreachable.
	 */
	@Bean
	CuratorFrameworkCustomizer quickReconnects(
			@Value("${roster.zookeeper.keep-addresses:false}") boolean keepAddresses) {
		if (keepAddresses) {
			return (builder) -> KnownAddressFactory.applyTo(builder,
					(hosts) -> new QuickReconnects(hosts, System::nanoTime));
		}
		return (builder) -> builder.ensembleTracker(false)
			.zookeeperFactory(QuickReconnects.createClientFactory(System::nanoTime));
	}

	/**
	 * Wraps the existing Curator client, using the given access rules and the TLS
	 * settings, if there are any.
	 */
	@Bean
	Coordination coordination(CuratorFramework client, ZnodeAccess access, ObjectProvider<ClientTls> tls) {
		return Coordination.over(client,
				CoordinationOptions.defaults().withAccess(access).withTls(tls.getIfAvailable()));
	}

	/**
	 * Creates and starts the lock engine with the configured limits.
	 */
	@Bean
	ZooKeeperLocks zooKeeperLocks(Coordination coordination, LockServiceProperties properties) {
		return ZooKeeperLocks.create(coordination, properties.toOptions());
	}

	@Bean
	ScheduledTasks rosterScheduledTasks(Coordination coordination, ZooKeeperLocks locks,
			LockServiceProperties properties) {
		return new ScheduledTasks(coordination, locks, properties.maxTasks(), Clock.systemUTC());
	}

	/**
	 * Creates the limit that waiting calls and event streams share, per principal and in
	 * total. A limit of 0 per principal means no limit. The total is
	 * {@code streams.maxOpen()} if positive, or else the number of requests that fit into
	 * half of the heap, including their buffers if the server uses TLS.
	 */
	@Bean
	OpenRequestLimit openRequestLimit(LockServiceProperties properties, StreamProperties streams,
			ServerProperties server) {
		int perPrincipal = properties.maxWaitsPerPrincipal();
		if (perPrincipal <= 0) {
			perPrincipal = Integer.MAX_VALUE;
		}
		int total = streams.maxOpen();
		if (total <= 0) {
			total = OpenRequestLimit.countFitting(HeapBudget.OPEN_REQUESTS_OF_LOCK_SERVICE, WAITING_CALL_BYTES, server);
		}
		return new OpenRequestLimit(perPrincipal, total, "roster.locks.max-waits-per-principal",
				new LockProblemType(LockProblem.TOO_MANY_WAITS),
				new LockProblemType(LockProblem.TOO_MANY_WAITS_IN_ALL));
	}

}
