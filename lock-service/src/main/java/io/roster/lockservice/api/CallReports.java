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
 * Writes a call to the audit log and counts it, as the servlet filters do for a request
 * that passes them.
 */
@Component
@RequiredArgsConstructor
class CallReports {

	private final MeterRegistry meters;

	private final ObservationProperties observations;

	private final Map<Key, Timer> timers = new ConcurrentHashMap<>();

	/**
	 * Notes that a call begins.
	 * @param route {@code null} for a call that the API does not have
	 * @return takes the status of the answer
	 */
	IntConsumer begin(@Nullable LeaseRoute route, String method, String path, Caller caller, String remote) {
		long began = System.nanoTime();
		String template = (route != null) ? route.type().template() : "UNKNOWN";
		return (status) -> {
			this.timers.computeIfAbsent(new Key(method, template, status), this::timer)
				.record(System.nanoTime() - began, TimeUnit.NANOSECONDS);
			AuditLog.write(new AuditLog.Call(method, path, remote, template.endsWith("/renew")), caller, status);
		};
	}

	private Timer timer(Key key) {
		Timer.Builder timer = Timer.builder(this.observations.getHttp().getServer().getRequests().getName())
			.tags("error", "none", "exception", "none", "method", key.method(), "outcome",
					Outcome.forStatus(key.status()).name(), "status", Integer.toString(key.status()), "uri",
					key.template());
		this.observations.getKeyValues().forEach(timer::tag);
		return timer.register(this.meters);
	}

	private record Key(String method, String template, int status) {
	}

}
