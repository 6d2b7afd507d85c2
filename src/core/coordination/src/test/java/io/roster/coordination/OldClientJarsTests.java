package io.roster.coordination;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;

import io.roster.coordination.spring.ZookeeperAccessAutoConfiguration;
import io.roster.ensemble.LocalEnsemble;
import org.apache.zookeeper.AddWatchMode;
import org.apache.zookeeper.Version;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.boot.SpringApplication;
import org.springframework.cloud.zookeeper.ZookeeperAutoConfiguration;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs programs in their own processes, with one or both jars of ZooKeeper 3.8.
 */
@Tag("slow")
class OldClientJarsTests {

	private static LocalEnsemble ensemble;

	@TempDir
	Path folder;

	@BeforeAll
	static void start() {
		ensemble = LocalEnsemble.start(1);
	}

	@AfterAll
	static void stop() {
		ensemble.close();
	}

	@Test
	void matchingJarsFollowChangesWithoutReadingAgainAndCloseOnlyTheirOwnWatch() throws Exception {
		assertThat(run(MirrorProgram.class, 0, "zookeeper", "zookeeper-jute")).contains("Mirrored with 3.8.")
			.doesNotContain("NoSuchMethodError");
	}

	@Test
	void anOlderClientFailsTheStartAndNamesTheDependencyToAdd() throws Exception {
		assertThat(run(SpringProgram.class, 1, "zookeeper")).contains("APPLICATION FAILED TO START")
			.containsPattern("zookeeper 3\\.8\\.\\d+ and zookeeper-jute " + Version.getVersion())
			.contains("<artifactId>zookeeper-jute</artifactId><version>3.8.");
	}

	@Test
	@Tag("variant")
	void anOlderJuteIsRejectedWithoutSpring() throws Exception {
		assertThat(run(MirrorProgram.class, 1, "zookeeper-jute"))
			.contains("zookeeper " + Version.getVersion() + " and zookeeper-jute 3.8.");
	}

	private String run(Class<?> program, int exitCode, String... oldJars) throws Exception {
		List<String> classPath = new ArrayList<>(
				List.of(System.getProperty("java.class.path").split(File.pathSeparator)));
		for (String jar : oldJars) {
			assertThat(classPath.removeIf((entry) -> new File(entry).getName().startsWith(jar + "-3."))).isTrue();
			classPath.add("target/zookeeper-old/" + jar + ".jar");
		}
		Path log = this.folder.resolve("program.log");
		Process process = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
				"-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-cp", String.join(File.pathSeparator, classPath),
				program.getName(), ensemble.connectString())
			.redirectErrorStream(true)
			.redirectOutput(log.toFile())
			.start();
		try {
			assertThat(process.waitFor(3, TimeUnit.MINUTES)).isTrue();
			String output = Files.readString(log);
			assertThat(process.exitValue()).as("%s", output).isEqualTo(exitCode);
			return output;
		}
		finally {
			process.destroyForcibly();
		}
	}

	static final class MirrorProgram {

		public static void main(String[] args) throws Exception {
			try (Coordination coordination = Coordination.connect(args[0], Duration.ofSeconds(30))) {
				Mirror closed = Expect.loaded(coordination.mirror("/old", MirrorOptions.withData()));
				Mirror mirror = Expect.loaded(coordination.mirror("/old", MirrorOptions.withData()));
				Recorder recorder = new Recorder();
				mirror.subscribe(recorder);
				Expect.soon(() -> assertThat(recorder.events()).hasSize(1));
				closed.close();
				coordination.client().create().creatingParentsIfNeeded().forPath("/old/a");
				Expect.names(mirror, "a");
				coordination.client().delete().forPath("/old/a");
				Expect.names(mirror);
				assertThat(recorder.all(MirrorEvent.Synced.class)).hasSize(1);

				List<String> paths = new CopyOnWriteArrayList<>();
				Objects.requireNonNull(coordination.currentHandle())
					.addWatch("/old", (event) -> paths.add(event.getPath()), AddWatchMode.PERSISTENT_RECURSIVE);
				mirror.close();
				coordination.client().create().forPath("/old/b");
				Expect.soon(() -> assertThat(paths).containsExactly("/old/b"));
			}
			System.out.println("Mirrored with " + Version.getVersion());
		}

	}

	static final class SpringProgram {

		public static void main(String[] args) {
			new SpringApplication(ZookeeperAccessAutoConfiguration.class, ZookeeperAutoConfiguration.class)
				.run("--spring.cloud.zookeeper.connect-string=" + args[0])
				.close();
		}

	}

}
