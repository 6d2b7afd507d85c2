package io.roster.benchmark;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * All processes that a part starts, and those that these start. The part's JVM leads a
 * process group, which every process below it joins.
 */
final class ProcessGroup {

	private static final String LEAD = "command -v setsid > /dev/null && exec setsid \"$@\"; exec \"$@\"";

	/**
	 * The input ends when the part does, even by {@code kill -9}. The name of a process
	 * group is the process id of its leader. If the part leads no group, there is none
	 * with this name, and nothing happens.
	 */
	private static final String WATCH = "trap '' HUP INT TERM; cat > /dev/null; kill -s KILL -- -\"$0\"";

	private ProcessGroup() {
	}

	/** Starts a command as the leader of a new group, with the output of this process. */
	static Process start(List<String> command) throws IOException {
		List<String> shell = new ArrayList<>(List.of("sh", "-c", LEAD, "benchmark"));
		shell.addAll(command);
		return new ProcessBuilder(shell).redirectOutput(ProcessBuilder.Redirect.INHERIT)
			.redirectError(ProcessBuilder.Redirect.INHERIT)
			.start();
	}

	/** Ends the whole group as soon as this process ends, in whichever way. */
	static void endWithThisProcess() throws IOException {
		new ProcessBuilder("sh", "-c", WATCH, Long.toString(ProcessHandle.current().pid()))
			.redirectError(ProcessBuilder.Redirect.DISCARD)
			.start();
	}

}
