package io.roster.registry.compat.consul;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.UnaryOperator;

import io.roster.discovery.InstanceStatus;
import io.roster.http.access.AuditLog;
import io.roster.http.problem.InvalidRequestException;
import io.roster.registry.compat.consul.ConsulRegistration.Field;
import io.roster.registry.instances.model.HealthCheck;
import io.roster.registry.instances.model.RegistrationKey;
import io.roster.registry.instances.registration.ClientStates.ClientState;
import io.roster.registry.instances.registration.RegistrationOwner;
import io.roster.registry.instances.registration.Registrations;
import io.roster.registry.shared.problem.Problem;
import io.roster.registry.shared.secrets.MetadataAccess;
import io.swagger.v3.oas.annotations.Hidden;
import jakarta.servlet.http.HttpServletRequest;
import lombok.RequiredArgsConstructor;
import lombok.extern.slf4j.Slf4j;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/**
 * Implements Consul's agent API. A real agent runs on the same machine as its clients.
 * This controller therefore simulates one agent per client address: a client sees and
 * changes the services that were registered from its own address. With
 * {@code roster.consul.unique-ids}, a service can be changed from any address.
 */
@Slf4j
@Hidden
@RestController
@RequestMapping("/v1/agent")
@RequiredArgsConstructor
class AgentController extends ConsulErrors {

	private static final String CHECK_ID_PREFIX = "service:";

	private static final int MAX_REASON_LENGTH = 200;

	private final Registrations registrations;

	private final ConsulClients clients;

	private final ConsulViews views;

	private final ConsulProperties properties;

	/**
	 * Registers a service, or updates its registration. Existing checks that the request
	 * omits are kept unless {@code replace-existing-checks} is set. Logs a warning if the
	 * address of the service has changed. Responds with 400 if another client behind the
	 * same proxy has the id.
	 */
	@PutMapping("/service/register")
	CompletableFuture<Void> register(@RequestBody(required = false) byte @Nullable [] body,
			@RequestParam(name = "replace-existing-checks", required = false) @Nullable String replace,
			HttpServletRequest request) {
		ConsulRegistration parsed = ConsulRegistration.read(ConsulBody.parse(body), request.getRemoteAddr(),
				this.properties);
		String forwardedFor = request.getHeader("X-Forwarded-For");
		if (forwardedFor != null && !this.properties.uniqueIds()) {
			parsed.markForwarded(forwardedFor);
		}
		List<HealthCheck> checks = parsed.registration().checks();
		ClientState previous = this.clients.state(parsed.key().registrationId());
		return this.registrations
			.register(parsed.key(), parsed.registration(),
					(before) -> ConsulRegistration.merge(before, checks, ConsulQueries.isSet(replace)),
					parsed::requireReplaceable, RegistrationOwner.of(request))
			.thenRun(() -> warnIfAddressChanged(previous, parsed));
	}

	private static void warnIfAddressChanged(@Nullable ClientState previous, ConsulRegistration parsed) {
		String newAddress = Field.ADDRESS.of(parsed.registration().fields());
		String before = (previous != null) ? Field.ADDRESS.of(previous) : newAddress;
		if (!newAddress.equals(before)) {
			log.warn(
					"The Consul service '{}' has moved from {} to {}. If both addresses have an instance, "
							+ "give each instance an id of its own",
					parsed.key().id().replaceAll("\\p{Cntrl}", "?"), before, newAddress);
		}
	}

	/**
	 * Deregisters a service. Responds with 404 if the id is unknown in the caller's
	 * scope.
	 */
	@PutMapping("/service/deregister/{*id}")
	CompletableFuture<Void> deregister(@PathVariable String id, HttpServletRequest request) {
		return this.registrations.deregister(key(id, request), RegistrationOwner.of(request)).thenAccept((existed) -> {
			if (!existed) {
				throw unknownIdException("service", stripLeadingSlash(id));
			}
		});
	}

	/**
	 * Turns the maintenance mode of a service on or off, by setting or removing the
	 * status override {@code OUT_OF_SERVICE}.
	 * @param enable any of Go's spellings of {@code false} to turn the mode off, or any
	 * other value to turn it on
	 * @param reason the reason to show in the console, if any
	 */
	@PutMapping("/service/maintenance/{*id}")
	CompletableFuture<Void> maintain(@PathVariable String id, @RequestParam String enable,
			@RequestParam(required = false) @Nullable String reason, HttpServletRequest request) {
		RegistrationKey key = key(id, request);
		InstanceStatus override = ConsulQueries.isSet(enable) ? InstanceStatus.OUT_OF_SERVICE : null;
		return this.registrations.overrideStatus(key, override, null, toSingleLine(reason),
				RegistrationOwner.of(request));
	}

	private static @Nullable String toSingleLine(@Nullable String reason) {
		if (reason == null) {
			return null;
		}
		String text = reason.replaceAll("\\p{Cntrl}", " ").strip();
		if (text.isEmpty()) {
			return null;
		}
		int[] codePoints = text.codePoints().limit(MAX_REASON_LENGTH).toArray();
		return new String(codePoints, 0, codePoints.length);
	}

	private RegistrationKey key(String path, HttpServletRequest request) {
		return ConsulRegistration.key(this.properties.scope(request.getRemoteAddr()), stripLeadingSlash(path));
	}

	/**
	 * The id is captured as the rest of the path because it may contain slashes, as in
	 * Consul.
	 */
	private static String stripLeadingSlash(String path) {
		return path.startsWith("/") ? path.substring(1) : path;
	}

	/**
	 * Adds a check to a registered service, or redefines the check with the same id.
	 * Responds with 400 if {@code ServiceID} is missing, and with 404 if the service is
	 * unknown.
	 */
	@PutMapping("/check/register")
	CompletableFuture<Void> addCheck(@RequestBody(required = false) byte @Nullable [] body,
			HttpServletRequest request) {
		ConsulBody check = ConsulBody.parse(body);
		String service = check.text("ServiceID");
		if (service.isEmpty()) {
			throw new InvalidRequestException("ServiceID",
					"ServiceID is missing: Roster supports service checks, but not node checks.");
		}
		String id = ConsulRegistration.key(this.properties.scope(request.getRemoteAddr()), service).registrationId();
		ClientState state = this.clients.state(id);
		if (state == null) {
			throw unknownIdException("service", service);
		}
		String address = Field.ADDRESS.of(state);
		HealthCheck parsed = ConsulCheck.read(check, check.text("Name", CHECK_ID_PREFIX + service), check.text("Name"),
				address);
		return this.registrations.addChecks(id, service,
				(before) -> ConsulRegistration.merge(before, List.of(parsed), false), RegistrationOwner.of(request));
	}

	/**
	 * Removes a check from its service. Responds with 404 if the check is unknown.
	 */
	@PutMapping("/check/deregister/{*check}")
	CompletableFuture<Void> removeCheck(@PathVariable String check, HttpServletRequest request) {
		return updateCheck(check, (_) -> null, request);
	}

	/**
	 * Reports a TTL check as passing, with the note as its output.
	 */
	@PutMapping("/check/pass/{*check}")
	CompletableFuture<Void> pass(@PathVariable String check, @RequestParam(defaultValue = "") String note,
			HttpServletRequest request) {
		return reportCheckStatus(check, "passing", note, request);
	}

	/**
	 * Reports a TTL check as warning, with the note as its output.
	 */
	@PutMapping("/check/warn/{*check}")
	CompletableFuture<Void> warn(@PathVariable String check, @RequestParam(defaultValue = "") String note,
			HttpServletRequest request) {
		return reportCheckStatus(check, "warning", note, request);
	}

	/**
	 * Reports a TTL check as critical, with the note as its output.
	 */
	@PutMapping("/check/fail/{*check}")
	CompletableFuture<Void> fail(@PathVariable String check, @RequestParam(defaultValue = "") String note,
			HttpServletRequest request) {
		return reportCheckStatus(check, "critical", note, request);
	}

	/**
	 * Sets the status and output of a TTL check from the request body.
	 */
	@PutMapping("/check/update/{*check}")
	CompletableFuture<Void> update(@PathVariable String check, @RequestBody(required = false) byte @Nullable [] body,
			HttpServletRequest request) {
		ConsulBody report = ConsulBody.parse(body);
		return reportCheckStatus(check, report.text("Status"), report.text("Output"), request);
	}

	private CompletableFuture<Void> reportCheckStatus(String check, String status, String output,
			HttpServletRequest request) {
		HealthCheck.State state = ConsulRegistration.parseState(status);
		if (state == null) {
			throw new InvalidRequestException("Status",
					"Status must be passing, warning or critical, but is '" + status + "'.");
		}
		AtomicBoolean changed = AuditLog.changeFlag(request);
		return updateCheck(check, (found) -> {
			if (found.ttlMs() == 0) {
				throw new InvalidRequestException("CheckID",
						"Check '" + found.id() + "' has no TTL: Roster runs this check itself.");
			}
			HealthCheck reported = found.withResult(state, output);
			changed.set(reported.state() != found.state() || !reported.output().equals(found.output()));
			return reported;
		}, request);
	}

	private CompletableFuture<Void> updateCheck(String path, Function<HealthCheck, @Nullable HealthCheck> change,
			HttpServletRequest request) {
		String check = stripLeadingSlash(path);
		String id = findRegistrationId(check, request.getRemoteAddr());
		UnaryOperator<List<HealthCheck>> changes = (before) -> {
			if (before.stream().noneMatch((each) -> each.id().equals(check))) {
				throw unknownIdException("check", check);
			}
			List<HealthCheck> after = new ArrayList<>();
			for (HealthCheck existing : before) {
				HealthCheck updated = existing.id().equals(check) ? change.apply(existing) : existing;
				if (updated != null) {
					after.add(updated);
				}
			}
			return List.copyOf(after);
		};
		return this.registrations.changeChecks(id, check, changes, RegistrationOwner.of(request));
	}

	/**
	 * Falls back to the derived id, which every replica can compute even before it has
	 * received the registration.
	 */
	private String findRegistrationId(String checkId, String clientAddress) {
		String scope = this.properties.scope(clientAddress);
		String serviceId = checkId.startsWith(CHECK_ID_PREFIX) ? checkId.substring(CHECK_ID_PREFIX.length()) : checkId;
		String derivedId = ConsulRegistration.key(scope, serviceId).registrationId();
		if (ConsulClients.hasCheck(this.clients.state(derivedId), checkId)) {
			return derivedId;
		}
		return this.clients.findByCheck(scope, checkId, clientAddress).orElse(derivedId);
	}

	private static RuntimeException unknownIdException(String kind, String id) {
		return Problem.INSTANCE_GONE.exception("Unknown " + kind + " ID '" + id + "' at the address of this client.");
	}

	/**
	 * Returns the services that were registered from the caller's address, keyed by id.
	 */
	@GetMapping("/services")
	JsonNode services(HttpServletRequest request) {
		ObjectNode services = JsonNodeFactory.instance.objectNode();
		findCallerInstances(request).forEach((entry) -> services.set(entry.id(), this.views.toServiceJson(entry)));
		return services;
	}

	/**
	 * Returns the service with the given id, or responds with 404 if none was registered
	 * from the caller's address.
	 */
	@GetMapping("/service/{*id}")
	JsonNode service(@PathVariable String id, HttpServletRequest request) {
		return findCallerInstances(request).stream()
			.filter((entry) -> entry.id().equals(stripLeadingSlash(id)))
			.findFirst()
			.map(this.views::toServiceJson)
			.orElseThrow(() -> unknownIdException("service", stripLeadingSlash(id)));
	}

	/**
	 * Returns the checks of the services that were registered from the caller's address,
	 * keyed by check id.
	 */
	@GetMapping("/checks")
	JsonNode checks(HttpServletRequest request) {
		ObjectNode checks = JsonNodeFactory.instance.objectNode();
		for (ConsulViews.Entry entry : findCallerInstances(request)) {
			for (HealthCheck check : entry.checks()) {
				ObjectNode json = this.views.toCheckJson(entry, check);
				checks.set(json.get("CheckID").asString(), json);
			}
		}
		return checks;
	}

	/**
	 * Other instances are hidden because cleanup tools deregister everything that their
	 * agent lists.
	 */
	private List<ConsulViews.Entry> findCallerInstances(HttpServletRequest request) {
		ConsulQueries.rejectUnsupportedParameters(request);
		return this.views.entriesOfAgent(request.getRemoteAddr(), MetadataAccess.of(request));
	}

	/**
	 * Describes the simulated agent, whose node name is the caller's address.
	 */
	@GetMapping("/self")
	JsonNode self(HttpServletRequest request) {
		ObjectNode self = JsonNodeFactory.instance.objectNode();
		self.putObject("Config")
			.put("Datacenter", this.properties.datacenter())
			.put("NodeName", request.getRemoteAddr())
			.put("Server", false);
		self.putObject("Member").put("Name", request.getRemoteAddr()).put("Addr", request.getRemoteAddr());
		return self;
	}

}
