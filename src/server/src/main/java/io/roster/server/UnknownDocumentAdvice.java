package io.roster.server;

import io.roster.http.problem.ProblemCatalog;
import io.roster.http.problem.ProblemException;
import org.springdoc.api.OpenApiResourceNotFoundException;

import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.RestControllerAdvice;

/**
 * Responds with 404 to a request for an OpenAPI group that does not exist.
 */
@RestControllerAdvice(basePackages = "org.springdoc")
@Order(Ordered.HIGHEST_PRECEDENCE)
class UnknownDocumentAdvice {

	private final ProblemCatalog catalog;

	UnknownDocumentAdvice(ProblemCatalog catalog) {
		this.catalog = catalog;
	}

	@ExceptionHandler(OpenApiResourceNotFoundException.class)
	ResponseEntity<Object> onUnknownGroup() {
		return new ProblemException(this.catalog.ofStatus(HttpStatus.NOT_FOUND.value())).toResponse();
	}

}
