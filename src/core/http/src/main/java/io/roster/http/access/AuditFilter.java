package io.roster.http.access;

import java.io.IOException;
import java.util.concurrent.atomic.AtomicBoolean;

import io.roster.http.guard.ForeignSiteFilter;
import jakarta.servlet.AsyncEvent;
import jakarta.servlet.AsyncListener;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.jspecify.annotations.Nullable;

import org.springframework.http.HttpStatus;
import org.springframework.security.web.context.SecurityContextRepository;
import org.springframework.web.filter.OncePerRequestFilter;

/**
 * Sees every request that is not safe, before anybody refuses it, and writes it to the
 * {@link AuditLog} when it is answered.
 */
final class AuditFilter extends OncePerRequestFilter {

	private final SecurityContextRepository callers;

	private final AccessRules rules;

	AuditFilter(SecurityContextRepository callers, AccessRules rules) {
		this.callers = callers;
		this.rules = rules;
	}

	@Override
	protected boolean shouldNotFilter(HttpServletRequest request) {
		return ForeignSiteFilter.isSafe(request.getMethod());
	}

	@Override
	protected void doFilterInternal(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
			throws ServletException, IOException {
		AuditLog.Call call = new AuditLog.Call(request.getMethod(), request.getRequestURI(), request.getRemoteAddr(),
				this.rules.isRenewal(request));
		try {
			chain.doFilter(request, response);
		}
		catch (Throwable ex) {
			AuditLog.write(call, caller(request), HttpStatus.INTERNAL_SERVER_ERROR.value());
			throw ex;
		}
		Caller caller = caller(request);
		Runnable write = () -> AuditLog.write(call, caller, response.getStatus());
		if (request.isAsyncStarted()) {
			request.getAsyncContext().addListener(new Answer(write));
		}
		else {
			write.run();
		}
	}

	private @Nullable Caller caller(HttpServletRequest request) {
		if (request.getAttribute(AuditLog.SIGNED_IN) instanceof Caller signedIn) {
			return signedIn;
		}
		return Caller.in(this.callers.loadDeferredContext(request).get().getAuthentication());
	}

	/** An answer that comes later. */
	private static final class Answer implements AsyncListener {

		private final Runnable write;

		private final AtomicBoolean isWritten = new AtomicBoolean();

		Answer(Runnable write) {
			this.write = write;
		}

		/** Tomcat may call this twice if the client has reset its connection. */
		@Override
		public void onComplete(AsyncEvent event) {
			if (!this.isWritten.getAndSet(true)) {
				this.write.run();
			}
		}

		@Override
		public void onStartAsync(AsyncEvent event) {
			event.getAsyncContext().addListener(this);
		}

		// Spring MVC answers both, and the end follows.
		@Override
		public void onTimeout(AsyncEvent event) {
		}

		@Override
		public void onError(AsyncEvent event) {
		}

	}

}
