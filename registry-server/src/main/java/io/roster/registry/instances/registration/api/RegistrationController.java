package io.roster.registry.instances.registration.api;

import java.net.URI;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.roster.discovery.InstanceData;
import io.roster.discovery.ServiceName;
import io.roster.duration.Durations;
import io.roster.http.problem.InvalidRequestException;
import io.roster.registry.instances.model.ClientRegistration;
import io.roster.registry.instances.model.InstanceView;
import io.roster.registry.instances.registration.InstanceWithTtl;
import io.roster.registry.instances.registration.RegistrationOwner;
import io.roster.registry.instances.registration.RegistrationProperties;
import io.roster.registry.instances.registration.Registrations;
import io.roster.registry.shared.problem.Problem;
import io.roster.registry.shared.secrets.MetadataAccess;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.servlet.http.HttpServletRequest;
import lombok.RequiredArgsConstructor;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.JsonNodeFactory;

import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.util.UriComponentsBuilder;

/**
 * REST controller that lets programs without a ZooKeeper client register, renew and
 * deregister instances.
 */
@Tag(name = "Services")
@RestController
@RequestMapping("/api/v1/services/{name}/instances")
@RequiredArgsConstructor
class RegistrationController {

	private final Registrations registrations;

	private final RegistrationProperties properties;

	/**
	 * Registers an instance under a generated id on behalf of the caller, and responds
	 * with 201 and its URL. An invalid name, body or TTL is rejected before anything is
	 * written, as is metadata that is too large.
	 */
	@Operation(summary = "Register an instance",
			description = "For programs without a ZooKeeper client. The instance expires after a TTL without a "
					+ "heartbeat. With a check, it needs no heartbeats, and replaces the principal's checked instance "
					+ "at that address. It is UP while its check succeeds, otherwise OUT_OF_SERVICE.")
	@ApiResponse(responseCode = "201",
			description = "The instance is registered. The header Location contains its URL.")
	@ApiResponse(responseCode = "429",
			description = "The registration limit of this principal, or the overall limit, has been reached.")
	@ApiResponse(responseCode = "503",
			description = "ZooKeeper is unreachable. If the instance was registered all the same, it disappears "
					+ "after its TTL.")
	@ResponseStatus(HttpStatus.CREATED)
	@PostMapping
	CompletableFuture<ResponseEntity<RegisteredView>> register(@PathVariable String name,
			@RequestBody RegistrationBody body, HttpServletRequest request) {
		String service = requireValidName(name);
		InstanceData data = body.validatedData();
		Duration ttl = body.validatedTtl(this.properties);
		ClientRegistration requested = new ClientRegistration(service, data, ttl, JsonNodeFactory.instance.objectNode(),
				body.checks(ttl));
		return InvalidRequestException
			.checked("metadata", () -> this.registrations.register(requested, RegistrationOwner.of(request)))
			.thenApply((registered) -> ResponseEntity.created(location(registered)).body(toView(registered)));
	}

	/**
	 * Renews the instance on behalf of the caller, and returns it with its remaining
	 * lifetime. An id that cannot belong to the service is rejected with 410 without a
	 * lookup.
	 */
	@Operation(summary = "Send a heartbeat",
			description = "Keeps the instance registered for another TTL. Send a heartbeat every third of the "
					+ "TTL, to any replica. expiresInMs is at least two thirds of the TTL.")
	@ApiResponse(responseCode = "200", description = "The instance stays registered.")
	@ApiResponse(responseCode = "403", description = "Another principal has registered the instance.")
	@ApiResponse(responseCode = "409",
			description = "The instance was not registered over HTTP. Its own ZooKeeper session keeps it registered.")
	@ApiResponse(responseCode = "410", description = "The instance has expired or was removed. Register it again.")
	@PutMapping("/{id}/heartbeat")
	CompletableFuture<RegisteredView> heartbeat(@PathVariable String name, @PathVariable String id,
			HttpServletRequest request) {
		if (!isInstanceIdOf(name, id)) {
			throw Problem.INSTANCE_GONE.exception("Service '" + name + "' has no registration '" + id + "'.");
		}
		return this.registrations.heartbeat(id, RegistrationOwner.of(request))
			.thenApply(RegistrationController::toView);
	}

	/**
	 * Removes the instance on behalf of the caller, and responds with 204. The response
	 * is the same, and nothing is removed, if the id is unknown or cannot belong to the
	 * service.
	 */
	@Operation(summary = "Deregister an instance", description = "Callers stop using the instance immediately.")
	@ApiResponse(responseCode = "204", description = "The instance is no longer registered.")
	@ApiResponse(responseCode = "403", description = "Another principal has registered the instance.")
	@ApiResponse(responseCode = "409",
			description = "The instance was not registered over HTTP. Its own ZooKeeper session keeps it registered.")
	@ResponseStatus(HttpStatus.NO_CONTENT)
	@DeleteMapping("/{id}")
	CompletableFuture<ResponseEntity<@Nullable Void>> deregister(@PathVariable String name, @PathVariable String id,
			HttpServletRequest request) {
		if (!isInstanceIdOf(name, id)) {
			return CompletableFuture.completedFuture(ResponseEntity.noContent().build());
		}
		return this.registrations.deregister(id, RegistrationOwner.of(request))
			.thenApply((_) -> ResponseEntity.noContent().build());
	}

	private static RegisteredView toView(InstanceWithTtl registered) {
		return new RegisteredView(InstanceView.of(registered.instance(), MetadataAccess.REAL),
				Durations.format(registered.ttl()), registered.expiresIn().toMillis());
	}

	private static URI location(InstanceWithTtl registered) {
		return UriComponentsBuilder.fromPath("/api/v1/services/{name}/instances/{id}")
			.encode()
			.build(registered.instance().name(), registered.instance().id());
	}

	private static boolean isInstanceIdOf(String service, String id) {
		return id.startsWith(service) && id.substring(service.length()).matches("\\d{10}|-\\d{10}");
	}

	private static String requireValidName(String name) {
		try {
			return ServiceName.requireValid(name);
		}
		catch (IllegalArgumentException ex) {
			String message = String.valueOf(ex.getMessage());
			throw new InvalidRequestException("name",
					Character.toUpperCase(message.charAt(0)) + message.substring(1) + ".");
		}
	}

	/**
	 * The response to a registration or a heartbeat.
	 *
	 * @param instance the instance
	 * @param ttl how long the instance stays registered without a heartbeat
	 * @param expiresInMs the guaranteed remaining lifetime, in milliseconds
	 */
	@Schema(name = "RegisteredInstance", description = "An instance that was registered over HTTP.",
			example = """
					{"id":"bikesvc0000000010","name":"bikesvc","sequence":10,"path":"/servers/bikesvc0000000010","address":"127.0.0.1",
					"port":8790,"secure":false,"status":"UP","metadata":{"zone":"a"},"registeredAt":"2026-01-01T12:00:00Z",
					"layout":"sequential","suspect":false,"registeredBy":"rest","registration":"4294967320","ttl":"30s","expiresInMs":29990}""")
	record RegisteredView(@JsonUnwrapped InstanceView instance,
			@Schema(description = "How long the instance stays registered without a heartbeat.",
					example = "30s") String ttl,
			@Schema(description = "The time until the registration expires, in milliseconds.",
					example = "29990") long expiresInMs) {
	}

}
