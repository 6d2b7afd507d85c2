package io.roster.quickstart;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

class DemoProcessTests {

	@Test
	void aProcessWhosePidFileCannotBeWrittenIsStopped(@TempDir Path root) throws IOException {
		DemoFolder folder = DemoFolder.open(root);
		Files.createDirectory(folder.pidFile("idle").file());
		String program = Files.writeString(root.resolve("Idle.java"),
				"class Idle { public static void main(String[] a) throws Exception { Thread.currentThread().join(); } }")
			.toString();
		String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
		assertThatExceptionOfType(DemoException.class)
			.isThrownBy(() -> DemoProcess.start("idle", List.of(java, program), folder))
			.withMessageContaining("idle.pid");
		List<ProcessHandle> running = ProcessHandle.current()
			.children()
			.filter((child) -> child.info().commandLine().orElse("").contains(program))
			.toList();
		running.forEach(ProcessHandle::destroyForcibly);
		assertThat(running).isEmpty();
	}

}
