package io.roster.acceptance.chart;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

import io.roster.acceptance.Repository;
import io.roster.ensemble.FreePorts;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * A follower waits for a new leader that opens its port late. The chart, Compose and
 * {@code roster.jar} rely on a setting that ZooKeeper does not document.
 */
@EnabledOnOs(value = OS.LINUX, architectures = "amd64", disabledReason = "Helm is here as a library for Linux on amd64")
@Tag("slow")
class LateLeaderTests {

	private static final String SETTING = "leaderConnectDelayDuringRetryMs=1000";

	private static final Duration BOUND = Duration.ofMinutes(1);

	/** Without the setting, a follower gives up after 0.4 s. */
	private static final Duration DELAY = Duration.ofMillis(1500);

	@Test
	void theChartAndComposeHaveTheSetting() {
		Map<String, Object> config = Manifests.rendered("roster", "1.33", Map.of()).object("ConfigMap", "zookeeper");
		assertThat(Manifests.text(config, "data", "zoo.cfg").lines()).contains(SETTING);
		assertThat(Repository.root().resolve("compose.yaml")).content().contains(SETTING);
	}

	@Test
	void aFollowerConnectsToAPortThatOpensLate(@TempDir Path folder) throws Exception {
		List<ScriptedMember> members = ScriptedMember.ensemble(3, folder);
		ScriptedMember follower = members.get(0);
		ScriptedMember leader = members.get(1);
		InetAddress host = InetAddress.getByName("127.0.0.2");
		int leadersPort = FreePorts.next();
		int latePort = FreePorts.next();
		// The leader waits for an hour, so there is no second election.
		leader.configure("initLimit=1800", leader.serverLine(leadersPort));
		follower.configure(SETTING, leader.serverLine(latePort));
		try {
			follower.startWithoutScript();
			leader.startWithoutScript();
			await("the election").atMost(BOUND).until(() -> isOpen(host, leadersPort));
			await().pollDelay(DELAY).atMost(BOUND).until(() -> !follower.serves());
			try (ServerSocket port = new ServerSocket(latePort, 1, host)) {
				port.setSoTimeout((int) BOUND.toMillis());
				try (Socket connection = port.accept()) {
					assertThat(connection.getInputStream().read()).as("the follower's first byte").isNotNegative();
				}
			}
		}
		finally {
			members.forEach(ScriptedMember::kill);
		}
	}

	private static boolean isOpen(InetAddress host, int port) {
		try (Socket socket = new Socket(host, port)) {
			return socket.isConnected();
		}
		catch (IOException ex) {
			return false;
		}
	}

}
