package io.roster.registry.compat.consul;

import java.util.concurrent.TimeoutException;

import io.roster.discovery.InstanceTooLargeException;
import io.roster.http.problem.InvalidRequestException;
import io.roster.http.problem.ProblemException;
import io.roster.registry.shared.problem.Problem;
import jakarta.servlet.http.HttpServletRequest;
import lombok.extern.slf4j.Slf4j;
import org.apache.zookeeper.KeeperException;

import org.springframework.http.HttpStatus;
import org.springframework.http.HttpStatusCode;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.ExceptionHandler;

/**
 * Base class for controllers that report errors as Consul clients expect them: as one
 * line of plain text.
 * <p>
 * Some clients register again after 404, and retry after 500 but not after 503. Many
 * clients do not display the text, so rejected writes are also logged.
 */
@Slf4j
abstract class ConsulErrors {

	/**
	 * Responds with 400 and the reason for the rejection, which is also logged unless the
	 * request is a {@code GET}.
	 */
	@ExceptionHandler
	ResponseEntity<String> onInvalidRequest(InvalidRequestException ex, HttpServletRequest request) {
		return reject(HttpStatus.BAD_REQUEST, ex.reason(), request);
	}

	/**
	 * Responds with 400 if an instance is too large to be stored.
	 */
	@ExceptionHandler
	ResponseEntity<String> onTooLarge(InstanceTooLargeException ex, HttpServletRequest request) {
		return reject(HttpStatus.BAD_REQUEST, "Invalid value: " + ex.getMessage() + ".", request);
	}

	private static ResponseEntity<String> reject(HttpStatus status, String message, HttpServletRequest request) {
		if (!request.getMethod().equals("GET")) {
			// Replace control characters so that a client cannot forge log lines.
			log.warn("A client of Consul at {} was rejected: {}", request.getRemoteAddr(),
					message.replaceAll("\\p{Cntrl}", "?"));
		}
		return textResponse(status, message);
	}

	/**
	 * Translates a problem for Consul clients: 409 and 410 become 404, 503 becomes 500,
	 * and other statuses are kept. Only a write that is rejected with 429 is logged.
	 */
	@ExceptionHandler
	ResponseEntity<String> onProblem(ProblemException ex, HttpServletRequest request) {
		HttpStatus status = HttpStatus.valueOf(ex.getStatusCode().value());
		String detail = String.valueOf(ex.getBody().getDetail());
		return switch (status) {
			case TOO_MANY_REQUESTS -> reject(status, detail, request);
			case GONE, CONFLICT -> textResponse(HttpStatus.NOT_FOUND, detail);
			case SERVICE_UNAVAILABLE -> textResponse(HttpStatus.INTERNAL_SERVER_ERROR, detail);
			default -> textResponse(status, detail);
		};
	}

	/**
	 * Responds with 429 if the ZooKeeper quota is exceeded.
	 */
	@ExceptionHandler
	ResponseEntity<String> onFullQuota(KeeperException.QuotaExceededException ex, HttpServletRequest request) {
		return reject(HttpStatus.TOO_MANY_REQUESTS, String.valueOf(Problem.quotaExceeded(ex).getDetail()), request);
	}

	/**
	 * Responds with 500, so that clients retry, when a ZooKeeper operation fails or times
	 * out.
	 */
	@ExceptionHandler({ KeeperException.class, TimeoutException.class })
	ResponseEntity<String> onOutage(Exception ex) {
		return textResponse(HttpStatus.INTERNAL_SERVER_ERROR, "ZooKeeper cannot be reached: " + ex.getMessage());
	}

	/**
	 * Creates a plain text response that consists of the text and a line break.
	 */
	static ResponseEntity<String> textResponse(HttpStatusCode status, String text) {
		return ResponseEntity.status(status).contentType(MediaType.TEXT_PLAIN).body(text + "\n");
	}

}
