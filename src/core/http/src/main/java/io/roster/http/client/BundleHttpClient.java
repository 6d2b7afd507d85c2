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
 * The HTTP client for one other server, with the newest certificates of its SSL bundle.
 * It follows no redirect, so credentials go only where the configuration says.
 */
public final class BundleHttpClient implements Supplier<HttpClient> {

	private final Duration connectTimeout;

	private final Supplier<HttpClient> http;

	/**
	 * Makes the client, and another one whenever the bundle changes.
	 * @param setting what names the bundle, for the message if it does not exist
	 * @param name the name of the bundle; without one, the JVM's certificates are trusted
	 * @param bundles all bundles
	 * @param connectTimeout how long a connection may take
	 */
	public BundleHttpClient(String setting, @Nullable String name, SslBundles bundles, Duration connectTimeout) {
		this.connectTimeout = connectTimeout;
		if (name == null || name.isBlank()) {
			HttpClient plain = client().build();
			this.http = () -> plain;
			return;
		}
		if (!bundles.getBundleNames().contains(name)) {
			throw new FailureAnalyzedException("%s is '%s', and no SSL bundle has this name.".formatted(setting, name),
					"Define the bundle by spring.ssl.bundle.pem." + name + ".*, or correct the name.");
		}
		this.http = FollowedBundle.of(setting, name, bundles, this::client);
	}

	private HttpClient client(SslBundle bundle) {
		SslOptions options = bundle.getOptions();
		HttpClient.Builder client = client().sslContext(bundle.createSslContext());
		return options.isSpecified()
				? client.sslParameters(new SSLParameters(options.getCiphers(), options.getEnabledProtocols())).build()
				: client.build();
	}

	/** By default, Java's HTTP client follows no redirect. */
	private HttpClient.Builder client() {
		return HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).connectTimeout(this.connectTimeout);
	}

	@Override
	public HttpClient get() {
		return this.http.get();
	}

}
