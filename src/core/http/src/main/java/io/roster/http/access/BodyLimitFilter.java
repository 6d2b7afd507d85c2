package io.roster.http.access;

import java.io.IOException;
import java.util.concurrent.Semaphore;

import io.roster.http.guard.AccessProblem;
import io.roster.http.guard.LimitedBody;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.core.Ordered;
import org.springframework.http.ProblemDetail;
import org.springframework.web.filter.OncePerRequestFilter;
import org.springframework.web.servlet.HandlerExceptionResolver;
import org.springframework.web.servlet.ModelAndView;

/**
 * Refuses a body that is larger than the limit: at once if the request says its length,
 * otherwise when more than the limit has been read. Also refuses a large body while
 * others fill the memory for them.
 * <p>
 * In the middle of a body, {@link LimitedBody} throws an exception. The code that reads
 * the body may wrap this exception, or report it as invalid JSON. So {@link LimitedBody}
 * also leaves the problem in the request, and this class answers with it first.
 */
final class BodyLimitFilter extends OncePerRequestFilter implements HandlerExceptionResolver, Ordered {

	private static final Logger log = LoggerFactory.getLogger(BodyLimitFilter.class);

	/** A text takes four times as much while it is read as it has bytes. */
	private static final int PART_OF_HEAP = 16;

	private final long limit;

	/** A permit for each byte. */
	private final Semaphore memory;

	private final AccessRules rules;

	private final AccessProblemHandler problems;

	BodyLimitFilter(AccessProperties properties, AccessRules rules, AccessProblemHandler problems) {
		this.rules = rules;
		this.limit = properties.maxBodySize().toBytes();
		long part = Math.max(Runtime.getRuntime().maxMemory() / PART_OF_HEAP, this.limit);
		this.memory = new Semaphore((int) Math.min(part, Integer.MAX_VALUE));
		this.problems = problems;
	}

	/** Whether a request says a length that this filter never refuses. */
	boolean isSmall(HttpServletRequest request) {
		return request.getContentLengthLong() <= Math.min(this.limit, LimitedBody.UNCOUNTED);
	}

	@Override
	protected boolean shouldNotFilter(HttpServletRequest request) {
		return this.rules.takesLargeBody(request);
	}

	@Override
	protected void doFilterInternal(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
			throws ServletException, IOException {
		long length = request.getContentLengthLong();
		if (length > this.limit) {
			this.problems.write(response, AccessProblem.BODY_TOO_LARGE
				.because("The body has %d bytes, and %d are allowed.".formatted(length, this.limit)));
			return;
		}
		if (length == 0) {
			chain.doFilter(request, response);
			return;
		}
		try (LimitedBody body = new LimitedBody(request, this.limit, this.memory)) {
			chain.doFilter(body, response);
		}
	}

	@Override
	public @Nullable ModelAndView resolveException(HttpServletRequest request, HttpServletResponse response,
			@Nullable Object handler, Exception cause) {
		if (!(request.getAttribute(LimitedBody.REFUSED) instanceof ProblemDetail problem)) {
			return null;
		}
		try {
			this.problems.write(response, problem);
		}
		catch (IOException ex) {
			log.debug("the client did not take the answer", ex);
		}
		return new ModelAndView();
	}

	@Override
	public int getOrder() {
		return HIGHEST_PRECEDENCE;
	}

}
