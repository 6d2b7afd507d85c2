package io.roster.http.stream;

import java.io.IOException;

import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;

import org.springframework.web.filter.OncePerRequestFilter;

/**
 * Lets another thread write the answer to a request when the request has gone back
 * through all other filters. Spring Security's set headers on that way, and Tomcat's
 * headers are not thread-safe.
 */
final class AfterFilters extends OncePerRequestFilter {

	private static final String ACTION = AfterFilters.class.getName();

	/**
	 * Says what comes after the filters.
	 * @param request the request, whose answer comes later
	 * @param action runs on the thread of the request, and must not block
	 */
	static void run(ServletRequest request, Runnable action) {
		request.setAttribute(ACTION, action);
	}

	@Override
	protected void doFilterInternal(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
			throws ServletException, IOException {
		try {
			chain.doFilter(request, response);
		}
		finally {
			if (request.getAttribute(ACTION) instanceof Runnable action) {
				action.run();
			}
		}
	}

}
