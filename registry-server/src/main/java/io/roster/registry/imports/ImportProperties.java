package io.roster.registry.imports;

import java.net.URI;
import java.time.Duration;
import java.util.List;

import io.roster.http.access.BundleHttpClient;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.ssl.SslBundles;

/**
 * Services of other registries.
 *
 * @param imports the registries, each with url, token, services and ssl-bundle. Their
 * instances are also listed here
 */
@ConfigurationProperties("roster")
record ImportProperties(@DefaultValue List<Registry> imports) {

	/**
	 * Another registry.
	 *
	 * @param url the URL of a registry-server, or of a load balancer in front of several
	 * @param token an API key of that registry, with the role viewer
	 * @param services the names of the services
	 * @param sslBundle the name of the SSL bundle for an https URL. By default, the
	 * certificates of the JVM are trusted
	 */
	record Registry(@DefaultValue("") URI url, @Nullable String token, @DefaultValue List<String> services,
			@DefaultValue("") String sslBundle) {

		Registry {
			if (!url.toString().matches("https?://[^/?#@]+(/[^?#]*)?")) {
				throw new IllegalArgumentException(
						"roster.imports.url must be an address such as https://registry.example.com, but is " + url);
			}
			if (!sslBundle.isBlank() && !"https".equals(url.getScheme())) {
				throw new IllegalArgumentException(
						"roster.imports.ssl-bundle is set, so roster.imports.url must begin with https, but is " + url);
			}
			url = URI.create(url.toString().replaceFirst("/+$", ""));
		}

		BundleHttpClient client(SslBundles bundles) {
			return new BundleHttpClient("roster.imports.ssl-bundle of " + this.url, this.sslBundle, bundles,
					Duration.ofSeconds(5));
		}

		/** Without the token. */
		@Override
		public String toString() {
			return "Registry[url=" + this.url + ", services=" + this.services + "]";
		}

	}

}
