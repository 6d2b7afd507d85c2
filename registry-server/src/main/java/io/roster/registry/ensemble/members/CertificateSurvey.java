package io.roster.registry.ensemble.members;

import java.net.URI;
import java.security.KeyStore;
import java.security.KeyStoreException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import javax.net.ssl.KeyManager;

import io.roster.ensemble.status.CertificateProbe;
import io.roster.ensemble.status.MemberAddress;

import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.boot.web.server.Ssl;
import org.springframework.core.env.Environment;

/**
 * Collects the certificates that the members, this server and the lock service present.
 */
record CertificateSurvey(Environment environment, SslBundles bundles) {

	private static final String ZOOKEEPER_BUNDLE = "roster.zookeeper.ssl.bundle";

	private static final int HTTPS_PORT = 443;

	/**
	 * Connects to each port, and returns each certificate once.
	 * @param members the display address for the address of each member
	 */
	List<PresentedCertificate> query(Map<MemberAddress, String> members) {
		Map<X509Certificate, String> places = new LinkedHashMap<>();
		String bundleName = this.environment.getProperty(ZOOKEEPER_BUNDLE, "");
		if (!bundleName.isBlank()) {
			SslBundle bundle = this.bundles.getBundle(bundleName);
			KeyManager[] keys = bundle.getManagers().getKeyManagers();
			members.forEach((address, name) -> CertificateProbe.read(address, keys, "srvr")
				.ifPresent((certificate) -> places.putIfAbsent(certificate, name)));
			clientCertificate(bundle).ifPresent((certificate) -> places.putIfAbsent(certificate, ZOOKEEPER_BUNDLE));
		}
		ownHttpsAddress().flatMap((address) -> CertificateProbe.read(address, null, ""))
			.ifPresent((certificate) -> places.putIfAbsent(certificate, "server.ssl"));
		lockServiceHttpsAddress().ifPresent((address) -> CertificateProbe.read(address, null, "")
			.ifPresent((certificate) -> places.putIfAbsent(certificate, address.toString())));
		return places.entrySet()
			.stream()
			.map((entry) -> PresentedCertificate.of(entry.getKey(), entry.getValue()))
			.toList();
	}

	/**
	 * Takes the certificate that lasts longest, because a store may keep replaced keys.
	 */
	private static Optional<X509Certificate> clientCertificate(SslBundle bundle) {
		KeyStore store = bundle.getStores().getKeyStore();
		if (store == null) {
			return Optional.empty();
		}
		try {
			List<X509Certificate> certificates = new ArrayList<>();
			for (String alias : Collections.list(store.aliases())) {
				if (store.isKeyEntry(alias) && store.getCertificate(alias) instanceof X509Certificate certificate) {
					certificates.add(certificate);
				}
			}
			return certificates.stream().max(Comparator.comparing(X509Certificate::getNotAfter));
		}
		catch (KeyStoreException ex) {
			throw new IllegalStateException("The keys of " + ZOOKEEPER_BUNDLE + " cannot be read", ex);
		}
	}

	private Optional<MemberAddress> ownHttpsAddress() {
		int port = this.environment.getProperty("local.server.port", Integer.class, 0);
		Ssl ssl = Binder.get(this.environment).bind("server.ssl", Ssl.class).orElse(null);
		if (port <= 0 || !Ssl.isEnabled(ssl)) {
			return Optional.empty();
		}
		String host = this.environment.getProperty("server.address", "");
		return Optional.of(new MemberAddress(host.isBlank() ? "localhost" : host, port));
	}

	private Optional<MemberAddress> lockServiceHttpsAddress() {
		URI url = this.environment.getProperty("roster.console.lock-service", URI.class);
		if (url == null || url.getHost() == null || !"https".equalsIgnoreCase(url.getScheme())) {
			return Optional.empty();
		}
		return Optional.of(new MemberAddress(url.getHost(), (url.getPort() > 0) ? url.getPort() : HTTPS_PORT));
	}

}
