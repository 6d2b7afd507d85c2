package io.roster.acceptance.siege;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

import io.roster.acceptance.LiveHeap;

/**
 * What a process takes of its machine.
 *
 * @param heapMegabytes what is reachable in its heap
 * @param threads its threads
 * @param descriptors its open files and sockets
 */
record Footprint(long heapMegabytes, long threads, long descriptors) {

	/** Caches and pools that were filled for the first time. */
	private static final Footprint TOLERANCE = new Footprint(24, 20, 20);

	static Footprint of(long pid) throws IOException, InterruptedException {
		Path process = Path.of("/proc", Long.toString(pid));
		return new Footprint(LiveHeap.bytes(pid) >> 20, count(process.resolve("task")), count(process.resolve("fd")));
	}

	private static long count(Path folder) throws IOException {
		try (Stream<Path> files = Files.list(folder)) {
			return files.count();
		}
	}

	/** Whether this is about as little as it was before. */
	boolean isBackTo(Footprint before) {
		return this.heapMegabytes <= before.heapMegabytes + TOLERANCE.heapMegabytes
				&& this.threads <= before.threads + TOLERANCE.threads
				&& this.descriptors <= before.descriptors + TOLERANCE.descriptors;
	}

}
