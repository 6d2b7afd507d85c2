package io.roster.acceptance.siege;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

import io.roster.acceptance.RunningApplication;

/**
 * Asks a service whether it is alive, each time on a new connection, as Kubernetes does.
 * Kubernetes restarts a service that fails to answer three times.
 */
final class LivenessProbe implements Runnable {

	static final Duration PERIOD = Duration.ofSeconds(10);

	/** For the connection and the answer together, as in the Helm chart. */
	private static final int TIMEOUT_MS = 5_000;

	private static final int MOST_FAILURES = 3;

	private static final byte[] REQUEST = "GET /actuator/health/liveness HTTP/1.0\r\n\r\n"
		.getBytes(StandardCharsets.US_ASCII);

	private final RunningApplication service;

	private final Findings findings;

	private int failures;

	LivenessProbe(RunningApplication service, Findings findings) {
		this.service = service;
		this.findings = findings;
	}

	@Override
	public void run() {
		try {
			long start = System.nanoTime();
			RawHttp.Answer answer = RawHttp.send(this.service.port(), REQUEST, TIMEOUT_MS, TIMEOUT_MS);
			boolean isInTime = System.nanoTime() - start <= TimeUnit.MILLISECONDS.toNanos(TIMEOUT_MS);
			this.failures = (isInTime && answer.status() == 200) ? 0 : this.failures + 1;
		}
		catch (IOException ex) {
			this.failures++;
		}
		if (this.failures == MOST_FAILURES) {
			this.findings.add("Kubernetes would restart " + this.service.name(), () -> "no answer to the probes");
		}
	}

}
