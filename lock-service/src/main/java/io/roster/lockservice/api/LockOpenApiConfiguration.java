package io.roster.lockservice.api;

import io.roster.http.openapi.FirstOperations;
import io.roster.http.openapi.OperationDefaults;
import io.roster.locks.api.LeaseRoute;
import io.swagger.v3.oas.models.OpenAPI;
import io.swagger.v3.oas.models.media.ArraySchema;
import io.swagger.v3.oas.models.media.IntegerSchema;
import io.swagger.v3.oas.models.media.Schema;
import io.swagger.v3.oas.models.media.StringSchema;
import org.springdoc.core.customizers.GlobalOpenApiCustomizer;

import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/**
 * Completes each OpenAPI document that describes locks, also in {@code roster.jar}.
 */
@Configuration(proxyBeanMethods = false)
class LockOpenApiConfiguration {

	@Bean
	FirstOperations firstLockOperations() {
		return new FirstOperations("leaseAcquire", "leaseRenew", "leaseFind", "leaseRelease", "multiLockAcquire",
				"multiLockRenew", "multiLockFind", "multiLockRelease");
	}

	@Bean
	GlobalOpenApiCustomizer lockProblemMembers() {
		return LockOpenApiConfiguration::addProblemMembers;
	}

	private static void addProblemMembers(OpenAPI document) {
		if (!document.getPaths().containsKey(LeaseRoute.MULTI_LOCKS)) {
			return;
		}
		OperationDefaults.problemSchema(document)
			.addProperty("holders",
					new ArraySchema().items(new Schema<>().$ref("Place")).description("Up to 100 holders of the lock."))
			.addProperty("holderCount", new IntegerSchema().description("The number of all holders."))
			.addProperty("application",
					new StringSchema()
						.description("The application of the holder, if its metadata has roster.application."))
			.addProperty("cycle", new Schema<>().$ref("Deadlock"))
			.addProperty("reason", new StringSchema().description("Why the lease was revoked."))
			.addProperty("mode", new StringSchema().description("The mode that the lease has."))
			.addProperty("kind", new StringSchema().description("The kind that the lock has."))
			.addProperty("permits", new IntegerSchema().description("The permits that the lock has."));
	}

}
