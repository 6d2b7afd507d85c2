package io.roster.ensemble;

import java.security.cert.X509Certificate;

import javax.net.ssl.X509TrustManager;

import org.apache.zookeeper.server.auth.X509AuthenticationProvider;

/**
 * Makes the name in a client's certificate a ZooKeeper user of the scheme {@code x509}.
 * ZooKeeper's own provider reads the trusted certificates from a file. Only public
 * because ZooKeeper makes the object: use {@link MemberTls}.
 * <p>
 * An authentication provider is a documented extension point, and has no part in how the
 * members agree on their data.
 */
public final class MemberCertificates extends X509AuthenticationProvider {

	/** Called by ZooKeeper. Without a key manager, no port can be opened by this. */
	public MemberCertificates() {
		super(new Handshaken(), null);
	}

	/**
	 * ZooKeeper asks after the handshake, which has refused each certificate that the
	 * member does not trust.
	 */
	private static final class Handshaken implements X509TrustManager {

		@Override
		public void checkClientTrusted(X509Certificate[] chain, String authType) {
			// The handshake has checked it.
		}

		@Override
		public void checkServerTrusted(X509Certificate[] chain, String authType) {
			throw new UnsupportedOperationException("This does not check the certificates of servers");
		}

		@Override
		public X509Certificate[] getAcceptedIssuers() {
			return new X509Certificate[0];
		}

	}

}
