package io.roster.registry.shared.openapi;

import java.net.URI;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import io.roster.http.openapi.FirstOperations;
import io.roster.http.openapi.OperationDefaults;
import io.roster.http.openapi.OperationSorter;
import io.roster.http.openapi.RelativeServerUrl;
import io.roster.http.openapi.RequiredRoles;
import io.roster.registry.shared.problem.Problem;
import io.swagger.v3.oas.models.parameters.Parameter;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.http.ProblemDetail;

/**
 * Configures the examples and the default parameter descriptions of the registry's
 * OpenAPI document.
 */
@Configuration(proxyBeanMethods = false)
@Import({ RequiredRoles.class, RelativeServerUrl.class, OperationSorter.class })
class OpenApiConfiguration {

	private static final List<Parameter> PARAMETERS = List.of(parameter("name", "example", "The name of the service."),
			parameter("id", "example0000000000", "The id of the instance, from the answer to its registration."),
			parameter("host", "10.20.1.3", "The address that the instances have registered, without the port."),
			parameter("application", "bikesvc",
					"The name of the application, or application for all applications. "
							+ "A profile follows a comma: bikesvc,dev."),
			parameter("key", "ride.price", "The name of the property."),
			parameter("team", "team-a", "The name of the team."),
			parameter("path", "/teams/billing", "The path of the znode."),
			parameter("revision", "12379813738877118345", "The revision of the list that you have."),
			parameter("wait", "30s", "The maximum time to wait for a change, from 0s to 5m. Needs revision."),
			parameter("encoding", null,
					"The encoding of the data in the answer: utf-8 or base64. "
							+ "Data that is not valid UTF-8 is always base64."),
			parameter("reason", "new disk", "Why. The change log keeps it."),
			parameter("recursive", null, "Whether the call includes everything below the znode."),
			parameter("force", null,
					"Must be true to change a znode that running applications use, "
							+ "for example below /servers or /locks."),
			parameter("If-Match", "\"3\"", "The version that must be current."),
			parameter("If-None-Match", "*", "Write * to create a property, and never to overwrite one."), parameter(
					"Last-Event-ID", "12379813738877118345", "The id of the last event that the reader has received."));

	/**
	 * Example response bodies, by operation id.
	 */
	private static final Map<String, String> EXAMPLE_RESPONSES = Map.of("znodeCreate", "{\"path\":\"/teams/billing\"}",
			"znodeWrite", "{\"path\":\"/teams/billing\",\"stat\":{\"version\":4}}", "ensembleSimulate",
			"{\"winner\":2,\"quorum\":true,\"why\":\"Member 2 leads, because its zxid 9 is the greatest of those with the "
					+ "greatest epoch, 1; 3 of 5 members are a strict majority.\"}");

	private static Parameter parameter(String name, @Nullable String example, String description) {
		return new Parameter().name(name).example(example).description(description);
	}

	/**
	 * Creates the defaults for the documented operations: an example of an
	 * invalid-request problem, the descriptions of common parameters, and the parsed
	 * example responses.
	 */
	@Bean
	OperationDefaults operationDefaults(JsonMapper json) {
		ProblemDetail problem = Problem.INVALID_REQUEST.because("path is missing.", "field", "path");
		problem.setInstance(URI.create("/api/v1/znodes"));
		Map<String, Object> answers = new HashMap<>();
		EXAMPLE_RESPONSES.forEach((id, answer) -> answers.put(id, json.readValue(answer, Map.class)));
		return new OperationDefaults(problem, PARAMETERS, answers);
	}

	@Bean
	FirstOperations firstRegistryOperations() {
		return new FirstOperations("registrationRegister", "registrationHeartbeat", "servicesService",
				"registrationDeregister");
	}

}
