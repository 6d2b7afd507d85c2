package io.roster.registry.ensemble.backup;

import java.util.function.LongSupplier;

import org.jspecify.annotations.Nullable;

/**
 * A third of the free heap, for one task. An embedded member may be using most of the
 * heap. Measuring it pauses the whole server, so a small task does without. Not
 * thread-safe.
 */
final class HeapShare {

	/** Small, because what the task holds by then no longer counts as free. */
	static final long UNMEASURED_BYTES = 1024 * 1024;

	private final LongSupplier freeBytes;

	private @Nullable Long maxBytes;

	HeapShare(LongSupplier freeBytes) {
		this.freeBytes = freeBytes;
	}

	static HeapShare ofThisProcess() {
		return new HeapShare(() -> {
			Runtime runtime = Runtime.getRuntime();
			runtime.gc();
			return runtime.maxMemory() - runtime.totalMemory() + runtime.freeMemory();
		});
	}

	/** Returns whether the task may hold this many bytes in all. */
	boolean allows(long bytes) {
		if (bytes <= UNMEASURED_BYTES) {
			return true;
		}
		if (this.maxBytes == null) {
			this.maxBytes = this.freeBytes.getAsLong() / 3;
		}
		return bytes <= this.maxBytes;
	}

}
