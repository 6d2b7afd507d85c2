package io.roster.advicetests;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;

import reactor.core.publisher.Mono;

/** Work that does not end until it is closed. */
final class PausedWork implements AutoCloseable {

	private final AtomicInteger begun = new AtomicInteger();

	private final CompletableFuture<String> result = new CompletableFuture<>();

	/** Returns a new object each time, so that a cache does not join the calls. */
	Mono<String> create() {
		return Mono.fromFuture(this.result, true).doOnSubscribe((subscription) -> this.begun.incrementAndGet());
	}

	int begun() {
		return this.begun.get();
	}

	void end() {
		this.result.complete("done");
	}

	@Override
	public void close() {
		end();
	}

}
