package io.roster.http.client;

import java.time.Duration;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.ssl.SslBundles;
import org.springframework.http.client.ClientHttpRequestFactory;
import org.springframework.http.client.JdkClientHttpRequestFactory;
import org.springframework.web.client.RestTemplate;

/**
 * Calls the issuer of tokens, with timeouts and with the certificates of
 * {@code roster.access.issuer-ssl-bundle}.
 */
public final class IssuerConnection {

	private static final Duration CONNECT = Duration.ofSeconds(5);

	private static final Duration ANSWER = Duration.ofSeconds(10);

	private final BundleHttpClient client;

	private final boolean hasBundle;

	public IssuerConnection(@Nullable String bundle, SslBundles bundles) {
		this.client = new BundleHttpClient("roster.access.issuer-ssl-bundle", bundle, bundles, CONNECT);
		this.hasBundle = bundle != null && !bundle.isBlank();
	}

	/**
	 * Whether the JVM's own certificates are not enough.
	 * @return whether a bundle is configured
	 */
	public boolean hasBundle() {
		return this.hasBundle;
	}

	/**
	 * Makes requests.
	 * @return a factory that follows the changes of the bundle
	 */
	public ClientHttpRequestFactory requests() {
		return (uri, method) -> {
			JdkClientHttpRequestFactory requests = new JdkClientHttpRequestFactory(this.client.get());
			requests.setReadTimeout(ANSWER);
			return requests.createRequest(uri, method);
		};
	}

	/**
	 * The same as Spring Security takes it, although Spring is about to remove it.
	 * @return a new client
	 */
	@SuppressWarnings("removal")
	public RestTemplate restTemplate() {
		return new RestTemplate(requests());
	}

}
