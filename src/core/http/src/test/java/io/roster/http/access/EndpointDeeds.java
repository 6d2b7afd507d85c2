package io.roster.http.access;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

import static java.util.Map.entry;

/**
 * What the endpoints of the services do, in the words of the table of roles in
 * src/docs/reference/security.md. {@link EndpointCalls} compares them with the table.
 */
public final class EndpointDeeds {

	private static final Map<String, String> BOTH = Map.ofEntries(entry("GET /error", "metrics: look"),
			entry("GET /actuator", "metrics: look"),
			entry("GET /actuator/health", "health, info and pages without data: look"),
			entry("GET /actuator/health/**", "health, info and pages without data: look"),
			entry("GET /actuator/info", "health, info and pages without data: look"),
			entry("GET /actuator/prometheus", "metrics: look"),
			entry("GET /v3/api-docs", "health, info and pages without data: look"),
			entry("GET /v3/api-docs.yaml", "health, info and pages without data: look"),
			entry("GET /v3/api-docs/swagger-config", "health, info and pages without data: look"),
			entry("GET /swagger-ui.html", "health, info and pages without data: look"));

	private static final Map<String, String> REGISTRY_SERVER = Map.ofEntries(
			entry("GET /api/v1/services", "instances: look"), entry("GET /api/v1/services/{name}", "instances: look"),
			entry("GET /api/v1/services/{name}/stream", "instances: look"),
			entry("GET /api/v1/stream", "instances: look"), entry("GET /api/v1/events", "instances: look"),
			entry("GET /api/v1/prometheus/targets", "instances: look"),
			entry("GET /api/v1/console/stream", "instances: look"), entry("GET /api/v1/caller", "instances: look"),
			entry("GET /api/v1/sign-in", "health, info and pages without data: look"),
			entry("POST /api/v1/sign-in/renew", "health, info and pages without data: look"),
			entry("POST /api/v1/sign-out", "health, info and pages without data: look"),
			entry("POST /api/v1/sign-in", "health, info and pages without data: look"),
			entry("POST /api/v1/services/{name}/instances", "instances: register"),
			entry("PUT /api/v1/services/{name}/instances/{id}/heartbeat", "instances: keep"),
			entry("DELETE /api/v1/services/{name}/instances/{id}", "instances: end its own"),
			entry("PATCH /api/v1/services/{name}/instances/{id}", "instances: change status"),
			entry("GET /api/v1/hosts", "instances: look"), entry("GET /api/v1/hosts/{host}", "instances: look"),
			entry("GET /api/v1/hosts/{host}/history", "instances: look"),
			entry("POST /api/v1/hosts/{host}/drain", "instances: change status"),
			entry("POST /api/v1/hosts/{host}/undrain", "instances: change status"),
			entry("GET /api/v1/lock-service/locks", "queues and deadlocks: look"),
			entry("GET /api/v1/changes", "changes by operators: look"),
			entry("GET /api/v1/lock-service/audit", "audit trail of the locks: look"),
			entry("GET /api/v1/lock-service/locks/{lock}", "queues and deadlocks: look"),
			entry("GET /api/v1/lock-service/tasks", "runs of tasks: look"),
			entry("GET /api/v1/lock-service/tasks/{id}", "runs of tasks: look"),
			entry("DELETE /api/v1/lock-service/tasks/{id}", "runs of tasks: forget"),
			entry("POST /api/v1/lock-service/tasks/{id}/runs", "runs of tasks: run"),
			entry("PUT /api/v1/lock-service/tasks/{id}/pause", "runs of tasks: pause"),
			entry("DELETE /api/v1/lock-service/tasks/{id}/pause", "runs of tasks: resume"),
			entry("POST /api/v1/lock-service/tasks/{id}/stop", "runs of tasks: stop"),
			entry("GET /api/v1/lock-service/deadlocks", "queues and deadlocks: look"),
			entry("POST /api/v1/lock-service/locks/{lock}/leases/{lease}/revoke", "leases: revoke"),
			entry("DELETE /api/v1/lock-service/locks/{lock}/leases/{lease}", "leases: force"),
			entry("DELETE /api/v1/lock-service/locks/{lock}/places/{node}", "leases: force"),
			entry("DELETE /api/v1/lock-service/locks/{lock}/waiters/{node}", "leases: force"),
			entry("GET /api/v1/checks", "instances: look"), entry("GET /api/v1/calls", "instances: look"),
			entry("GET /api/v1/service-findings", "instances: look"), entry("GET /api/v1/findings", "instances: look"),
			entry("GET /api/v1/status-reasons", "instances: look"), entry("GET /api/v1/reserves", "instances: look"),
			entry("GET /api/v1/lanes", "lanes: look"), entry("PUT /api/v1/lanes/{lane}/share", "lanes: set a share"),
			entry("GET /api/v1/config", "configuration: look"),
			entry("GET /api/v1/config/{application}", "configuration: look"),
			entry("GET /api/v1/config/{application}/{key}/versions", "configuration: look"),
			entry("GET /api/v1/config/{application}/history/steps", "configuration: look"),
			entry("GET /api/v1/config/{application}/history/steps/{version}", "configuration: look"),
			entry("GET /api/v1/config/{application}/history/rollback", "configuration: look"),
			entry("POST /api/v1/config/{application}/history/rollback", "configuration: write"),
			entry("GET /api/v1/config/{application}/history/undo", "configuration: look"),
			entry("POST /api/v1/config/{application}/history/undo", "configuration: write"),
			entry("PUT /api/v1/config/{application}/{key}", "configuration: write"),
			entry("POST /api/v1/config/{application}", "configuration: write"),
			entry("POST /api/v1/config/{application}/file/diff", "configuration: compare a file"),
			entry("POST /api/v1/config/{application}/files/diff", "configuration: compare a file"),
			entry("POST /api/v1/config-files/diff", "configuration: compare a file"),
			entry("DELETE /api/v1/config/{application}/{key}", "configuration: delete"),
			entry("GET /api/v1/ensemble", "ensemble and elections: look"),
			entry("GET /api/v1/ensemble/elections", "ensemble and elections: look"),
			entry("GET /api/v1/ensemble/configuration", "ensemble and elections: look"),
			entry("GET /api/v1/ensemble/limits", "ensemble and elections: look"),
			entry("POST /api/v1/ensemble/elections/simulate", "ensemble and elections: simulate"),
			entry("GET /api/v1/teams", "teams: look"), entry("POST /api/v1/teams", "teams: add"),
			entry("DELETE /api/v1/teams/{team}", "teams: remove"),
			entry("POST /api/v1/teams/{team}/passwords", "teams: replace passwords"),
			entry("DELETE /api/v1/teams/{team}/passwords/old", "teams: replace passwords"),
			entry("GET /api/v1/access", "what is open: look"),
			entry("GET /api/v1/ensemble/backup", "all znodes: back up"),
			entry("POST /api/v1/ensemble/raise-tokens", "all znodes: raise the fencing tokens"),
			entry("POST /api/v1/ensemble/restore", "all znodes: restore"), entry("GET /api/v1/znodes", "znodes: look"),
			entry("GET /api/v1/znodes/search", "znodes: look"), entry("GET /api/v1/znodes/stream", "znodes: look"),
			entry("POST /api/v1/znodes", "znodes: create"), entry("PUT /api/v1/znodes", "znodes: write"),
			entry("GET /api/v1/znodes/subtree", "znodes: delete"), entry("DELETE /api/v1/znodes", "znodes: delete"));

	/** The same, by the path below {@code /eureka} and {@code /eureka/v2}. */
	private static final Map<String, String> EUREKA = Map.ofEntries(entry("GET /apps", "instances: look"),
			entry("GET /apps/", "instances: look"), entry("GET /apps/delta", "instances: look"),
			entry("GET /apps/{app}", "instances: look"), entry("GET /apps/{app}/{id}", "instances: look"),
			entry("GET /instances/{id}", "instances: look"), entry("GET /vips/{address}", "instances: look"),
			entry("GET /svips/{address}", "instances: look"), entry("POST /apps/{app}", "instances: register"),
			entry("PUT /apps/{app}/{id}", "instances: keep"),
			entry("DELETE /apps/{app}/{id}", "instances: end its own"));

	private static final List<String> EUREKA_SERVERS = List.of("POST /peerreplication/batch",
			"POST /peerreplication/batch/");

	private static final List<String> EUREKA_CHANGES = List.of("PUT /apps/{app}/{id}/status",
			"DELETE /apps/{app}/{id}/status", "PUT /apps/{app}/{id}/metadata");

	private static final List<String> CONSUL_READS = List.of("/agent/services", "/agent/service/{*id}", "/agent/checks",
			"/agent/self", "/catalog/service/{name}", "/catalog/nodes", "/catalog/datacenters",
			"/health/service/{name}", "/health/checks/{name}", "/health/state/{state}");

	private static final Map<String, String> CONSUL_WRITES = Map.of("/service/register", "register",
			"/service/deregister/{*id}", "end its own", "/service/maintenance/{*id}",
			"change its own over Eureka or Consul", "/check/register", "register", "/check/deregister/{*check}",
			"end its own", "/check/pass/{*check}", "keep", "/check/warn/{*check}", "keep", "/check/fail/{*check}",
			"keep", "/check/update/{*check}", "keep");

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
			entry("GET /api/v1/locks", "queues and deadlocks: look"),
			entry("GET /api/v1/locks/{lock}", "queues and deadlocks: look"),
			entry("GET /api/v1/deadlocks", "queues and deadlocks: look"),
			entry("GET /api/v1/stream", "queues and deadlocks: look"),
			entry("GET /api/v1/locks/{lock}/stream", "queues and deadlocks: look"),
			entry("PUT /api/v1/locks/{lock}", "queues and deadlocks: declare"),
			entry("DELETE /api/v1/locks/{lock}/places/{node}", "leases: force"),
			entry("DELETE /api/v1/locks/{lock}/waiters/{node}", "leases: force"),
			entry("GET /api/v1/tasks", "runs of tasks: look"), entry("GET /api/v1/tasks/{id}", "runs of tasks: look"),
			entry("DELETE /api/v1/tasks/{id}", "runs of tasks: forget"),
			entry("POST /api/v1/task-runs", "runs of tasks: report"),
			entry("POST /api/v1/task-polls", "runs of tasks: report"),
			entry("POST /api/v1/task-requests/{run}/acceptance", "runs of tasks: accept"),
			entry("POST /api/v1/tasks/{id}/runs", "runs of tasks: run"),
			entry("PUT /api/v1/tasks/{id}/pause", "runs of tasks: pause"),
			entry("DELETE /api/v1/tasks/{id}/pause", "runs of tasks: resume"),
			entry("POST /api/v1/tasks/{id}/stop", "runs of tasks: stop"),
			entry("GET /api/v1/audit", "audit trail of the locks: look"),
			entry("GET /api/v1/connection", "leases: acquire"),
			entry("POST /api/v1/locks/{lock}/leases", "leases: acquire"),
			entry("GET /api/v1/locks/{lock}/leases/{lease}", "leases: look"),
			entry("PUT /api/v1/locks/{lock}/leases/{lease}", "leases: acquire"),
			entry("DELETE /api/v1/locks/{lock}/leases/{lease}", "leases: release"),
			entry("POST /api/v1/locks/{lock}/leases/{lease}/renew", "leases: renew"),
			entry("POST /api/v1/locks/{lock}/leases/{lease}/revoke", "leases: revoke"),
			entry("POST /api/v1/multi-locks", "leases: acquire"),
			entry("GET /api/v1/multi-locks/{lease}", "leases: look"),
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
					(call) -> deeds.put(call.replace(" ", base), "instances: change its own over Eureka or Consul"));
			EUREKA_SERVERS.forEach((call) -> deeds.put(call.replace(" ", base), "instances: change status"));
		}
		CONSUL_READS.forEach((path) -> deeds.put("GET /v1" + path, "instances: look"));
		for (String path : List.of("/v1/status/leader", "/v1/catalog/services")) {
			deeds.put("GET " + path, "health, info and pages without data: look");
		}
		CONSUL_WRITES.forEach((path, deed) -> deeds.put("PUT /v1/agent" + path, "instances: " + deed));
		for (String path : NOT_OF_CONSUL) {
			deeds.put("GET /v1" + path, "instances: look");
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
