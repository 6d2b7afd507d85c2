package io.roster.registry.console.locks;

import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Set;

import io.roster.http.problem.InvalidRequestException;
import io.roster.registry.shared.problem.Problem;
import io.swagger.v3.oas.annotations.Hidden;
import jakarta.servlet.http.HttpServletRequest;
import lombok.RequiredArgsConstructor;
import org.jspecify.annotations.Nullable;

import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.util.UriUtils;

/**
 * Forwards the console's requests to the lock service with the caller's own credentials,
 * because a browser only calls the server that served the page. A JSON response keeps its
 * status and body. Hidden from OpenAPI, because the lock service documents its own API.
 */
@Hidden
@RestController
@RequestMapping("/api/v1/lock-service")
@RequiredArgsConstructor
class LockServiceController {

	private static final Set<MediaType> FORWARDED_TYPES = Set.of(MediaType.APPLICATION_JSON,
			MediaType.APPLICATION_PROBLEM_JSON);

	/** How long the lock service waits for an instance to accept a requested run. */
	private static final Duration ACCEPTANCE_WAIT = Duration.ofSeconds(30);

	private final LockServiceClient lockServiceClient;

	@GetMapping("/deadlocks")
	ResponseEntity<byte[]> deadlocks(HttpServletRequest request) {
		return forward("GET", "/deadlocks", null, request);
	}

	/**
	 * Forwards a search for locks, limited to 500 results.
	 */
	@GetMapping("/locks")
	ResponseEntity<byte[]> locks(@RequestParam(defaultValue = "") String search, HttpServletRequest request) {
		return forward("GET", LocksWatch.LOCKS_PATH + "&search=" + UriUtils.encode(search, StandardCharsets.UTF_8),
				null, request);
	}

	/**
	 * Forwards a request for up to 1,000 audit records after the given revision, with its
	 * filters.
	 */
	@GetMapping("/audit")
	ResponseEntity<byte[]> audit(@RequestParam(defaultValue = "-1") String after,
			@RequestParam(required = false) @Nullable String lock,
			@RequestParam(required = false) @Nullable String within, HttpServletRequest request) {
		String query = parameter("after", after) + parameter("lock", lock) + parameter("within", within);
		return forward("GET", "/audit?limit=1000" + query, null, request);
	}

	private static String parameter(String name, @Nullable String value) {
		return (value != null) ? "&" + name + "=" + UriUtils.encode(value, StandardCharsets.UTF_8) : "";
	}

	/**
	 * Forwards a request for the queue of one lock. The {@code limit} is passed on if it
	 * is given, and is otherwise left to the lock service.
	 */
	@GetMapping("/locks/{lock}")
	ResponseEntity<byte[]> lock(@PathVariable String lock, @RequestParam(required = false) @Nullable String limit,
			HttpServletRequest request) {
		String query = (limit != null) ? "?limit=" + UriUtils.encode(limit, StandardCharsets.UTF_8) : "";
		return forward("GET", "/locks/" + encodeSegment("lock", lock) + query, null, request);
	}

	@PostMapping("/locks/{lock}/leases/{lease}/revoke")
	ResponseEntity<byte[]> revoke(@PathVariable String lock, @PathVariable String lease, @RequestBody byte[] body,
			HttpServletRequest request) {
		return forward("POST",
				"/locks/" + encodeSegment("lock", lock) + "/leases/" + encodeSegment("lease", lease) + "/revoke", body,
				request);
	}

	/**
	 * Forwards a request to forcibly release a lease.
	 */
	@DeleteMapping("/locks/{lock}/leases/{lease}")
	ResponseEntity<byte[]> forceLease(@PathVariable String lock, @PathVariable String lease,
			@RequestParam(defaultValue = "") String reason, HttpServletRequest request) {
		return forward("DELETE", "/locks/" + encodeSegment("lock", lock) + "/leases/" + encodeSegment("lease", lease)
				+ forceQueryString(reason), null, request);
	}

	/**
	 * Forwards a request to forcibly remove a node from the queue of a lock.
	 */
	@DeleteMapping("/locks/{lock}/places/{node}")
	ResponseEntity<byte[]> forcePlace(@PathVariable String lock, @PathVariable String node,
			@RequestParam(defaultValue = "") String reason, HttpServletRequest request) {
		return forward("DELETE", "/locks/" + encodeSegment("lock", lock) + "/places/" + encodeSegment("node", node)
				+ forceQueryString(reason), null, request);
	}

	/**
	 * Forwards a request to remove a node only while it waits.
	 */
	@DeleteMapping("/locks/{lock}/waiters/{node}")
	ResponseEntity<byte[]> removeWaiter(@PathVariable String lock, @PathVariable String node,
			@RequestParam(defaultValue = "") String reason, HttpServletRequest request) {
		return forward("DELETE", "/locks/" + encodeSegment("lock", lock) + "/waiters/" + encodeSegment("node", node)
				+ "?reason=" + UriUtils.encode(reason, StandardCharsets.UTF_8), null, request);
	}

	@GetMapping("/tasks")
	ResponseEntity<byte[]> tasks(@RequestParam(defaultValue = "false") boolean runs,
			@RequestParam(required = false) @Nullable String reported,
			@RequestParam(required = false) @Nullable String application,
			@RequestParam(required = false) @Nullable String name, HttpServletRequest request) {
		String query = parameter("reported", reported) + parameter("application", application)
				+ parameter("name", name);
		return forward("GET", "/tasks?runs=" + runs + query, null, request);
	}

	@GetMapping("/tasks/{id}")
	ResponseEntity<byte[]> task(@PathVariable String id, HttpServletRequest request) {
		return forward("GET", taskPath(id), null, request);
	}

	@DeleteMapping("/tasks/{id}")
	ResponseEntity<byte[]> forgetTask(@PathVariable String id, @RequestParam(required = false) @Nullable String lastRun,
			@RequestParam(required = false) @Nullable String reason, HttpServletRequest request) {
		String query = parameter("lastRun", lastRun) + parameter("reason", reason);
		return forward("DELETE", taskPath(id) + query.replaceFirst("&", "?"), null, request);
	}

	/**
	 * Forwards a request to run a task now, and waits until an instance has accepted it.
	 */
	@PostMapping("/tasks/{id}/runs")
	ResponseEntity<byte[]> runTask(@PathVariable String id, @RequestParam(required = false) @Nullable String reason,
			HttpServletRequest request) {
		String path = taskPath(id) + "/runs" + parameter("reason", reason).replaceFirst("&", "?");
		String authorization = request.getHeader(HttpHeaders.AUTHORIZATION);
		return toEntity(this.lockServiceClient.postAndWait(path, authorization, ACCEPTANCE_WAIT));
	}

	@PutMapping("/tasks/{id}/pause")
	ResponseEntity<byte[]> pauseTask(@PathVariable String id, @RequestBody byte[] body, HttpServletRequest request) {
		return forward("PUT", taskPath(id) + "/pause", body, request);
	}

	@DeleteMapping("/tasks/{id}/pause")
	ResponseEntity<byte[]> resumeTask(@PathVariable String id, @RequestParam(required = false) @Nullable String reason,
			HttpServletRequest request) {
		String query = parameter("reason", reason);
		return forward("DELETE", taskPath(id) + "/pause" + query.replaceFirst("&", "?"), null, request);
	}

	@PostMapping("/tasks/{id}/stop")
	ResponseEntity<byte[]> stopTask(@PathVariable String id, @RequestParam(required = false) @Nullable String run,
			@RequestParam(required = false) @Nullable String reason, HttpServletRequest request) {
		String query = parameter("run", run) + parameter("reason", reason);
		return forward("POST", taskPath(id) + "/stop" + query.replaceFirst("&", "?"), null, request);
	}

	private static String taskPath(String id) {
		return "/tasks/" + encodeSegment("id", id);
	}

	/**
	 * Responds with the problem {@code NO_LOCK_SERVICE} if no lock service is configured,
	 * and with {@code LOCK_SERVICE_UNREACHABLE} for any other failure. The member
	 * {@code gone} makes the failure critical for {@code roster status}.
	 */
	@ExceptionHandler
	ResponseEntity<Object> onNoAnswer(LockServiceException ex) {
		boolean notConfigured = ex.kind() == LocksView.FailureKind.NONE;
		Problem kind = notConfigured ? Problem.NO_LOCK_SERVICE : Problem.LOCK_SERVICE_UNREACHABLE;
		return kind.exception(String.valueOf(ex.getMessage())).with("gone", ex.isGone()).toResponse();
	}

	private ResponseEntity<byte[]> forward(String method, String path, byte @Nullable [] body,
			HttpServletRequest request) {
		return toEntity(this.lockServiceClient.call(method, path, body, request.getHeader(HttpHeaders.AUTHORIZATION)));
	}

	private static ResponseEntity<byte[]> toEntity(HttpResponse<byte[]> response) {
		if (response.statusCode() == HttpStatus.NO_CONTENT.value()) {
			return ResponseEntity.noContent().build();
		}
		MediaType type = response.headers()
			.firstValue(HttpHeaders.CONTENT_TYPE)
			.map(MediaType::parseMediaType)
			.orElse(null);
		if (type == null || FORWARDED_TYPES.stream().noneMatch(type::equalsTypeAndSubtype)) {
			throw new LockServiceException(LocksView.FailureKind.FAILED,
					"The response does not come from a lock service (status %d).".formatted(response.statusCode()));
		}
		ResponseEntity.BodyBuilder builder = ResponseEntity.status(response.statusCode()).contentType(type);
		for (String name : List.of(HttpHeaders.RETRY_AFTER, "Roster-Stale")) {
			response.headers().firstValue(name).ifPresent((value) -> builder.header(name, value));
		}
		return builder.body(response.body());
	}

	/** Rejects dot segments to prevent path traversal. */
	private static String encodeSegment(String field, String value) {
		if (value.equals(".") || value.equals("..")) {
			throw new InvalidRequestException(field, "%s must be a name, but is '%s'.".formatted(field, value));
		}
		return UriUtils.encode(value, StandardCharsets.UTF_8);
	}

	private static String forceQueryString(String reason) {
		return "?force=true&reason=" + UriUtils.encode(reason, StandardCharsets.UTF_8);
	}

}
