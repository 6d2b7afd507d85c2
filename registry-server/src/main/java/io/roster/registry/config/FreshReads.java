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
	 * @param view receives {@code true} if catching up has failed or timed out, because
	 * the mirrors take longer to detect an unresponsive ensemble
	 */
	public <T> CompletableFuture<ResponseEntity<T>> respond(Function<Boolean, T> view) {
		return this.tree.catchUp()
			.orTimeout(CATCH_UP_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
			.handleAsync((done, failure) -> {
				boolean isBehind = failure != null;
				return ResponseEntity.ok().cacheControl(CacheControl.noCache()).body(view.apply(isBehind));
			}, this.threads::execute);
	}

}
