package io.roster.acceptance.chart;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;

import io.roster.acceptance.Http;
import io.roster.ensemble.FreePorts;
import io.roster.ensemble.LocalEnsemble;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Starts each application as its pod does, but without a container: with the files and
 * the entry point of its image, and with the chart's memory limit and JVM options. The
 * property {@code images.jre} names the JRE that the images were built with.
 */
@Tag("images")
class ImagesIT {

	@TempDir
	private Path folder;

	@ParameterizedTest
	@ValueSource(strings = { "registry-server", "lock-service", "demo-bikesvc", "demo-consumer" })
	void becomesReadyWithItsClassArchive(String application) throws Exception {
		Manifests chart = Manifests.rendered("roster", "1.33", Map.of("demos.enabled", true));
		Map<String, Object> pod = Manifests.map(chart.object("Deployment", application), "spec", "template");
		String probe = Manifests.text(pod, "spec", "containers", 0, "readinessProbe", "httpGet", "path");
		int port = FreePorts.next();
		try (LocalEnsemble ensemble = LocalEnsemble.start(1)) {
			Process process = start(Image.unpack(application, this.folder), pod, port, ensemble);
			try {
				await().atMost(Duration.ofMinutes(5))
					.until(() -> !process.isAlive()
							|| Http.get(URI.create("http://127.0.0.1:" + port + probe)).is(200));
				assertThat(process.isAlive()).as(Files.readString(this.folder.resolve("log"))).isTrue();
				assertThat(Files.readString(this.folder.resolve("classes"))
					.contains("org.springframework.boot.SpringApplication source: shared objects file"))
					.as("Java uses the class archive")
					.isTrue();
				assertThat(this.folder.resolve("log")).content().containsPattern("UseCompactObjectHeaders += true");
			}
			finally {
				process.destroyForcibly().waitFor();
			}
		}
	}

	private Process start(Image image, Map<String, Object> pod, int port, LocalEnsemble ensemble) throws IOException {
		String jre = Objects.requireNonNull(System.getProperty("images.jre"), "Name the images' JRE: -Dimages.jre=");
		List<String> command = new ArrayList<>(
				List.of(jre + "/bin/java", "-Xlog:class+load:file=classes", "-XX:+PrintFlagsFinal"));
		command.addAll(containerOptions(pod));
		command.addAll(image.javaArguments());
		command.addAll(List.of("--server.address=127.0.0.1", "--server.port=" + port,
				"--spring.cloud.zookeeper.connect-string=" + ensemble.connectString(), "--roster.console.lock-service=",
				"--roster.locks.client.urls=http://127.0.0.1:" + FreePorts.next()));
		ProcessBuilder builder = new ProcessBuilder(command).directory(this.folder.toFile())
			.redirectErrorStream(true)
			.redirectOutput(this.folder.resolve("log").toFile());
		builder.environment().clear();
		builder.environment().put("JAVA_TOOL_OPTIONS", Manifests.environment(pod).get("JAVA_TOOL_OPTIONS"));
		return builder.start();
	}

	/** Returns what Java chooses by itself in a container with the pod's memory limit. */
	private static List<String> containerOptions(Map<String, Object> pod) {
		String limit = Manifests.text(pod, "spec", "containers", 0, "resources", "limits", "memory");
		assertThat(limit).endsWith("Mi");
		int mebibytes = Integer.parseInt(limit.replace("Mi", ""));
		return List.of("-XX:MaxRAM=" + mebibytes + "m", (mebibytes < 1792) ? "-XX:+UseSerialGC" : "-XX:+UseG1GC");
	}

}
