package io.roster.lockservice;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/** Runs the manual's program that shares a lock between Curator and REST, unchanged. */
@ExtendWith(SharedReplicas.Resolver.class)
@Tag("slow")
@Tag("variant")
class SameLockSampleTests {

	@Test
	void curatorAndRestExcludeEachOther(SharedReplicas shared, @TempDir Path folder) throws Exception {
		Path log = folder.resolve("output.log");
		String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
		Process program = new ProcessBuilder(java, "-XX:TieredStopAtLevel=1", "-cp",
				System.getProperty("java.class.path"), "../src/samples/SameLock.java", shared.connectString(),
				shared.replica().url().toString())
			.redirectErrorStream(true)
			.redirectOutput(log.toFile())
			.start();
		try {
			assertThat(program.waitFor(2, TimeUnit.MINUTES)).as("the program has ended").isTrue();
			String output = Files.readString(log);
			assertThat(program.exitValue()).as(output).isZero();
			assertThat(output.lines()).containsSubsequence("409", "200", "false");
		}
		finally {
			program.destroyForcibly();
		}
	}

}
