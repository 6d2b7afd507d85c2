package io.roster.http.stream;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.http.ProblemDetail;

/**
 * The events on their way to one reader. They are taken by any thread, which is never
 * kept waiting, and written by one of the writer's threads at a time.
 */
final class EventStream {

	private static final Logger log = LoggerFactory.getLogger(EventStream.class);

	/** How many events of one stream are written before it is another one's turn. */
	private static final int TURN = 32;

	private final Executor writer;

	/** How many may wait, besides those with which the stream begins. */
	private final int capacity;

	private final CompletableFuture<Void> ended;

	private final Queue<StreamEvent> waiting = new ArrayDeque<>();

	/** Also before it begins, when nothing may be written yet. */
	private boolean writing = true;

	/** Set when it begins. */
	private volatile @Nullable StreamOutput output;

	/** How many waited when it began: as many as there are services, for example. */
	private int beginning = Integer.MAX_VALUE;

	/** No more events are taken; the stream ends with those that wait. */
	private boolean ending;

	/**
	 * A stream that takes events, and does not write before {@link #begin}.
	 * @param writer has the threads that write
	 * @param capacity how many events may wait
	 * @param ended is completed when the reader is gone
	 */
	EventStream(Executor writer, int capacity, CompletableFuture<Void> ended) {
		this.writer = writer;
		this.capacity = capacity;
		this.ended = ended;
	}

	/**
	 * Writes from now on.
	 * @param to writes to the reader
	 */
	void begin(StreamOutput to) {
		synchronized (this) {
			this.output = to;
			this.beginning = this.waiting.size();
			this.writing = false;
			if (this.waiting.isEmpty() && !this.ending) {
				return;
			}
		}
		write();
	}

	/**
	 * Takes an event. If too many wait already, once it has begun, they are dropped, and
	 * the stream ends with a problem in their place.
	 * @param event the event
	 */
	void send(StreamEvent event) {
		synchronized (this) {
			if (this.ending) {
				return;
			}
			if (this.waiting.size() - this.capacity < this.beginning) {
				this.waiting.add(event);
			}
			else {
				this.waiting.clear();
				this.waiting.add(new StreamEvent("overflow", null, this::overflow));
				this.ending = true;
			}
		}
		write();
	}

	/**
	 * Takes an event that is of no use behind others.
	 * @param event the event
	 */
	void sendIfIdle(StreamEvent event) {
		synchronized (this) {
			if (this.ending || this.writing || !this.waiting.isEmpty()) {
				return;
			}
			this.waiting.add(event);
		}
		write();
	}

	/**
	 * Ends the stream after the events that wait. The reader may connect again.
	 */
	void end() {
		synchronized (this) {
			if (this.ending) {
				return;
			}
			this.ending = true;
		}
		write();
	}

	/**
	 * Forgets what waits, because nobody reads it any more.
	 */
	synchronized void abandon() {
		this.ending = true;
		this.waiting.clear();
	}

	private ProblemDetail overflow() {
		return StreamProblem.READER_TOO_SLOW.because("More than " + this.capacity + " events waited for it.");
	}

	/**
	 * The end of the stream.
	 * @return completes when the reader is gone
	 */
	CompletableFuture<Void> ended() {
		return this.ended;
	}

	private void write() {
		synchronized (this) {
			if (this.writing) {
				return;
			}
			this.writing = true;
		}
		this.writer.execute(this::writeAll);
	}

	private void writeAll() {
		StreamOutput to = Objects.requireNonNull(this.output);
		try {
			StreamEvent event = next(to);
			for (int written = 1; event != null; written++) {
				to.write(event);
				if (written == TURN) {
					this.writer.execute(this::writeAll);
					return;
				}
				event = next(to);
			}
		}
		catch (IOException ex) {
			log.debug("a reader is gone", ex);
			// Tomcat does not always complete the request: see EventStreams.
			this.ended.complete(null);
		}
		catch (RuntimeException | Error ex) {
			log.error("an event could not be made", ex);
			abandon();
			to.fail(ex);
		}
	}

	private @Nullable StreamEvent next(StreamOutput to) {
		synchronized (this) {
			StreamEvent event = this.waiting.poll();
			if (event != null) {
				return event;
			}
			this.writing = false;
			if (!this.ending) {
				return null;
			}
		}
		to.end();
		return null;
	}

}
