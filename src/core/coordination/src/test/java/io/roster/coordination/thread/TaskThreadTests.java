package io.roster.coordination.thread;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class TaskThreadTests {

	/** Later, a process at its limit of threads could not start the thread. */
	@Test
	void theThreadIsThereBeforeItsFirstTask() {
		try (TaskThread unused = new TaskThread("without-tasks")) {
			assertThat(Thread.getAllStackTraces().keySet()).extracting(Thread::getName).contains("without-tasks");
		}
	}

}
