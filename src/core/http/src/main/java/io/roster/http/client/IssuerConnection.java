package io.roster.http.client;

import java.time.Duration;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.ssl.SslBundles;
import org.springframework.http.client.ClientHttpRequestFactory;
import org.springframework.http.client.JdkClientHttpRequestFactory;
import org.springframework.web.client.RestTemplate;

/**
 * Provides HTTP clients for the token issuer, with timeouts and with the certificates of
 * {@code roster.access.issuer-ssl-bundle}.
 */
public final class IssuerConnection {

	private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);

	private static final Duration READ_TIMEOUT = Duration.ofSeconds(10);

	private final BundleHttpClient client;

	private final boolean hasBundle;

	/**
	 * Creates the HTTP client without connecting, and fails if the named bundle does not
	 * exist.
	 * @param bundle the name of the SSL bundle, or {@code null} or blank to trust the
	 * JVM's certificates
	 * @param bundles the available SSL bundles
	 */
	public IssuerConnection(@Nullable String bundle, SslBundles bundles) {
		this.client = new BundleHttpClient("roster.access.issuer-ssl-bundle", bundle, bundles, CONNECT_TIMEOUT);
		this.hasBundle = bundle != null && !bundle.isBlank();
	}

	/**
	 * Returns whether an SSL bundle is configured for the issuer.
	 * @return {@code false} if the JVM's certificates are used
	 */
	public boolean hasBundle() {
		return this.hasBundle;
	}

	/**
	 * Returns a factory for requests to the issuer.
	 * @return a factory that always uses the latest certificates of the bundle
	 */
	public ClientHttpRequestFactory requestFactory() {
		return (uri, method) -> {
			JdkClientHttpRequestFactory requests = new JdkClientHttpRequestFactory(this.client.get());
			requests.setReadTimeout(READ_TIMEOUT);
			return requests.createRequest(uri, method);
		};
	}

	/**
	 * Creates a {@code RestTemplate} for requests to the issuer. Spring Security requires
	 * this type, although Spring has deprecated it for removal.
	 * @return a new client
	 */
	@SuppressWarnings("removal")
	public RestTemplate restTemplate() {
		return new RestTemplate(requestFactory());
	}

}
