package io.roster.coordination;

import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Stream;

import javax.net.ssl.SSLContext;

import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.zookeeper.Version;

/**
 * TLS settings for a ZooKeeper client. The client verifies that the server's certificate
 * matches the host in the connect string. Other clients in the process are not affected.
 *
 * @param contexts the supplier of the keys and trusted certificates. It is called on a
 * client thread for each new connection, so certificates can be renewed without ending
 * the session. Mutual TLS requires a key
 * @param protocols the allowed TLS versions, or an empty list for the JVM's defaults
 * @param ciphers the allowed cipher suites, or an empty list for the JVM's defaults
 * @param setting a description of where these settings are configured, for messages such
 * as "Correct the trusted certificates of …"
 */
public record ClientTls(Supplier<SSLContext> contexts, List<String> protocols, List<String> ciphers, String setting) {

	/**
	 * Creates settings with immutable copies of the given lists.
	 */
	public ClientTls {
		Objects.requireNonNull(contexts);
		protocols = List.copyOf(protocols);
		ciphers = List.copyOf(ciphers);
	}

	/**
	 * Creates settings that use the JVM's default protocols and cipher suites. Messages
	 * refer to them as "the SSLContext of this client".
	 * @param contexts the supplier of the keys and trusted certificates for each
	 * connection
	 * @return the settings
	 */
	public static ClientTls of(Supplier<SSLContext> contexts) {
		return new ClientTls(contexts, List.of(), List.of(), "the SSLContext of this client");
	}

	/**
	 * Configures a client to connect over TLS. If the builder already has a
	 * {@code ZKClientConfig}, it is not modified, but replaced by one that falls back to
	 * it for all other settings.
	 * @param builder the builder of the client
	 * @throws IllegalStateException if this version of ZooKeeper's client does not accept
	 * an {@code SSLContext}
	 */
	public void applyTo(CuratorFrameworkFactory.Builder builder) {
		requireSupport(Version.getVersion());
		builder.zkClientConfig(
				new TlsClientConfig(this.contexts, this.protocols, this.ciphers, builder.getZkClientConfig()));
	}

	/**
	 * Throws an exception if ZooKeeper's client is too old to accept an
	 * {@code SSLContext}. Such a client would ignore the context and trust the JVM's
	 * certificates.
	 */
	static void requireSupport(String version) {
		int[] numbers = Stream.of(version.split("\\D+")).limit(3).mapToInt(Integer::parseInt).toArray();
		if (!isAtLeast(numbers, 3, 9, 6)) {
			throw new IllegalStateException("TLS needs ZooKeeper's client 3.9.6 or newer, and this application has "
					+ version + ". Import roster-bom, which has the right version");
		}
	}

	private static boolean isAtLeast(int[] version, int... minimum) {
		return Arrays.compare(version, minimum) >= 0;
	}

}
