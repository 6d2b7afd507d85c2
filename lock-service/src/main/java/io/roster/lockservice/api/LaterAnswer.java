package io.roster.lockservice.api;

import java.time.Duration;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

import io.roster.http.stream.AfterFilters;
import io.roster.lockservice.direct.Exchange;
import jakarta.servlet.AsyncContext;
import jakarta.servlet.AsyncEvent;
import jakarta.servlet.AsyncListener;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;

import org.springframework.http.ResponseEntity;
import org.springframework.web.context.request.async.DeferredResult;

/**
 * An answer that comes later. Spring MVC can send it, in a dispatch that goes through all
 * filters again. {@link #whenThere} does without that.
 */
final class LaterAnswer extends DeferredResult<ResponseEntity<Object>> {

	private final Duration longest;

	private final Runnable ended;

	/**
	 * Creates an answer that is not there yet.
	 * @param longest after this time, the answer is that there is none
	 * @param ended called when the answer was sent, or the client has gone
	 */
	LaterAnswer(Duration longest, Runnable ended) {
		super(longest.toMillis());
		this.longest = longest;
		this.ended = ended;
		onTimeout(this::timedOut);
		onCompletion(ended);
	}

	private void timedOut() {
		setResult(LeaseResponses.unavailable("There was no answer in time.", 1));
	}

	/**
	 * Keeps a request open, and passes its answer on when it is there and all filters
	 * have ended.
	 * @param request the request
	 * @param response its response
	 * @param afterFilters runs before anything of the answer is in the response
	 * @param writer takes the answer or its failure on the thread that has it, and
	 * completes the request. It must not block
	 */
	void whenThere(HttpServletRequest request, HttpServletResponse response, Runnable afterFilters,
			BiConsumer<Object, AsyncContext> writer) {
		AsyncContext open = request.startAsync(request, response);
		open.setTimeout(this.longest.toMillis());
		open.addListener(new Events());
		AfterFilters.run(request, () -> {
			afterFilters.run();
			setResultHandler((answer) -> writer.accept(answer, open));
		});
	}

	/** Likewise for a direct call. The writer runs on the thread of the exchange. */
	void whenThere(Exchange exchange, Consumer<Object> writer) {
		exchange.onTimeout(this.longest, this::timedOut);
		setResultHandler((answer) -> exchange.execute(() -> {
			try {
				writer.accept(answer);
			}
			finally {
				this.ended.run();
			}
		}));
	}

	private final class Events implements AsyncListener {

		@Override
		public void onTimeout(AsyncEvent event) {
			timedOut();
		}

		@Override
		public void onComplete(AsyncEvent event) {
			LaterAnswer.this.ended.run();
		}

		@Override
		public void onError(AsyncEvent event) {
			event.getAsyncContext().complete();
		}

		@Override
		public void onStartAsync(AsyncEvent event) {
		}

	}

}
