package io.roster.registry.ensemble.embedded;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

import io.roster.ensemble.EmbeddedMember;
import io.roster.ensemble.status.MemberAddress;
import lombok.extern.slf4j.Slf4j;

import org.springframework.beans.factory.InitializingBean;
import org.springframework.boot.actuate.endpoint.SanitizingFunction;
import org.springframework.boot.diagnostics.FailureAnalyzedException;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;

/**
 * Configures TLS with certificates that are derived from a secret shared by all members.
 */
@Slf4j
@Configuration(proxyBeanMethods = false)
@Conditional(OnSecret.class)
class SecretConfiguration {

	/**
	 * Creates the SSL bundle, with a certificate for this member's host names and the
	 * server address (except wildcard addresses), the additionally configured names and
	 * the loopback addresses. Fails if this process has no embedded member.
	 */
	@Bean
	SecretBundle secretBundle(SecretProperties secret, EmbeddedProperties member, Environment environment)
			throws IOException, GeneralSecurityException {
		if (!OnNoConnectString.isEmbedded(environment)) {
			throw new FailureAnalyzedException(
					SecretProperties.SECRET + " is for the embedded ZooKeeper member, and this process has none: "
							+ "spring.cloud.zookeeper.connect-string is set.",
					"Remove the secret. Put ca.crt of the members into an SSL bundle, and set "
							+ EmbeddedConfiguration.BUNDLE + ".");
		}
		Set<String> hosts = new LinkedHashSet<>(new MemberList(member).ownHosts());
		hosts.add(MemberAddress.withoutBrackets(environment.getProperty("server.address", "")));
		hosts.removeIf((host) -> host.isBlank() || new MemberAddress(host, 1).isWildcard());
		hosts.addAll(secret.tlsNames());
		hosts.addAll(List.of("localhost", "127.0.0.1", "::1"));
		return new SecretBundle(secret.tlsSecret(), hosts, new PermittedNames(secret.tlsDomains()));
	}

	/**
	 * Returns a bean that writes {@code ca.crt} to the member's data directory at
	 * startup, and logs the path. The directory must exist by then.
	 */
	@Bean
	InitializingBean issuersFile(SecretBundle bundle, EmbeddedMember member) {
		return () -> log.info("Applications need the file {} to trust this ensemble",
				bundle.writeIssuers(member.config().storage().dataDir()));
	}

	/**
	 * Masks every value that contains a secret in the Actuator's output. Matches by value
	 * rather than by key, because the command line is also exposed as a property.
	 */
	@Bean
	SanitizingFunction secretSanitizingFunction(SecretProperties secret) {
		return (data) -> {
			String value = String.valueOf(data.getValue());
			boolean containsSecret = secret.tlsSecret().stream().map(String::strip).anyMatch(value::contains);
			return containsSecret ? data.withSanitizedValue() : data;
		};
	}

}
