package io.roster.lockservice.api;

import io.roster.http.access.AccessRules;
import io.roster.http.access.Role;
import io.roster.locks.api.LeaseRoute;
import jakarta.servlet.http.HttpServletRequest;

import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.http.HttpMethod;

/**
 * Configures the role that each call of the lock service requires. These rules refine the
 * defaults of all services, under which reading requires the viewer role and changing
 * requires the operator role.
 */
@Configuration(proxyBeanMethods = false)
class LockAccessConfiguration {

	private static final String LEASES = "/api/v1/locks/{lock}/leases";

	private static final String TASK = "/api/v1/tasks/{id}";

	private static final String LEASE = LeaseRoute.LEASE;

	private static final String MULTI_LOCKS = LeaseRoute.MULTI_LOCKS;

	/**
	 * Lets clients acquire, renew and release leases, report runs and open WebSocket
	 * connections, and restricts forced releases and the audit trail to operators. Also
	 * marks the routine endpoints as such, and opens the Swagger UI to everyone.
	 */
	@Bean
	AccessRules lockAccessRules() {
		return AccessRules.defaults()
			.require(Role.OPERATOR, HttpMethod.GET, "/api/v1/audit")
			.require(Role.OPERATOR, HttpMethod.DELETE, LEASE, LockAccessConfiguration::isForced)
			.require(Role.CLIENT, HttpMethod.DELETE, LEASE)
			.require(Role.CLIENT, HttpMethod.PUT, LEASE)
			.require(Role.CLIENT, HttpMethod.POST, LEASES)
			.require(Role.CLIENT, HttpMethod.POST, LEASE + "/renew")
			.require(Role.CLIENT, HttpMethod.POST, MULTI_LOCKS)
			.require(Role.CLIENT, HttpMethod.POST, "/api/v1/task-runs")
			.require(Role.CLIENT, HttpMethod.POST, "/api/v1/task-polls")
			.require(Role.CLIENT, HttpMethod.POST, "/api/v1/task-requests/{run}/acceptance")
			// TaskActionController checks that the grant includes the task's application.
			.requireOperatorOrGrant(HttpMethod.DELETE, TASK)
			.requireOperatorOrGrant(HttpMethod.POST, TASK + "/runs")
			.requireOperatorOrGrant(HttpMethod.PUT, TASK + "/pause")
			.requireOperatorOrGrant(HttpMethod.DELETE, TASK + "/pause")
			.requireOperatorOrGrant(HttpMethod.POST, TASK + "/stop")
			// Every call that is possible on a WebSocket connection requires this role.
			.require(Role.CLIENT, HttpMethod.GET, ConnectionController.PATH)
			.require(Role.CLIENT, HttpMethod.DELETE, MULTI_LOCKS + "/{lease}")
			.require(Role.CLIENT, HttpMethod.POST, MULTI_LOCKS + "/{lease}/renew")
			.routine(HttpMethod.POST, MULTI_LOCKS + "/{lease}/renew")
			.routine(HttpMethod.POST, LEASE + "/renew")
			.routine(HttpMethod.POST, "/api/v1/task-runs")
			.routine(HttpMethod.POST, "/api/v1/task-polls")
			.permitAll("/swagger-ui.html", "/swagger-ui/**", "/v3/api-docs/**", "/v3/api-docs.yaml/**");
	}

	// Treats every value of the force parameter other than "false" as a forced release,
	// to cover anything that the controller might interpret as true.
	private static boolean isForced(HttpServletRequest request) {
		String force = request.getParameter("force");
		return force != null && !force.equals("false");
	}

}
