package io.roster.coordination;

import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Stream;

import javax.net.ssl.SSLContext;

import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.zookeeper.Version;
import org.apache.zookeeper.common.X509Util;

/**
 * Encrypts the connections of a client of ZooKeeper. The client checks that the
 * certificate of the server names the host of the connect string. Other clients of the
 * process are not changed.
 *
 * @param contexts gives the keys and the trusted certificates. It is asked for each new
 * connection, on a thread of the client, and so may return newer ones: the session goes
 * on. Mutual TLS needs a key
 * @param protocols the TLS versions that are allowed; empty for those of the JVM
 * @param ciphers the cipher suites that are allowed; empty for those of the JVM
 * @param setting where the operator finds these settings, for messages such as "Correct
 * the trusted certificates of …"
 */
public record ClientTls(Supplier<SSLContext> contexts, List<String> protocols, List<String> ciphers, String setting) {

	/**
	 * Copies the lists.
	 */
	public ClientTls {
		Objects.requireNonNull(contexts);
		protocols = List.copyOf(protocols);
		ciphers = List.copyOf(ciphers);
	}

	/**
	 * With the protocols and cipher suites of the JVM.
	 * @param contexts gives the keys and the trusted certificates for each connection
	 * @return the settings
	 */
	public static ClientTls of(Supplier<SSLContext> contexts) {
		return new ClientTls(contexts, List.of(), List.of(), "the SSLContext of this client");
	}

	/**
	 * Lets a client connect by TLS. Keeps the other settings of the builder's
	 * {@code ZKClientConfig}, if it has one.
	 * @param builder a client that has not been built
	 * @throws IllegalStateException if the version of ZooKeeper's client takes no
	 * {@code SSLContext}
	 */
	public void applyTo(CuratorFrameworkFactory.Builder builder) {
		requireSupport();
		builder.zkClientConfig(new TlsClientConfig(this, builder.getZkClientConfig()));
	}

	/** Older clients would ignore the context, and trust the JVM's certificates. */
	private static void requireSupport() {
		if (Stream.of(X509Util.class.getDeclaredMethods())
			.noneMatch((method) -> method.getName().equals("loadSuppliedSSLContext"))) {
			throw new IllegalStateException("TLS needs ZooKeeper's client 3.9.6 or newer, and this application has "
					+ Version.getVersion() + ". Import roster-bom, which has the right version");
		}
	}

}
