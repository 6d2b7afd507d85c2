package io.roster.http.problem;

import io.swagger.v3.oas.annotations.Hidden;
import jakarta.servlet.RequestDispatcher;
import jakarta.servlet.http.HttpServletRequest;

import org.springframework.boot.webmvc.error.ErrorController;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/**
 * Renders errors that a filter or the servlet container reports through {@code sendError}
 * as problem responses.
 */
@Hidden
@RestController
class ProblemErrorController implements ErrorController {

	private final ProblemCatalog catalog;

	ProblemErrorController(ProblemCatalog catalog) {
		this.catalog = catalog;
	}

	/**
	 * Returns the problem for the status of the error, or for status 404 if the error
	 * path was requested directly.
	 */
	@RequestMapping("${spring.web.error.path:/error}")
	ResponseEntity<Object> error(HttpServletRequest request) {
		int status = HttpStatus.NOT_FOUND.value();
		if (request.getAttribute(RequestDispatcher.ERROR_STATUS_CODE) instanceof Integer code) {
			status = code;
		}
		return ProblemException.response(status, HttpHeaders.EMPTY, this.catalog.ofStatus(status));
	}

}
