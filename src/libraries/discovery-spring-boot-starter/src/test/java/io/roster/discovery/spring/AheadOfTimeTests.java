package io.roster.discovery.spring;

import java.io.File;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import javax.tools.ToolProvider;

import io.roster.ensemble.RefusingPort;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.SpringApplicationAotProcessor;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * An application with all that Roster has something for, when Spring processes it ahead
 * of time. The sample {@code feign} runs after that.
 */
@Tag("slow")
class AheadOfTimeTests {

	public static void main(String[] arguments) {
		SpringApplication.run(TestApplication.class, arguments);
	}

	/** Generated code cannot use classes that are not public. */
	@Test
	void anApplicationIsProcessedWithoutAnEnsemble(@TempDir Path folder) throws Exception {
		process(AheadOfTimeTests.class.getName(), folder + "/sources", folder + "/resources", folder + "/classes",
				"com.example", "application", "--spring.cloud.zookeeper.connect-string=" + RefusingPort.address(),
				"--spring.config.import=zookeeper:", "--spring.cloud.zookeeper.config.enabled=true",
				"--spring.cloud.loadbalancer.clients.zoned.configurations=zone-preference",
				// Spring Cloud Gateway cannot be processed with it
				"--spring.cloud.refresh.enabled=false");
		assertThat(folder.resolve("resources/META-INF/native-image/com.example/application/reachability-metadata.json"))
			.content()
			.as("the content of roster.discovery.snapshot-file")
			.contains("SnapshotFile$Stored\"", "SnapshotFile$StoredInstance\"");
		List<String> sources = sources(folder);
		assertThat(sources).anyMatch((source) -> source.contains("any_service"))
			.anyMatch((source) -> source.contains("zoned"));
		List<String> arguments = new ArrayList<>(List.of("-d", folder + "/classes", "-cp",
				folder + "/classes" + File.pathSeparator + System.getProperty("java.class.path")));
		arguments.addAll(sources);
		assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments.toArray(String[]::new)))
			.isZero();
	}

	/** In a process of its own: classes that another test has made are not made again. */
	private static void process(String... arguments) throws Exception {
		List<String> command = new ArrayList<>(
				List.of(System.getProperty("java.home") + "/bin/java", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC",
						"-cp", System.getProperty("java.class.path"), SpringApplicationAotProcessor.class.getName()));
		command.addAll(List.of(arguments));
		Process process = new ProcessBuilder(command).redirectErrorStream(true)
			.redirectOutput(Redirect.appendTo(Path.of("target", "ahead-of-time.log").toFile()))
			.start();
		try {
			assertThat(process.waitFor(3, TimeUnit.MINUTES)).isTrue();
			assertThat(process.exitValue()).isZero();
		}
		finally {
			process.destroyForcibly();
		}
	}

	private static List<String> sources(Path folder) throws IOException {
		try (Stream<Path> files = Files.walk(folder.resolve("sources"))) {
			return files.map(Path::toString).filter((file) -> file.endsWith(".java")).toList();
		}
	}

}
