package io.roster.registry.instances.check;

import java.util.List;

import io.roster.http.access.AccessMode;
import io.roster.registry.instances.registration.ClientStates;
import io.roster.registry.instances.registration.Registrations;
import io.roster.registry.instances.replicas.ReplicaMembership;

import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;

/**
 * Configuration for the health checks that this replica performs.
 */
@Configuration(proxyBeanMethods = false)
class CheckConfiguration {

	/**
	 * The properties that hold the ports of this server. The first two are set only after
	 * the web servers have started.
	 */
	private static final List<String> OWN_PORTS = List.of("local.server.port", "local.management.port",
			"roster.access.plain-port", "roster.consul.port", "roster.dns.port");

	/**
	 * Creates the scheduler of the health checks. Checks may call loopback addresses and
	 * this server's own ports only if the server requires no credentials or
	 * {@code roster.checks.allow-loopback} is set.
	 */
	@Bean(destroyMethod = "close")
	CheckRounds checkRounds(ClientStates states, Registrations registrations, ReplicaMembership replicas,
			AccessMode access, CheckProperties properties, Environment environment) {
		// Without credentials, only programs on this machine can register instances.
		ProbeAddresses addresses = new ProbeAddresses(access.isOpen() || properties.allowLoopback(),
				(port) -> OWN_PORTS.stream().map(environment::getProperty).anyMatch(String.valueOf(port)::equals));
		return new CheckRounds(states, registrations, replicas, addresses, () -> describeReplica(environment));
	}

	/** Spring Cloud has looked up the host name at the start, so this does not block. */
	private static String describeReplica(Environment environment) {
		return environment.getProperty("spring.cloud.client.hostname", "localhost") + ":"
				+ environment.getProperty("local.server.port");
	}

}
