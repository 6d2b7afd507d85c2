package io.roster.registry.compat.eureka;

import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;

import io.roster.discovery.InstanceData;
import io.roster.discovery.InstanceTooLargeException;
import io.roster.http.problem.InvalidRequestException;
import io.roster.http.problem.ProblemException;
import io.roster.registry.compat.eureka.EurekaDocument.Format;
import io.roster.registry.instances.model.RegistrationKey;
import io.roster.registry.instances.registration.RegistrationOwner;
import io.roster.registry.instances.registration.RegistrationProperties;
import io.roster.registry.instances.registration.Registrations;
import io.roster.registry.shared.problem.Problem;
import io.roster.registry.shared.secrets.MetadataAccess;
import io.swagger.v3.oas.annotations.Hidden;
import jakarta.servlet.http.Cookie;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import lombok.RequiredArgsConstructor;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.CookieValue;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/**
 * Implements the REST API for Eureka clients. A response that only reports success or
 * failure has no body, because clients would parse the body as an instance. A 404 makes a
 * client register again.
 */
@Hidden
@RestController
@RequestMapping({ "/eureka", "/eureka/v2" })
@RequiredArgsConstructor
class EurekaController {

	/**
	 * The statuses that are translated to 404, so that the client registers again.
	 */
	private static final Set<HttpStatus> NOT_FOUND_STATUSES = Set.of(HttpStatus.GONE, HttpStatus.CONFLICT);

	/**
	 * The cookie that stores when a client's list was last up to date. Spring Cloud's
	 * client keeps cookies, so a client that was cut off for several minutes can be made
	 * to fetch the whole list. The hash code is not sufficient for this, because it stays
	 * the same when one instance replaces another.
	 */
	private static final String AS_OF_COOKIE = "roster-eureka-as-of";

	private static final Duration HEARTBEAT_WAIT = Duration.ofMillis(50);

	private final EurekaApplications applications;

	private final Registrations registrations;

	private final RegistrationProperties properties;

	/**
	 * Responds with all applications, and sets the {@link #AS_OF_COOKIE} cookie.
	 */
	@GetMapping({ "/apps", "/apps/" })
	void all(HttpServletRequest request, HttpServletResponse response) throws IOException {
		EurekaDocument all = this.applications.list().all();
		response.addCookie(createAsOfCookie());
		writeDocument(all, request, response);
	}

	private Cookie createAsOfCookie() {
		Cookie cookie = new Cookie(AS_OF_COOKIE, String.valueOf(this.applications.asOf()));
		cookie.setPath("/eureka");
		cookie.setHttpOnly(true);
		return cookie;
	}

	/**
	 * Responds with one application, or with 404 if it has no instances.
	 */
	@GetMapping("/apps/{app}")
	void application(@PathVariable String app, HttpServletRequest request, HttpServletResponse response)
			throws IOException {
		writeDocument(this.applications.list().application(app), request, response);
	}

	/**
	 * Responds with the recent changes, and renews the {@link #AS_OF_COOKIE} cookie
	 * unless the changes are unknown. Unknown changes yield an empty delta without a hash
	 * code, which makes the client fetch the whole list.
	 * @param asOf the time from which a delta is needed, or {@code null} for the last
	 * three minutes
	 */
	@GetMapping("/apps/delta")
	void delta(@CookieValue(name = AS_OF_COOKIE, required = false) @Nullable Long asOf, HttpServletRequest request,
			HttpServletResponse response) throws IOException {
		EurekaDocument changes = this.applications.changes(asOf);
		if (changes != EurekaList.UNKNOWN_CHANGES) {
			response.addCookie(createAsOfCookie());
		}
		writeDocument(changes, request, response);
	}

	/**
	 * Responds with one instance, or with 404 if it is unknown. Searches all applications
	 * if none is given.
	 */
	@GetMapping({ "/apps/{app}/{id}", "/instances/{id}" })
	void instance(@PathVariable(required = false) @Nullable String app, @PathVariable String id,
			HttpServletRequest request, HttpServletResponse response) throws IOException {
		writeDocument(this.applications.instance(app, id), request, response);
	}

	/**
	 * Responds with the possibly empty list of the instances that have the virtual
	 * address.
	 */
	@GetMapping("/vips/{address}")
	void withAddress(@PathVariable String address, HttpServletRequest request, HttpServletResponse response)
			throws IOException {
		writeDocument(this.applications.list().withAddress("vipAddress", address), request, response);
	}

	/**
	 * Responds with the possibly empty list of the instances that have the secure virtual
	 * address.
	 */
	@GetMapping("/svips/{address}")
	void withSecureAddress(@PathVariable String address, HttpServletRequest request, HttpServletResponse response)
			throws IOException {
		writeDocument(this.applications.list().withAddress("secureVipAddress", address), request, response);
	}

	private static void writeDocument(@Nullable EurekaDocument document, HttpServletRequest request,
			HttpServletResponse response) throws IOException {
		if (document == null) {
			response.setStatus(HttpStatus.NOT_FOUND.value());
			return;
		}
		boolean json = Objects.toString(request.getHeader(HttpHeaders.ACCEPT), "").contains("json");
		boolean gzip = Objects.toString(request.getHeader(HttpHeaders.ACCEPT_ENCODING), "").contains("gzip");
		Format format = json ? Format.JSON : Format.XML;
		String contentType = json ? MediaType.APPLICATION_JSON_VALUE : MediaType.APPLICATION_XML_VALUE;
		byte[] body = document.shownTo(MetadataAccess.of(request)).bytes(format, gzip);
		if (gzip) {
			response.setHeader(HttpHeaders.CONTENT_ENCODING, "gzip");
		}
		response.addHeader(HttpHeaders.VARY, "Accept, Accept-Encoding");
		response.setContentType(contentType);
		response.setContentLength(body.length);
		response.getOutputStream().write(body);
	}

	/**
	 * Registers an instance, unless the stored registration is newer, and responds with
	 * 204 in both cases. A client's own registration always replaces one that was
	 * replicated from a Eureka server.
	 */
	@PostMapping("/apps/{app}")
	CompletableFuture<ResponseEntity<@Nullable Void>> register(@PathVariable String app, @RequestBody byte[] body,
			HttpServletRequest request) {
		EurekaRegistration registration = EurekaRegistration.read(app, EurekaRegistration.parse(body).path("instance"),
				this.properties);
		return this.registrations
			.registerUnlessOlder(registration.key(), registration.registration(),
					(fields) -> registration.isOlderThan(fields) && !EurekaRegistration.isReplicated(fields),
					RegistrationOwner.of(request))
			.thenApply((_) -> ResponseEntity.noContent().build());
	}

	/**
	 * Renews the lease of an instance. Responds with 404, so that the client registers
	 * again, if the instance is unknown or was only replicated from a Eureka server. The
	 * same applies if {@code lastDirtyTimestamp} is newer than the stored one, which
	 * means that a registration was lost. Blocks for up to 50 ms.
	 * @return {@code null} if the renewal succeeded within that time, or else its future
	 */
	@PutMapping("/apps/{app}/{id}")
	@ResponseStatus(HttpStatus.OK)
	@Nullable CompletableFuture<Void> heartbeat(@PathVariable String app, @PathVariable String id,
			@RequestParam(defaultValue = "0") long lastDirtyTimestamp, HttpServletRequest request) {
		Predicate<JsonNode> isCurrent = (fields) -> EurekaRegistration.changedAt(fields) >= lastDirtyTimestamp
				&& !EurekaRegistration.isReplicated(fields);
		RegistrationKey key = EurekaRegistration.key(app, id);
		return awaitBriefly(this.registrations.heartbeat(key, isCurrent, RegistrationOwner.of(request)));
	}

	/**
	 * Returns {@code null} if the heartbeat succeeded in time. Half of all requests are
	 * heartbeats, and most complete within milliseconds, so waiting on the request thread
	 * is cheaper than a second dispatch through the filters and Spring MVC.
	 */
	private static @Nullable CompletableFuture<Void> awaitBriefly(CompletableFuture<Void> future) {
		try {
			future.get(HEARTBEAT_WAIT.toNanos(), TimeUnit.NANOSECONDS);
			return null;
		}
		catch (TimeoutException | ExecutionException _) {
			return future;
		}
		catch (InterruptedException _) {
			Thread.currentThread().interrupt();
			return future;
		}
	}

	/**
	 * Deregisters an instance. Responds with 200, or with 404 if it was not registered.
	 */
	@DeleteMapping("/apps/{app}/{id}")
	CompletableFuture<ResponseEntity<@Nullable Void>> cancel(@PathVariable String app, @PathVariable String id,
			HttpServletRequest request) {
		return this.registrations.deregister(EurekaRegistration.key(app, id), RegistrationOwner.of(request))
			.thenApply((existed) -> {
				HttpStatus status = existed ? HttpStatus.OK : HttpStatus.NOT_FOUND;
				return ResponseEntity.status(status).build();
			});
	}

	/**
	 * Overrides the status of an instance. In Roster, any value other than {@code UP}
	 * becomes {@code OUT_OF_SERVICE}, while the original value is kept for Eureka
	 * clients. Responds with 400 if the value is not a Eureka status.
	 */
	@PutMapping("/apps/{app}/{id}/status")
	CompletableFuture<Void> override(@PathVariable String app, @PathVariable String id, @RequestParam String value,
			HttpServletRequest request) {
		if (!EurekaRegistration.STATUSES.contains(value)) {
			throw new InvalidRequestException("value",
					"value must be UP, OUT_OF_SERVICE, DOWN, STARTING or UNKNOWN, but is '" + value + "'.");
		}
		return this.registrations.overrideStatus(EurekaRegistration.key(app, id),
				EurekaRegistration.toInstanceStatus(value), EurekaRegistration.overrideText(value), null,
				RegistrationOwner.of(request));
	}

	/**
	 * Removes the status override of an instance.
	 */
	@DeleteMapping("/apps/{app}/{id}/status")
	CompletableFuture<Void> endOverride(@PathVariable String app, @PathVariable String id, HttpServletRequest request) {
		return this.registrations.overrideStatus(EurekaRegistration.key(app, id), null, RegistrationOwner.of(request));
	}

	/**
	 * Adds the query parameters to the metadata of an instance. Rejects the reserved
	 * status key.
	 */
	@PutMapping("/apps/{app}/{id}/metadata")
	CompletableFuture<Void> describe(@PathVariable String app, @PathVariable String id,
			@RequestParam Map<String, String> metadata, HttpServletRequest request) {
		if (metadata.containsKey(InstanceData.STATUS_KEY)) {
			throw new InvalidRequestException(InstanceData.STATUS_KEY,
					InstanceData.STATUS_KEY + " is not allowed in metadata: PUT …/status changes the status.");
		}
		MetadataAccess.requireNoMask(metadata);
		return this.registrations.addMetadata(EurekaRegistration.key(app, id), metadata, RegistrationOwner.of(request));
	}

	/**
	 * Translates 409 and 410 to an empty 404 response, and returns other problems
	 * unchanged.
	 */
	@ExceptionHandler
	ResponseEntity<?> onProblem(ProblemException ex) {
		boolean gone = NOT_FOUND_STATUSES.contains(HttpStatus.valueOf(ex.getStatusCode().value()));
		if (gone) {
			return ResponseEntity.notFound().build();
		}
		return ex.toResponse();
	}

	/**
	 * Responds with a 400 problem for the {@code metadata} field if an instance is too
	 * large to be stored.
	 */
	@ExceptionHandler
	ResponseEntity<Object> onTooLarge(InstanceTooLargeException ex) {
		String reason = "Invalid value: " + ex.getMessage() + ".";
		return Problem.INVALID_REQUEST.exception(reason).with("field", "metadata").toResponse();
	}

}
