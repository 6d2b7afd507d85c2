package io.roster.locks.client;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;

import io.roster.locks.client.json.Json;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * A WebSocket that opens, and then brings an empty answer or none.
 */
class EmptyAnswerTests {

	private static final Duration BOUND = Duration.ofSeconds(30);

	private static final int TEXT = 0x81;

	private static final int CLOSE = 0x88;

	private static final int PONG = 0x8a;

	private static final Map<String, Object> HELD = Map.of("state", "HELD", "fencingToken", "7", "expiresInMs", 30_000);

	private final AtomicInteger emptyAnswers = new AtomicInteger();

	private final AtomicInteger handshakes = new AtomicInteger();

	private volatile boolean closesAtACall;

	/** A gateway answers pings itself, while the replica refuses its handshake. */
	@Test
	void connectionsWithoutAnAnswerCountAsRefused() throws Exception {
		this.closesAtACall = true;
		try (ServerSocket gateway = new ServerSocket(0, 5, InetAddress.getByName("127.0.0.1"));
				LockClient client = LockClient.builder()
					.url(URI.create("http://127.0.0.1:" + gateway.getLocalPort()))
					.connectTimeout(BOUND)
					.answerTimeout(BOUND)
					.build()) {
			new Thread(new FutureTask<>(() -> serve(gateway))).start();
			HeldLock held = client.acquire("a");
			for (int i = 0; i < 10; i++) {
				held.renew();
			}
			assertThat(held.isHeld()).isTrue();
			assertThat(this.handshakes).hasValueBetween(1, 2);
		}
	}

	/** The first replica answers 202 without a body, which confirms nothing. */
	@Test
	void anExtendGoesOnAtTheNextReplica() throws Exception {
		try (ServerSocket stopping = new ServerSocket(0, 5, InetAddress.getByName("127.0.0.1"));
				ScriptedReplica next = new ScriptedReplica(ScriptedReplica.holds("7"));
				LockClient client = LockClient.builder()
					.url(URI.create("http://127.0.0.1:" + stopping.getLocalPort()))
					.url(next.url())
					.connectTimeout(BOUND)
					.answerTimeout(BOUND)
					.build()) {
			new Thread(new FutureTask<>(() -> serve(stopping))).start();
			HeldLock held = client.acquire("a");
			// Calls go by HTTP until the WebSocket is open.
			await().atMost(BOUND).until(() -> {
				held.extend(held.ttl().plusMinutes(1));
				return this.emptyAnswers.get() > 0;
			});
			assertThat(next.bodies()).anyMatch((body) -> body.contains(held.ttl().toString()));
		}
	}

	private boolean serve(ServerSocket server) throws IOException {
		try (Socket socket = server.accept()) {
			new Thread(new FutureTask<>(() -> serve(server))).start();
			BufferedReader in = new BufferedReader(
					new InputStreamReader(socket.getInputStream(), StandardCharsets.ISO_8859_1));
			List<String> key = in.lines()
				.takeWhile((line) -> !line.isEmpty())
				.filter((line) -> line.startsWith("Sec-WebSocket-Key"))
				.toList();
			if (key.isEmpty()) {
				write(socket, "HTTP/1.1 200 \r\nConnection: close\r\n\r\n" + Json.write(HELD));
				socket.shutdownOutput();
				return in.skip(Long.MAX_VALUE) > 0;
			}
			this.handshakes.incrementAndGet();
			write(socket, "HTTP/1.1 101 \r\nUpgrade: websocket\r\nConnection: upgrade\r\nSec-WebSocket-Accept: "
					+ ScriptedReplica.accept(key.get(0).split(" ")[1]) + "\r\n\r\n");
			for (int kind = in.read(); kind >= 0; kind = in.read()) {
				String payload = payload(in);
				if (kind == TEXT && this.closesAtACall) {
					write(socket, "%c%c".formatted(CLOSE, 0));
					break;
				}
				for (String answer : (kind == TEXT) ? Json.read(payload).elements().stream().map(this::answer).toList()
						: List.of("")) {
					write(socket, "%c%c%s".formatted((kind == TEXT) ? TEXT : PONG, answer.length(), answer));
				}
			}
			return true;
		}
	}

	/** RFC 6455, section 5.2. */
	private static String payload(BufferedReader in) throws IOException {
		int length = in.read() & 127;
		char[] text = new char[(length == 126) ? in.read() * 256 + in.read() : length];
		int[] mask = { in.read(), in.read(), in.read(), in.read() };
		for (int i = 0; i < text.length; i++) {
			text[i] = (char) (in.read() ^ mask[i % 4]);
		}
		return new String(text);
	}

	private String answer(Json call) {
		long id = call.field("id").number();
		if (call.field("body").has("ttl") && call.field("body").has("fencingToken")) {
			this.emptyAnswers.incrementAndGet();
			return Json.write(List.of(Map.of("id", id, "status", 202)));
		}
		return Json.write(List.of(Map.of("id", id, "status", 200, "body", HELD)));
	}

	private static void write(Socket socket, String bytes) throws IOException {
		socket.getOutputStream().write(bytes.getBytes(StandardCharsets.ISO_8859_1));
	}

}
