package io.roster.registry.ensemble.znode;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

import io.roster.coordination.Coordination;
import io.roster.coordination.thread.Tasks;
import io.roster.coordination.znode.SubtreeWalk;
import io.roster.coordination.znode.Znodes;
import io.roster.http.stream.WriterThreads;
import lombok.RequiredArgsConstructor;

import org.springframework.stereotype.Component;

/**
 * Finds znodes by a part of their path, those near the top first. A search ends after two
 * seconds, and has a bounded answer.
 */
@Component
@RequiredArgsConstructor
class ZnodeSearch {

	private static final Duration BOUND = Duration.ofSeconds(2);

	/** Paths may be long. */
	private static final int MAX_ANSWER_CHARS = 200_000;

	/** All others wait: the ensemble also answers registrations and heartbeats. */
	private static final int SEARCHES_AT_ONCE = 2;

	private final Semaphore searches = new Semaphore(SEARCHES_AT_ONCE, true);

	private final Coordination coordination;

	private final WriterThreads threads;

	/**
	 * Looks at all znodes below one.
	 * @param top the znode, which must exist
	 * @param text what their paths contain, in upper or lower case
	 * @param limit how many paths are returned
	 * @param visible which znodes the caller may see
	 */
	CompletableFuture<FoundZnodes> find(String top, String text, int limit, Predicate<String> visible) {
		CompletableFuture<Boolean> turn = CompletableFuture.supplyAsync(this::awaitTurn, this.threads::execute);
		return Tasks.bounded(turn.thenCompose((isOn) -> {
			if (!isOn) {
				return CompletableFuture.completedFuture(new FoundZnodes(List.of(), 0, false));
			}
			return new Search(text.toLowerCase(Locale.ROOT), limit, visible)
				.below(Znodes.of(this.coordination), top, this.threads::execute)
				.whenComplete((found, failure) -> this.searches.release());
		}));
	}

	private boolean awaitTurn() {
		try {
			return this.searches.tryAcquire(BOUND.toNanos(), TimeUnit.NANOSECONDS);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			return false;
		}
	}

	/** One search. */
	@RequiredArgsConstructor
	private static final class Search {

		private final String text;

		private final int limit;

		private final Predicate<String> visible;

		private final long end = System.nanoTime() + BOUND.toNanos();

		private final List<String> found = new ArrayList<>();

		private int searched = 1;

		private int chars;

		CompletableFuture<FoundZnodes> below(Znodes znodes, String top, Executor executor) {
			return SubtreeWalk.below(znodes, top, executor, this::take, this::isEnough)
				.thenApply((complete) -> new FoundZnodes(this.found.stream().limit(this.limit).toList(), this.searched,
						complete && this.found.size() <= this.limit));
		}

		private boolean isEnough() {
			return this.found.size() >= this.limit || this.chars > MAX_ANSWER_CHARS || System.nanoTime() - this.end > 0;
		}

		private boolean take(String path) {
			if (!this.visible.test(path)) {
				return false;
			}
			this.searched++;
			if (matches(path)) {
				this.found.add(path);
				this.chars += path.length();
			}
			return true;
		}

		/** Its own name is a part of the match: what is below a match is not one. */
		private boolean matches(String path) {
			int at = path.toLowerCase(Locale.ROOT).lastIndexOf(this.text);
			return at >= 0 && at + this.text.length() > path.lastIndexOf('/');
		}

	}

}
