package io.roster.acceptance.machines;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import io.roster.acceptance.Java;
import io.roster.acceptance.Repository;
import io.roster.ensemble.FreePorts;
import io.roster.ensemble.status.EnsembleStatus;
import io.roster.ensemble.status.MemberAddress;
import io.roster.ensemble.status.MemberStatus.Role;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Starts an observer with the files of the guide, beside three members of
 * {@code roster.jar}. Only the addresses, the folder and the password are replaced.
 */
@Tag("faults")
class ObserverIT {

	private static final Pattern BLOCK = Pattern.compile("(?m)(?:^ {7}.*\\n)+");

	private static final Pattern LOGIN_FLAG = Pattern.compile("`(-D[\\w.]+=)/etc/zookeeper/jaas.conf`");

	private final int clientPort = FreePorts.next();

	@TempDir(cleanup = CleanupMode.ON_SUCCESS)
	private Path folder;

	@Test
	void anObserverOfTheGuideServes() throws Exception {
		try (Machines machines = new Machines(3, this.folder, this.folder)) {
			machines.startAll(Repository.jar("src/server"));
			Process observer = startObserver(machines);
			try {
				await("an observer that serves, see " + this.folder).atMost(Machine.BOUND)
					.pollInterval(Machine.POLL)
					.failFast(() -> !observer.isAlive())
					.until(this::isObserving);
				machines.all().forEach(Machine::awaitQuiet);
			}
			finally {
				observer.destroyForcibly().waitFor();
			}
		}
	}

	private Process startObserver(Machines machines) throws IOException {
		String page = Files.readString(Repository.root().resolve("src/docs/how-to/many-applications.md"));
		String guide = page.substring(page.indexOf("## Add observers without Kubernetes"));
		List<String> blocks = BLOCK.matcher(guide).results().map((block) -> block.group().stripIndent()).toList();
		Matcher loginFlag = LOGIN_FLAG.matcher(guide);
		assertThat(loginFlag.find()).as("whether the guide names the flag for the login").isTrue();
		Path data = Files.createDirectories(this.folder.resolve("observer"));
		Files.writeString(data.resolve("myid"), "101\n");
		Path settings = Files.writeString(this.folder.resolve("zoo.cfg"),
				withOwnAddresses(blocks.get(0), machines).replace("/var/lib/zookeeper", data.toString()));
		Path login = Files.writeString(this.folder.resolve("jaas.conf"),
				blocks.get(1).replace("PASSWORD", Machine.PASSWORD));
		return new ProcessBuilder(Java.executable(), "-Xmx128m", "-XX:TieredStopAtLevel=1", loginFlag.group(1) + login,
				"-classpath", System.getProperty("java.class.path"),
				"org.apache.zookeeper.server.quorum.QuorumPeerMain", settings.toString())
			.redirectErrorStream(true)
			.redirectOutput(this.folder.resolve("observer.log").toFile())
			.start();
	}

	private String withOwnAddresses(String printed, Machines machines) {
		String settings = printed;
		for (Machine machine : machines.all()) {
			String quorumAddress = machine.entry().substring(0, machine.entry().indexOf(';'));
			settings = settings.replace("roster-" + machine.id() + ":2888:3888", quorumAddress);
		}
		return settings.replace("observer-1:2888:3888:observer;2181",
				"127.0.0.1:%d:%d:observer;127.0.0.1:%d".formatted(FreePorts.next(), FreePorts.next(), this.clientPort));
	}

	private boolean isObserving() {
		MemberAddress address = new MemberAddress(MemberAddress.LOOPBACK, this.clientPort);
		return EnsembleStatus.of(List.of(address), Duration.ofSeconds(5))
			.members()
			.stream()
			.anyMatch((member) -> member.address().equals(address) && member.role() == Role.OBSERVER);
	}

}
