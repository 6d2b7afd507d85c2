package io.roster.lockcontract;

import java.net.URI;
import java.util.UUID;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

import io.roster.acceptance.Http;

/** A program that follows "Take a lock over HTTP" in the manual. */
final class RestProgram implements Contender {

	private static final String REQUEST = """
			{"owner":"program","ttl":"%ds","wait":"1s"}""".formatted(Settings.TTL.toSeconds());

	private final ScheduledExecutorService calls = Executors.newSingleThreadScheduledExecutor();

	private final URI lease;

	private volatile long validUntil = System.nanoTime();

	private boolean granted;

	RestProgram(Settings settings) {
		this.lease = settings.lockService()
			.resolve("/api/v1/locks/" + settings.lock() + "/leases/" + UUID.randomUUID());
		Future<?> unused = this.calls.scheduleWithFixedDelay(this::acquireOrRenew, 0, 1, TimeUnit.SECONDS);
	}

	private void acquireOrRenew() {
		long sent = System.nanoTime();
		Http.Answer answer = this.granted ? Http.post(URI.create(this.lease + "/renew"), "{}")
				: Http.put(this.lease, REQUEST);
		if (answer.is(200)) {
			this.granted = true;
			this.validUntil = sent + Settings.TTL.toNanos() * 99 / 100;
		}
		else if (answer.is(410)) {
			this.validUntil = sent;
		}
	}

	@Override
	public boolean isWorking() {
		return !this.calls.isShutdown() && System.nanoTime() - this.validUntil < 0;
	}

	@Override
	public void finish() {
		if (!this.calls.isShutdown()) {
			this.calls.shutdown();
			Conditions.await("the last call has ended").until(this.calls::isTerminated);
			Http.delete(this.lease);
		}
	}

	@Override
	public void cancel() {
		finish();
	}

	/** Ends the program without a release, so that the lease must expire. */
	@Override
	public void stop() {
		this.calls.shutdown();
	}

}
