package io.roster.http.client;

import java.net.http.HttpClient;
import java.time.Duration;
import java.util.function.Supplier;

import javax.net.ssl.SSLParameters;

import io.roster.ssl.FollowedBundle;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.diagnostics.FailureAnalyzedException;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.boot.ssl.SslOptions;

/**
 * Supplies an {@link HttpClient} for one remote server that uses the latest certificates
 * of an SSL bundle. The client does not follow redirects, so credentials are sent only to
 * the configured address.
 */
public final class BundleHttpClient implements Supplier<HttpClient> {

	private final Duration connectTimeout;

	private final Supplier<HttpClient> http;

	/**
	 * Creates the client, and replaces it whenever the bundle is updated.
	 * @param setting the property that names the bundle, for the error message if the
	 * bundle does not exist
	 * @param name the name of the bundle, or {@code null} or blank to trust the JVM's
	 * certificates
	 * @param bundles the available SSL bundles
	 * @param connectTimeout the timeout for establishing a connection
	 */
	public BundleHttpClient(String setting, @Nullable String name, SslBundles bundles, Duration connectTimeout) {
		this.connectTimeout = connectTimeout;
		if (name == null || name.isBlank()) {
			HttpClient plain = newBuilder().build();
			this.http = () -> plain;
			return;
		}
		if (!bundles.getBundleNames().contains(name)) {
			throw new FailureAnalyzedException("%s is '%s', and no SSL bundle has this name.".formatted(setting, name),
					"Define the bundle by spring.ssl.bundle.pem." + name + ".*, or correct the name.");
		}
		this.http = FollowedBundle.of(setting, name, bundles, this::createClient);
	}

	private HttpClient createClient(SslBundle bundle) {
		SslOptions options = bundle.getOptions();
		HttpClient.Builder client = newBuilder().sslContext(bundle.createSslContext());
		if (options.isSpecified()) {
			client.sslParameters(new SSLParameters(options.getCiphers(), options.getEnabledProtocols()));
		}
		return client.build();
	}

	/** Redirects are disabled by default. */
	private HttpClient.Builder newBuilder() {
		return HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).connectTimeout(this.connectTimeout);
	}

	@Override
	public HttpClient get() {
		return this.http.get();
	}

}
