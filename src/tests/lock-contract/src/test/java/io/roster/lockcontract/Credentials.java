package io.roster.lockcontract;

import java.util.concurrent.CompletableFuture;

import io.roster.locks.client.LockClientBuilder;
import io.roster.locks.spring.LockClientBuilderCustomizer;

/** Gives a client a token supplier that can hang, and records whether it loses a lock. */
final class Credentials implements LockClientBuilderCustomizer {

	private volatile CompletableFuture<String> token = CompletableFuture.completedFuture("");

	private volatile boolean lossReported;

	@Override
	public void customize(LockClientBuilder builder) {
		builder.bearerToken(() -> this.token.join()).onLost((lost) -> this.lossReported = true);
	}

	void hang() {
		this.token = new CompletableFuture<>();
	}

	void resume() {
		this.token.complete("");
	}

	boolean isLossReported() {
		return this.lossReported;
	}

}
