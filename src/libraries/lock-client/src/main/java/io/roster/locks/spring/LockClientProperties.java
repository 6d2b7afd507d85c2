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
 * How the application calls the lock service.
 *
 * @param enabled whether the application gets a LockClient
 * @param urls the base URLs of the replicas of the lock service, or of a load balancer in
 * front of them
 * @param owner the name that the lock service shows as the holder of a lock. By default
 * the name of the application, the host and the process id
 * @param token the API key or JSON Web Token for the lock service. For a token that
 * changes, define a LockClientBuilderCustomizer
 * @param ssl the certificates for https URLs
 * @param ttl the time to live of a lease. When a holder dies, others wait for this time
 * and two seconds at most
 * @param maxWait the maximum time to wait for a lock, if the caller does not specify one
 * @param onDeadlock what happens when an acquire would close a cycle of owners who wait
 * for each other: wait or refuse. With refuse, each thread that takes locks needs an
 * owner of its own. The locks of a LockRegistry have one
 * @param renewed whether held locks are renewed in the background
 * @param connectTimeout the maximum time to connect to a replica
 * @param answerTimeout the maximum time for the answer of a replica, in addition to the
 * requested wait
 * @param leadInLane whether an instance with roster.lane leads, and runs locked tasks
 * @param patience how long an acquire is repeated while no replica answers, if its own
 * wait is shorter
 */
@ConfigurationProperties("roster.locks.client")
record LockClientProperties(@DefaultValue("true") boolean enabled,
		@DefaultValue("http://127.0.0.1:8770") List<URI> urls, @Nullable String owner, @Nullable String token,
		@DefaultValue Ssl ssl, @DefaultValue("30s") Duration ttl, @Name("wait") @DefaultValue("10s") Duration maxWait,
		@DefaultValue("wait") OnDeadlock onDeadlock, @DefaultValue("true") boolean renewed,
		@DefaultValue("2s") Duration connectTimeout, @DefaultValue("5s") Duration answerTimeout, boolean leadInLane,
		@DefaultValue("10s") Duration patience) {

	/**
	 * The certificates for https URLs.
	 *
	 * @param bundle the name of the SSL bundle for https URLs. By default, the client
	 * trusts the certificates of the JVM
	 */
	record Ssl(@Nullable String bundle) {
	}

}
