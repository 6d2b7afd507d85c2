package io.roster.benchmark;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

import io.github.resilience4j.timelimiter.TimeLimiter;

import org.springframework.http.client.SimpleClientHttpRequestFactory;
import org.springframework.web.client.RestClient;

/**
 * Makes the call of a row: a GET, a POST, or a WebSocket up to its first message.
 */
final class SickCalls {

	/** The default of Spring Cloud LoadBalancer. */
	static final String COOKIE = "sc-lb-instance-id";

	private final RestClient balanced;

	/** The cheapest client: one process makes the calls for all proxies. */
	private final RestClient direct = RestClient.builder().requestFactory(new SimpleClientHttpRequestFactory()).build();

	private final HttpClient webSockets = HttpClient.newHttpClient();

	private final TimeLimiter limiter = TimeLimiter.ofDefaults();

	private final ExecutorService threads = Executors.newCachedThreadPool();

	SickCalls(RestClient balanced) {
		this.balanced = balanced;
	}

	/**
	 * Blocks until the call ends, and throws if it fails.
	 * @param url has a port for a proxy, and the name of a service otherwise
	 */
	void call(SickRow row, String url, int number) {
		URI uri = URI.create(url + "?call=" + number);
		RestClient client = (uri.getPort() < 0) ? this.balanced : this.direct;
		switch (row) {
			case DEAD_WEBSOCKET -> awaitGreeting(URI.create(url.replace("http:", "ws:")));
			case FROZEN -> limit(() -> client.get().uri(uri).retrieve().toBodilessEntity());
			case POST -> client.post().uri(uri).body("order").retrieve().toBodilessEntity();
			case DEAD_BY_COOKIE ->
				client.get().uri(uri).cookie(COOKIE, SickService.id(SickService.SPECIAL)).retrieve().toBodilessEntity();
			default -> client.get().uri(uri).retrieve().toBodilessEntity();
		}
	}

	/** As Spring Cloud CircuitBreaker does: it interrupts the call after a second. */
	private void limit(Runnable call) {
		try {
			this.limiter.executeFutureSupplier(() -> this.threads.submit(call, true));
		}
		catch (Exception ex) {
			throw new IllegalStateException(ex);
		}
	}

	private void awaitGreeting(URI uri) {
		Greeting greeting = new Greeting();
		WebSocket socket = this.webSockets.newWebSocketBuilder().buildAsync(uri, greeting).join();
		try {
			greeting.text.join();
			socket.sendClose(WebSocket.NORMAL_CLOSURE, "").exceptionally((ex) -> socket).join();
		}
		finally {
			socket.abort();
		}
	}

	private static final class Greeting implements WebSocket.Listener {

		private final CompletableFuture<String> text = new CompletableFuture<>();

		@Override
		public CompletionStage<?> onText(WebSocket socket, CharSequence data, boolean last) {
			this.text.complete(data.toString());
			return this.text;
		}

		@Override
		public CompletionStage<?> onClose(WebSocket socket, int status, String reason) {
			this.text.completeExceptionally(new IllegalStateException("Closed with the status " + status));
			return this.text;
		}

		@Override
		public void onError(WebSocket socket, Throwable error) {
			this.text.completeExceptionally(error);
		}

	}

}
