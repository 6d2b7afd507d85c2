package io.roster.benchmark;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

/** The CPU time that each thread of another process has used. Empty except on Linux. */
final class ThreadTimes {

	private final Map<Task, Long> nanos = new HashMap<>();

	ThreadTimes(long pid) {
		File[] threads = new File("/proc/" + pid + "/task").listFiles();
		for (File thread : Objects.requireNonNullElse(threads, new File[0])) {
			try {
				String name = Files.readString(thread.toPath().resolve("comm")).strip();
				String time = Files.readString(thread.toPath().resolve("schedstat")).split(" ", 2)[0];
				this.nanos.put(new Task(thread.getName(), name), Long.parseLong(time));
			}
			catch (IOException ex) {
				// The thread has just ended.
			}
		}
	}

	/**
	 * Returns the milliseconds since an earlier reading, by the name of the thread.
	 * Threads that have ended meanwhile are missing.
	 */
	Map<String, Double> millisSince(ThreadTimes earlier) {
		Map<String, Double> millis = new HashMap<>();
		this.nanos.forEach((task, now) -> millis.merge(task.name(), (now - earlier.nanos.getOrDefault(task, 0L)) / 1e6,
				Double::sum));
		return millis;
	}

	private record Task(String id, String name) {
	}

}
