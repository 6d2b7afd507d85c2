package io.roster.lockservice.api;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.IntConsumer;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.binder.http.Outcome;
import io.roster.http.access.AuditLog;
import io.roster.http.access.Caller;
import io.roster.locks.api.LeaseRoute;
import lombok.RequiredArgsConstructor;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.micrometer.observation.autoconfigure.ObservationProperties;
import org.springframework.stereotype.Component;

/**
 * Records calls that bypass the servlet filters in the audit log and in the HTTP request
 * metrics, in the same way as those filters record other requests.
 */
@Component
@RequiredArgsConstructor
class CallReports {

	private final MeterRegistry meters;

	private final ObservationProperties observations;

	private final RoutineCalls routineCalls;

	private final Map<TimerKey, Timer> timers = new ConcurrentHashMap<>();

	/**
	 * Starts to time a call.
	 * @param route the route of the call, or {@code null} if the API has no such call, in
	 * which case the timer's {@code uri} tag is {@code UNKNOWN}
	 * @return a callback that accepts the response status, records the duration, and
	 * writes the audit log
	 */
	IntConsumer startRecording(@Nullable LeaseRoute route, String method, String path, Caller caller,
			String remoteAddress) {
		long startNanos = System.nanoTime();
		String template = (route != null) ? route.type().template() : "UNKNOWN";
		return (status) -> {
			this.timers.computeIfAbsent(new TimerKey(method, template, status), this::registerTimer)
				.record(System.nanoTime() - startNanos, TimeUnit.NANOSECONDS);
			boolean isRoutine = route != null && this.routineCalls.isRoutine(route, status);
			AuditLog.Kind kind = isRoutine ? AuditLog.Kind.ROUTINE : AuditLog.Kind.CHANGE;
			AuditLog.write(new AuditLog.Call(method, path, remoteAddress), kind, caller, status);
		};
	}

	/** Uses the name and tags of Spring's timer for HTTP server requests. */
	private Timer registerTimer(TimerKey key) {
		Timer.Builder timer = Timer.builder(this.observations.getHttp().getServer().getRequests().getName())
			.tags("error", "none", "exception", "none", "method", key.method(), "outcome",
					Outcome.forStatus(key.status()).name(), "status", Integer.toString(key.status()), "uri",
					key.template());
		this.observations.getKeyValues().forEach(timer::tag);
		return timer.register(this.meters);
	}

	private record TimerKey(String method, String template, int status) {
	}

}
