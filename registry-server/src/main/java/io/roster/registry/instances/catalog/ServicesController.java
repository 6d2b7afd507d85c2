package io.roster.registry.instances.catalog;

import java.time.Duration;

import io.roster.discovery.ServiceName;
import io.roster.discovery.directory.Directory;
import io.roster.discovery.directory.ServiceCatalog;
import io.roster.discovery.directory.ServiceList;
import io.roster.http.problem.InvalidRequestException;
import io.roster.http.stream.EventStreams;
import io.roster.registry.instances.catalog.ServiceViewCache.ServiceView;
import io.roster.registry.shared.problem.DurationText;
import io.roster.registry.shared.problem.Problem;
import io.roster.registry.shared.secrets.MetadataAccess;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.media.Content;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.servlet.http.HttpServletRequest;
import lombok.RequiredArgsConstructor;
import org.jspecify.annotations.Nullable;

import org.springframework.http.CacheControl;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.servlet.mvc.method.annotation.SseEmitter;

/**
 * REST controller that lists services and their instances, and streams their changes.
 */
@Tag(name = "Services")
@RestController
@RequestMapping("/api/v1")
@RequiredArgsConstructor
class ServicesController {

	static final Duration MAX_WAIT = Duration.ofMinutes(5);

	private final Directory directory;

	private final ServiceViewCache views;

	private final LongPolls longPolls;

	private final EventStreams streams;

	/**
	 * Returns all services with their instance counts, and an ETag for the revision.
	 * Fails with status 503 if the directory has not been loaded yet.
	 */
	@Operation(summary = "List all services")
	@GetMapping("/services")
	ResponseEntity<CatalogView> services() {
		ServiceCatalog catalog = this.directory.services();
		Problem.requireLoaded(catalog.loaded(), this.directory::refusal);
		return okWithEtag(catalog.revision(), catalog.stale()).body(this.views.toView(catalog));
	}

	/**
	 * The ETag is weak, because {@code ageMs} differs in each response. Stale data adds
	 * the suffix {@code -stale}, so that a client notices when an outage begins and ends.
	 */
	private static ResponseEntity.BodyBuilder okWithEtag(String revision, boolean stale) {
		String suffix = stale ? "-stale" : "";
		String etag = "W/\"" + revision + suffix + "\"";
		return ResponseEntity.ok().cacheControl(CacheControl.noCache()).eTag(etag);
	}

	/**
	 * Returns the instances of a service. With a positive {@code wait}, responds only
	 * when the list differs from the given revision or the time has passed. Responds with
	 * 400 for an invalid name or wait, or a wait without a decimal revision, and
	 * immediately with 503 if the list has not been loaded.
	 * <p>
	 * The result is a {@link ResponseEntity}, or a {@code DeferredResult} if the request
	 * waits. One method handles both cases, because Spring dispatches more slowly if two
	 * share a path.
	 */
	@Operation(summary = "List the instances of a service",
			description = "An unknown service has an empty list. With revision and wait, the call returns when "
					+ "the list differs from that revision, or when the wait has passed.")
	@ApiResponse(responseCode = "200", content = @Content(schema = @Schema(implementation = ServiceView.class)))
	@GetMapping(path = "/services/{name}", produces = MediaType.APPLICATION_JSON_VALUE)
	Object service(@PathVariable String name, @RequestParam(required = false) @Nullable String revision,
			@RequestParam(required = false) @Nullable String wait, HttpServletRequest request) {
		checkName(name);
		MetadataAccess access = MetadataAccess.of(request);
		if (wait == null) {
			return listInstances(name, access);
		}
		Duration timeout = parseWait(wait);
		if (revision == null) {
			throw new InvalidRequestException("revision",
					"revision is missing: with wait, send the revision of the list that you have.");
		}
		if (!revision.matches("\\d{1,20}")) {
			throw new InvalidRequestException("revision",
					"revision must be the decimal revision of a list that was read before, but is '" + revision + "'.");
		}
		if (timeout.toMillis() == 0 || !this.directory.instances(name).loaded()) {
			return listInstances(name, access);
		}
		// The first event carries the current list, which may already differ.
		return this.longPolls.respondOnChange(request, timeout, (changed) -> this.directory.subscribe(name, (event) -> {
			if (!event.revision().equals(revision)) {
				changed.run();
			}
		}), () -> listInstances(name, access));
	}

	private ResponseEntity<ServiceView> listInstances(String name, MetadataAccess access) {
		ServiceList list = this.directory.instances(name);
		Problem.requireLoaded(list.loaded(), this.directory::refusal);
		ServiceView view = this.views.toView(list, access);
		// A browser must not revalidate the list that it has stored for another role.
		String version = list.revision() + ((view.instances().access == MetadataAccess.MASKED) ? "-masked" : "");
		// With a Content-Length, a short response takes one socket write instead of two.
		return okWithEtag(version, list.stale())
			// Ignore the charset that the client accepts: the length assumes UTF-8.
			.contentType(MediaType.APPLICATION_JSON)
			.contentLength(this.views.contentLength(view))
			.body(view);
	}

	/**
	 * Opens the event stream of one service. Skips the initial snapshot if
	 * {@code Last-Event-ID} is the current revision. An invalid name results in status
	 * 400.
	 */
	@Operation(summary = "Stream the changes of a service",
			description = "Server-sent events snapshot, added, updated, removed and heartbeat. The id of an "
					+ "event is its revision. A reader that is too slow gets the event overflow, and the "
					+ "stream ends.")
	@GetMapping(path = "/services/{name}/stream", produces = MediaType.TEXT_EVENT_STREAM_VALUE)
	SseEmitter stream(@PathVariable String name,
			@RequestHeader(name = "Last-Event-ID", required = false) @Nullable String lastEventId,
			HttpServletRequest request) {
		checkName(name);
		return this.streams
			.open(new ServiceStream(this.directory, this.views, MetadataAccess.of(request), name, lastEventId));
	}

	/**
	 * Opens the event stream of all services, which begins with a snapshot of each.
	 */
	@Operation(operationId = "servicesStreamAll", summary = "Stream the changes of all services",
			description = "Begins with a snapshot of each service. The id of an event is the revision of its "
					+ "service. A heartbeat with `complete: true` follows the snapshots. Before that, a missing "
					+ "service may still have instances.")
	@GetMapping(path = "/stream", produces = MediaType.TEXT_EVENT_STREAM_VALUE)
	SseEmitter stream(HttpServletRequest request) {
		return this.streams.open(new ServiceStream(this.directory, this.views, MetadataAccess.of(request), null, null));
	}

	/** The check is lenient, because any program may have registered the service. */
	private static void checkName(String name) {
		InvalidRequestException.checked("name", () -> {
			ServiceName.requirePossible("the name of a service", name);
			return name;
		});
	}

	private static Duration parseWait(String text) {
		Duration wait = DurationText.parse("wait", text);
		if (wait.isNegative() || wait.compareTo(MAX_WAIT) > 0) {
			throw new InvalidRequestException("wait", "'" + text + "' is not from 0s to 5m.");
		}
		return wait;
	}

}
