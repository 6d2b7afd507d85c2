package io.roster.command.api;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.ConnectException;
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
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;

import java.util.function.Consumer;
import javax.net.ssl.SSLHandshakeException;

import com.grack.nanojson.JsonObject;
import com.grack.nanojson.JsonParser;
import com.grack.nanojson.JsonParserException;
import com.grack.nanojson.JsonWriter;
import io.roster.command.terminal.Failure;
import org.jspecify.annotations.Nullable;

/**
 * Calls the HTTP API. A read goes from server to server until one has a current answer. A
 * change is sent once, to such a server: a change that has failed may still have been
 * made.
 */
public final class Api {

	private static final int CONNECT_MS = 3_000;

	private static final int ANSWER_MS = 30_000;

	/** A server reads all znodes before it answers. */
	private static final int TRANSFER_MS = 600_000;

	/** Is short, and says {@code stale} unless the server has just reached ZooKeeper. */
	public static final String PROBE = "/config";

	/** The pages with what has happened to leases. Only operators may read them. */
	public static final String AUDIT_TRAIL = "/lock-service/audit?after=%s";

	/** The server that has answered last comes first. */
	private final List<URI> urls;

	private final Set<URI> impaired = new LinkedHashSet<>();

	private final @Nullable String key;

	private final @Nullable TrustedCertificates trusted;

	Api(List<URI> urls, @Nullable String key, @Nullable TrustedCertificates trusted) {
		this.urls = new ArrayList<>(urls);
		this.key = key;
		this.trusted = trusted;
	}

	/** Puts texts into a path or a query: each {@code %s} gets one of them. */
	public static String path(String template, Object... texts) {
		Object[] encoded = new Object[texts.length];
		for (int i = 0; i < texts.length; i++) {
			encoded[i] = URLEncoder.encode(texts[i].toString(), StandardCharsets.UTF_8).replace("+", "%20");
		}
		return String.format(template, encoded);
	}

	/** Adds the reason of a change to the query, if there is a reason. */
	public static String withReason(String call, @Nullable String reason) {
		return (reason != null) ? call + (call.contains("?") ? "&" : "?") + path("reason=%s", reason) : call;
	}

	/** The objects of a list that the answer must have. */
	public static List<JsonObject> entries(JsonObject answer, String list) {
		return answer.getArray(list).stream().map(JsonObject.class::cast).toList();
	}

	/** Whether a list in an answer has an entry with this name. */
	public static boolean hasNamed(JsonObject answer, String list, String name) {
		return entries(answer, list).stream().anyMatch((one) -> name.equals(one.getString("name")));
	}

	/**
	 * Reads something that is current.
	 * @throws Failure if the server refuses, or none has a current answer
	 */
	public JsonObject get(String path) {
		return first((url) -> exchange(open(url, "GET", path, Map.of()), null).requireCurrent());
	}

	/**
	 * Reads a list page by page, the oldest entry first. Fails as {@link #get} does.
	 * @param template the path, with {@code %s} for the last revision that was read
	 */
	public void readPages(String template, String list, Consumer<JsonObject> reader) {
		String after = "0";
		JsonObject page;
		do {
			page = get(path(template, after));
			for (JsonObject entry : entries(page, list)) {
				after = entry.getString("revision");
				reader.accept(entry);
			}
		}
		while (page.getBoolean("more"));
	}

	/**
	 * Reads something, also if no server has a current answer.
	 * @return the current answer or a refusal; else the least stale answer; else the
	 * error of a server
	 * @throws Failure if no server answers
	 */
	public Answer read(String path) {
		Map<URI, Answer> rejected = new LinkedHashMap<>();
		try {
			return first((url) -> {
				Answer answer = exchange(open(url, "GET", path, Map.of()), null);
				if (answer.isImpaired()) {
					rejected.put(url, answer);
					throw new Failure(Failure.UNAVAILABLE, "no current answer");
				}
				return answer;
			});
		}
		catch (Failure ex) {
			Map.Entry<URI, Answer> best = rejected.entrySet()
				.stream()
				.min(Comparator.comparingLong((each) -> each.getValue().ageMs()))
				.orElseThrow(() -> ex);
			prefer(best.getKey());
			return best.getValue();
		}
	}

	/**
	 * The servers that have answered a read, but with stale data or an error of theirs.
	 */
	public List<URI> impaired() {
		return List.copyOf(this.impaired);
	}

	/**
	 * Changes something.
	 * @param body is sent as JSON; {@code null} for none
	 * @throws Failure if the server refuses, or none answers
	 */
	public JsonObject change(String method, String path, @Nullable Map<String, ?> body) {
		return call(method, path, body, Map.of()).require();
	}

	/** Sends a change, and returns the answer with any status. */
	public Answer call(String method, String path, @Nullable Map<String, ?> body, Map<String, String> headers) {
		return once((url) -> method.equals("PATCH") ? patch(address(url, path), body, headers)
				: exchange(open(url, method, path, headers), body));
	}

	/**
	 * Sends or receives a file, which may take long.
	 * @param transfer does it. For {@code GET}, it is repeated with another server if the
	 * first one is unavailable
	 */
	public <T> T transfer(String method, String path, Attempt<HttpURLConnection, T> transfer) {
		Attempt<URI, T> attempt = (url) -> {
			HttpURLConnection connection = open(url, method, path, Map.of());
			connection.setReadTimeout(TRANSFER_MS);
			return transfer.with(connection);
		};
		return method.equals("GET") ? first(attempt) : once(attempt);
	}

	private <T> T first(Attempt<URI, T> attempt) {
		StringJoiner failures = new StringJoiner("; ");
		for (URI url : List.copyOf(this.urls)) {
			try {
				T result = attempt.with(url);
				prefer(url);
				return result;
			}
			catch (IOException ex) {
				failures.add(url + problem(ex));
			}
			catch (Failure ex) {
				if (ex.exitCode() != Failure.UNAVAILABLE) {
					throw ex;
				}
				this.impaired.add(url);
				failures.add(url + ": " + String.valueOf(ex.getMessage()).replaceFirst("\\.$", ""));
			}
		}
		throw new Failure(Failure.UNAVAILABLE, failures + ". For another address, use --url or $ROSTER_URL");
	}

	private <T> T once(Attempt<URI, T> change) {
		if (this.urls.size() > 1) {
			// Brings a server with ZooKeeper to the front.
			read(PROBE);
		}
		URI url = this.urls.get(0);
		try {
			return change.with(url);
		}
		catch (IOException ex) {
			boolean isUnsent = ex instanceof ConnectException || ex instanceof UnknownHostException
					|| ex instanceof SSLHandshakeException;
			throw new Failure(Failure.UNAVAILABLE, url + problem(ex) + (isUnsent ? ". Nothing was changed"
					: ". Whether the change was made is not known: look before you repeat the command"));
		}
	}

	private void prefer(URI url) {
		this.urls.remove(url);
		this.urls.add(0, url);
	}

	private static URI address(URI server, String path) {
		return URI.create(server + "/api/v1" + path);
	}

	private static String problem(IOException failure) {
		Throwable innermost = failure;
		boolean isOfCertificate = false;
		while (innermost.getCause() != null) {
			innermost = innermost.getCause();
			isOfCertificate |= innermost instanceof CertificateException;
		}
		return isOfCertificate ? " has a certificate that is not trusted (" + innermost.getMessage()
				+ "). It must name this host, and its issuer must be in the PEM file of --cacert or $ROSTER_CACERT"
				: " does not answer: " + cause(failure);
	}

	private static String cause(IOException failure) {
		return (failure instanceof UnknownHostException) ? "its name is unknown"
				: (failure.getMessage() != null) ? failure.getMessage() : failure.toString();
	}

	private HttpURLConnection open(URI url, String method, String path, Map<String, String> headers)
			throws IOException {
		HttpURLConnection connection = (HttpURLConnection) address(url, path).toURL().openConnection();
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

	/** Makes a call, with JSON as its body or without a body. */
	public static Answer exchange(HttpURLConnection connection, @Nullable Map<String, ?> body) throws IOException {
		if (!connection.getRequestMethod().equals("GET")) {
			byte[] bytes = ((body != null) ? JsonWriter.string(body) : "").getBytes(StandardCharsets.UTF_8);
			connection.setRequestProperty("Content-Type", "application/json");
			connection.setDoOutput(true);
			// Otherwise Java sends a request again if its connection breaks.
			connection.setFixedLengthStreamingMode(bytes.length);
			try (OutputStream out = connection.getOutputStream()) {
				out.write(bytes);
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
	public record Answer(URI url, int status, String body, long date) {

		public static Answer read(HttpURLConnection connection) throws IOException {
			int status = connection.getResponseCode();
			try (@Nullable
			InputStream in = (status < HttpURLConnection.HTTP_BAD_REQUEST) ? connection.getInputStream()
					: connection.getErrorStream()) {
				String text = (in != null) ? new String(in.readAllBytes(), StandardCharsets.UTF_8) : "";
				Answer answer = new Answer(URI.create(connection.getURL().toString()), status, text,
						connection.getDate());
				return (connection.getHeaderField("Roster-Stale") != null) ? answer.markedStale() : answer;
			}
		}

		/** The lock service says in a header what the registry says in a field. */
		private Answer markedStale() {
			JsonObject marked = json();
			marked.put("stale", true);
			return new Answer(this.url, this.status, JsonWriter.string(marked), this.date);
		}

		/** By the clock of the server, if it has said so. */
		public Instant now() {
			return (this.date != 0) ? Instant.ofEpochMilli(this.date) : Instant.now();
		}

		/**
		 * The body of an answer that is no error.
		 * @throws Failure if the server has refused the call, or is none of Roster's
		 */
		public JsonObject require() {
			if (this.status == HttpURLConnection.HTTP_NO_CONTENT) {
				return new JsonObject();
			}
			// Java drops the body of this answer to a change.
			JsonObject read = (this.status == HttpURLConnection.HTTP_UNAUTHORIZED && this.body.isEmpty())
					? new JsonObject() : json();
			if (this.status < HttpURLConnection.HTTP_MULT_CHOICE) {
				return read;
			}
			if (this.status == HttpURLConnection.HTTP_UNAUTHORIZED) {
				throw new Failure(Failure.REFUSED, "the server needs a valid API key in $ROSTER_KEY or --key-file. "
						+ read.getString("detail", ""));
			}
			throw new Failure(
					(this.status >= HttpURLConnection.HTTP_INTERNAL_ERROR) ? Failure.UNAVAILABLE : Failure.REFUSED,
					isNotReadYet() ? "no data from ZooKeeper yet. " + problem() + " See: roster status" : problem());
		}

		/** Returns what the server says about an error. */
		public String problem() {
			JsonObject problem = json();
			return problem.getString("detail", problem.getString("title", "status " + this.status));
		}

		/** Whether the server has had no data from ZooKeeper since its start. */
		public boolean isNotReadYet() {
			return "urn:roster:problem:not-read-yet".equals(json().getString("type"));
		}

		/**
		 * The same as {@link #require()}.
		 * @throws Failure also if the answer is stale
		 */
		public JsonObject requireCurrent() {
			JsonObject read = require();
			if (read.getBoolean("stale")) {
				throw new Failure(Failure.UNAVAILABLE, "ZooKeeper does not answer the server");
			}
			return read;
		}

		/** Fails with this message if the server does not know the path. */
		public Answer requireFound(String message) {
			if (this.status == HttpURLConnection.HTTP_NOT_FOUND) {
				throw new Failure(Failure.REFUSED, message);
			}
			return this;
		}

		/** Whether the server has lost ZooKeeper, and answers what it knew last. */
		public boolean isStale() {
			return this.status == HttpURLConnection.HTTP_OK && json().getBoolean("stale");
		}

		/** Whether the answer is stale, or an error of the server. */
		public boolean isImpaired() {
			return this.status >= HttpURLConnection.HTTP_INTERNAL_ERROR || isStale();
		}

		private long ageMs() {
			return isStale() ? json().getLong("ageMs") : Long.MAX_VALUE;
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
	public interface Attempt<A, T> {

		T with(A server) throws IOException;

	}

}
