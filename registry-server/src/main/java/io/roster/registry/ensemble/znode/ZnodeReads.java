package io.roster.registry.ensemble.znode;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

import org.springframework.http.ResponseEntity;
import org.springframework.stereotype.Component;
import org.springframework.web.context.request.async.DeferredResult;

/**
 * Answers as many reads of znodes at once as the memory holds; the others wait for their
 * turn. A znode has up to 1 MB, and its reader may take any time. Thread-safe.
 */
@Component
class ZnodeReads {

	/** The packet, the data and the text of a full znode. */
	private static final int BYTES = 4 * 1024 * 1024;

	private final Queue<Runnable> waiting = new ArrayDeque<>();

	private long free;

	ZnodeReads() {
		this(Math.max(1, Runtime.getRuntime().maxMemory() / 2 / BYTES));
	}

	ZnodeReads(long atOnce) {
		this.free = atOnce;
	}

	/**
	 * Answers a request when it is its turn. The turn ends when the answer has been
	 * written.
	 * @param read begins to read
	 * @return for Spring MVC to write
	 */
	DeferredResult<ResponseEntity<ZnodeView>> answer(Supplier<CompletableFuture<ZnodeView>> read) {
		DeferredResult<ResponseEntity<ZnodeView>> answer = new DeferredResult<>();
		Runnable turn = () -> {
			CompletableFuture<?> unused = read.get()
				.handle((znode, failure) -> (failure != null) ? answer.setErrorResult(failure)
						: answer.setResult(ResponseEntity.ok().eTag(znode.stat().etag()).body(znode)));
		};
		answer.onCompletion(() -> end(turn));
		begin(turn);
		return answer;
	}

	void begin(Runnable turn) {
		synchronized (this.waiting) {
			this.waiting.add(turn);
		}
		runNext();
	}

	/** Also that of a client that has left before its turn. */
	void end(Runnable turn) {
		synchronized (this.waiting) {
			if (!this.waiting.remove(turn)) {
				this.free++;
			}
		}
		runNext();
	}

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
