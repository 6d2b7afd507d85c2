package io.roster.acceptance.console;

import java.net.URI;
import java.time.Instant;
import java.util.UUID;

import io.roster.acceptance.Http;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Programs that use the demo's locks while somebody looks at them.
 */
public final class DemoLocks {

	private final URI service;

	public DemoLocks(URI service) {
		this.service = service;
	}

	/**
	 * Takes a lock, or a place in its queue, for longer than any test lasts.
	 * @return the lease
	 */
	public URI queue(String lock, String owner) {
		URI lease = this.service.resolve("/api/v1/locks/" + lock + "/leases/" + UUID.randomUUID());
		Http.Answer answer = Http.put(lease, "{\"owner\":\"" + owner + "\",\"ttl\":\"1h\",\"wait\":\"50ms\"}");
		assertThat(answer.status()).as(answer.body()).isIn(200, 202);
		return lease;
	}

	/** Joins the queue of a lock as a candidate of a leader election does. */
	void standBy(String lock, String owner) {
		URI lease = this.service.resolve("/api/v1/locks/" + lock + "/leases/" + UUID.randomUUID());
		Http.Answer answer = Http.put(lease, """
				{"owner":"%s","ttl":"1h","wait":"50ms","metadata":{"roster.standby":"true"}}""".formatted(owner));
		assertThat(answer.status()).as(answer.body()).isIn(200, 202);
	}

	/** Takes a lock in the shared mode. */
	void share(String lock, String owner) {
		URI lease = this.service.resolve("/api/v1/locks/" + lock + "/leases/" + UUID.randomUUID());
		Http.Answer answer = Http.put(lease, "{\"owner\":\"" + owner + "\",\"ttl\":\"1h\",\"mode\":\"SHARED\"}");
		assertThat(answer.status()).as(answer.body()).isEqualTo(200);
	}

	/** Stores the claim of a scheduled task. */
	void claim(String lock, String due) {
		URI lease = this.service.resolve("/api/v1/locks/" + lock + "/leases/" + UUID.randomUUID());
		Http.Answer answer = Http.put(lease, "{\"owner\":\"" + due + "\",\"ttl\":\"1h\",\"mode\":\"SHARED\","
				+ "\"metadata\":{\"roster.application\":\"<i>shop</i>\"}}");
		assertThat(answer.status()).as(answer.body()).isEqualTo(200);
	}

	/** Reports a run by an instance of bikesvc. The name of the task is also its id. */
	public void report(String task, String result, Instant start, long durationMs) {
		String cause = switch (result) {
			case "FAILED" -> ",\"exception\":\"java.io.IOException\"";
			case "SKIPPED" -> ",\"reason\":\"BUSY\",\"holder\":\"<i>ann</i>\"";
			default -> "";
		};
		Http.Answer answer = Http.post(this.service.resolve("/api/v1/task-runs"), """
				{"runs":[{"task":"%1$s","name":"%1$s","id":"%2$s","result":"%3$s","due":"%4$s","start":"%4$s",
				"durationMs":%5$d,"application":"bikesvc","owner":"bikesvc@one","service":"bikesvc",
				"endpoint":"127.0.0.1:8081"%6$s}]}""".formatted(task, UUID.randomUUID(), result, start, durationMs,
				cause));
		assertThat(answer.status()).as(answer.body()).isEqualTo(204);
	}

	/** Gives a lock back, or a place up. */
	public void release(URI lease) {
		assertThat(Http.delete(lease).json().path("state").asString()).isEqualTo("RELEASED");
	}

	/** What the audit trail says of a lock. */
	String trail(String lock) {
		return Http.get(this.service.resolve("/api/v1/audit?lock=" + lock)).body();
	}

	/** What became of a lease. */
	Http.Answer find(URI lease) {
		return Http.get(lease);
	}

}
