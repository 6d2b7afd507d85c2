package io.roster.benchmark;

import java.io.IOException;
import java.net.URI;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Clients of a lock service, each with a connection of its own. They check that the
 * fencing tokens of an exclusive lock grow from each grant to the next, so that nobody
 * holds beside another and nobody overtakes.
 */
final class RestPairs {

	private static final String AXIOS = """
			Accept: application/json, text/plain, */*\r
			User-Agent: axios/1\r
			Accept-Encoding: gzip, compress, deflate, br\r
			Connection: keep-alive\r
			""";

	/** Those of a {@code LockClient} that has no WebSocket. */
	private static final String JAVA = """
			Accept: application/json, application/problem+json\r
			User-Agent: Java-http-client/17\r
			""";

	/** The headers of each request, by the kind of client. */
	static final Map<String, String> HEADERS = Map.of("http", HttpConnection.JSON, "axios", HttpConnection.JSON + AXIOS,
			"java", HttpConnection.JSON + JAVA);

	private static final String TOKEN = "\"fencingToken\":\"";

	private static final String ACQUIRE = "{\"owner\":\"benchmark\",\"ttl\":\"30s\",\"wait\":\"60s\"}";

	private final URI service;

	private final String headers;

	private final Map<String, AtomicLong> tokens = new ConcurrentHashMap<>();

	RestPairs(URI service, String headers) {
		this.service = service;
		this.headers = headers;
	}

	LockLoad.Pair pair(String lock) throws IOException {
		HttpConnection connection = new HttpConnection(this.service, this.headers);
		String leases = "/api/v1/locks/" + lock + "/leases/";
		boolean exclusive = !lock.startsWith("semaphore");
		AtomicLong last = this.tokens.computeIfAbsent(lock, (name) -> new AtomicLong());
		return new LockLoad.Pair() {

			/** A repeated call has the same path, and does nothing twice. */
			private String lease = leases + UUID.randomUUID();

			@Override
			public void acquire() throws IOException {
				long token = token(expectOk(connection.send("PUT", this.lease, ACQUIRE)));
				if (exclusive && last.getAndSet(token) >= token) {
					throw new AssertionError("token " + token + " of " + lock + " came after a greater one");
				}
			}

			@Override
			public void release() throws IOException {
				expectOk(connection.send("DELETE", this.lease, ""));
				this.lease = leases + UUID.randomUUID();
			}

			@Override
			public void close() throws IOException {
				connection.close();
			}

		};
	}

	private static long token(String body) {
		int start = body.indexOf(TOKEN) + TOKEN.length();
		return Long.parseLong(body.substring(start, body.indexOf('"', start)));
	}

	private static String expectOk(HttpConnection.Answer answer) {
		if (answer.status() != 200) {
			throw new IllegalStateException(answer.toString());
		}
		return answer.body();
	}

}
