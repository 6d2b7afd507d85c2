package io.roster.http.openapi;

import java.io.IOException;
import java.nio.charset.StandardCharsets;

import jakarta.servlet.http.HttpServletRequest;
import org.springdoc.core.properties.SwaggerUiConfigProperties;
import org.springdoc.core.properties.SwaggerUiOAuthProperties;
import org.springdoc.core.providers.ObjectMapperProvider;
import org.springdoc.webmvc.ui.SwaggerIndexPageTransformer;
import org.springdoc.webmvc.ui.SwaggerWelcomeCommon;

import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.core.io.Resource;
import org.springframework.web.servlet.resource.ResourceTransformerChain;
import org.springframework.web.servlet.resource.TransformedResource;

/**
 * Makes Swagger UI show the order of {@link FirstOperations}. springdoc's properties can
 * sort only by path or by method.
 */
@ConditionalOnWebApplication
@ConditionalOnBooleanProperty({ "springdoc.api-docs.enabled", "springdoc.swagger-ui.enabled" })
public final class OperationSorter extends SwaggerIndexPageTransformer {

	private static final String OPTIONS = "SwaggerUIBundle({";

	private static final String POSITION = "getIn(['operation', '" + FirstOperations.POSITION + "'], Number.MAX_VALUE)";

	private static final String SORTER = "operationsSorter: (a, b) => a." + POSITION + " - b." + POSITION + ",";

	OperationSorter(SwaggerUiConfigProperties properties, SwaggerUiOAuthProperties oauth, SwaggerWelcomeCommon welcome,
			ObjectMapperProvider mappers) {
		super(properties, oauth, welcome, mappers);
	}

	@Override
	public Resource transform(HttpServletRequest request, Resource resource, ResourceTransformerChain chain)
			throws IOException {
		Resource transformed = super.transform(request, resource, chain);
		if (!"swagger-initializer.js".equals(resource.getFilename())) {
			return transformed;
		}
		String script = transformed.getContentAsString(StandardCharsets.UTF_8).replace(OPTIONS, OPTIONS + SORTER);
		return new TransformedResource(resource, script.getBytes(StandardCharsets.UTF_8));
	}

}
