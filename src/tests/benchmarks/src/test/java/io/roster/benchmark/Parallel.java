package io.roster.benchmark;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;

/**
 * Runs many steps that mostly wait, before or after a measurement.
 */
final class Parallel {

	private static final int THREADS = 32;

	private Parallel() {
	}

	/** Blocks until all steps have ended, and throws if a step has failed. */
	static void forEach(IntStream numbers, IntConsumer step) {
		ExecutorService threads = Executors.newFixedThreadPool(THREADS);
		try {
			CompletableFuture
				.allOf(numbers.mapToObj((number) -> CompletableFuture.runAsync(() -> step.accept(number), threads))
					.toArray(CompletableFuture<?>[]::new))
				.join();
		}
		finally {
			threads.shutdown();
		}
	}

}
