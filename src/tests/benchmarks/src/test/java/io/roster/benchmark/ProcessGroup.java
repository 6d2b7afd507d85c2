package io.roster.benchmark;

import java.io.IOException;

/**
 * All processes that the benchmarks start, and those that these start. The POM starts the
 * benchmarks as the leader of a process group, which every process below them joins.
 */
final class ProcessGroup {

	/**
	 * The input ends when the benchmarks do, even by {@code kill -9}. The name of a
	 * process group is the process id of its leader. If the benchmarks lead no group,
	 * there is none with this name, and nothing happens.
	 */
	private static final String WATCH = "trap '' HUP INT TERM; cat > /dev/null; kill -s KILL -- -\"$0\"";

	private ProcessGroup() {
	}

	/** Ends the whole group as soon as this process ends, in whichever way. */
	static void endWithThisProcess() throws IOException {
		new ProcessBuilder("sh", "-c", WATCH, Long.toString(ProcessHandle.current().pid()))
			.redirectError(ProcessBuilder.Redirect.DISCARD)
			.start();
	}

}
