package io.roster.registry.console;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

import io.roster.coordination.Subscription;
import io.roster.http.stream.EventStreams;
import io.roster.http.stream.StreamEvent;
import io.roster.http.stream.StreamSource;
import io.roster.registry.shared.secrets.MetadataAccess;
import io.roster.registry.shared.secrets.SecretAccess;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.Parameter;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.servlet.http.HttpServletRequest;
import lombok.RequiredArgsConstructor;
import org.jspecify.annotations.Nullable;

import org.springframework.http.HttpHeaders;
import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.servlet.mvc.method.annotation.SseEmitter;

/**
 * Streams the events of the {@link ServicesFeed} and of all {@link ConsoleFeed} beans
 * over a single connection, because a browser allows only six connections per server.
 */
@Tag(name = "Console")
@RestController
@RequestMapping("/api/v1/console")
@RequiredArgsConstructor
class ConsoleStreamController {

	private final EventStreams streams;

	private final List<ConsoleFeed> feeds;

	private final ServicesFeed services;

	/**
	 * Opens an event stream that subscribes to all feeds with the caller's credentials,
	 * and unsubscribes when it ends. The directory's {@code state} event serves as the
	 * heartbeat. Fails if the limit of open requests has been reached.
	 */
	@Operation(summary = "Stream all data of the console",
			description = "For the console only. Server-sent events services, instance, state, activity, "
					+ "ensemble, elections, config, shares, reserves, calls, findings, changes, locks, lock, lock-counts, deadlocks and manual. Each connection "
					+ "begins with the complete state.")
	@GetMapping(path = "/stream", produces = MediaType.TEXT_EVENT_STREAM_VALUE)
	SseEmitter stream(@Parameter(hidden = true) @RequestHeader(name = HttpHeaders.AUTHORIZATION,
			required = false) @Nullable String authorization, HttpServletRequest request) {
		SecretAccess access = SecretAccess.of(request).forStream();
		MetadataAccess metadataAccess = MetadataAccess.of(request);
		return this.streams.open(new StreamSource() {

			@Override
			public Runnable subscribe(Consumer<StreamEvent> events) {
				Consumer<StreamEvent> masking = (event) -> events
					.accept(new StreamEvent(event.name(), event.id(), () -> access.apply(event.data().get())));
				List<Subscription> subscriptions = new ArrayList<>();
				for (ConsoleFeed feed : ConsoleStreamController.this.feeds) {
					subscriptions.add(feed.subscribe(authorization, masking));
				}
				subscriptions.add(ConsoleStreamController.this.services.subscribe(metadataAccess, events));
				return () -> subscriptions.forEach(Subscription::close);
			}

			@Override
			public StreamEvent heartbeat() {
				return ConsoleStreamController.this.services.createStateEvent();
			}

		});
	}

}
