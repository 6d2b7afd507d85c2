package io.roster.lockcontract;

import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

import io.roster.locks.client.HeldLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Work under a lock. Like blocking I/O, the work ignores interrupts. It checks its lock
 * each second and on request, on its own thread, because some locks belong to a thread.
 */
final class Work {

	private static final Logger log = LoggerFactory.getLogger(Work.class);

	private final BlockingQueue<CompletableFuture<Boolean>> requests = new LinkedBlockingQueue<>();

	private final CompletableFuture<Void> finished = new CompletableFuture<>();

	private volatile boolean begun;

	/** Blocks until {@link #finish()}, even if the lock is lost. */
	void run(Callable<Boolean> isHeld) {
		this.begun = true;
		while (isRunning()) {
			try {
				CompletableFuture<Boolean> request = this.requests.poll(1, TimeUnit.SECONDS);
				boolean held = check(isHeld);
				if (request != null) {
					request.complete(held);
				}
			}
			catch (InterruptedException ex) {
				log.debug("The work continues after an interrupt", ex);
			}
		}
	}

	CompletableFuture<Void> runAsync(HeldLock lock) {
		return CompletableFuture.runAsync(() -> run(lock::isHeld), (task) -> new Thread(task).start());
	}

	private static boolean check(Callable<Boolean> isHeld) {
		try {
			return isHeld.call();
		}
		catch (Exception ex) {
			log.debug("The client does not confirm its lock", ex);
			return false;
		}
	}

	boolean isRunning() {
		return this.begun && !this.finished.isDone();
	}

	boolean reportsHeld() {
		if (!isRunning()) {
			return false;
		}
		CompletableFuture<Boolean> request = this.finished.thenApply((nothing) -> false);
		this.requests.add(request);
		return request.orTimeout(Settings.BOUND.toSeconds(), TimeUnit.SECONDS).join();
	}

	void finish() {
		this.finished.complete(null);
	}

}
