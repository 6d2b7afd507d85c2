package io.roster.registry.instances.imports;

import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;

import io.roster.coordination.Subscription;
import io.roster.discovery.InstanceData;
import io.roster.http.client.BundleHttpClient;
import io.roster.http.client.EventStreamParser;
import io.roster.http.client.StreamSilence;
import lombok.RequiredArgsConstructor;
import lombok.extern.slf4j.Slf4j;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;

/**
 * A non-blocking {@link RemoteRegistry} that subscribes to the event stream of all
 * services. The instances are unknown while the stream is broken or silent, and while the
 * remote registry is disconnected from its ZooKeeper.
 */
@Slf4j
@RequiredArgsConstructor
final class StreamedRegistry implements RemoteRegistry {

	private static final long RETRY_NANOS = Duration.ofSeconds(1).toNanos();

	private final ImportProperties.Registry registry;

	private final BundleHttpClient http;

	/**
	 * The current connection, if any. All mutable fields are guarded by {@code this}.
	 */
	private @Nullable RegistrySubscriber connection;

	private long openedAt = System.nanoTime() - RETRY_NANOS;

	private @Nullable Instant staleSince = Instant.now();

	private @Nullable String problem;

	/**
	 * Returns the names of the imported services received on the current connection, or
	 * an empty set without a connection. First closes a connection that has been silent
	 * for too long, which marks the lists as stale, and opens a connection if there is
	 * none, at most once a second.
	 */
	@Override
	public synchronized Set<String> services() {
		if (this.connection != null && this.connection.silence.isTooLong()) {
			fail(this.connection, "it is silent");
		}
		if (this.connection == null && System.nanoTime() - this.openedAt >= RETRY_NANOS) {
			this.openedAt = System.nanoTime();
			this.connection = new RegistrySubscriber();
			this.connection.open();
		}
		return (this.connection != null) ? Set.copyOf(this.connection.lists.keySet()) : Set.of();
	}

	/**
	 * Returns the received instances of a service. Returns {@code null} if the stream is
	 * disconnected or stale, or if the snapshot of the service may still arrive. Once all
	 * snapshots have arrived, an unknown service has an empty map.
	 */
	@Override
	public synchronized @Nullable Map<String, InstanceData> instances(String service) {
		if (this.connection == null || this.staleSince != null) {
			return null;
		}
		Map<String, InstanceData> instances = this.connection.lists.get(service);
		if (instances == null && this.connection.complete) {
			return Map.of();
		}
		return instances;
	}

	@Override
	public synchronized Map<String, String> failures() {
		return (this.problem != null) ? Map.of("*", this.problem) : Map.of();
	}

	/**
	 * Returns the time since which the lists may be outdated, or {@code null} if they are
	 * current.
	 */
	synchronized @Nullable Instant staleSince() {
		return this.staleSince;
	}

	private synchronized void fail(RegistrySubscriber failed, String reason) {
		if (failed.equals(this.connection)) {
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
		if (reason == null) {
			this.staleSince = null;
		}
		else if (this.staleSince == null) {
			this.staleSince = Instant.now();
		}
	}

	/**
	 * Cancels the current connection, if any. A later call to {@link #services()} opens a
	 * new one.
	 */
	@Override
	public synchronized void close() {
		RegistrySubscriber closed = this.connection;
		this.connection = null;
		if (closed != null) {
			closed.cancel();
		}
	}

	/**
	 * One connection to the event stream, which begins with a snapshot of each service.
	 */
	private final class RegistrySubscriber implements Flow.Subscriber<String> {

		/**
		 * The instances by service and id. The map of a service is replaced rather than
		 * modified, so that readers can detect a change by identity.
		 */
		private final Map<String, Map<String, InstanceData>> lists = new HashMap<>();

		/**
		 * Whether all snapshots have arrived, so that a missing service has no instances.
		 */
		private boolean complete;

		private final StreamSilence silence = new StreamSilence(System::nanoTime);

		private volatile Flow.@Nullable Subscription subscription;

		private @Nullable CompletableFuture<?> responseFuture;

		private final EventStreamParser parser = new EventStreamParser(
				(name, data) -> handleEvent(name, JSON.readTree(data)));

		/**
		 * Requests the stream asynchronously, and adopts the heartbeat interval of the
		 * response. Any end of the response counts as a failure of this connection.
		 */
		void open() {
			HttpRequest request = StreamedRegistry.this.registry.newRequest("/stream")
				.header(HttpHeaders.ACCEPT, MediaType.TEXT_EVENT_STREAM_VALUE)
				.build();
			CompletableFuture<HttpResponse<Void>> sent = StreamedRegistry.this.http.get().sendAsync(request, (head) -> {
				this.silence.headersReceived(head.headers());
				if (head.statusCode() == HttpStatus.OK.value()) {
					return HttpResponse.BodySubscribers.fromLineSubscriber(this);
				}
				return HttpResponse.BodySubscribers.discarding();
			});
			this.responseFuture = sent;
			var _ = sent.whenComplete((response, failure) -> {
				if (failure != null) {
					fail(this, failure.toString());
				}
				else if (response.statusCode() == HttpStatus.OK.value()) {
					fail(this, "its stream has ended");
				}
				else {
					fail(this, "it answers " + response.statusCode());
				}
			});
		}

		void cancel() {
			Flow.Subscription current = this.subscription;
			if (current != null) {
				current.cancel();
			}
			if (this.responseFuture != null) {
				this.responseFuture.cancel(true);
			}
		}

		@Override
		public void onSubscribe(Flow.Subscription subscription) {
			this.subscription = subscription;
			subscription.request(Long.MAX_VALUE);
		}

		@Override
		public void onNext(String line) {
			this.silence.dataReceived();
			try {
				this.parser.parseLine(line);
			}
			catch (RuntimeException ex) {
				fail(this, ex.toString());
			}
		}

		private void handleEvent(String eventName, JsonNode data) {
			synchronized (StreamedRegistry.this) {
				if (!equals(StreamedRegistry.this.connection) || eventName.equals("overflow")) {
					return;
				}
				boolean stale = data.path("stale").asBoolean(true);
				if (data.has("stale")) {
					String reason = stale ? "it has lost its ZooKeeper" : null;
					setStale(reason);
				}
				if (eventName.equals("heartbeat")) {
					this.complete |= data.path("complete").asBoolean(false);
				}
				String service = data.path("name").asString("");
				if (!service.isEmpty() && StreamedRegistry.this.registry.importsService(service)) {
					updateInstances(eventName, service, data);
				}
			}
		}

		private void updateInstances(String eventName, String service, JsonNode data) {
			Map<String, InstanceData> list = new HashMap<>();
			if (eventName.equals("snapshot")) {
				data.path("instances").forEach((instance) -> RemoteRegistry.addIfImportable(instance, list));
			}
			else {
				list.putAll(this.lists.getOrDefault(service, Map.of()));
				list.remove(data.path("id").asString());
				if (!eventName.equals("removed")) {
					RemoteRegistry.addIfImportable(data, list);
				}
			}
			if (list.isEmpty() && this.complete) {
				this.lists.remove(service);
			}
			else {
				this.lists.put(service, list);
			}
		}

		/**
		 * Does nothing, because {@link #open()} handles the failure of the response.
		 */
		@Override
		public void onError(Throwable failure) {
		}

		/**
		 * Does nothing, because {@link #open()} handles the end of the response.
		 */
		@Override
		public void onComplete() {
		}

	}

}
