package io.roster.registry.instances.catalog;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

import io.roster.coordination.Subscription;
import io.roster.http.access.Caller;
import io.roster.http.stream.GracefulLifecycle;
import io.roster.http.stream.OpenRequestLimit;
import io.roster.http.stream.WaitingConnections;
import io.roster.http.stream.WriterThreads;
import jakarta.servlet.http.HttpServletRequest;
import lombok.RequiredArgsConstructor;

import org.springframework.stereotype.Component;
import org.springframework.web.context.request.async.DeferredResult;

/**
 * Answers requests that wait for a change. No thread waits. The wait ends early when the
 * client has closed its connection, so that the request counts as open no longer, and
 * when the server stops, because the web server waits for the end of all requests.
 */
@Component
@RequiredArgsConstructor
public class LongPolls extends GracefulLifecycle {

	/** For the answer to be written after the wait. */
	private static final Duration BOUND = Duration.ofSeconds(10);

	private final WaitingConnections connections;

	private final OpenRequestLimit limit;

	private final WriterThreads threads;

	private final Set<Runnable> open = ConcurrentHashMap.newKeySet();

	/**
	 * Answers a request after a change, and at the latest after a time.
	 * @param <T> the type of the answer
	 * @param request the request
	 * @param wait how long to wait at most
	 * @param follow calls its argument at the change, also if that has been before; the
	 * subscription ends then
	 * @param read makes the answer
	 * @return the answer
	 */
	public <T> DeferredResult<T> answer(HttpServletRequest request, Duration wait,
			Function<Runnable, Subscription> follow, Supplier<T> read) {
		DeferredResult<T> result = new DeferredResult<>(wait.plus(BOUND).toMillis());
		CompletableFuture<Void> end = new CompletableFuture<>();
		CompletableFuture<Void> unused = this.limit.admit(Caller.of(request).flatMap(Caller::principal).orElse(null),
				() -> end);
		Runnable finish = () -> end.complete(null);
		this.open.add(finish);
		Runnable forget = this.connections.add(request, finish);
		Subscription subscription = follow.apply(finish);
		result.onCompletion(finish);
		CompletableFuture<Void> unusedAnswer = end.thenRunAsync(() -> {
			subscription.close();
			forget.run();
			this.open.remove(finish);
			complete(result, read);
		}, this.threads::execute);
		if (isStopping()) {
			finish.run();
		}
		end.completeOnTimeout(null, wait.toMillis(), TimeUnit.MILLISECONDS);
		return result;
	}

	static <T> void complete(DeferredResult<T> result, Supplier<T> read) {
		try {
			result.setResult(read.get());
		}
		catch (RuntimeException ex) {
			result.setErrorResult(ex);
		}
	}

	/** The web server waits until the answers are written. */
	@Override
	protected Stream<CompletableFuture<?>> endAll() {
		this.open.forEach(Runnable::run);
		return Stream.empty();
	}

}
