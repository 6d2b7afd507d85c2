package io.roster.http.access;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

import static java.util.Map.entry;

/**
 * What the endpoints of the services do, in the words of the table of roles in
 * src/docs/how-to/secure.md. {@link EndpointCalls} compares them with the table.
 */
public final class EndpointDeeds {

	private static final Map<String, String> BOTH = Map.ofEntries(entry("GET /error", "metrics: view"),
			entry("GET /actuator", "metrics: view"),
			entry("GET /actuator/health", "health, info and pages without data: view"),
			entry("GET /actuator/health/**", "health, info and pages without data: view"),
			entry("GET /actuator/info", "health, info and pages without data: view"),
			entry("GET /actuator/prometheus", "metrics: view"),
			entry("GET /v3/api-docs", "health, info and pages without data: view"),
			entry("GET /v3/api-docs.yaml", "health, info and pages without data: view"),
			entry("GET /v3/api-docs/swagger-config", "health, info and pages without data: view"),
			entry("GET /swagger-ui.html", "health, info and pages without data: view"));

	private static final Map<String, String> REGISTRY_SERVER = Map.ofEntries(
			entry("GET /api/v1/services", "instances: view"), entry("GET /api/v1/services/{name}", "instances: view"),
			entry("GET /api/v1/services/{name}/stream", "instances: view"),
			entry("GET /api/v1/stream", "instances: view"), entry("GET /api/v1/events", "instances: view"),
			entry("GET /api/v1/prometheus/targets", "instances: view"),
			entry("GET /api/v1/console/stream", "instances: view"), entry("GET /api/v1/caller", "instances: view"),
			entry("GET /api/v1/sign-in", "health, info and pages without data: view"),
			entry("POST /api/v1/sign-in/renew", "health, info and pages without data: view"),
			entry("POST /api/v1/sign-out", "health, info and pages without data: view"),
			entry("POST /api/v1/sign-in", "health, info and pages without data: view"),
			entry("POST /api/v1/services/{name}/instances", "instances: register"),
			entry("PUT /api/v1/services/{name}/instances/{id}/heartbeat", "instances: renew"),
			entry("DELETE /api/v1/services/{name}/instances/{id}", "instances: deregister its own"),
			entry("PATCH /api/v1/services/{name}/instances/{id}", "instances: change status"),
			entry("GET /api/v1/hosts", "instances: view"), entry("GET /api/v1/hosts/{host}", "instances: view"),
			entry("GET /api/v1/hosts/{host}/history", "instances: view"),
			entry("POST /api/v1/hosts/{host}/drain", "instances: change status"),
			entry("POST /api/v1/hosts/{host}/undrain", "instances: change status"),
			entry("GET /api/v1/lock-service/locks", "queues and deadlocks: view"),
			entry("GET /api/v1/changes", "changes by operators: view"),
			entry("GET /api/v1/lock-service/audit", "lock audit trail: view"),
			entry("GET /api/v1/lock-service/locks/{lock}", "queues and deadlocks: view"),
			entry("GET /api/v1/lock-service/tasks", "tasks: view"),
			entry("GET /api/v1/lock-service/tasks/{id}", "tasks: view"),
			entry("DELETE /api/v1/lock-service/tasks/{id}", "tasks: forget"),
			entry("POST /api/v1/lock-service/tasks/{id}/runs", "tasks: run"),
			entry("PUT /api/v1/lock-service/tasks/{id}/pause", "tasks: pause"),
			entry("DELETE /api/v1/lock-service/tasks/{id}/pause", "tasks: resume"),
			entry("POST /api/v1/lock-service/tasks/{id}/stop", "tasks: stop"),
			entry("GET /api/v1/lock-service/deadlocks", "queues and deadlocks: view"),
			entry("POST /api/v1/lock-service/locks/{lock}/leases/{lease}/revoke", "leases: revoke"),
			entry("DELETE /api/v1/lock-service/locks/{lock}/leases/{lease}", "leases: force"),
			entry("DELETE /api/v1/lock-service/locks/{lock}/places/{node}", "leases: force"),
			entry("DELETE /api/v1/lock-service/locks/{lock}/waiters/{node}", "leases: force"),
			entry("GET /api/v1/checks", "instances: view"), entry("GET /api/v1/calls", "instances: view"),
			entry("GET /api/v1/service-findings", "instances: view"), entry("GET /api/v1/findings", "instances: view"),
			entry("GET /api/v1/status-reasons", "instances: view"), entry("GET /api/v1/reserves", "instances: view"),
			entry("GET /api/v1/lanes", "lanes: view"), entry("PUT /api/v1/lanes/{lane}/share", "lanes: set a share"),
			entry("GET /api/v1/config", "configuration: view"),
			entry("GET /api/v1/config/{application}", "configuration: view"),
			entry("GET /api/v1/config/{application}/{key}/versions", "configuration: view"),
			entry("GET /api/v1/config/{application}/history/steps", "configuration: view"),
			entry("GET /api/v1/config/{application}/history/steps/{version}", "configuration: view"),
			entry("GET /api/v1/config/{application}/history/rollback", "configuration: view"),
			entry("POST /api/v1/config/{application}/history/rollback", "configuration: write"),
			entry("GET /api/v1/config/{application}/history/undo", "configuration: view"),
			entry("POST /api/v1/config/{application}/history/undo", "configuration: write"),
			entry("PUT /api/v1/config/{application}/{key}", "configuration: write"),
			entry("POST /api/v1/config/{application}", "configuration: write"),
			entry("POST /api/v1/config/{application}/file/diff", "configuration: compare a file"),
			entry("POST /api/v1/config/{application}/files/diff", "configuration: compare a file"),
			entry("POST /api/v1/config-files/diff", "configuration: compare a file"),
			entry("DELETE /api/v1/config/{application}/{key}", "configuration: delete"),
			entry("GET /api/v1/ensemble", "ensemble and elections: view"),
			entry("GET /api/v1/ensemble/elections", "ensemble and elections: view"),
			entry("GET /api/v1/ensemble/configuration", "ensemble and elections: view"),
			entry("GET /api/v1/ensemble/limits", "ensemble and elections: view"),
			entry("POST /api/v1/ensemble/elections/simulate", "ensemble and elections: simulate"),
			entry("GET /api/v1/teams", "teams: view"), entry("POST /api/v1/teams", "teams: add"),
			entry("DELETE /api/v1/teams/{team}", "teams: remove"),
			entry("POST /api/v1/teams/{team}/passwords", "teams: replace passwords"),
			entry("DELETE /api/v1/teams/{team}/passwords/old", "teams: replace passwords"),
			entry("GET /api/v1/access", "security findings: view"),
			entry("GET /api/v1/ensemble/backup", "all znodes: back up"),
			entry("POST /api/v1/ensemble/raise-tokens", "all znodes: raise the fencing tokens"),
			entry("POST /api/v1/ensemble/restore", "all znodes: restore"), entry("GET /api/v1/znodes", "znodes: view"),
			entry("GET /api/v1/znodes/search", "znodes: view"), entry("GET /api/v1/znodes/stream", "znodes: view"),
			entry("POST /api/v1/znodes", "znodes: create"), entry("PUT /api/v1/znodes", "znodes: write"),
			entry("GET /api/v1/znodes/subtree", "znodes: delete"), entry("DELETE /api/v1/znodes", "znodes: delete"));

	/** The same, by the path below {@code /eureka} and {@code /eureka/v2}. */
	private static final Map<String, String> EUREKA = Map.ofEntries(entry("GET /apps", "instances: view"),
			entry("GET /apps/", "instances: view"), entry("GET /apps/delta", "instances: view"),
			entry("GET /apps/{app}", "instances: view"), entry("GET /apps/{app}/{id}", "instances: view"),
			entry("GET /instances/{id}", "instances: view"), entry("GET /vips/{address}", "instances: view"),
			entry("GET /svips/{address}", "instances: view"), entry("POST /apps/{app}", "instances: register"),
			entry("PUT /apps/{app}/{id}", "instances: renew"),
			entry("DELETE /apps/{app}/{id}", "instances: deregister its own"));

	private static final List<String> EUREKA_SERVERS = List.of("POST /peerreplication/batch",
			"POST /peerreplication/batch/");

	private static final List<String> EUREKA_CHANGES = List.of("PUT /apps/{app}/{id}/status",
			"DELETE /apps/{app}/{id}/status", "PUT /apps/{app}/{id}/metadata");

	private static final List<String> CONSUL_READS = List.of("/agent/services", "/agent/service/{*id}", "/agent/checks",
			"/agent/self", "/catalog/service/{name}", "/catalog/nodes", "/catalog/datacenters",
			"/health/service/{name}", "/health/checks/{name}", "/health/state/{state}");

	private static final Map<String, String> CONSUL_WRITES = Map.of("/service/register", "register",
			"/service/deregister/{*id}", "deregister its own", "/service/maintenance/{*id}",
			"change its own through Eureka or Consul", "/check/register", "register", "/check/deregister/{*check}",
			"deregister its own", "/check/pass/{*check}", "renew", "/check/warn/{*check}", "renew",
			"/check/fail/{*check}", "renew", "/check/update/{*check}", "renew");

	/** What Consul has and Roster has not. */
	private static final List<String> NOT_OF_CONSUL = List.of("/kv/**", "/session/**", "/txn", "/event/**", "/query/**",
			"/acl/**", "/connect/**", "/config/**", "/agent/connect/**", "/agent/force-leave/**", "/agent/health/**",
			"/agent/host", "/agent/join/**", "/agent/leave", "/agent/maintenance", "/agent/members",
			"/agent/metrics/**", "/agent/monitor", "/agent/reload", "/agent/token/**", "/agent/version",
			"/catalog/connect/**", "/catalog/deregister", "/catalog/gateway-services/**", "/catalog/node/**",
			"/catalog/node-services/**", "/catalog/register", "/coordinate/**", "/discovery-chain/**",
			"/exported-services", "/health/connect/**", "/health/ingress/**", "/health/node/**", "/imported-services",
			"/internal/**", "/operator/**", "/peering/**", "/peerings", "/snapshot", "/status/peers");

	private static final Map<String, String> LOCK_SERVICE = Map.ofEntries(
			entry("GET /api/v1/locks", "queues and deadlocks: view"),
			entry("GET /api/v1/locks/{lock}", "queues and deadlocks: view"),
			entry("GET /api/v1/deadlocks", "queues and deadlocks: view"),
			entry("GET /api/v1/stream", "queues and deadlocks: view"),
			entry("GET /api/v1/locks/{lock}/stream", "queues and deadlocks: view"),
			entry("PUT /api/v1/locks/{lock}", "queues and deadlocks: declare"),
			entry("DELETE /api/v1/locks/{lock}/places/{node}", "leases: force"),
			entry("DELETE /api/v1/locks/{lock}/waiters/{node}", "leases: force"),
			entry("GET /api/v1/tasks", "tasks: view"), entry("GET /api/v1/tasks/{id}", "tasks: view"),
			entry("DELETE /api/v1/tasks/{id}", "tasks: forget"), entry("POST /api/v1/task-runs", "tasks: report"),
			entry("POST /api/v1/task-polls", "tasks: report"),
			entry("POST /api/v1/task-requests/{run}/acceptance", "tasks: accept"),
			entry("POST /api/v1/tasks/{id}/runs", "tasks: run"), entry("PUT /api/v1/tasks/{id}/pause", "tasks: pause"),
			entry("DELETE /api/v1/tasks/{id}/pause", "tasks: resume"),
			entry("POST /api/v1/tasks/{id}/stop", "tasks: stop"), entry("GET /api/v1/audit", "lock audit trail: view"),
			entry("GET /api/v1/connection", "leases: acquire"),
			entry("POST /api/v1/locks/{lock}/leases", "leases: acquire"),
			entry("GET /api/v1/locks/{lock}/leases/{lease}", "leases: view"),
			entry("PUT /api/v1/locks/{lock}/leases/{lease}", "leases: acquire"),
			entry("DELETE /api/v1/locks/{lock}/leases/{lease}", "leases: release"),
			entry("POST /api/v1/locks/{lock}/leases/{lease}/renew", "leases: renew"),
			entry("POST /api/v1/locks/{lock}/leases/{lease}/revoke", "leases: revoke"),
			entry("POST /api/v1/multi-locks", "leases: acquire"),
			entry("GET /api/v1/multi-locks/{lease}", "leases: view"),
			entry("DELETE /api/v1/multi-locks/{lease}", "leases: release"),
			entry("POST /api/v1/multi-locks/{lease}/renew", "leases: renew"));

	private EndpointDeeds() {
	}

	/**
	 * All endpoints of registry-server.
	 */
	public static Map<String, String> ofRegistryServer() {
		Map<String, String> deeds = new HashMap<>(BOTH);
		for (String base : List.of(" /eureka", " /eureka/v2")) {
			EUREKA.forEach((call, deed) -> deeds.put(call.replace(" ", base), deed));
			EUREKA_CHANGES.forEach(
					(call) -> deeds.put(call.replace(" ", base), "instances: change its own through Eureka or Consul"));
			EUREKA_SERVERS.forEach((call) -> deeds.put(call.replace(" ", base), "instances: change status"));
		}
		CONSUL_READS.forEach((path) -> deeds.put("GET /v1" + path, "instances: view"));
		for (String path : List.of("/v1/status/leader", "/v1/catalog/services")) {
			deeds.put("GET " + path, "health, info and pages without data: view");
		}
		CONSUL_WRITES.forEach((path, deed) -> deeds.put("PUT /v1/agent" + path, "instances: " + deed));
		for (String path : NOT_OF_CONSUL) {
			deeds.put("GET /v1" + path, "instances: view");
			List.of("PUT", "POST", "DELETE")
				.forEach((method) -> deeds.put(method + " /v1" + path, "instances: register"));
		}
		deeds.putAll(REGISTRY_SERVER);
		return deeds;
	}

	/**
	 * All endpoints of lock-service.
	 */
	public static Map<String, String> ofLockService() {
		Map<String, String> deeds = new HashMap<>(BOTH);
		deeds.putAll(LOCK_SERVICE);
		return deeds;
	}

}
