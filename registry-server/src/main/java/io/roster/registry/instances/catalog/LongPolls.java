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
 * Handles requests that wait for a change, without blocking a thread.
 * <p>
 * The wait ends early if the client closes its connection, so that the request no longer
 * counts as open. The wait also ends when the server stops, because the web server waits
 * for all requests to complete.
 */
@Component
@RequiredArgsConstructor
public class LongPolls extends GracefulLifecycle {

	/**
	 * The time allowed for writing the response after the wait has ended.
	 */
	private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(10);

	private final WaitingConnections connections;

	private final OpenRequestLimit limit;

	private final WriterThreads threads;

	/**
	 * One callback for each waiting request, which ends the wait.
	 */
	private final Set<Runnable> openPolls = ConcurrentHashMap.newKeySet();

	/**
	 * Responds to a request when a change occurs or the wait times out, or without
	 * waiting if the server is stopping. Rejects the request if too many requests are
	 * open.
	 * @param <T> the type of the response
	 * @param request the current request
	 * @param wait the maximum time to wait
	 * @param subscribe subscribes a callback to the change. The callback must also be
	 * invoked if the change has already occurred. The subscription is closed when the
	 * wait ends
	 * @param responseSupplier creates the response after the wait, on a background thread
	 * @return the deferred response
	 */
	public <T> DeferredResult<T> respondOnChange(HttpServletRequest request, Duration wait,
			Function<Runnable, Subscription> subscribe, Supplier<T> responseSupplier) {
		DeferredResult<T> result = new DeferredResult<>(wait.plus(RESPONSE_TIMEOUT).toMillis());
		CompletableFuture<Void> end = new CompletableFuture<>();
		var _ = this.limit.admit(Caller.of(request).flatMap(Caller::principal).orElse(null), () -> end);
		Runnable finish = () -> end.complete(null);
		this.openPolls.add(finish);
		Runnable unregisterConnection = this.connections.add(request, finish);
		Subscription subscription = subscribe.apply(finish);
		result.onCompletion(finish);
		CompletableFuture<Void> unusedAnswer = end.thenRunAsync(() -> {
			subscription.close();
			unregisterConnection.run();
			this.openPolls.remove(finish);
			complete(result, responseSupplier);
		}, this.threads::execute);
		if (isStopping()) {
			finish.run();
		}
		end.completeOnTimeout(null, wait.toMillis(), TimeUnit.MILLISECONDS);
		return result;
	}

	/**
	 * Completes the result with the supplied value, or with the supplier's exception.
	 */
	static <T> void complete(DeferredResult<T> result, Supplier<T> responseSupplier) {
		try {
			result.setResult(responseSupplier.get());
		}
		catch (RuntimeException ex) {
			result.setErrorResult(ex);
		}
	}

	/**
	 * Ends the wait of all open requests. Returns no futures, because the web server
	 * itself waits until the responses are written.
	 */
	@Override
	protected Stream<CompletableFuture<?>> endAll() {
		this.openPolls.forEach(Runnable::run);
		return Stream.empty();
	}

}
