package io.roster.ensemble;

import java.security.cert.X509Certificate;

import javax.net.ssl.X509TrustManager;

import org.apache.zookeeper.server.auth.X509AuthenticationProvider;

/**
 * An authentication provider that maps the name in a client's certificate to a ZooKeeper
 * user of the {@code x509} scheme. Unlike ZooKeeper's own provider, it needs no file of
 * trusted certificates. This class is public only because ZooKeeper instantiates it; use
 * {@link MemberTls} instead.
 * <p>
 * Authentication providers are a documented extension point and play no part in the
 * consensus protocol.
 */
public final class MemberCertificates extends X509AuthenticationProvider {

	/**
	 * Creates the provider; called by ZooKeeper. The provider has no key manager, so it
	 * cannot be used to open a port.
	 */
	public MemberCertificates() {
		super(new PostHandshakeTrustManager(), null);
	}

	/**
	 * A trust manager that accepts every client certificate. ZooKeeper calls it only
	 * after the TLS handshake, which has already rejected untrusted certificates.
	 */
	private static final class PostHandshakeTrustManager implements X509TrustManager {

		@Override
		public void checkClientTrusted(X509Certificate[] chain, String authType) {
			// The handshake has already verified the certificate.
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
