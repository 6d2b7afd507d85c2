package com.example.shop;

import java.util.List;
import java.util.concurrent.CompletableFuture;

import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/** Scheduled and asynchronous work. */
@Component
class Jobs {

	private final CompletableFuture<List<String>> scheduledCallers = new CompletableFuture<>();

	private volatile boolean flushed;

	/** Records the classes on the stack, which include each wrapper of the task. */
	@Scheduled(cron = "* * * * * *")
	void tick() {
		this.scheduledCallers
			.complete(StackWalker.getInstance().walk((frames) -> frames.map((frame) -> frame.getClassName()).toList()));
	}

	@Async("auditExecutor")
	CompletableFuture<String> threadName() {
		return CompletableFuture.completedFuture(Thread.currentThread().getName());
	}

	@Async("auditExecutor")
	void flush() {
		this.flushed = true;
	}

	CompletableFuture<List<String>> scheduledCallers() {
		return this.scheduledCallers;
	}

	boolean isFlushed() {
		return this.flushed;
	}

}
