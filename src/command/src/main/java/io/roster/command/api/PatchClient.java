package io.roster.command.api;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Map;

import com.grack.nanojson.JsonWriter;
import io.roster.command.api.Api.Response;
import org.jspecify.annotations.Nullable;

/**
 * Sends each PATCH request with a new {@link HttpClient}, because
 * {@link HttpURLConnection} does not support this method.
 */
final class PatchClient {

	private final @Nullable String key;

	private final @Nullable TrustedCertificates trusted;

	PatchClient(@Nullable String key, @Nullable TrustedCertificates trusted) {
		this.key = key;
		this.trusted = trusted;
	}

	Response send(URI url, @Nullable Map<String, ?> body, Map<String, String> headers) throws IOException {
		HttpRequest.Builder request = HttpRequest.newBuilder(url)
			.timeout(Duration.ofMillis(UrlConnectionClient.READ_TIMEOUT_MS))
			.header("Content-Type", "application/json")
			.method("PATCH", HttpRequest.BodyPublishers.ofString(JsonWriter.string(body)));
		headers.forEach(request::header);
		if (this.key != null) {
			request.header("Authorization", "Bearer " + this.key);
		}
		HttpClient.Builder client = HttpClient.newBuilder()
			.version(HttpClient.Version.HTTP_1_1)
			.connectTimeout(Duration.ofMillis(UrlConnectionClient.CONNECT_TIMEOUT_MS));
		if (this.trusted != null) {
			client.sslContext(this.trusted.context());
		}
		try {
			HttpResponse<String> response = client.build().send(request.build(), HttpResponse.BodyHandlers.ofString());
			return new Response(url, response.statusCode(), response.body(), 0,
					response.headers().firstValue(InstallationCheck.HEADER).orElse(null));
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw new IOException("interrupted", ex);
		}
	}

}
