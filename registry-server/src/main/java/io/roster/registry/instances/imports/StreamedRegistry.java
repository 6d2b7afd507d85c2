package io.roster.registry.instances.imports;

import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;
import java.util.concurrent.TimeUnit;

import io.roster.coordination.Subscription;
import io.roster.discovery.InstanceData;
import io.roster.http.client.BundleHttpClient;
import lombok.RequiredArgsConstructor;
import lombok.extern.slf4j.Slf4j;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;

/**
 * Follows the stream of all services. Its lists are unknown while the stream is broken or
 * silent, and while the other registry has lost its ZooKeeper. Nothing blocks.
 */
@Slf4j
@RequiredArgsConstructor
final class StreamedRegistry implements RemoteRegistry {

	private static final long RETRY_NANOS = Duration.ofSeconds(1).toNanos();

	private static final long USUAL_HEARTBEAT_MS = 5_000;

	/** A stream is dead if so many heartbeats stay away. */
	private static final int SILENT_HEARTBEATS = 3;

	private final ImportProperties.Registry registry;

	private final BundleHttpClient http;

	/** The fields are guarded by this. */
	private @Nullable Events events;

	private long openedAt = System.nanoTime() - RETRY_NANOS;

	private @Nullable Instant staleSince = Instant.now();

	private @Nullable String problem;

	@Override
	public synchronized Set<String> services() {
		if (this.events != null && System.nanoTime() - this.events.heardAt > this.events.patienceNanos) {
			fail(this.events, "it is silent");
		}
		if (this.events == null && System.nanoTime() - this.openedAt >= RETRY_NANOS) {
			this.openedAt = System.nanoTime();
			this.events = new Events();
			this.events.open();
		}
		return (this.events != null) ? Set.copyOf(this.events.lists.keySet()) : Set.of();
	}

	@Override
	public synchronized @Nullable Map<String, InstanceData> instances(String service) {
		if (this.events == null || this.staleSince != null) {
			return null;
		}
		return this.events.lists.getOrDefault(service, this.events.complete ? Map.of() : null);
	}

	@Override
	public synchronized Map<String, String> failures() {
		return (this.problem != null) ? Map.of("*", this.problem) : Map.of();
	}

	/** Since when the lists may be outdated; {@code null} while they are current. */
	synchronized @Nullable Instant staleSince() {
		return this.staleSince;
	}

	private synchronized void fail(Events failed, String reason) {
		if (failed.equals(this.events)) {
			close();
			setStale(reason);
		}
	}

	private void setStale(@Nullable String reason) {
		if (reason != null && this.problem == null) {
			log.warn("The instances of all services cannot be read from {}, so the last ones stay: {}",
					this.registry.url(), reason);
		}
		else if (reason == null && this.problem != null) {
			log.info("The instances of all services can be read from {} again", this.registry.url());
		}
		this.problem = reason;
		this.staleSince = (reason != null) ? Objects.requireNonNullElseGet(this.staleSince, Instant::now) : null;
	}

	@Override
	public synchronized void close() {
		Events closed = this.events;
		this.events = null;
		if (closed != null) {
			closed.cancel();
		}
	}

	/** One connection. It begins with a snapshot of each service. */
	private final class Events implements Flow.Subscriber<String> {

		/** A changed list is replaced, so that a reader sees a change at a glance. */
		private final Map<String, Map<String, InstanceData>> lists = new HashMap<>();

		/** Whether all snapshots have come: then other services have no instances. */
		private boolean complete;

		/** How many heartbeats in a row were not stale. */
		private long currentHeartbeats;

		private volatile long heardAt = System.nanoTime();

		private volatile long patienceNanos = patience(USUAL_HEARTBEAT_MS);

		private volatile Flow.@Nullable Subscription subscription;

		private @Nullable CompletableFuture<?> answer;

		private String name = "";

		private static long patience(long heartbeatMs) {
			return TimeUnit.MILLISECONDS.toNanos(SILENT_HEARTBEATS * Math.max(heartbeatMs, 1_000));
		}

		void open() {
			HttpRequest request = StreamedRegistry.this.registry.request("/stream")
				.header(HttpHeaders.ACCEPT, MediaType.TEXT_EVENT_STREAM_VALUE)
				.build();
			CompletableFuture<HttpResponse<Void>> sent = StreamedRegistry.this.http.get().sendAsync(request, (head) -> {
				this.patienceNanos = patience(
						head.headers().firstValueAsLong("Roster-Heartbeat-Ms").orElse(USUAL_HEARTBEAT_MS));
				return (head.statusCode() == HttpStatus.OK.value())
						? HttpResponse.BodySubscribers.fromLineSubscriber(this)
						: HttpResponse.BodySubscribers.discarding();
			});
			this.answer = sent;
			CompletableFuture<?> unused = sent.whenComplete((ended, failure) -> fail(this,
					(failure != null) ? failure.toString() : (ended.statusCode() == HttpStatus.OK.value())
							? "its stream has ended" : "it answers " + ended.statusCode()));
		}

		void cancel() {
			Optional.ofNullable(this.subscription).ifPresent(Flow.Subscription::cancel);
			Optional.ofNullable(this.answer).ifPresent((sent) -> sent.cancel(true));
		}

		@Override
		public void onSubscribe(Flow.Subscription subscription) {
			this.subscription = subscription;
			subscription.request(Long.MAX_VALUE);
		}

		/** Roster writes the data of an event in one line. */
		@Override
		public void onNext(String line) {
			this.heardAt = System.nanoTime();
			try {
				if (line.startsWith("event:")) {
					this.name = line.substring("event:".length()).strip();
				}
				else if (line.startsWith("data:")) {
					take(JSON.readTree(line.substring("data:".length())));
				}
			}
			catch (RuntimeException ex) {
				fail(this, ex.toString());
			}
		}

		private void take(JsonNode data) {
			synchronized (StreamedRegistry.this) {
				if (!equals(StreamedRegistry.this.events) || this.name.equals("overflow")) {
					return;
				}
				boolean stale = data.path("stale").asBoolean(true);
				if (data.has("stale")) {
					setStale(stale ? "it has lost its ZooKeeper" : null);
				}
				if (this.name.equals("heartbeat")) {
					this.currentHeartbeats = stale ? 0 : this.currentHeartbeats + 1;
					// Servers up to 0.1.0-preview.3 lack the field. They send one
					// heartbeat before the snapshots, and others only while idle.
					this.complete |= data.path("complete").asBoolean(this.currentHeartbeats > 1);
				}
				String service = data.path("name").asString("");
				if (!service.isEmpty() && StreamedRegistry.this.registry.has(service)) {
					change(service, data);
				}
			}
		}

		private void change(String service, JsonNode data) {
			Map<String, InstanceData> list = new HashMap<>();
			if (this.name.equals("snapshot")) {
				data.path("instances").forEach((instance) -> RemoteRegistry.add(instance, list));
			}
			else {
				list.putAll(this.lists.getOrDefault(service, Map.of()));
				list.remove(data.path("id").asString());
				if (!this.name.equals("removed")) {
					RemoteRegistry.add(data, list);
				}
			}
			this.lists.compute(service, (key, before) -> (list.isEmpty() && this.complete) ? null : list);
		}

		@Override
		public void onError(Throwable failure) {
			// The answer ends with it.
		}

		@Override
		public void onComplete() {
			// As above.
		}

	}

}
