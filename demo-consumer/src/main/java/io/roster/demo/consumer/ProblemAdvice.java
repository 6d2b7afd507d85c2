package io.roster.demo.consumer;

import io.roster.http.problem.PlainProblemAdvice;

import org.springframework.web.bind.annotation.RestControllerAdvice;

/**
 * Translates exceptions into problem details (RFC 9457).
 */
@RestControllerAdvice
class ProblemAdvice extends PlainProblemAdvice {

}
