package io.roster.acceptance.lockfaults;

import java.nio.file.Path;
import java.time.Duration;
import java.util.UUID;

import io.roster.acceptance.Host;
import io.roster.acceptance.Http;
import io.roster.acceptance.InstalledCommand;
import io.roster.acceptance.RunningApplication;
import io.roster.ensemble.FreePorts;
import io.roster.ensemble.LocalEnsemble;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The links of both services to ZooKeeper break several times in a row, each time while
 * the service lists its root.
 */
@Tag("faults")
class FlappingLinkIT {

	private static final Duration BOUND = Duration.ofMinutes(2);

	@TempDir
	private Path folder;

	@Test
	void theStatusIsQuietAgainAfterRepeatedBreaks() throws Exception {
		try (LocalEnsemble ensemble = LocalEnsemble.start(1);
				Link locksLink = new Link(Host.LOOPBACK, ensemble.connectString());
				Link registryLink = new Link(Host.LOOPBACK, ensemble.connectString());
				RunningApplication locks = launch("lock-service", locksLink, "roster.locks.root=/locks");
				RunningApplication registry = launch("registry-server", registryLink,
						"roster.console.lock-service=" + locks.uri(""))) {
			locks.awaitReady();
			registry.awaitReady();
			for (int i = 0; i < 30; i++) {
				assertThat(acquire(locks).status()).isBetween(200, 201);
				assertThat(register(registry).status()).isBetween(200, 201);
			}
			InstalledCommand roster = new InstalledCommand(this.folder, registry.uri(""));
			for (int times = 2; times <= 3; times++) {
				flap(locksLink, new ListingTrap("/locks", times));
				flap(registryLink, new ListingTrap("/servers", times));
				Awaitility.await("a grant").atMost(BOUND).until(() -> acquire(locks).status() < 300);
				Awaitility.await()
					.atMost(BOUND)
					.untilAsserted(() -> assertThat(roster.run("status").output()).contains("All is well."));
			}
			assertThat(locks.output() + registry.output()).doesNotContain("jute.maxbuffer of", "lost its data");
		}
	}

	private RunningApplication launch(String module, Link link, String property) {
		return RunningApplication.launch(module, FreePorts.next(), this.folder, property,
				"spring.cloud.zookeeper.connect-string=" + link.address(),
				"spring.cloud.zookeeper.session-timeout=30s");
	}

	private static void flap(Link link, ListingTrap trap) {
		link.flap(trap);
		Awaitility.await("all breaks").atMost(BOUND).until(trap::isUsedUp);
	}

	private static Http.Answer acquire(RunningApplication locks) {
		UUID id = UUID.randomUUID();
		return Http.put(locks.uri("/api/v1/locks/job-%s/leases/%s".formatted(id, id)),
				"{\"owner\":\"me\",\"ttl\":\"10m\"}");
	}

	private static Http.Answer register(RunningApplication registry) {
		return Http.post(registry.uri("/api/v1/services/bikes/instances"),
				"{\"address\":\"127.0.0.1\",\"port\":%d,\"ttl\":\"10m\"}".formatted(FreePorts.next()));
	}

}
