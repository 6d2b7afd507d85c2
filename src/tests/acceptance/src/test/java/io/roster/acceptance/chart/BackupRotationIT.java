package io.roster.acceptance.chart;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import com.sun.net.httpserver.HttpServer;
import io.roster.acceptance.InstalledCommand;
import io.roster.acceptance.Repository;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The script of the chart's CronJob, with the real command. The backups of two releases
 * serve as the data before and after a loss, because they are from two installations.
 */
@Tag("programs")
@EnabledOnOs(value = OS.LINUX, architectures = "amd64", disabledReason = "Helm is here as a library for Linux on amd64")
class BackupRotationIT {

	private static final Path LOST = Repository.root().resolve("src/release/0.1.0-preview.12/backup.snapshot");

	private static final Path PRESENT = Repository.root().resolve("src/release/0.1.0-preview.13/backup.snapshot");

	@TempDir
	Path backups;

	@TempDir
	Path temporary;

	@Test
	void onlyTheLastBackupOfLostDataOutlastsTheRotation() throws Exception {
		Files.copy(LOST, this.backups.resolve(name(1)));
		Files.copy(LOST, this.backups.resolve(name(2)));
		Files.copy(PRESENT, this.backups.resolve(name(3)));
		Files.copy(PRESENT, this.backups.resolve(name(4)));
		Files.writeString(this.backups.resolve("mine.snapshot"), "mine");

		assertThat(runTheJob(2)).hasSize(4).startsWith("before-loss-" + name(2), "mine.snapshot", name(4));
		assertThat(this.backups.resolve("before-loss-" + name(2))).hasSameBinaryContentAs(LOST);
	}

	@Test
	void afterManyLossesTheSmallestBackupIsDeleted() throws Exception {
		for (int day = 1; day <= 5; day++) {
			Files.writeString(this.backups.resolve("before-loss-" + name(day)), (day == 3) ? "" : "data");
		}
		Files.copy(LOST, this.backups.resolve(name(6)));

		assertThat(runTheJob(1)).hasSize(6)
			.startsWith(Stream.of(1, 2, 4, 5, 6).map((day) -> "before-loss-" + name(day)).toArray(String[]::new));
	}

	private static String name(int day) {
		return "roster-2020-01-0" + day + "T000000Z.snapshot";
	}

	/** Returns the sorted names of the files that are left. */
	private List<String> runTheJob(int keep) throws Exception {
		Map<String, Object> job = Manifests
			.rendered("roster", "1.33", Map.of("backup.schedule", "@daily", "backup.keep", keep))
			.object("CronJob", "roster-backup");
		HttpServer server = serve(Files.readAllBytes(PRESENT));
		try {
			run(Manifests.text(job, "spec", "jobTemplate", "spec", "template", "spec", "containers", 0, "command", 2),
					URI.create("http://127.0.0.1:" + server.getAddress().getPort()));
		}
		finally {
			server.stop(0);
		}
		try (Stream<Path> files = Files.list(this.backups)) {
			return files.map((file) -> file.getFileName().toString()).sorted().toList();
		}
	}

	private void run(String script, URI server) throws Exception {
		Path output = this.temporary.resolve("output");
		ProcessBuilder builder = new ProcessBuilder("sh", "-c", script).directory(this.backups.toFile())
			.redirectErrorStream(true)
			.redirectOutput(output.toFile());
		String path = new InstalledCommand(this.temporary, server).folder() + ":" + System.getenv("PATH");
		builder.environment()
			.putAll(Map.of("PATH", path, "ROSTER_URL", server.toString(), "JAVA_HOME",
					System.getProperty("java.home")));
		Process process = builder.start();
		try {
			assertThat(process.waitFor(2, TimeUnit.MINUTES)).isTrue();
			assertThat(process.exitValue()).as(Files.readString(output)).isZero();
		}
		finally {
			process.destroyForcibly();
		}
	}

	private static HttpServer serve(byte[] backup) throws IOException {
		HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
		server.createContext("/api/v1/ensemble/backup", (exchange) -> {
			try (exchange) {
				exchange.sendResponseHeaders(200, backup.length);
				exchange.getResponseBody().write(backup);
			}
		});
		server.start();
		return server;
	}

}
