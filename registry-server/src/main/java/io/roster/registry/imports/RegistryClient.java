package io.roster.registry.imports;

import java.net.http.HttpClient;
import java.time.Duration;
import java.util.function.Supplier;

import javax.net.ssl.SSLParameters;

import org.springframework.boot.diagnostics.FailureAnalyzedException;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.boot.ssl.SslOptions;

/**
 * The HTTP client for one other registry, with the newest certificates of its SSL bundle.
 */
final class RegistryClient implements Supplier<HttpClient> {

	private static final Duration CONNECT = Duration.ofSeconds(5);

	private volatile HttpClient http;

	RegistryClient(ImportProperties.Registry registry, SslBundles bundles) {
		String name = registry.sslBundle();
		if (name.isBlank()) {
			this.http = client().build();
			return;
		}
		if (!bundles.getBundleNames().contains(name)) {
			throw new FailureAnalyzedException(
					"roster.imports.ssl-bundle of %s is '%s', and no SSL bundle has this name."
						.formatted(registry.url(), name),
					"Define the bundle by spring.ssl.bundle.pem." + name + ".*, or correct the name.");
		}
		this.http = client(bundles.getBundle(name));
		bundles.addBundleUpdateHandler(name, (updated) -> this.http = client(updated));
	}

	private static HttpClient client(SslBundle bundle) {
		SslOptions options = bundle.getOptions();
		HttpClient.Builder client = client().sslContext(bundle.createSslContext());
		return options.isSpecified()
				? client.sslParameters(new SSLParameters(options.getCiphers(), options.getEnabledProtocols())).build()
				: client.build();
	}

	private static HttpClient.Builder client() {
		return HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).connectTimeout(CONNECT);
	}

	@Override
	public HttpClient get() {
		return this.http;
	}

}
