package io.roster.server;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

import io.swagger.v3.oas.models.OpenAPI;
import io.swagger.v3.oas.models.Operation;
import io.swagger.v3.oas.models.PathItem;
import io.swagger.v3.oas.models.media.StringSchema;
import io.swagger.v3.oas.models.parameters.QueryParameter;
import org.springdoc.core.customizers.GlobalOpenApiCustomizer;

/**
 * Adds the parameter of {@link LockStreamMapping} to the OpenAPI documents. In the
 * document of both services, the two streams are one operation.
 */
final class LockStreamDescription implements GlobalOpenApiCustomizer {

	@Override
	public void customise(OpenAPI document) {
		PathItem path = document.getPaths().get("/api/v1/stream");
		if (path == null || !path.getGet().getTags().contains("locks")) {
			return;
		}
		Operation stream = path.getGet();
		boolean onlyLocks = stream.getTags().equals(List.of("locks"));
		stream.setParameters(new ArrayList<>(stream.getParameters()));
		stream.addParametersItem(new QueryParameter().name("locks")
			.description("Selects the stream of locks. Without it, this path streams services.")
			.required(onlyLocks)
			.schema(new StringSchema().addEnumItem("true")));
		if (!onlyLocks) {
			stream.summary("Stream the changes of all services, or of all locks")
				.description("The same events as for one service or one lock.");
			Objects.requireNonNull(stream.getResponses().get("200"))
				.getContent()
				.values()
				.forEach((type) -> type.setSchema(new StringSchema()));
		}
	}

}
