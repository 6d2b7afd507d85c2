package io.roster.benchmark;

import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.roster.ensemble.FreePorts;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;

import org.springframework.util.StringUtils;

/**
 * Valkey servers on this machine. The first is the primary, and the others are its
 * replicas. The program is at {@code -Dbenchmark.valkey}.
 */
final class ValkeyServers extends MemberProcesses {

	private static final String HOST = "127.0.0.1";

	private static final Duration BOUND = Duration.ofSeconds(60);

	private final Path folder;

	private final List<Integer> ports;

	private final List<String> options;

	private ValkeyServers(int servers, Path folder, List<String> options) throws IOException {
		super(servers, folder);
		this.folder = folder;
		this.ports = Stream.generate(FreePorts::next).limit(servers).toList();
		this.options = options;
		startAll();
	}

	/**
	 * Starts one server with Valkey's defaults. It answers from memory, so a crash loses
	 * locks and fencing tokens.
	 * @return the server, {@code null} if there is no Valkey
	 */
	static @Nullable ValkeyServers startWithDefaults(Path folder, Report report) {
		return start("Redisson", 1, folder, report, List.of());
	}

	/**
	 * Starts servers that sync each write to the disk before they answer, as ZooKeeper's
	 * members do.
	 * @return the servers, {@code null} if there is no Valkey
	 */
	static @Nullable ValkeyServers startDurable(int servers, Path folder, Report report) {
		return start("durable Redisson", servers, folder, report,
				List.of("--appendonly", "yes", "--appendfsync", "always"));
	}

	private static @Nullable ValkeyServers start(String peer, int servers, Path folder, Report report,
			List<String> options) {
		try {
			return new ValkeyServers(servers, folder, options);
		}
		catch (IOException ex) {
			report.row("locks of " + peer, "", "not measured: " + ex.getMessage(), "");
			return null;
		}
	}

	@Override
	List<String> command(int member) throws IOException {
		Path data = Files.createDirectories(this.folder.resolve(name(member)));
		List<String> command = new ArrayList<>(List.of(System.getProperty("benchmark.valkey", "valkey-server"),
				"--bind", HOST, "--port", this.ports.get(member).toString(), "--dir", data.toString()));
		command.addAll(this.options);
		if (member != leader()) {
			command.addAll(List.of("--replicaof", HOST, this.ports.get(leader()).toString()));
		}
		return command;
	}

	@Override
	String name(int member) {
		return "valkey-" + this.ports.get(member);
	}

	/** Redisson waits only for the replicas that are connected at its first lock. */
	@Override
	void awaitReady() {
		int replicas = this.ports.size() - 1;
		Awaitility.await("Valkey on " + urls())
			.atMost(BOUND)
			.ignoreExceptions()
			.until(() -> countOnlineReplicas() == replicas);
	}

	private int countOnlineReplicas() throws IOException {
		try (Socket socket = new Socket(HOST, this.ports.get(leader()))) {
			socket.setSoTimeout((int) BOUND.toMillis());
			socket.getOutputStream().write("INFO replication\r\nQUIT\r\n".getBytes(StandardCharsets.UTF_8));
			String info = new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
			return StringUtils.countOccurrencesOf(info, "state=online");
		}
	}

	@Override
	int leader() {
		return 0;
	}

	/** Returns the addresses, separated by commas, with the primary first. */
	String urls() {
		return this.ports.stream().map((port) -> "valkey://" + HOST + ":" + port).collect(Collectors.joining(","));
	}

}
