package io.roster.discovery.spring;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.awaitility.Awaitility.await;

/**
 * An instance that does with each request and its connection what the test says. Its
 * connections serve one request each.
 */
public final class ScriptedPeer implements Peer {

	private final ServerSocket socket;

	private final List<Peer> stopped = new CopyOnWriteArrayList<>();

	private final Script script;

	private final List<HttpMessage> requests = new CopyOnWriteArrayList<>();

	private final AtomicInteger running = new AtomicInteger();

	private final ExecutorService threads = Executors.newCachedThreadPool((work) -> {
		Thread thread = new Thread(work, "scripted peer");
		thread.setDaemon(true);
		return thread;
	});

	public ScriptedPeer(Script script) {
		this.script = script;
		try {
			this.socket = new ServerSocket(0, 200, InetAddress.getLoopbackAddress());
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
		this.threads.execute(this::accept);
	}

	private void accept() {
		while (!this.socket.isClosed()) {
			try {
				Socket connection = this.socket.accept();
				this.threads.execute(() -> serve(connection));
			}
			catch (IOException | RejectedExecutionException ex) {
				// closed: the loop ends
			}
		}
	}

	private void serve(Socket connection) {
		try (connection) {
			HttpMessage request = HttpMessage.read(connection.getInputStream());
			this.running.incrementAndGet();
			try {
				this.requests.add(request);
				this.script.answer(request, new Answer(this, connection));
			}
			finally {
				this.running.decrementAndGet();
			}
		}
		catch (IOException ex) {
			// the client has gone
		}
	}

	/** Whether all requests are done with. A client may keep more connections. */
	public boolean isIdle() {
		return this.running.get() == 0;
	}

	/** The requests that have come in full. */
	public List<HttpMessage> requests() {
		return this.requests;
	}

	@Override
	public int port() {
		return this.socket.getLocalPort();
	}

	/** Refuses new connections, and goes on with those that are there. */
	public void stopListening() throws IOException {
		int port = port();
		this.socket.close();
		// or else another one may get the port; the old socket may take a moment to go
		await().pollInterval(Duration.ofMillis(2))
			.ignoreExceptions()
			.until(() -> this.stopped.add(Peer.refusing(port)));
	}

	@Override
	public void close() {
		this.threads.shutdownNow();
		try {
			this.socket.close();
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
		this.stopped.forEach(Peer::close);
	}

	@FunctionalInterface
	public interface Script {

		/** Returns to close the connection. */
		void answer(HttpMessage request, Answer answer) throws IOException;

	}

	/** What an instance can do with a connection. */
	public record Answer(ScriptedPeer peer, Socket connection) {

		/** Answers with its port. */
		public void ok() throws IOException {
			json(String.valueOf(this.peer.port()));
		}

		public void json(String body) throws IOException {
			send("200 OK", body, "Content-Type: application/json");
		}

		/** Sends the head and a part of the body. */
		public void begin() throws IOException {
			write("HTTP/1.1 200 OK\r\nContent-Type: application/json\r\nContent-Length: 1000\r\n\r\n123");
		}

		/** With the status that fits the method. */
		public void redirect(String method, String location) throws IOException {
			String status = switch (method) {
				case "POST" -> "303 See Other";
				case "PUT" -> "307 Temporary Redirect";
				default -> "302 Found";
			};
			send(status, "", "Location: " + location);
		}

		public void send(String status, String body, String... headers) throws IOException {
			StringBuilder head = new StringBuilder("HTTP/1.1 " + status + "\r\nConnection: close\r\n");
			for (String header : headers) {
				head.append(header).append("\r\n");
			}
			write(head + "Content-Length: " + body.length() + "\r\n\r\n" + body);
		}

		public void write(String text) throws IOException {
			this.connection.getOutputStream().write(text.getBytes(ISO_8859_1));
		}

		/** Ends the connection as a process does that is killed. */
		public void reset() throws IOException {
			this.connection.setSoLinger(true, 0);
			this.connection.close();
		}

		/** Waits until the client goes away. */
		public void awaitEnd() throws IOException {
			this.connection.getInputStream().read();
		}

	}

}
