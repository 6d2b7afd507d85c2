package io.roster.benchmark;

import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import io.roster.acceptance.Http;
import io.roster.acceptance.Java;
import io.roster.acceptance.Repository;
import io.roster.acceptance.RunningApplication;
import io.roster.ensemble.FreePorts;

import static org.awaitility.Awaitility.await;

/**
 * Starts {@code roster.jar} until it is ready, as the packages do and with
 * {@code java -jar}, in turns.
 */
final class StartBenchmark {

	private final Path folder;

	private final Path log;

	StartBenchmark(Path folder) {
		this.folder = folder;
		this.log = folder.resolve("start.log");
	}

	void run(Report report, int rounds) throws Exception {
		String jar = install(Repository.jar("src/server"));
		String script = install(Repository.root().resolve("src/server/src/packages/fast-start"));
		install(Repository.root().resolve("src/server/src/packages/jvm.flags"));
		complete(Repository.root().resolve("src/release/class-list").toString(), Java.executable(), jar, "classes.txt");
		complete(script, "--prepare", Java.executable());
		List<String> java = List.of(Java.executable(), "-Xmx256m", "-jar", jar);
		List<String> unit = List.of(script, Java.executable(), "-Xmx256m", RunningApplication.serverFlags(), "-jar",
				jar);
		Starts packaged = new Starts(new Samples(), new Samples());
		Starts plain = new Starts(new Samples(), new Samples());
		for (int round = 0; round < rounds; round++) {
			measure(unit, packaged);
			measure(java, plain);
		}
		report.times("start of roster.jar: CPU time", "packages", packaged.cpu(), "java -jar", plain.cpu());
		report.times("start of roster.jar: until ready", "packages", packaged.elapsed(), "java -jar", plain.elapsed());
	}

	private String install(Path file) throws Exception {
		return Files.copy(file, this.folder.resolve(file.getFileName()), StandardCopyOption.COPY_ATTRIBUTES).toString();
	}

	private void complete(String... command) throws Exception {
		if (launch(List.of(command)).waitFor() != 0) {
			throw new IllegalStateException(command[0] + " failed: " + Files.readString(this.log));
		}
	}

	private void measure(List<String> java, Starts starts) throws Exception {
		int port = FreePorts.next();
		URI readiness = URI.create("http://127.0.0.1:" + port + "/actuator/health/readiness");
		List<String> command = new ArrayList<>(java);
		command.addAll(List.of("--server.port=" + port, "--roster.embedded.client-port=" + FreePorts.next(),
				"--roster.embedded.data-dir=" + this.folder.resolve("data-" + port)));
		long begin = System.nanoTime();
		Process server = launch(command);
		try {
			await("the server of " + this.log).atMost(Duration.ofMinutes(5))
				.failFast(() -> !server.isAlive())
				.until(() -> Http.get(readiness).is(200));
			starts.elapsed().add(System.nanoTime() - begin);
			starts.cpu().add(cpuTime(server).toNanos());
		}
		finally {
			server.destroyForcibly().waitFor();
		}
	}

	/** With the ended children, which have made the script's checksums: see proc(5). */
	private static Duration cpuTime(Process process) throws Exception {
		String[] fields = Files.readString(Path.of("/proc/" + process.pid() + "/stat")).split(" ", -1);
		return Duration.ofMillis(10 * Stream.of(fields).skip(13).limit(4).mapToLong(Long::parseLong).sum());
	}

	private Process launch(List<String> command) throws Exception {
		ProcessBuilder builder = new ProcessBuilder(command).directory(this.folder.toFile());
		builder.environment().keySet().retainAll(List.of("PATH"));
		builder.environment().put("ROSTER_CACHE", this.folder.toString());
		return builder.redirectErrorStream(true).redirectOutput(this.log.toFile()).start();
	}

	private record Starts(Samples cpu, Samples elapsed) {
	}

}
