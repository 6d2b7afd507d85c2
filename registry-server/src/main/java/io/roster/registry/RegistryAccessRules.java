package io.roster.registry;

import java.util.List;

import io.roster.http.access.AccessRules;
import io.roster.http.access.Role;

import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.http.HttpMethod;

/**
 * Configures the role that each endpoint of the registry requires. These rules extend the
 * defaults of all Roster servers, under which reading requires the viewer role and making
 * changes requires the operator role.
 */
@Configuration(proxyBeanMethods = false)
class RegistryAccessRules {

	private static final String INSTANCES = "/api/v1/services/{name}/instances";

	private static final String CONFIG = "/api/v1/config/{application}";

	private static final String TASK = "/api/v1/lock-service/tasks/{id}";

	private static final List<String> EUREKA_APP_PATHS = List.of("/eureka/apps/{app}", "/eureka/v2/apps/{app}");

	private static final List<String> EUREKA_BATCH_PATHS = List.of("/eureka/peerreplication/batch",
			"/eureka/peerreplication/batch/", "/eureka/v2/peerreplication/batch", "/eureka/v2/peerreplication/batch/");

	private static final List<String> CONSUL_REGISTRATION_PATHS = List.of("/service/register",
			"/service/deregister/{*id}", "/service/maintenance/{*id}", "/check/register", "/check/deregister/{*check}");

	private static final List<String> CONSUL_HEARTBEATS = List.of("/check/pass/{*check}", "/check/warn/{*check}",
			"/check/fail/{*check}", "/check/update/{*check}");

	/**
	 * The Consul endpoints that Roster does not implement. Clients are allowed to call
	 * them, so that the response reports a missing endpoint rather than a missing
	 * permission.
	 */
	private static final List<String> UNSUPPORTED_CONSUL_PATHS = List.of("/kv/**", "/session/**", "/txn", "/event/**",
			"/query/**", "/acl/**", "/connect/**", "/config/**", "/agent/connect/**", "/agent/force-leave/**",
			"/agent/health/**", "/agent/host", "/agent/join/**", "/agent/leave", "/agent/maintenance", "/agent/members",
			"/agent/metrics/**", "/agent/monitor", "/agent/reload", "/agent/token/**", "/agent/version",
			"/catalog/connect/**", "/catalog/deregister", "/catalog/gateway-services/**", "/catalog/node/**",
			"/catalog/node-services/**", "/catalog/register", "/coordinate/**", "/discovery-chain/**",
			"/exported-services", "/health/connect/**", "/health/ingress/**", "/health/node/**", "/imported-services",
			"/internal/**", "/operator/**", "/peering/**", "/peerings", "/snapshot", "/status/peers");

	/**
	 * Lets clients manage and renew registrations through the Roster, Eureka and Consul
	 * APIs, and lets viewers simulate elections. Only operators may read backups, teams,
	 * access findings, previews of deletions and the audit trail of the locks. The static
	 * files of the console, the Swagger UI, signing in and out, and two Consul endpoints
	 * need no credentials.
	 * <p>
	 * Also marks heartbeats as routine, and allows a large body for a restore.
	 */
	@Bean
	AccessRules accessRules() {
		AccessRules rules = AccessRules.defaults()
			.require(Role.CLIENT, HttpMethod.POST, INSTANCES)
			.require(Role.CLIENT, HttpMethod.PUT, INSTANCES + "/{id}/heartbeat")
			.require(Role.CLIENT, HttpMethod.DELETE, INSTANCES + "/{id}")
			.require(Role.OPERATOR, HttpMethod.GET, "/api/v1/lock-service/audit")
			// The lock service checks that the grant includes the task's application.
			.requireOperatorOrGrant(HttpMethod.POST, TASK + "/runs")
			.requireOperatorOrGrant(HttpMethod.PUT, TASK + "/pause")
			.requireOperatorOrGrant(HttpMethod.DELETE, TASK + "/pause")
			.requireOperatorOrGrant(HttpMethod.POST, TASK + "/stop")
			.requireOperatorOrGrant(HttpMethod.DELETE, TASK)
			// A backup contains the configuration and the leases.
			.require(Role.OPERATOR, HttpMethod.GET, "/api/v1/ensemble/backup")
			.require(Role.OPERATOR, HttpMethod.GET, "/api/v1/znodes/subtree")
			.require(Role.OPERATOR, HttpMethod.GET, "/api/v1/teams")
			.require(Role.OPERATOR, HttpMethod.GET, "/api/v1/access")
			.requireOperatorOrGrant(HttpMethod.PUT, CONFIG + "/{key}")
			.requireOperatorOrGrant(HttpMethod.DELETE, CONFIG + "/{key}")
			.requireOperatorOrGrant(HttpMethod.POST, CONFIG)
			.requireOperatorOrGrant(HttpMethod.POST, CONFIG + "/history/undo")
			.requireOperatorOrGrant(HttpMethod.POST, CONFIG + "/history/rollback")
			// A comparison would confirm a guess at a secret.
			.requireOperatorOrGrant(HttpMethod.POST, CONFIG + "/file/diff")
			.requireOperatorOrGrant(HttpMethod.POST, CONFIG + "/files/diff")
			.requireOperatorOrGrant(HttpMethod.POST, "/api/v1/config-files/diff")
			.largeBody(HttpMethod.POST, "/api/v1/ensemble/restore")
			// A simulation does not change anything.
			.require(Role.VIEWER, HttpMethod.POST, "/api/v1/ensemble/elections/simulate")
			.routine(HttpMethod.PUT, INSTANCES + "/{id}/heartbeat")
			.permitAll("/", "/index.html", "/favicon.ico", "/assets/**", "/webjars/**", "/swagger-ui.html",
					"/swagger-ui/**", "/v3/api-docs/**", "/v3/api-docs.yaml/**", "/api/v1/sign-in")
			.permitAll(HttpMethod.POST, "/api/v1/sign-in")
			.permitAll(HttpMethod.POST, "/api/v1/sign-in/renew")
			.permitAll(HttpMethod.POST, "/api/v1/sign-out");
		for (String app : EUREKA_APP_PATHS) {
			String instance = app + "/{id}";
			rules = rules.require(Role.CLIENT, HttpMethod.POST, app)
				.require(Role.CLIENT, HttpMethod.PUT, instance)
				.require(Role.CLIENT, HttpMethod.DELETE, instance)
				.require(Role.CLIENT, HttpMethod.PUT, instance + "/status")
				.require(Role.CLIENT, HttpMethod.DELETE, instance + "/status")
				.require(Role.CLIENT, HttpMethod.PUT, instance + "/metadata")
				.routine(HttpMethod.PUT, instance);
		}
		for (String call : CONSUL_REGISTRATION_PATHS) {
			rules = rules.require(Role.CLIENT, HttpMethod.PUT, "/v1/agent" + call);
		}
		for (String call : CONSUL_HEARTBEATS) {
			rules = rules.require(Role.CLIENT, HttpMethod.PUT, "/v1/agent" + call)
				.routine(HttpMethod.PUT, "/v1/agent" + call);
		}
		for (String path : UNSUPPORTED_CONSUL_PATHS) {
			for (HttpMethod method : List.of(HttpMethod.PUT, HttpMethod.POST, HttpMethod.DELETE)) {
				rules = rules.require(Role.CLIENT, method, "/v1" + path);
			}
		}
		// Without credentials, these endpoints reveal nothing about services.
		rules = rules.permitAll("/v1/status/leader", "/v1/catalog/services");
		// Nearly everything that a Eureka server replicates to its peers is a heartbeat.
		for (String path : EUREKA_BATCH_PATHS) {
			rules = rules.routine(HttpMethod.POST, path);
		}
		return rules;
	}

}
