package io.roster.http.stream;

import java.io.IOException;

import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;

import org.springframework.web.filter.OncePerRequestFilter;

/**
 * Outermost filter that runs an action after all other filters have returned. Only then
 * may another thread write the response, because Spring Security's filters set headers as
 * they return, and Tomcat's headers are not thread-safe.
 */
final class AfterFilters extends OncePerRequestFilter {

	private static final String ACTION = AfterFilters.class.getName();

	/**
	 * Registers the action to run after all other filters have returned, replacing any
	 * earlier action of the request.
	 * @param request the asynchronous request
	 * @param action the action, which runs on the request thread and must not block
	 */
	static void register(ServletRequest request, Runnable action) {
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
