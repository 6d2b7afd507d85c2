package io.roster.registry.ensemble.znode;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

import org.springframework.http.ResponseEntity;
import org.springframework.stereotype.Component;
import org.springframework.web.context.request.async.DeferredResult;

/**
 * Limits the number of concurrent znode reads to what fits into memory, and queues the
 * rest. A znode holds up to 1 MB, and a client may take arbitrarily long to receive it.
 * Thread-safe.
 */
@Component
class ZnodeReads {

	/**
	 * The memory needed to serve a znode of maximum size: its packet, its data and its
	 * text.
	 */
	private static final int BYTES = 4 * 1024 * 1024;

	private final Queue<Runnable> waiting = new ArrayDeque<>();

	private long free;

	/**
	 * Creates an instance that lets reads use up to half of the heap.
	 */
	ZnodeReads() {
		this(Math.max(1, Runtime.getRuntime().maxMemory() / 2 / BYTES));
	}

	ZnodeReads(long atOnce) {
		this.free = atOnce;
	}

	/**
	 * Runs the given read as soon as a permit is available, and responds with the znode
	 * and its ETag. The permit is held until the response has been written.
	 * @param read a supplier that starts the read
	 * @return the deferred response for Spring MVC to write
	 */
	DeferredResult<ResponseEntity<ZnodeView>> answer(Supplier<CompletableFuture<ZnodeView>> read) {
		DeferredResult<ResponseEntity<ZnodeView>> answer = new DeferredResult<>();
		Runnable turn = () -> {
			CompletableFuture<?> unused = read.get().handle((znode, failure) -> {
				if (failure != null) {
					return answer.setErrorResult(failure);
				}
				return answer.setResult(ResponseEntity.ok().eTag(znode.stat().etag()).body(znode));
			});
		};
		answer.onCompletion(() -> end(turn));
		begin(turn);
		return answer;
	}

	/**
	 * Queues the given task, and starts the oldest queued task if a permit is available.
	 */
	void begin(Runnable turn) {
		synchronized (this.waiting) {
			this.waiting.add(turn);
		}
		runNext();
	}

	/**
	 * Releases the permit of the given task, or removes the task from the queue if its
	 * client disconnected before it started. Then starts the next task if possible.
	 */
	void end(Runnable turn) {
		synchronized (this.waiting) {
			if (!this.waiting.remove(turn)) {
				this.free++;
			}
		}
		runNext();
	}

	/**
	 * Takes a permit and runs the oldest queued task on the calling thread. Does nothing
	 * if there is no permit or no task.
	 */
	private void runNext() {
		Runnable next;
		synchronized (this.waiting) {
			if (this.free == 0 || this.waiting.isEmpty()) {
				return;
			}
			this.free--;
			next = this.waiting.remove();
		}
		next.run();
	}

}
