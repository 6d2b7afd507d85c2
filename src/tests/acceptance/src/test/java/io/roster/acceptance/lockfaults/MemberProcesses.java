package io.roster.acceptance.lockfaults;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import io.roster.acceptance.Host;
import io.roster.acceptance.Java;
import io.roster.ensemble.LocalEnsemble;
import io.roster.ensemble.MemberConfig;
import io.roster.ensemble.MemberProcess;
import io.roster.ensemble.MemberStorage;
import io.roster.ensemble.status.MemberAddress;
import io.roster.ensemble.status.ServerEntry;

/**
 * Members of an ensemble, each a process on a host of its own.
 */
final class MemberProcesses implements AutoCloseable {

	private final Path folder;

	private final List<Host> hosts;

	private final Map<Integer, Process> processes = new TreeMap<>();

	/**
	 * Starts one member on each host.
	 * @param folder holds one data directory per member
	 * @param hosts where they run
	 */
	MemberProcesses(Path folder, List<Host> hosts) {
		this.folder = folder;
		this.hosts = hosts;
		IntStream.rangeClosed(1, hosts.size()).forEach(this::start);
	}

	String connectString() {
		return this.hosts.stream()
			.map((host) -> new MemberAddress(host.address(), MemberAddress.DEFAULT_CLIENT_PORT).toString())
			.collect(Collectors.joining(","));
	}

	/** Starts a member on its data, and returns at once. */
	synchronized void start(int id) {
		List<String> command = new ArrayList<>(this.hosts.get(id - 1).command());
		command.addAll(List.of(Java.executable(), "-Djava.net.preferIPv4Stack=true", "-XX:TieredStopAtLevel=1",
				"-Xmx128m", "-Dacceptance.zookeeper-log=info", "-classpath", System.getProperty("java.class.path"),
				MemberProcess.class.getName()));
		try {
			command.addAll(List.of(configuration(id).toString(), Integer.toString(id)));
			Path log = this.folder.resolve("member-" + id + ".log");
			this.processes.put(id,
					new ProcessBuilder(command).redirectErrorStream(true)
						.redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
						.start());
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	private Path configuration(int id) throws IOException {
		List<ServerEntry> servers = IntStream.rangeClosed(1, this.hosts.size()).mapToObj((number) -> {
			String address = this.hosts.get(number - 1).address();
			return new ServerEntry(number, address, 2888, 3888, false,
					new MemberAddress(address, MemberAddress.DEFAULT_CLIENT_PORT));
		}).toList();
		Path data = this.folder.resolve("member-" + id);
		// All logs are read in the end.
		MemberStorage storage = new MemberStorage(data, data, 3, 0);
		MemberConfig config = new MemberConfig(id, MemberConfig.member(id, data, servers).client(), storage,
				LocalEnsemble.FAST, servers, Map.of("maxClientCnxns", "0"));
		Path file = this.folder.resolve("member-" + id + ".cfg");
		try (Writer writer = Files.newBufferedWriter(file)) {
			config.toProperties().store(writer, null);
		}
		return file;
	}

	/** Ends a member as {@code kill -9} does. */
	synchronized void stop(int id) {
		Process process = this.processes.remove(id);
		if (process != null) {
			process.destroyForcibly().onExit().join();
		}
	}

	synchronized long pid(int id) {
		return Objects.requireNonNull(this.processes.get(id)).pid();
	}

	@Override
	public void close() {
		IntStream.rangeClosed(1, this.hosts.size()).forEach(this::stop);
	}

}
