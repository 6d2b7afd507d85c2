package io.roster.registry;

import java.util.List;

import io.roster.http.access.AccessRules;
import io.roster.http.access.Role;

import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.http.HttpMethod;

/**
 * Which call needs which role, beyond what holds for all services: whoever looks is a
 * viewer, and whoever changes something an operator.
 */
@Configuration(proxyBeanMethods = false)
class RegistryAccessRules {

	private static final String INSTANCES = "/api/v1/services/{name}/instances";

	/** Clients of Eureka call one of these. */
	private static final List<String> EUREKA = List.of("/eureka/apps/{app}", "/eureka/v2/apps/{app}");

	/** Clients of Consul change what they have registered with these. */
	private static final List<String> CONSUL = List.of("/service/register", "/service/deregister/{*id}",
			"/service/maintenance/{*id}", "/check/register", "/check/deregister/{*check}");

	/** They repeat these all the time. */
	private static final List<String> CONSUL_HEARTBEATS = List.of("/check/pass/{*check}", "/check/warn/{*check}",
			"/check/fail/{*check}", "/check/update/{*check}");

	/** Clients of Consul learn that these are not here, and not that they may not. */
	private static final List<String> NOT_OF_CONSUL = List.of("/kv/**", "/session/**", "/txn", "/event/**", "/query/**",
			"/acl/**", "/connect/**", "/config/**", "/agent/connect/**", "/agent/force-leave/**", "/agent/health/**",
			"/agent/host", "/agent/join/**", "/agent/leave", "/agent/maintenance", "/agent/members",
			"/agent/metrics/**", "/agent/monitor", "/agent/reload", "/agent/token/**", "/agent/version",
			"/catalog/connect/**", "/catalog/deregister", "/catalog/gateway-services/**", "/catalog/node/**",
			"/catalog/node-services/**", "/catalog/register", "/coordinate/**", "/discovery-chain/**",
			"/exported-services", "/health/connect/**", "/health/ingress/**", "/health/node/**", "/imported-services",
			"/internal/**", "/operator/**", "/peering/**", "/peerings", "/snapshot", "/status/peers");

	@Bean
	AccessRules accessRules() {
		AccessRules rules = AccessRules.defaults()
			.require(Role.CLIENT, HttpMethod.POST, INSTANCES)
			.require(Role.CLIENT, HttpMethod.PUT, INSTANCES + "/{id}/heartbeat")
			.require(Role.CLIENT, HttpMethod.DELETE, INSTANCES + "/{id}")
			.require(Role.OPERATOR, HttpMethod.GET, "/api/v1/lock-service/audit")
			// It has the configuration, and the leases.
			.require(Role.OPERATOR, HttpMethod.GET, "/api/v1/ensemble/backup")
			.require(Role.OPERATOR, HttpMethod.GET, "/api/v1/teams")
			.require(Role.OPERATOR, HttpMethod.GET, "/api/v1/access")
			.largeBody(HttpMethod.POST, "/api/v1/ensemble/restore")
			// It changes nothing.
			.require(Role.VIEWER, HttpMethod.POST, "/api/v1/ensemble/elections/simulate")
			.renewal(HttpMethod.PUT, INSTANCES + "/{id}/heartbeat")
			.open("/", "/index.html", "/favicon.ico", "/assets/**", "/webjars/**", "/swagger-ui.html", "/swagger-ui/**",
					"/api/v1/sign-in")
			.open(HttpMethod.POST, "/api/v1/sign-in")
			.open(HttpMethod.POST, "/api/v1/sign-in/renew")
			.renewal(HttpMethod.POST, "/api/v1/sign-in/renew")
			.open(HttpMethod.POST, "/api/v1/sign-out");
		for (String app : EUREKA) {
			String instance = app + "/{id}";
			rules = rules.require(Role.CLIENT, HttpMethod.POST, app)
				.require(Role.CLIENT, HttpMethod.PUT, instance)
				.require(Role.CLIENT, HttpMethod.DELETE, instance)
				.require(Role.CLIENT, HttpMethod.PUT, instance + "/status")
				.require(Role.CLIENT, HttpMethod.DELETE, instance + "/status")
				.require(Role.CLIENT, HttpMethod.PUT, instance + "/metadata")
				.renewal(HttpMethod.PUT, instance);
		}
		for (String call : CONSUL) {
			rules = rules.require(Role.CLIENT, HttpMethod.PUT, "/v1/agent" + call);
		}
		for (String call : CONSUL_HEARTBEATS) {
			rules = rules.require(Role.CLIENT, HttpMethod.PUT, "/v1/agent" + call)
				.renewal(HttpMethod.PUT, "/v1/agent" + call);
		}
		for (String path : NOT_OF_CONSUL) {
			for (HttpMethod method : List.of(HttpMethod.PUT, HttpMethod.POST, HttpMethod.DELETE)) {
				rules = rules.require(Role.CLIENT, method, "/v1" + path);
			}
		}
		// Without credentials, they answer nothing about services.
		rules = rules.open("/v1/status/leader", "/v1/catalog/services");
		// Nearly all that a Eureka server tells its peers are heartbeats.
		return rules.renewal(HttpMethod.POST, "/eureka/peerreplication/batch/");
	}

}
