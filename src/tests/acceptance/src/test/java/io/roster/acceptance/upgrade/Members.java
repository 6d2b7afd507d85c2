package io.roster.acceptance.upgrade;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.roster.acceptance.Java;
import io.roster.ensemble.FreePorts;
import io.roster.ensemble.status.EnsembleStatus;
import io.roster.ensemble.status.MemberAddress;
import io.roster.ensemble.status.MemberStatus;
import org.awaitility.Awaitility;

/**
 * Three members, which are started and stopped with the quickstart's command.
 */
final class Members implements AutoCloseable {

	static final int COUNT = 3;

	private static final String OUTPUT = "member-commands.log";

	private static final Duration BOUND = Duration.ofMinutes(2);

	private final Path folder;

	private final List<Integer> ports = ports();

	Members(Path folder) throws IOException {
		this.folder = folder;
		Files.createDirectories(folder.resolve("run"));
		Files.writeString(folder.resolve("run/ports.properties"), """
				members=%s
				quorum=%s
				election=%s
				registry-server=1
				lock-service=1
				demo-consumer=1
				demo-bikesvc=1
				""".formatted(text(this.ports), text(ports()), text(ports())));
	}

	private static List<Integer> ports() {
		return Stream.generate(FreePorts::next).limit(COUNT).toList();
	}

	private static String text(List<Integer> ports) {
		return ports.stream().map(String::valueOf).collect(Collectors.joining(","));
	}

	String connectString() {
		return this.ports.stream().map((port) -> "127.0.0.1:" + port).collect(Collectors.joining(","));
	}

	void start(Build build, int id) throws IOException, InterruptedException {
		command(build, "start", id);
	}

	/** Restarts a member from another build, on the same data. */
	void restart(Build build, int id) throws IOException, InterruptedException {
		command(build, "stop", id);
		command(build, "start", id);
		awaitAll();
	}

	void awaitAll() {
		List<MemberAddress> addresses = this.ports.stream()
			.map((port) -> new MemberAddress(MemberAddress.LOOPBACK, port))
			.toList();
		Awaitility.await("all members")
			.atMost(BOUND)
			.until(() -> EnsembleStatus.of(addresses, Duration.ofSeconds(2))
				.members()
				.stream()
				.allMatch(MemberStatus::isServing));
	}

	private void command(Build build, String action, int id) throws IOException, InterruptedException {
		int exitCode = exitCode(build, action, id);
		if (exitCode != 0) {
			throw new AssertionError("member " + action + " " + id + " ended with " + exitCode + ": "
					+ Files.readString(this.folder.resolve(OUTPUT)));
		}
	}

	private int exitCode(Build build, String action, int id) throws IOException, InterruptedException {
		return new ProcessBuilder(Java.executable(), "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-jar",
				build.jar("src/quickstart").toString(), "member", action, String.valueOf(id), "--dir",
				this.folder.toString())
			.redirectErrorStream(true)
			.redirectOutput(ProcessBuilder.Redirect.appendTo(this.folder.resolve(OUTPUT).toFile()))
			.start()
			.waitFor();
	}

	/** Stops the members that run. */
	@Override
	public void close() throws IOException, InterruptedException {
		for (int id = 1; id <= COUNT; id++) {
			exitCode(Build.present(), "stop", id);
		}
	}

}
