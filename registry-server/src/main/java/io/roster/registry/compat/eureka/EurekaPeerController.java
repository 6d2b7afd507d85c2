package io.roster.registry.compat.eureka;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;

import io.roster.discovery.InstanceStatus;
import io.roster.discovery.InstanceTooLargeException;
import io.roster.http.access.AuditLog;
import io.roster.http.problem.InvalidRequestException;
import io.roster.http.problem.ProblemException;
import io.roster.registry.instances.model.RegistrationKey;
import io.roster.registry.instances.registration.RegistrationOwner;
import io.roster.registry.instances.registration.RegistrationProperties;
import io.roster.registry.instances.registration.Registrations;
import io.swagger.v3.oas.annotations.Hidden;
import jakarta.servlet.http.HttpServletRequest;
import lombok.RequiredArgsConstructor;
import lombok.extern.slf4j.Slf4j;
import org.apache.zookeeper.KeeperException.QuotaExceededException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/**
 * Receives the changes that a Eureka server replicates to its peers, so that the server's
 * instances are also available in Roster while applications migrate.
 */
@Slf4j
@Hidden
@RestController
@RequestMapping({ "/eureka/peerreplication", "/eureka/v2/peerreplication" })
@RequiredArgsConstructor
class EurekaPeerController {

	private static final String HEARTBEAT = "Heartbeat";

	private final Registrations registrations;

	private final RegistrationProperties properties;

	/**
	 * Applies a batch of changes, and responds with a status code for each change.
	 * Rejects a body without a {@code replicationList} array with 400. A batch is routine
	 * for the audit log if it has only successful heartbeats.
	 */
	@PostMapping({ "/batch", "/batch/" })
	CompletableFuture<ResponseEntity<byte[]>> replicate(@RequestBody byte[] body, HttpServletRequest request) {
		JsonNode changes = EurekaRegistration.parse(body).path("replicationList");
		if (!changes.isArray()) {
			throw new InvalidRequestException("replicationList", "The body has no array 'replicationList'.");
		}
		List<CompletableFuture<Integer>> statuses = changes.valueStream().map(this::applyAndGetStatus).toList();
		boolean onlyHeartbeats = changes.valueStream()
			.allMatch((each) -> each.path("action").asString("").equals(HEARTBEAT));
		AtomicBoolean changed = AuditLog.changeFlag(request);
		return CompletableFuture.allOf(statuses.toArray(CompletableFuture[]::new)).thenApply((_) -> {
			boolean allSucceeded = statuses.stream().allMatch((each) -> each.join() == HttpStatus.OK.value());
			changed.set(!onlyHeartbeats || !allSucceeded);
			List<?> list = statuses.stream().map((each) -> Map.of("statusCode", each.join())).toList();
			return ResponseEntity.ok()
				.contentType(MediaType.APPLICATION_JSON)
				.body(JsonMapper.shared().writeValueAsBytes(Map.of("responseList", list)));
		});
	}

	private CompletableFuture<Integer> applyAndGetStatus(JsonNode change) {
		try {
			return apply(change).handle((_, failure) -> {
				if (failure != null) {
					return toStatusCode(failure);
				}
				return HttpStatus.OK.value();
			});
		}
		catch (InvalidRequestException | InstanceTooLargeException ex) {
			log.warn("A Eureka server has sent an instance that cannot be registered here: {}", ex.getMessage());
			return CompletableFuture.completedFuture(HttpStatus.BAD_REQUEST.value());
		}
	}

	private CompletableFuture<?> apply(JsonNode change) {
		String app = change.path("appName").asString("");
		RegistrationKey key = EurekaRegistration.key(app, change.path("id").asString(""));
		return switch (change.path("action").asString("")) {
			case "Register" -> {
				EurekaRegistration registration = EurekaRegistration
					.read(app, change.path("instanceInfo"), this.properties)
					.markReplicated();
				// Changes may arrive late, and from several servers.
				yield this.registrations.registerUnlessOlder(registration.key(), registration.registration(),
						registration::isOlderThan, RegistrationOwner.SERVER);
			}
			case HEARTBEAT -> {
				long changedAt = EurekaRegistration.changedAt(change);
				yield this.registrations.heartbeat(key, (fields) -> EurekaRegistration.changedAt(fields) >= changedAt,
						RegistrationOwner.SERVER);
			}
			case "Cancel" -> this.registrations.deregister(key, RegistrationOwner.SERVER);
			case "StatusUpdate" -> {
				String status = change.path("status").asString("");
				yield this.registrations.overrideStatus(key, EurekaRegistration.toInstanceStatus(status),
						EurekaRegistration.overrideText(status), null, RegistrationOwner.SERVER);
			}
			case "DeleteStatusOverride" -> {
				// A Eureka server registers an instance with its overridden status. This
				// action carries the status without the override.
				boolean up = change.path("status").asString("").equals("UP");
				InstanceStatus override = up ? InstanceStatus.UP : null;
				yield this.registrations.overrideStatus(key, override, RegistrationOwner.SERVER);
			}
			default ->
				throw new InvalidRequestException("action", "'" + change.path("action") + "' is not a known action.");
		};
	}

	/**
	 * A 404 makes the Eureka server send the whole instance, which helps only if the
	 * instance is missing or outdated.
	 */
	private static int toStatusCode(Throwable failure) {
		if (failure instanceof QuotaExceededException || failure.getCause() instanceof QuotaExceededException) {
			return HttpStatus.TOO_MANY_REQUESTS.value();
		}
		boolean missing = failure instanceof ProblemException problem
				&& !problem.getStatusCode().isSameCodeAs(HttpStatus.TOO_MANY_REQUESTS);
		return missing ? HttpStatus.NOT_FOUND.value() : HttpStatus.SERVICE_UNAVAILABLE.value();
	}

}
