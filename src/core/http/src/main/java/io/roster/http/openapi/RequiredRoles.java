package io.roster.http.openapi;

import java.util.List;

import io.roster.http.access.AccessRules;
import io.swagger.v3.oas.models.OpenAPI;
import io.swagger.v3.oas.models.PathItem;
import io.swagger.v3.oas.models.security.SecurityRequirement;
import io.swagger.v3.oas.models.security.SecurityScheme;
import org.springdoc.core.customizers.GlobalOpenApiCustomizer;

import org.springframework.http.HttpMethod;

/**
 * Adds the bearer security scheme and the required role of each operation to an OpenAPI
 * document. OpenAPI 3.1 allows a security requirement to name roles.
 */
public final class RequiredRoles implements GlobalOpenApiCustomizer {

	private static final String SCHEME = "bearer";

	private final AccessRules rules;

	/**
	 * Creates a customizer for the access rules of a service.
	 * @param rules the rules that determine the required roles
	 */
	public RequiredRoles(AccessRules rules) {
		this.rules = rules;
	}

	@Override
	public void customise(OpenAPI document) {
		document.getComponents()
			.addSecuritySchemes(SCHEME,
					new SecurityScheme().type(SecurityScheme.Type.HTTP)
						.scheme(SCHEME)
						.description("An API key or a JSON Web Token. Not needed if the service has no credentials."));
		document.getPaths().forEach(this::addRequiredRoles);
	}

	private void addRequiredRoles(String path, PathItem item) {
		item.readOperationsMap().forEach((method, operation) -> {
			String role = this.rules.minimumRole(HttpMethod.valueOf(method.name()), path).text();
			operation.setSecurity(List.of(new SecurityRequirement().addList(SCHEME, role)));
		});
	}

}
