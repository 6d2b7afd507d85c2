package io.roster.discovery.spring.loadbalancer;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

import io.roster.discovery.spring.Peer;
import org.jspecify.annotations.Nullable;
import reactor.netty.DisposableServer;
import reactor.netty.http.server.HttpServer;

/**
 * An instance that returns each message of a WebSocket, with its own port and the path.
 */
final class WebSocketPeer implements Peer {

	private final DisposableServer server = HttpServer.create()
		.host("127.0.0.1")
		.handle((request,
				response) -> response.sendWebsocket((in, out) -> out
					.sendString(in.receive().asString().map((message) -> message + " at " + port() + request.uri()))))
		.bindNow();

	@Override
	public int port() {
		return this.server.port();
	}

	@Override
	public void close() {
		this.server.disposeNow();
	}

	/** A browser with one WebSocket. */
	static final class Client implements WebSocket.Listener, AutoCloseable {

		private static final HttpClient HTTP = HttpClient.newHttpClient();

		private static final int PATIENCE_SECONDS = 20;

		private final CompletableFuture<String> answer = new CompletableFuture<>();

		private final WebSocket socket;

		Client(URI uri) throws Exception {
			this.socket = HTTP.newWebSocketBuilder().buildAsync(uri, this).get(PATIENCE_SECONDS, TimeUnit.SECONDS);
		}

		/** Returns the first message that arrives, or "closed". */
		String ask(String message) throws Exception {
			this.socket.sendText(message, true);
			return this.answer.get(PATIENCE_SECONDS, TimeUnit.SECONDS);
		}

		@Override
		public @Nullable CompletionStage<?> onText(WebSocket socket, CharSequence text, boolean last) {
			this.answer.complete(text.toString());
			return null;
		}

		@Override
		public @Nullable CompletionStage<?> onClose(WebSocket socket, int status, String reason) {
			this.answer.complete("closed");
			return null;
		}

		@Override
		public void onError(WebSocket socket, Throwable failure) {
			this.answer.complete("closed");
		}

		@Override
		public void close() {
			this.socket.abort();
		}

	}

}
