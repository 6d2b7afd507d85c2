package io.roster.acceptance.console;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import io.roster.acceptance.RunningApplication;
import io.roster.coordination.Coordination;
import io.roster.ensemble.EmbeddedMember;
import io.roster.ensemble.FreePorts;
import io.roster.ensemble.MemberConfig;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

/** A member at maxClientCnxns refuses the query for its status, and still serves. */
@Tag("console")
class ConnectionLimitIT {

	private static final int LIMIT = 6;

	private final List<Coordination> clients = new ArrayList<>();

	@AfterEach
	void close() {
		this.clients.forEach(Coordination::close);
	}

	@Test
	void theQuorumIsLostOnlyWhenTheSessionFailsToo(@TempDir Path folder) {
		MemberConfig config = MemberConfig.standalone(folder.resolve("data"), FreePorts.next());
		try (EmbeddedMember member = new EmbeddedMember(config.with("maxClientCnxns", Integer.toString(LIMIT)))) {
			member.start();
			String address = member.reachableClient().toString();
			try (RunningApplication server = RunningApplication.launch("registry-server", FreePorts.next(), folder,
					"spring.cloud.zookeeper.connect-string=" + address, "roster.console.lock-service=");
					Chromium chromium = new Chromium();
					ConsolePage console = ConsolePage.open(chromium.browser(), server.awaitReady().uri("/"))) {
				assertThat(console.go("ensemble").main()).containsText("There is a quorum.");
				while (this.clients.size() < LIMIT) {
					this.clients.add(Coordination.connect(address, Duration.ofSeconds(30)));
				}
				assertThat(console.main()).containsText("See maxClientCnxns");
				assertThat(console.main()).containsText("There is a quorum.");
				assertThat(console.main()).not().containsText("There is no leader.");
				assertThat(console.go("overview").main()).containsText("See maxClientCnxns");
				assertThat(console.main()).not().containsText("no quorum");
				member.stop();
				assertThat(console.main()).containsText("ZooKeeper has no quorum");
			}
		}
	}

}
