package io.roster.locks.spring;

import java.net.URI;
import java.time.Duration;
import java.util.List;

import io.roster.locks.OnDeadlock;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.context.properties.bind.Name;

/**
 * Configuration properties for the client of the lock service.
 *
 * @param enabled whether to create a LockClient
 * @param urls the base URLs of the replicas of the lock service, or of a load balancer in
 * front of them
 * @param owner the name that the lock service shows as the holder of a lock. Defaults to
 * the application name, the host and the process id
 * @param token the API key or JSON Web Token for the lock service. For a token that
 * changes, define a LockClientBuilderCustomizer
 * @param ssl the certificates for https URLs
 * @param ttl the time to live of a lease. When a holder dies, waiters are blocked for at
 * most this time plus two seconds
 * @param maxWait the maximum time to wait for a lock, if the caller does not specify one
 * @param onDeadlock what to do when a request for a lock would cause a deadlock between
 * owners: wait or refuse. With refuse, each thread that acquires locks needs its own
 * owner. A LockRegistry already uses one owner per thread
 * @param renewed whether held locks are renewed in the background
 * @param connectTimeout the maximum time to connect to a replica
 * @param answerTimeout the maximum time to wait for the response of a replica, in
 * addition to the requested wait for the lock
 * @param leadInLane whether an instance that sets roster.lane may become the leader and
 * run locked tasks
 * @param leadInTests whether a Spring Boot test may become the leader and run scheduled
 * locked tasks, although it neither uses EmbeddedRoster nor sets the URLs itself
 * @param ownTasks whether scheduled tasks belong to this application alone, which needs
 * spring.application.name. If false, applications with the same task share its runs
 * @param patience how long to retry a request for a lock while no replica responds. A
 * call with a longer wait keeps trying for that wait
 */
@ConfigurationProperties("roster.locks.client")
record LockClientProperties(@DefaultValue("true") boolean enabled,
		@DefaultValue("http://127.0.0.1:8770") List<URI> urls, @Nullable String owner, @Nullable String token,
		@DefaultValue Ssl ssl, @DefaultValue("30s") Duration ttl, @Name("wait") @DefaultValue("10s") Duration maxWait,
		@DefaultValue("wait") OnDeadlock onDeadlock, @DefaultValue("true") boolean renewed,
		@DefaultValue("2s") Duration connectTimeout, @DefaultValue("5s") Duration answerTimeout, boolean leadInLane,
		boolean leadInTests, @DefaultValue("true") boolean ownTasks, @DefaultValue("10s") Duration patience) {

	/**
	 * The certificates for https URLs.
	 *
	 * @param bundle the name of the SSL bundle for https URLs. By default, the client
	 * trusts the certificates of the JVM
	 */
	record Ssl(@Nullable String bundle) {
	}

}
