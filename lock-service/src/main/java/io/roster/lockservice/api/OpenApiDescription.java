package io.roster.lockservice.api;

import java.net.URI;
import java.util.List;
import java.util.Map;

import io.roster.http.openapi.OperationDefaults;
import io.roster.http.openapi.OperationSorter;
import io.roster.http.openapi.RelativeServerUrl;
import io.roster.http.openapi.RequiredRoles;
import io.roster.locks.api.LockProblem;
import io.roster.lockservice.problem.LockProblemType;
import io.swagger.v3.oas.annotations.OpenAPIDefinition;
import io.swagger.v3.oas.annotations.info.Info;
import io.swagger.v3.oas.annotations.info.License;
import io.swagger.v3.oas.models.parameters.Parameter;

import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.http.ProblemDetail;

/**
 * Configures the general information of the OpenAPI document, and the examples that many
 * operations share.
 */
@Configuration(proxyBeanMethods = false)
@Import({ RequiredRoles.class, RelativeServerUrl.class, OperationSorter.class })
@OpenAPIDefinition(info = @Info(title = "Roster lock service", version = "v1",
		license = @License(name = "Apache-2.0", url = "https://www.apache.org/licenses/LICENSE-2.0"), description = """
				Locks with leases and fencing tokens, on ZooKeeper. Clients of this API, Curator's InterProcessMutex \
				and other ZooKeeper clients can wait in the same queue.

				Durations are strings such as `30s` or `PT30S`. Fencing tokens and revisions are decimal strings, \
				because JavaScript cannot represent 64-bit numbers. Errors are RFC 9457 `application/problem+json`."""))
class OpenApiDescription {

	/**
	 * Provides an example of an invalid-request problem, and example values for the
	 * {@code Last-Event-ID}, {@code lock} and {@code reason} parameters.
	 */
	@Bean
	OperationDefaults operationDefaults() {
		ProblemDetail problem = new LockProblemType(LockProblem.INVALID_REQUEST)
			.because("wait is a duration with a unit, such as 30s, 500ms, 5m or PT30S, and not '10'", "field", "wait");
		problem.setInstance(URI.create("/api/v1/locks/invoice-42/leases"));
		return new OperationDefaults(problem, List.of(new Parameter().name("Last-Event-ID").example("4294967330"),
				new Parameter().name("reason").example("billing-1 hangs")), Map.of());
	}

}
