package io.roster.coordination.spring;

import java.security.KeyStore;
import java.security.KeyStoreException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

import javax.net.ssl.SSLContext;

import io.roster.coordination.ClientTls;
import io.roster.ssl.FollowedBundle;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.autoconfigure.ssl.JksSslBundleProperties;
import org.springframework.boot.autoconfigure.ssl.PemSslBundleProperties;
import org.springframework.boot.autoconfigure.ssl.PropertiesSslBundle;
import org.springframework.boot.autoconfigure.ssl.SslProperties;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslBundles;

/**
 * The SSL bundle for connections to ZooKeeper. A client that is created before any beans
 * exist starts with a bundle built directly from the properties.
 *
 * @param name the name of the bundle
 * @param contexts the supplier of the latest keys and certificates
 */
record BundleTls(String name, FollowedBundle<SSLContext> contexts) {

	/**
	 * The property that names the SSL bundle.
	 */
	static final String PROPERTY = "roster.zookeeper.ssl.bundle";

	private BundleTls(String name, SslBundle bundle) {
		this(name, new FollowedBundle<>(name, bundle, SslBundle::createSslContext));
	}

	/**
	 * Creates an instance that follows updates of the named bundle.
	 */
	static BundleTls of(String name, SslBundles bundles) {
		return new BundleTls(name, FollowedBundle.of(PROPERTY, name, bundles, SslBundle::createSslContext));
	}

	/**
	 * Creates an instance from the {@code spring.ssl} properties, for use before any
	 * beans exist. The instance does not follow updates yet.
	 * @throws InvalidConfigurationPropertyValueException if no bundle has the given name
	 */
	static BundleTls of(String name, Binder binder) {
		SslProperties.Bundles all = binder.bindOrCreate("spring.ssl", SslProperties.class).getBundle();
		PemSslBundleProperties pem = all.getPem().get(name);
		JksSslBundleProperties jks = all.getJks().get(name);
		if (pem != null) {
			return new BundleTls(name, PropertiesSslBundle.get(pem));
		}
		if (jks != null) {
			return new BundleTls(name, PropertiesSslBundle.get(jks));
		}
		throw FollowedBundle.noSuchBundle(PROPERTY, name,
				Stream.concat(all.getPem().keySet().stream(), all.getJks().keySet().stream()).toList());
	}

	/**
	 * Checks that the named bundle contains a key whose certificate has the given
	 * subject. A mistyped subject would result in ACLs that lock everyone out.
	 * @throws InvalidConfigurationPropertyValueException if there is no such bundle or
	 * certificate, or if {@code name} or {@code bundles} is {@code null}
	 */
	static void requireSubject(String subject, @Nullable String name, @Nullable SslBundles bundles) {
		KeyStore keys = null;
		if (name != null && bundles != null && bundles.getBundleNames().contains(name)) {
			keys = bundles.getBundle(name).getStores().getKeyStore();
		}
		List<String> found = (keys != null) ? subjects(keys) : List.of();
		if (!found.contains(subject)) {
			String hint = "There is none.";
			if (!found.isEmpty()) {
				hint = "That is " + String.join(" or ", found) + ".";
			}
			throw new InvalidConfigurationPropertyValueException("roster.zookeeper.username", subject,
					"There is no password, so this must be the subject of the certificate in " + PROPERTY + ". "
							+ hint);
		}
	}

	private static List<String> subjects(KeyStore keys) {
		List<String> subjects = new ArrayList<>();
		try {
			for (String alias : Collections.list(keys.aliases())) {
				if (keys.isKeyEntry(alias) && keys.getCertificate(alias) instanceof X509Certificate certificate) {
					subjects.add(certificate.getSubjectX500Principal().getName());
				}
			}
			return subjects;
		}
		catch (KeyStoreException ex) {
			throw new IllegalStateException(ex);
		}
	}

	/**
	 * Creates client TLS settings with this bundle's latest SSL context, its enabled
	 * protocols and ciphers, and a description for error messages.
	 */
	ClientTls toClientTls() {
		return new ClientTls(this.contexts, toList(this.contexts.options().getEnabledProtocols()),
				toList(this.contexts.options().getCiphers()), "the SSL bundle '" + this.name + "' (" + PROPERTY + ")");
	}

	private static List<String> toList(String @Nullable [] values) {
		return (values != null) ? Arrays.asList(values) : List.of();
	}

}
