package io.roster.registry.config;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

import io.roster.http.stream.WriterThreads;
import lombok.RequiredArgsConstructor;

import org.springframework.http.CacheControl;
import org.springframework.http.ResponseEntity;
import org.springframework.stereotype.Component;

/**
 * Answers reads of the configuration, after giving this replica up to two seconds to
 * catch up with ZooKeeper.
 */
@Component
@RequiredArgsConstructor
public class FreshReads {

	private static final Duration CATCH_UP_TIMEOUT = Duration.ofSeconds(2);

	private final ConfigTree tree;

	private final WriterThreads threads;

	/**
	 * Responds with a view.
	 * @param view receives the snapshot, on a thread that may block. If catching up has
	 * failed or timed out, the snapshot is the last known one, and is marked as stale
	 */
	public <T> CompletableFuture<ResponseEntity<T>> respond(Function<ConfigSnapshot, T> view) {
		return this.tree.read()
			.orTimeout(CATCH_UP_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
			.handleAsync((whole, failure) -> {
				ConfigSnapshot snapshot = (failure != null) ? this.tree.latest() : whole;
				return ResponseEntity.ok().cacheControl(CacheControl.noCache()).body(view.apply(snapshot));
			}, this.threads::execute);
	}

}
