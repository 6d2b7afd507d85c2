package io.roster.demo.consumer;

import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

import io.roster.coordination.Coordination;
import io.roster.discovery.directory.Directory;
import io.roster.http.problem.ProblemException;
import io.swagger.v3.oas.annotations.Operation;
import lombok.RequiredArgsConstructor;

import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.core.task.AsyncTaskExecutor;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.servlet.mvc.method.annotation.SseEmitter;

/**
 * REST controller that streams the current state to the demo page, several times per
 * second.
 * <p>
 * Each open page has its own thread, so that a slow client does not delay the others. The
 * streams end before the web server stops, because the server waits for open requests.
 */
@RestController
@RequiredArgsConstructor
class LiveController {

	private static final Duration PERIOD = Duration.ofMillis(250);

	private static final int MAX_PAGES = 32;

	private final Directory directory;

	private final Coordination coordination;

	private final Tally tally;

	private final LoadGenerator load;

	private final AsyncTaskExecutor applicationTaskExecutor;

	private final Semaphore pagePermits = new Semaphore(MAX_PAGES);

	private final CountDownLatch stopped = new CountDownLatch(1);

	/**
	 * Opens an event stream without a timeout, and sends the state to it in the
	 * background. Responds with 503 if {@link #MAX_PAGES} streams are already open.
	 */
	@GetMapping(path = "/live", produces = MediaType.TEXT_EVENT_STREAM_VALUE)
	@Operation(summary = "Streams what the page shows, as server-sent events 'state'")
	SseEmitter live() {
		if (!this.pagePermits.tryAcquire()) {
			throw new ProblemException(HttpStatus.SERVICE_UNAVAILABLE, "too-many-pages", "Too many pages are open",
					MAX_PAGES + " pages are open, which is the limit. Close one of them.");
		}
		SseEmitter page = new SseEmitter(0L);
		this.applicationTaskExecutor.execute(() -> streamState(page));
		return page;
	}

	private void streamState(SseEmitter page) {
		try {
			do {
				page.send(SseEmitter.event().name("state").data(currentState(), MediaType.APPLICATION_JSON));
			}
			while (!this.stopped.await(PERIOD.toMillis(), TimeUnit.MILLISECONDS));
			page.complete();
		}
		catch (IOException | IllegalStateException ex) {
			// The page was closed.
			page.completeWithError(ex);
		}
		catch (InterruptedException _) {
			Thread.currentThread().interrupt();
			page.complete();
		}
		finally {
			this.pagePermits.release();
		}
	}

	private LiveState currentState() {
		Coordination.Status connection = this.coordination.status();
		Map<String, Long> failed = this.tally.failed();
		long failures = failed.values().stream().mapToLong(Long::longValue).sum();
		return new LiveState(ServersView.of(this.directory), this.tally.served(), failed, failures,
				this.load.perSecond(), connection.elections(), connection.epoch());
	}

	/**
	 * Ends all streams.
	 */
	@EventListener(ContextClosedEvent.class)
	void stop() {
		this.stopped.countDown();
	}

}
