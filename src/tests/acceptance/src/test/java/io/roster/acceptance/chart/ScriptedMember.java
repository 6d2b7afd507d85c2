package io.roster.acceptance.chart;

import java.io.File;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.roster.acceptance.Java;
import io.roster.ensemble.FreePorts;
import org.apache.zookeeper.server.PurgeTxnLog;
import org.apache.zookeeper.server.quorum.QuorumPeerMain;
import org.jspecify.annotations.Nullable;

import org.springframework.util.FileSystemUtils;

/**
 * A ZooKeeper process that the chart's start script runs. In place of a pod, it has a
 * folder and a loopback address of its own. It purges from the first mebibyte on.
 */
final class ScriptedMember {

	private static final Pattern LIBRARIES = Pattern
		.compile("zookeeper-|slf4j-api|metrics-core|snappy-java|commons-io|netty-");

	private static final String JAVA = "'" + Java.executable() + "' $SERVER_JVMFLAGS $JVMFLAGS ";

	private final int ordinal;

	private Ensemble ensemble;

	private final Path folder;

	/** Without a container, the script's background jobs would outlive it. */
	private final List<ProcessHandle> jobs = new ArrayList<>();

	private List<String> overrides = List.of();

	private @Nullable Process script;

	private ScriptedMember(int ordinal, Ensemble ensemble, Path folder) {
		this.ordinal = ordinal;
		this.ensemble = ensemble;
		this.folder = folder;
	}

	static List<ScriptedMember> ensemble(int size, Path folder) {
		Ensemble ensemble = new Ensemble(size, FreePorts.next(), FreePorts.next(), FreePorts.next(), FreePorts.next());
		return IntStream.range(0, size)
			.mapToObj((ordinal) -> new ScriptedMember(ordinal, ensemble, folder.resolve("zookeeper-" + ordinal)))
			.toList();
	}

	/** Sets the number of members in this member's pod, from the next start on. */
	void resize(int size) {
		this.ensemble = new Ensemble(size, this.ensemble.clientPort(), this.ensemble.quorumPort(),
				this.ensemble.electionPort(), this.ensemble.metricsPort());
	}

	/** Overrides only these lines of {@code zoo.cfg}, from the next start on. */
	void configure(String... lines) {
		this.overrides = List.of(lines);
	}

	/** Returns this member's line in {@code zoo.cfg}, with this port for followers. */
	String serverLine(int quorumPort) {
		return serverLine(this.ordinal, quorumPort);
	}

	private String serverLine(int member, int quorumPort) {
		return "server.%d=%s:%d:%d%n".formatted(member + 1, host(member), quorumPort, this.ensemble.electionPort());
	}

	void start(String... jvmFlags) throws IOException {
		run(script(), String.join(" ", jvmFlags));
	}

	/** Starts ZooKeeper alone, as the official image does. */
	void startWithoutScript(String... jvmFlags) throws IOException {
		run("exec " + JAVA + QuorumPeerMain.class.getName() + " $1", String.join(" ", jvmFlags));
	}

	/** Starts ZooKeeper alone, after the chart's script for the members' login. */
	void startWithLogin(String stage, String password) throws IOException {
		Files.writeString(Files.createDirectories(this.folder.resolve("login")).resolve("password"), password);
		String login = Files.readString(ChartTests.CHART.resolve("files/login.sh"))
			.replaceAll("/(login|tmp)/", "./$1/");
		run("LOGIN_STAGE=" + stage + "\n" + login + "exec " + JAVA + QuorumPeerMain.class.getName() + " $1", "");
	}

	private void run(String commands, String jvmFlags) throws IOException {
		for (String name : List.of("data", "datalog", "tmp")) {
			Files.createDirectories(this.folder.resolve(name));
		}
		Files.writeString(this.folder.resolve("data/myid"), String.valueOf(this.ordinal + 1));
		Files.writeString(this.folder.resolve("zoo.cfg"), configuration());
		List<String> command = new ArrayList<>(List.of("bash", "-c", commands, "zookeeper.sh", "./zoo.cfg"));
		IntStream.range(0, this.ensemble.size()).forEach((each) -> command.add("zookeeper-" + each + "." + host(each)));
		ProcessBuilder builder = new ProcessBuilder(command).directory(this.folder.toFile())
			.redirectErrorStream(true)
			.redirectOutput(this.folder.resolve("log").toFile());
		builder.environment()
			.putAll(Map.of("HOSTNAME", "zookeeper-" + this.ordinal, "POD_IP", host(this.ordinal), "CLASSPATH",
					classPath(), "SERVER_JVMFLAGS", "-Xmx64m -XX:TieredStopAtLevel=1 -XX:+UseSerialGC " + jvmFlags));
		this.script = builder.start();
	}

	/** The tests' whole class path would make each start slow. */
	private static String classPath() {
		return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
			.filter((entry) -> LIBRARIES.matcher(new File(entry).getName()).lookingAt())
			.collect(Collectors.joining(File.pathSeparator));
	}

	private String configuration() {
		StringBuilder text = new StringBuilder("""
				tickTime=2000
				initLimit=10
				syncLimit=5
				snapCount=10
				dataDir=./data
				dataLogDir=./datalog
				admin.enableServer=false
				4lw.commands.whitelist=srvr,conf
				clientPortAddress=%s
				clientPort=%d
				""".formatted(host(this.ordinal), this.ensemble.clientPort()));
		for (int each = 0; each < this.ensemble.size(); each++) {
			text.append(serverLine(each, this.ensemble.quorumPort()));
		}
		return text + String.join("\n", this.overrides);
	}

	private String script() throws IOException {
		StringBuilder files = new StringBuilder();
		for (String name : List.of("volumes.sh", "ensemble-size.sh", "zookeeper.sh")) {
			files.append(Files.readString(ChartTests.CHART.resolve("files").resolve(name)));
		}
		return files.toString()
			.replaceAll("/(data|datalog|tmp)/", "./$1/")
			.replace("\"$host\" 2888", "\"${host#*.}\" 2888")
			.replace("\"$host\" 2181", "\"${host#*.}\" " + this.ensemble.clientPort())
			.replace("\"$host\" 7000", "\"${host#*.}\" " + this.ensemble.metricsPort())
			.replace(" 2888", " " + this.ensemble.quorumPort())
			.replace("127.0.0.1 2181", "$POD_IP " + this.ensemble.clientPort())
			.replace("> 1024", "> 0")
			.replace("sleep 10", "sleep 1")
			.replace("zkCleanup.sh", JAVA + PurgeTxnLog.class.getName() + " datalog data")
			.replace("/docker-entrypoint.sh zkServer.sh start-foreground", JAVA + QuorumPeerMain.class.getName());
	}

	private static String host(int ordinal) {
		return "127.0.0." + (ordinal + 1);
	}

	String connectString() {
		return host(this.ordinal) + ":" + this.ensemble.clientPort();
	}

	/** Returns the answer to {@code srvr}, which is empty while ZooKeeper is down. */
	String status() {
		try (Socket socket = new Socket(host(this.ordinal), this.ensemble.clientPort())) {
			socket.setSoTimeout(10_000);
			socket.getOutputStream().write("srvr".getBytes(StandardCharsets.US_ASCII));
			return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
		}
		catch (IOException ex) {
			return "";
		}
	}

	boolean serves() {
		return status().contains("Mode: ");
	}

	String log() throws IOException {
		return Files.readString(this.folder.resolve("log"));
	}

	/** Returns the place of a file that the container has at this absolute path. */
	Path file(String path) {
		return this.folder.resolve(path.substring(1));
	}

	InetSocketAddress metricsAddress() {
		return new InetSocketAddress(host(this.ordinal), this.ensemble.metricsPort());
	}

	boolean hasLoadedItsData() {
		return Files.exists(this.folder.resolve("data/version-2/currentEpoch"));
	}

	long snapshots() throws IOException {
		try (Stream<Path> files = Files.list(this.folder.resolve("data/version-2"))) {
			return files.filter((file) -> file.getFileName().toString().startsWith("snapshot.")).count();
		}
	}

	/** Returns the process of the script, which stands for the container. */
	Process container() {
		Process started = Objects.requireNonNull(this.script);
		started.descendants().forEach(this.jobs::add);
		return started;
	}

	ProcessHandle server() {
		return container().children()
			.filter((child) -> child.info().command().orElse("").endsWith("java"))
			.findFirst()
			.orElseThrow();
	}

	void kill() {
		if (this.script != null) {
			container().destroyForcibly();
			this.jobs.forEach(ProcessHandle::destroyForcibly);
			this.jobs.clear();
		}
	}

	void loseVolumes() throws IOException {
		FileSystemUtils.deleteRecursively(this.folder);
	}

	private record Ensemble(int size, int clientPort, int quorumPort, int electionPort, int metricsPort) {
	}

}
