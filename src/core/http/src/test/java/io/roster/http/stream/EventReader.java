package io.roster.http.stream;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Reads server-sent events as they come.
 */
public final class EventReader implements AutoCloseable {

	private static final String END = "(end of the stream)";

	private static final int BOUND_SECONDS = 30;

	private static final JsonMapper JSON = JsonMapper.shared();

	private final BlockingQueue<Event> events = new LinkedBlockingQueue<>();

	private final CompletableFuture<HttpResponse<InputStream>> response;

	private EventReader(CompletableFuture<HttpResponse<InputStream>> response) {
		this.response = response;
	}

	/** Asks for a stream, and waits for nothing. */
	public static EventReader open(HttpClient http, HttpRequest.Builder request) {
		EventReader reader = new EventReader(
				http.sendAsync(request.header("Accept", "text/event-stream").build(), BodyHandlers.ofInputStream()));
		Thread thread = new Thread(reader::readAll, "event-reader");
		thread.setDaemon(true);
		thread.start();
		return reader;
	}

	/** Waits until the server has said that this is a stream. */
	public EventReader awaitOpen() {
		HttpResponse<InputStream> head = this.response.orTimeout(BOUND_SECONDS, TimeUnit.SECONDS).join();
		assertThat(head.statusCode()).isEqualTo(200);
		assertThat(head.headers().firstValue("content-type"))
			.hasValueSatisfying((type) -> assertThat(type).startsWith("text/event-stream"));
		return this;
	}

	/**
	 * The data of the last event says how the stream has ended, for a failed assertion.
	 */
	private void readAll() {
		String end;
		try (BufferedReader lines = new BufferedReader(
				new InputStreamReader(this.response.join().body(), StandardCharsets.UTF_8))) {
			Map<String, String> fields = new HashMap<>();
			for (String line = lines.readLine(); line != null; line = lines.readLine()) {
				int colon = line.indexOf(':');
				if (line.isEmpty()) {
					this.events.add(new Event(fields.getOrDefault("event", "message"), fields.getOrDefault("id", ""),
							JSON.readTree(fields.getOrDefault("data", "null"))));
					fields.clear();
				}
				else if (colon > 0) {
					fields.merge(line.substring(0, colon), line.substring(colon + 1).strip(),
							(first, next) -> first + "\n" + next);
				}
			}
			end = "status " + this.response.join().statusCode() + ", left over: " + fields;
		}
		catch (IOException | CompletionException | CancellationException ex) {
			// Closed by the test, or by a server that was killed: the end in any case.
			end = ex + ", caused by " + ex.getCause();
		}
		this.events.add(new Event(END, "", JSON.stringNode(end)));
	}

	/** The next event that is no heartbeat. */
	public Event next() throws InterruptedException {
		Event event = nextOfAll();
		while (event.name().equals("heartbeat")) {
			event = nextOfAll();
		}
		return event;
	}

	public Event next(String name) throws InterruptedException {
		Event event = next();
		assertThat(event.name()).as("%s", event).isEqualTo(name);
		return event;
	}

	public Event nextOfAll() throws InterruptedException {
		Event event = this.events.poll(BOUND_SECONDS, TimeUnit.SECONDS);
		assertThat(event).as("an event within %s s", BOUND_SECONDS).isNotNull();
		return event;
	}

	/** Reads on to the end, which must be the next but for heartbeats. */
	public void awaitEnd() throws InterruptedException {
		next(END);
	}

	/** The events that have come and were not asked for. */
	public Stream<Event> unread() {
		return this.events.stream();
	}

	@Override
	public void close() {
		if (this.response.cancel(true) || this.response.isCompletedExceptionally()) {
			return;
		}
		try {
			this.response.join().body().close();
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	public record Event(String name, String id, JsonNode data) {
	}

}
