package io.roster.command.api;

import java.io.IOException;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Map;

import com.grack.nanojson.JsonWriter;
import io.roster.command.api.Api.Response;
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

	static Response exchange(HttpURLConnection connection, @Nullable Map<String, ?> body) throws IOException {
		if (!connection.getRequestMethod().equals("GET")) {
			String json = (body != null) ? JsonWriter.string(body) : "";
			byte[] bytes = json.getBytes(StandardCharsets.UTF_8);
			connection.setRequestProperty("Content-Type", "application/json");
			connection.setDoOutput(true);
			// Streaming mode prevents Java from resending the request if the connection
			// breaks.
			connection.setFixedLengthStreamingMode(bytes.length);
			try (OutputStream out = connection.getOutputStream()) {
				out.write(bytes);
			}
		}
		return Response.read(connection);
	}

}
