package io.roster.registry.ensemble.backup;

import java.util.function.LongSupplier;

/**
 * A third of the free heap, for one task. An embedded member may be using most of the
 * heap. A collection pauses the whole server, so it is forced only once, and only before
 * the task would be refused. Not thread-safe.
 */
final class HeapShare {

	private static final int PARTS = 3;

	private final LongSupplier freeBytes;

	private final Runnable collection;

	private long maxBytes;

	private boolean hasCollected;

	HeapShare(LongSupplier freeBytes, Runnable collection) {
		this.freeBytes = freeBytes;
		this.collection = collection;
		this.maxBytes = freeBytes.getAsLong() / PARTS;
	}

	static HeapShare ofThisProcess() {
		Runtime runtime = Runtime.getRuntime();
		return new HeapShare(() -> runtime.maxMemory() - runtime.totalMemory() + runtime.freeMemory(), runtime::gc);
	}

	/** Returns whether a task that holds nothing yet may take this many bytes. */
	boolean hasRoomFor(long bytes) {
		return fits(bytes, 0);
	}

	/** Returns whether the task may keep the bytes that it already holds. */
	boolean mayKeep(long bytes) {
		return fits(bytes, bytes);
	}

	private boolean fits(long bytes, long heldBytes) {
		if (bytes > this.maxBytes && !this.hasCollected) {
			this.hasCollected = true;
			this.collection.run();
			this.maxBytes = (this.freeBytes.getAsLong() + heldBytes) / PARTS;
		}
		return bytes <= this.maxBytes;
	}

}
