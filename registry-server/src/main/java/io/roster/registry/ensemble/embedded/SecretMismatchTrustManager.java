package io.roster.registry.ensemble.embedded;

import java.net.Socket;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSession;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.X509ExtendedTrustManager;
import javax.security.auth.x500.X500Principal;

import lombok.extern.slf4j.Slf4j;

import org.springframework.boot.ssl.SslManagerBundle;

/**
 * A trust manager that logs a warning if a server presents a certificate issued from a
 * different shared secret. All trust decisions are delegated to the first trust manager
 * of the given bundle. Client certificates are not logged, because anyone can connect.
 */
@Slf4j
final class SecretMismatchTrustManager extends X509ExtendedTrustManager {

	private final X509ExtendedTrustManager delegate;

	/**
	 * The issuer that was last logged for each host.
	 */
	private final Map<String, X500Principal> loggedIssuers = new ConcurrentHashMap<>();

	SecretMismatchTrustManager(SslManagerBundle managers) {
		this.delegate = (X509ExtendedTrustManager) managers.getTrustManagers()[0];
	}

	private void warnIfSecretDiffers(X509Certificate[] chain, SSLSession handshake) {
		X500Principal issuer = chain[0].getIssuerX500Principal();
		boolean isRosterIssuer = issuer.getName().matches(SecretIssuer.NAME_PREFIX + "\\p{XDigit}+");
		if (!isRosterIssuer || isAcceptedIssuer(issuer)) {
			return;
		}
		String host = String.valueOf(handshake.getPeerHost());
		X500Principal previousIssuer = this.loggedIssuers.put(host, issuer);
		if (!issuer.equals(previousIssuer)) {
			log.warn("{} has another TLS secret than this member: its certificate is from {}. Set the same {} "
					+ "on all members", host, issuer, SecretProperties.SECRET);
		}
	}

	private boolean isAcceptedIssuer(X500Principal issuer) {
		return Stream.of(getAcceptedIssuers())
			.anyMatch((accepted) -> accepted.getSubjectX500Principal().equals(issuer));
	}

	@Override
	public void checkServerTrusted(X509Certificate[] chain, String authType, Socket socket)
			throws CertificateException {
		warnIfSecretDiffers(chain, ((SSLSocket) socket).getHandshakeSession());
		this.delegate.checkServerTrusted(chain, authType, socket);
	}

	@Override
	public void checkServerTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
			throws CertificateException {
		warnIfSecretDiffers(chain, engine.getHandshakeSession());
		this.delegate.checkServerTrusted(chain, authType, engine);
	}

	/**
	 * Delegates the check without any warning, because the server's host is not known
	 * here.
	 */
	@Override
	public void checkServerTrusted(X509Certificate[] chain, String authType) throws CertificateException {
		this.delegate.checkServerTrusted(chain, authType);
	}

	@Override
	public void checkClientTrusted(X509Certificate[] chain, String authType, Socket socket)
			throws CertificateException {
		this.delegate.checkClientTrusted(chain, authType, socket);
	}

	@Override
	public void checkClientTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
			throws CertificateException {
		this.delegate.checkClientTrusted(chain, authType, engine);
	}

	@Override
	public void checkClientTrusted(X509Certificate[] chain, String authType) throws CertificateException {
		this.delegate.checkClientTrusted(chain, authType);
	}

	@Override
	public X509Certificate[] getAcceptedIssuers() {
		return this.delegate.getAcceptedIssuers();
	}

}
