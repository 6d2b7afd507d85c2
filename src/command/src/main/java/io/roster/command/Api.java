package io.roster.command;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.URLEncoder;
import java.net.UnknownHostException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;

import com.grack.nanojson.JsonObject;
import com.grack.nanojson.JsonParser;
import com.grack.nanojson.JsonParserException;
import com.grack.nanojson.JsonWriter;
import org.jspecify.annotations.Nullable;

/**
 * Calls the HTTP API, at the first server that answers.
 */
final class Api {

	private static final int CONNECT_MS = 3_000;

	private static final int ANSWER_MS = 30_000;

	/** A server reads all znodes before it answers. */
	private static final int TRANSFER_MS = 600_000;

	private final List<URI> urls;

	private final @Nullable String key;

	private final @Nullable TrustedCertificates trusted;

	Api(List<URI> urls, @Nullable String key, @Nullable TrustedCertificates trusted) {
		this.urls = urls;
		this.key = key;
		this.trusted = trusted;
	}

	/** Puts texts into a path or a query: each {@code %s} gets one of them. */
	static String path(String template, Object... texts) {
		Object[] encoded = new Object[texts.length];
		for (int i = 0; i < texts.length; i++) {
			encoded[i] = URLEncoder.encode(texts[i].toString(), StandardCharsets.UTF_8).replace("+", "%20");
		}
		return String.format(template, encoded);
	}

	/**
	 * Reads something.
	 * @throws Failure if the server refuses, or none answers
	 */
	JsonObject get(String path) {
		return call("GET", path, null, Map.of()).require();
	}

	/**
	 * Changes something.
	 * @param body is sent as JSON; {@code null} for none
	 * @throws Failure if the server refuses, or none answers
	 */
	JsonObject change(String method, String path, @Nullable Map<String, ?> body) {
		return call(method, path, body, Map.of()).require();
	}

	Answer call(String method, String path, @Nullable Map<String, ?> body, Map<String, String> headers) {
		return first(path, (url) -> method.equals("PATCH") ? patch(url, body, headers)
				: exchange(open(url, method, headers), body));
	}

	/**
	 * Sends or receives a file, which may take long.
	 * @param transfer does it, again with another server if the first one fails
	 */
	<T> T transfer(String method, String path, Attempt<HttpURLConnection, T> transfer) {
		return first(path, (url) -> {
			HttpURLConnection connection = open(url, method, Map.of());
			connection.setReadTimeout(TRANSFER_MS);
			return transfer.with(connection);
		});
	}

	private <T> T first(String path, Attempt<URI, T> attempt) {
		StringBuilder failures = new StringBuilder();
		for (URI url : this.urls) {
			try {
				return attempt.with(URI.create(url + "/api/v1" + path));
			}
			catch (IOException ex) {
				failures.append(failures.isEmpty() ? "" : "; ").append(url).append(problem(ex));
			}
		}
		throw new Failure(Failure.UNAVAILABLE, failures + ". For another address, use --url or $ROSTER_URL");
	}

	private static String problem(IOException failure) {
		Throwable innermost = failure;
		boolean isOfCertificate = false;
		while (innermost.getCause() != null) {
			innermost = innermost.getCause();
			isOfCertificate |= innermost instanceof CertificateException;
		}
		return isOfCertificate ? " has a certificate that is not trusted (" + innermost.getMessage()
				+ "). It must name this host, and " + "its issuer must be in the PEM file of --cacert or $ROSTER_CACERT"
				: " does not answer: " + cause(failure);
	}

	private static String cause(IOException failure) {
		return (failure instanceof UnknownHostException) ? "its name is unknown"
				: (failure.getMessage() != null) ? failure.getMessage() : failure.toString();
	}

	private HttpURLConnection open(URI url, String method, Map<String, String> headers) throws IOException {
		HttpURLConnection connection = (HttpURLConnection) url.toURL().openConnection();
		if (this.trusted != null) {
			this.trusted.applyTo(connection);
		}
		connection.setRequestMethod(method);
		connection.setInstanceFollowRedirects(false);
		connection.setConnectTimeout(CONNECT_MS);
		connection.setReadTimeout(ANSWER_MS);
		headers.forEach(connection::setRequestProperty);
		if (this.key != null) {
			connection.setRequestProperty("Authorization", "Bearer " + this.key);
		}
		return connection;
	}

	private static Answer exchange(HttpURLConnection connection, @Nullable Map<String, ?> body) throws IOException {
		if (body != null) {
			connection.setRequestProperty("Content-Type", "application/json");
			connection.setDoOutput(true);
			try (OutputStream out = connection.getOutputStream()) {
				out.write(JsonWriter.string(body).getBytes(StandardCharsets.UTF_8));
			}
		}
		return Answer.read(connection);
	}

	/** {@link HttpURLConnection} does not know this method. */
	private Answer patch(URI url, @Nullable Map<String, ?> body, Map<String, String> headers) throws IOException {
		HttpRequest.Builder request = HttpRequest.newBuilder(url)
			.timeout(Duration.ofMillis(ANSWER_MS))
			.header("Content-Type", "application/json")
			.method("PATCH", HttpRequest.BodyPublishers.ofString(JsonWriter.string(body)));
		headers.forEach(request::header);
		if (this.key != null) {
			request.header("Authorization", "Bearer " + this.key);
		}
		HttpClient.Builder client = HttpClient.newBuilder()
			.version(HttpClient.Version.HTTP_1_1)
			.connectTimeout(Duration.ofMillis(CONNECT_MS));
		if (this.trusted != null) {
			client.sslContext(this.trusted.context());
		}
		try {
			HttpResponse<String> response = client.build().send(request.build(), HttpResponse.BodyHandlers.ofString());
			return new Answer(url, response.statusCode(), response.body(), 0);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw new IOException("interrupted", ex);
		}
	}

	/**
	 * What a server answered.
	 *
	 * @param url what was called
	 * @param status the HTTP status
	 * @param body the body as text
	 * @param date when the server answered, in milliseconds by its own clock; 0 if it
	 * does not say
	 */
	record Answer(URI url, int status, String body, long date) {

		static Answer read(HttpURLConnection connection) throws IOException {
			int status = connection.getResponseCode();
			try (@Nullable
			InputStream in = (status < HttpURLConnection.HTTP_BAD_REQUEST) ? connection.getInputStream()
					: connection.getErrorStream()) {
				String text = (in != null) ? new String(in.readAllBytes(), StandardCharsets.UTF_8) : "";
				return new Answer(URI.create(connection.getURL().toString()), status, text, connection.getDate());
			}
		}

		/** By the clock of the server, if it has said so. */
		Instant now() {
			return (this.date != 0) ? Instant.ofEpochMilli(this.date) : Instant.now();
		}

		/**
		 * The body of an answer that is no error.
		 * @throws Failure if the server has refused the call, or is none of Roster's
		 */
		JsonObject require() {
			if (this.status == HttpURLConnection.HTTP_NO_CONTENT) {
				return new JsonObject();
			}
			JsonObject read = json();
			if (this.status < HttpURLConnection.HTTP_MULT_CHOICE) {
				return read;
			}
			if (this.status == HttpURLConnection.HTTP_UNAUTHORIZED) {
				throw new Failure(Failure.REFUSED, "the server needs a valid API key in $ROSTER_KEY or --key-file. "
						+ read.getString("detail", ""));
			}
			throw new Failure(
					(this.status >= HttpURLConnection.HTTP_INTERNAL_ERROR) ? Failure.UNAVAILABLE : Failure.REFUSED,
					read.getString("detail", read.getString("title", "status " + this.status)));
		}

		private JsonObject json() {
			try {
				return JsonParser.object().from(this.body);
			}
			catch (JsonParserException ex) {
				throw new Failure(Failure.UNAVAILABLE,
						"what answers at %s is no server of Roster: status %d".formatted(this.url, this.status));
			}
		}

	}

	/** One try at one server. */
	@FunctionalInterface
	interface Attempt<A, T> {

		T with(A server) throws IOException;

	}

}
