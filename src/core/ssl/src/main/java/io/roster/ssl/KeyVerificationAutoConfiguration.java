package io.roster.ssl;

import java.util.List;

import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;

import org.springframework.beans.factory.InitializingBean;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.ssl.PemSslBundleProperties;
import org.springframework.boot.autoconfigure.ssl.PropertiesSslBundle;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.autoconfigure.ssl.SslProperties;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;
import org.springframework.util.StringUtils;

/**
 * {@link AutoConfiguration Auto-configuration} that enables {@code verify-keys} by
 * default for the PEM bundles that Roster's clients use. Spring Boot then rejects and
 * logs an update whose key does not match its certificate, and all users of the bundle
 * keep the old pair. Roster's own applications set {@code roster.ssl.verify-all-bundles}
 * to cover every PEM bundle.
 * <p>
 * If a bundle fails verification at startup, a warning is logged and the bundle remains
 * unverified. Its key may be unused, or of a type that Spring Boot cannot verify, such as
 * RSASSA-PSS.
 */
@AutoConfiguration(after = SslAutoConfiguration.class)
@ConditionalOnBean(SslProperties.class)
public final class KeyVerificationAutoConfiguration {

	private static final Log log = LogFactory.getLog(KeyVerificationAutoConfiguration.class);

	private static final List<String> BUNDLE_PROPERTIES = List.of("roster.zookeeper.ssl.bundle",
			"roster.locks.client.ssl.bundle");

	/**
	 * Enables key verification for each selected PEM bundle that has a private key and no
	 * explicit {@code verify-keys} setting. Changing the bound properties is sufficient,
	 * because Spring Boot reads them again for each update.
	 */
	@Bean
	InitializingBean rosterKeyVerification(SslProperties properties, Environment environment) {
		return () -> properties.getBundle().getPem().forEach((name, bundle) -> {
			String property = "spring.ssl.bundle.pem." + name + ".keystore.verify-keys";
			boolean hasKey = StringUtils.hasText(bundle.getKeystore().getPrivateKey());
			if (hasKey && isSelected(name, environment) && !isSet(property, environment)) {
				enableVerification(name, bundle, property);
			}
		});
	}

	private static boolean isSelected(String bundle, Environment environment) {
		return environment.getProperty("roster.ssl.verify-all-bundles", Boolean.class, false)
				|| BUNDLE_PROPERTIES.stream().map(environment::getProperty).anyMatch(bundle::equals);
	}

	private static boolean isSet(String property, Environment environment) {
		return Binder.get(environment)
			.bind(ConfigurationPropertyName.adapt(property, '.'), Bindable.of(Boolean.class))
			.isBound();
	}

	private static void enableVerification(String name, PemSslBundleProperties bundle, String property) {
		bundle.getKeystore().setVerifyKeys(true);
		try {
			PropertiesSslBundle.get(bundle);
		}
		catch (RuntimeException ex) {
			bundle.getKeystore().setVerifyKeys(false);
			log.warn("The key of the SSL bundle '%s' fails its check: %s. Correct the files, or set %s=false"
				.formatted(name, ex.getMessage(), property));
		}
	}

}
