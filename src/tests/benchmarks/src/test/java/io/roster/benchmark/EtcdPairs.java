package io.roster.benchmark;

import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Clients of etcd's own locks, each with a connection and a lease of its own, over the
 * JSON gateway. They share the members among them.
 */
final class EtcdPairs {

	/** No client lives for so long, so that none has to renew its lease. */
	private static final int TTL_SECONDS = 300;

	private final AtomicInteger clients = new AtomicInteger();

	private final List<String> members;

	/**
	 * Connects to nothing yet.
	 * @param members where the members listen, separated by commas
	 */
	EtcdPairs(String members) {
		this.members = List.of(members.split(",", -1));
	}

	LockLoad.Pair pair(String lock) throws IOException {
		URI member = URI.create(this.members.get(this.clients.getAndIncrement() % this.members.size()));
		HttpConnection connection = new HttpConnection(member);
		String lease = "\"" + value("ID", send(connection, "/v3/lease/grant", "{\"TTL\":" + TTL_SECONDS + "}")) + "\"";
		String name = Base64.getEncoder().encodeToString(lock.getBytes(StandardCharsets.UTF_8));
		String acquire = "{\"name\":\"" + name + "\",\"lease\":" + lease + "}";
		return new LockLoad.Pair() {

			private String key = "";

			@Override
			public void acquire() throws IOException {
				this.key = value("key", send(connection, "/v3/lock/lock", acquire));
			}

			@Override
			public void release() throws IOException {
				send(connection, "/v3/lock/unlock", "{\"key\":\"" + this.key + "\"}");
			}

			@Override
			public void close() throws IOException {
				send(connection, "/v3/lease/revoke", "{\"ID\":" + lease + "}");
				connection.close();
			}

		};
	}

	static String send(HttpConnection connection, String path, String body) throws IOException {
		HttpConnection.Answer answer = connection.send("POST", path, body);
		if (!answer.ok()) {
			throw new IllegalStateException(path + ": " + answer);
		}
		return answer.body();
	}

	static String value(String field, String json) {
		int start = json.indexOf("\"" + field + "\":\"") + field.length() + 4;
		return json.substring(start, json.indexOf('"', start));
	}

}
