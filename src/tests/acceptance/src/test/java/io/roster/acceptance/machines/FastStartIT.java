package io.roster.acceptance.machines;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.TimeUnit;

import io.roster.acceptance.Java;
import io.roster.acceptance.Repository;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The packages' script {@code fast-start}. {@code roster.jar} runs a command here, which
 * is cheaper than a server.
 */
@Tag("faults")
@EnabledOnOs(OS.LINUX)
class FastStartIT {

	@TempDir
	private Path folder;

	@BeforeEach
	void install() throws IOException {
		Files.copy(Repository.jar("src/server"), this.folder.resolve("roster.jar"));
		Files.copy(Repository.root().resolve("src/server/src/packages/fast-start"), this.folder.resolve("fast-start"),
				StandardCopyOption.COPY_ATTRIBUTES);
		Files.copy(Repository.root().resolve("src/server/src/packages/jvm.flags"), this.folder.resolve("jvm.flags"));
		Files.writeString(this.folder.resolve("classes.txt"), "io/roster/server/RosterServer\n");
	}

	@Test
	void usesOnlyFilesThatAreWholeAndUpToDate() throws Exception {
		assertThat(run(0, "./fast-start --prepare \"$JAVA\"")).isEmpty();
		String start = "./fast-start \"$JAVA\" -Xlog:class+load -XX:+PrintFlagsFinal -jar roster.jar completion";
		assertThat(run(0, start)).contains("RosterServer source: shared objects file")
			.containsPattern("UseCompactObjectHeaders += true");
		assertThat(run(0, "JAVA_TOOL_OPTIONS=-XX:-UseCompactObjectHeaders " + start))
			.contains("RosterServer source: file:")
			.containsPattern("UseCompactObjectHeaders += false");
		assertThat(run(0, "JAVA_TOOL_OPTIONS=-XX:Flags=own.flags ./fast-start echo -jar roster.jar"))
			.contains("classes.jsa")
			.doesNotContain("jvm.flags");
		assertThat(run(0, "./fast-start echo -XX:AOTCache=own.aot -jar roster.jar"))
			.isEqualTo("-XX:AOTCache=own.aot -jar roster.jar\n");

		run(0, "cd \"$ROSTER_CACHE\"/server && mv classes.jsa whole && head -c 100000 whole >classes.jsa");
		assertRunsUnchanged();
		run(0, "cd \"$ROSTER_CACHE\"/server && mv -f whole classes.jsa && mv lib/snakeyaml* .");
		assertRunsUnchanged();
		run(0, "cd \"$ROSTER_CACHE\"/server && mv snakeyaml* lib");
		assertThat(run(0, "./fast-start echo -jar roster.jar 'a  *'")).endsWith("/server/roster.jar a  *\n");

		Files.writeString(this.folder.resolve("roster.jar"), "another version", StandardOpenOption.APPEND);
		assertRunsUnchanged();
	}

	@Test
	void aFailedPreparationLeavesNothingBehind() throws Exception {
		assertThat(run(1, "./fast-start --prepare false")).contains("cannot be unpacked");
		assertThat(this.folder.resolve("cache")).isEmptyDirectory();
		assertRunsUnchanged();
	}

	private void assertRunsUnchanged() throws Exception {
		assertThat(run(0, "./fast-start echo -jar roster.jar")).endsWith("sudo roster --prepare\n-jar roster.jar\n");
	}

	private String run(int exitCode, String script) throws Exception {
		Path log = this.folder.resolve("log");
		ProcessBuilder builder = new ProcessBuilder("sh", "-c", script).directory(this.folder.toFile())
			.redirectErrorStream(true)
			.redirectOutput(log.toFile());
		builder.environment().put("JAVA", Java.executable());
		builder.environment().put("ROSTER_CACHE", this.folder.resolve("cache").toString());
		Process process = builder.start();
		try {
			assertThat(process.waitFor(5, TimeUnit.MINUTES)).as(script).isTrue();
		}
		finally {
			process.descendants().forEach(ProcessHandle::destroyForcibly);
			process.destroyForcibly();
		}
		assertThat(process.exitValue()).as(Files.readString(log)).isEqualTo(exitCode);
		return Files.readString(log);
	}

}
