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
 * Writes every request with an unsafe HTTP method to the {@link AuditLog} when its
 * response is complete. Runs before the security filters, so rejected requests are logged
 * too.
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
		return ForeignSiteFilter.isSafeMethod(request.getMethod());
	}

	@Override
	protected void doFilterInternal(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
			throws ServletException, IOException {
		AuditLog.Call call = new AuditLog.Call(request.getMethod(), request.getRequestURI(), request.getRemoteAddr());
		boolean isRoutineEndpoint = this.rules.isRoutine(request);
		AtomicBoolean changed = AuditLog.changeFlag(request);
		try {
			chain.doFilter(request, response);
		}
		catch (Throwable ex) {
			AuditLog.write(call, AuditLog.Kind.CHANGE, findCaller(request), HttpStatus.INTERNAL_SERVER_ERROR.value(),
					isDryRun(request));
			throw ex;
		}
		Caller caller = findCaller(request);
		boolean isDryRun = isDryRun(request);
		Runnable write = () -> {
			int status = response.getStatus();
			boolean succeeded = status < HttpStatus.BAD_REQUEST.value();
			boolean isRoutine = isRoutineEndpoint && succeeded && !changed.get();
			AuditLog.write(call, isRoutine ? AuditLog.Kind.ROUTINE : AuditLog.Kind.CHANGE, caller, status, isDryRun);
		};
		if (request.isAsyncStarted()) {
			request.getAsyncContext().addListener(new AuditOnCompletion(write));
		}
		else {
			write.run();
		}
	}

	private static boolean isDryRun(HttpServletRequest request) {
		return Boolean.TRUE.equals(request.getAttribute(AuditLog.DRY_RUN));
	}

	private @Nullable Caller findCaller(HttpServletRequest request) {
		if (request.getAttribute(AuditLog.SIGNED_IN) instanceof Caller signedIn) {
			return signedIn;
		}
		return Caller.fromAuthentication(this.callers.loadDeferredContext(request).get().getAuthentication());
	}

	/**
	 * Listener that writes the audit entry when an asynchronous request completes.
	 */
	private static final class AuditOnCompletion implements AsyncListener {

		private final Runnable write;

		private final AtomicBoolean isWritten = new AtomicBoolean();

		AuditOnCompletion(Runnable write) {
			this.write = write;
		}

		/**
		 * Writes the audit entry at most once. Tomcat may call this method twice if the
		 * client has reset its connection.
		 */
		@Override
		public void onComplete(AsyncEvent event) {
			if (!this.isWritten.getAndSet(true)) {
				this.write.run();
			}
		}

		/**
		 * Registers this listener again, because a new asynchronous cycle drops all
		 * listeners.
		 */
		@Override
		public void onStartAsync(AsyncEvent event) {
			event.getAsyncContext().addListener(this);
		}

		/**
		 * Spring MVC responds to the timeout, and {@link #onComplete} is called
		 * afterwards.
		 */
		@Override
		public void onTimeout(AsyncEvent event) {
		}

		/**
		 * Spring MVC responds to the error, and {@link #onComplete} is called afterwards.
		 */
		@Override
		public void onError(AsyncEvent event) {
		}

	}

}
