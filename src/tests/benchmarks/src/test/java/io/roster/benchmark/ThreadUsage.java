package io.roster.benchmark;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.util.HashMap;
import java.util.Map;

import com.sun.management.ThreadMXBean;

/**
 * A snapshot of the CPU time and the allocated bytes of each thread in this JVM. A thread
 * that ends between two snapshots is not counted.
 */
final class ThreadUsage {

	/** The name of threads whose work is not the application's. */
	static final String UNCOUNTED = "uncounted";

	private final ThreadTimes times = new ThreadTimes(ProcessHandle.current().pid());

	private final Map<Long, Long> bytes = new HashMap<>();

	ThreadUsage() {
		ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
		for (ThreadInfo thread : threads.getThreadInfo(threads.getAllThreadIds())) {
			if (thread != null && !thread.getThreadName().equals(UNCOUNTED)) {
				this.bytes.put(thread.getThreadId(), threads.getThreadAllocatedBytes(thread.getThreadId()));
			}
		}
	}

	CallCost perCallSince(ThreadUsage before, long calls) {
		double millis = 0;
		double compilerMillis = 0;
		for (Map.Entry<String, Double> thread : this.times.millisSince(before.times).entrySet()) {
			String name = thread.getKey();
			if (name.contains(" Compiler") || name.startsWith("Sweeper")) {
				compilerMillis += thread.getValue();
			}
			else if (!name.equals(UNCOUNTED)) {
				millis += thread.getValue();
			}
		}
		return new CallCost(1000 * millis / calls, bytesSince(before) / calls, 1000 * compilerMillis / calls);
	}

	private double bytesSince(ThreadUsage before) {
		double sum = 0;
		for (Map.Entry<Long, Long> thread : this.bytes.entrySet()) {
			// The JVM reports -1 for a thread that has just ended.
			sum += Math.max(0, thread.getValue() - before.bytes.getOrDefault(thread.getKey(), 0L));
		}
		return sum;
	}

}
