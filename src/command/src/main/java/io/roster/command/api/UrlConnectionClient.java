package io.roster.command.api;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.util.Map;

import org.jspecify.annotations.Nullable;

/**
 * Sends requests with {@link HttpURLConnection}, which starts faster than Java's newer
 * HTTP client.
 */
final class UrlConnectionClient {

	static final int CONNECT_TIMEOUT_MS = 3_000;

	static final int READ_TIMEOUT_MS = 30_000;

	private final @Nullable String key;

	private final @Nullable TrustedCertificates trusted;

	UrlConnectionClient(@Nullable String key, @Nullable TrustedCertificates trusted) {
		this.key = key;
		this.trusted = trusted;
	}

	HttpURLConnection open(URI url, String method, Map<String, String> headers) throws IOException {
		HttpURLConnection connection = (HttpURLConnection) url.toURL().openConnection();
		if (this.trusted != null) {
			this.trusted.applyTo(connection);
		}
		connection.setRequestMethod(method);
		connection.setInstanceFollowRedirects(false);
		connection.setConnectTimeout(CONNECT_TIMEOUT_MS);
		connection.setReadTimeout(READ_TIMEOUT_MS);
		headers.forEach(connection::setRequestProperty);
		if (this.key != null) {
			connection.setRequestProperty("Authorization", "Bearer " + this.key);
		}
		return connection;
	}

}
