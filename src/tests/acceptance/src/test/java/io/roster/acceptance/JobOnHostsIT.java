package io.roster.acceptance;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import io.roster.ensemble.FreePorts;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * A job that three machines start again and again by {@code roster lock}. Whatever
 * happens to the machine on which it runs, it never runs twice at a time.
 */
@Tag("faults")
@EnabledIf("io.roster.acceptance.Hosts#available")
class JobOnHostsIT {

	private static final int MACHINES = 3;

	private static final Duration BOUND = Duration.ofMinutes(2);

	/** The SHA-256 of the key {@code rk_fleet}. */
	private static final String HASH = "ffeffe7a209280af09171cac5f525935701fe11f5588039f25a10097568eb7cc";

	/** Each run takes two seconds, and tells all the time that it is there. */
	private static final String JOB = """
			for i in $(seq 20); do
			  echo "$0 $ROSTER_FENCING_TOKEN $(cut -d' ' -f1 /proc/uptime)" >> runs
			  sleep 0.1
			done
			""";

	private static final String MACHINE = """
			while :; do
			  ./roster lock job --ttl 10s -- sh -c "$1" "$0" 2>> errors &
			  echo $! > "pid-$0"
			  wait $!
			done
			""";

	@TempDir
	private Path folder;

	@Test
	void theJobRunsOnceAtATimeWhateverHappensToItsMachine() throws Exception {
		InstalledCommand.installIn(this.folder);
		try (Hosts hosts = Hosts.make(MACHINES);
				RunningApplication server = RunningApplication.launch("src/server", hosts.host(0), FreePorts.next(),
						this.folder, "roster.embedded.client-port=" + FreePorts.next(),
						"roster.embedded.data-dir=" + this.folder.resolve("data"),
						"roster.access.api-keys[0].principal=fleet", "roster.access.api-keys[0].role=operator",
						"roster.access.api-keys[0].hash=" + HASH)) {
			server.awaitReady();
			for (int machine = 1; machine <= MACHINES; machine++) {
				start(hosts.host(machine), machine, server.uri("").toString());
			}
			int cutOff = awaitOtherMachine(0);
			hosts.cut(Hosts.Cut.between(0, cutOff));
			int killed = awaitOtherMachine(cutOff);
			hosts.heal(Hosts.Cut.between(0, cutOff));
			signal("KILL", killed);
			int suspended = awaitOtherMachine(killed);
			long pid = signal("STOP", suspended);
			awaitOtherMachine(suspended);
			Command.run("kill -s CONT " + pid);
			int runs = runs().size();
			await().atMost(BOUND).until(() -> runs().size() > runs + 2);
		}
		double end = 0;
		for (Run run : runs().values()) {
			assertThat(run.begin()).as("%s", run).isGreaterThan(end);
			end = run.end();
		}
	}

	private void start(Host host, int machine, String server) throws IOException {
		List<String> command = new ArrayList<>(host.command());
		command.addAll(List.of("sh", "-c", MACHINE, Integer.toString(machine), JOB));
		ProcessBuilder builder = new ProcessBuilder(command).directory(this.folder.toFile());
		builder.environment()
			.putAll(Map.of("JAVA_HOME", System.getProperty("java.home"), "ROSTER_URL", server, "ROSTER_KEY",
					"rk_fleet"));
		builder.redirectErrorStream(true).redirectOutput(this.folder.resolve("machine-" + machine).toFile()).start();
	}

	/** Signals the command on a machine, and not its job. */
	private long signal(String signal, int machine) throws IOException {
		long pid = Long.parseLong(Files.readString(this.folder.resolve("pid-" + machine)).strip());
		Command.run("kill -s " + signal + " " + pid);
		return pid;
	}

	/** The machine of the latest run, as soon as it is another one. */
	private int awaitOtherMachine(int before) throws IOException {
		await().atMost(BOUND).until(() -> !runs().isEmpty() && runs().lastEntry().getValue().machine() != before);
		return runs().lastEntry().getValue().machine();
	}

	/** By their fencing tokens. */
	private TreeMap<Long, Run> runs() throws IOException {
		TreeMap<Long, Run> runs = new TreeMap<>();
		Path log = this.folder.resolve("runs");
		for (String line : Files.exists(log) ? Files.readAllLines(log) : List.<String>of()) {
			String[] words = line.split(" ");
			if (words.length == 3) {
				double at = Double.parseDouble(words[2]);
				runs.merge(Long.valueOf(words[1]), new Run(Integer.parseInt(words[0]), at, at),
						(run, next) -> new Run(run.machine(), run.begin(), next.end()));
			}
		}
		return runs;
	}

	/**
	 * One run of the job.
	 *
	 * @param machine where it was
	 * @param begin when it began, in seconds
	 * @param end when it told the last time that it was there
	 */
	private record Run(int machine, double begin, double end) {
	}

}
