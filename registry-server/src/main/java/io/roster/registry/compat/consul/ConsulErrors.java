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
 * Errors as Consul's clients read them: a line of text. Some register again after 404,
 * and repeat a call after 500, but not after 503. Many do not show the text, so that the
 * log has it as well.
 */
@Slf4j
abstract class ConsulErrors {

	@ExceptionHandler
	ResponseEntity<String> onInvalidRequest(InvalidRequestException ex, HttpServletRequest request) {
		return reject(HttpStatus.BAD_REQUEST, ex.fact(), request);
	}

	@ExceptionHandler
	ResponseEntity<String> onTooLarge(InstanceTooLargeException ex, HttpServletRequest request) {
		return reject(HttpStatus.BAD_REQUEST, "This cannot be: " + ex.getMessage() + ".", request);
	}

	private static ResponseEntity<String> reject(HttpStatus status, String fact, HttpServletRequest request) {
		if (!request.getMethod().equals("GET")) {
			// What a client has sent must not look like a line of its own.
			log.warn("A client of Consul at {} was rejected: {}", request.getRemoteAddr(),
					fact.replaceAll("\\p{Cntrl}", "?"));
		}
		return answer(status, fact);
	}

	@ExceptionHandler
	ResponseEntity<String> onProblem(ProblemException ex, HttpServletRequest request) {
		HttpStatus status = HttpStatus.valueOf(ex.getStatusCode().value());
		String detail = String.valueOf(ex.getBody().getDetail());
		return switch (status) {
			case TOO_MANY_REQUESTS -> reject(status, detail, request);
			case GONE, CONFLICT -> answer(HttpStatus.NOT_FOUND, detail);
			case SERVICE_UNAVAILABLE -> answer(HttpStatus.INTERNAL_SERVER_ERROR, detail);
			default -> answer(status, detail);
		};
	}

	@ExceptionHandler
	ResponseEntity<String> onFullQuota(KeeperException.QuotaExceededException ex, HttpServletRequest request) {
		return reject(HttpStatus.TOO_MANY_REQUESTS, String.valueOf(Problem.quotaExceeded(ex).getDetail()), request);
	}

	@ExceptionHandler({ KeeperException.class, TimeoutException.class })
	ResponseEntity<String> onOutage(Exception ex) {
		return answer(HttpStatus.INTERNAL_SERVER_ERROR, "ZooKeeper cannot be reached: " + ex.getMessage());
	}

	static ResponseEntity<String> answer(HttpStatusCode status, String text) {
		return ResponseEntity.status(status).contentType(MediaType.TEXT_PLAIN).body(text + "\n");
	}

}
