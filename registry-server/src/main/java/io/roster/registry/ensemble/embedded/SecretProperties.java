package io.roster.registry.ensemble.embedded;

import java.util.List;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * TLS from a secret that all members share.
 *
 * @param tlsSecret the output of "openssl rand -hex 32", the same on all members. Each
 * member makes the SSL bundle "roster" from it, uses the bundle for ZooKeeper, and writes
 * ca.crt into its data directory. With several secrets, the first one signs, and all are
 * trusted. It is never logged, and the Actuator masks it
 * @param tlsNames further host names and IP addresses for the certificate from
 * roster.embedded.tls-secret. The certificate always names this member, server.address
 * and the loopback addresses
 * @param tlsDomains the domains and IP networks for which ca.crt is valid, as in
 * example.com,10.1.0.0/16. By default all. Java clients ignore this limit
 */
@ConfigurationProperties("roster.embedded")
record SecretProperties(@DefaultValue List<String> tlsSecret, @DefaultValue List<String> tlsNames,
		@DefaultValue List<String> tlsDomains) {

	static final String SECRET = "roster.embedded.tls-secret";

	static final String NAMES = "roster.embedded.tls-names";

	static final String DOMAINS = "roster.embedded.tls-domains";

	/**
	 * Returns a description that omits the secrets.
	 */
	@Override
	public String toString() {
		return "SecretProperties[tlsNames=" + this.tlsNames + ", tlsDomains=" + this.tlsDomains + "]";
	}

}
