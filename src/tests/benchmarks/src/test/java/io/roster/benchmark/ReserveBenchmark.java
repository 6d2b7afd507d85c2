package io.roster.benchmark;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;

import io.roster.acceptance.Http;
import io.roster.acceptance.RunningApplication;
import io.roster.coordination.Coordination;
import io.roster.discovery.DeregistrationMarker;
import io.roster.discovery.reserve.ReserveFormat;
import io.roster.ensemble.LocalEnsemble;
import io.roster.ensemble.TcpProxy;
import org.apache.curator.framework.CuratorFramework;
import org.apache.zookeeper.Op;

import static org.awaitility.Awaitility.await;

/**
 * The first import of a reserve whose services run only in the other centre, and the
 * removal of its copies when each service gets an instance at home. The first rounds meet
 * servers that have just started, and the last ones have warm compilers.
 */
final class ReserveBenchmark {

	private static final int PER_SERVICE = 10;

	private static final int BATCH = 250;

	/** Above the numbers that ZooKeeper gives to the copies. */
	private static final int FIRST = 200_000;

	private static final String ROOT = "/servers";

	private static final String ENSEMBLE = "spring.cloud.zookeeper.connect-string=";

	private static final Duration BOUND = Duration.ofMinutes(10);

	private ReserveBenchmark() {
	}

	static void run(String connectString, Path folder, Report report) throws Exception {
		try (LocalEnsemble other = LocalEnsemble.start(1);
				Coordination abroad = Fixtures.connect(other.connectString());
				Coordination home = Fixtures.connect(connectString);
				RunningApplication west = RunningApplication.launchForSpeed("registry-server",
						Files.createDirectory(folder.resolve("west")), ENSEMBLE + other.connectString());
				TcpProxy line = new TcpProxy("127.0.0.1:" + west.port());
				RunningApplication east = RunningApplication.launchForSpeed("registry-server", folder,
						ENSEMBLE + connectString, "roster.imports[0].url=http://" + line.connectString(),
						"roster.imports[0].services=*", "roster.imports[0].reserve=west")) {
			int round = 0;
			for (int instances : List.of(1_000, 10_000, 10_000, 10_000, 10_000, 1_000)) {
				round++;
				String prefix = "round-" + round + "-";
				int services = instances / PER_SERVICE;
				line.cut();
				fill(abroad.client(), prefix, services, PER_SERVICE);
				awaitListed(west.awaitReady(), prefix, instances);
				awaitListed(east.awaitReady(), prefix, 0);
				long begun = System.nanoTime();
				line.mend();
				long imported = awaitListed(east, prefix, instances);
				fill(home.client(), prefix, services, 1);
				long removed = awaitListed(east, prefix, services);
				report.row(
						String.format(Locale.ROOT, "round %d, a reserve of %,d instances of %,d services", round,
								instances, services),
						String.format(Locale.ROOT, "first import %.1f s, removal of the copies %.1f s",
								(imported - begun) / 1e9, (removed - imported) / 1e9),
						"", "");
				empty(abroad.client());
				await().atMost(BOUND).until(() -> home.client().getChildren().forPath(ReserveFormat.ROOT).isEmpty());
				empty(home.client());
				awaitListed(east, prefix, 0);
			}
		}
	}

	private static void fill(CuratorFramework client, String prefix, int services, int each) throws Exception {
		client.createContainers(ROOT);
		for (int i = 0; i < services; i++) {
			Fixtures.fill(client, ROOT, prefix + i + "s", FIRST + i * each, FIRST + (i + 1) * each);
		}
	}

	/** Stops all instances in good order, so that none stays listed as a suspect. */
	private static void empty(CuratorFramework client) throws Exception {
		List<String> names = client.getChildren().forPath(ROOT);
		for (int i = 0; i < names.size(); i += BATCH) {
			List<Op> deletions = names.stream()
				.skip(i)
				.limit(BATCH)
				.flatMap((name) -> DeregistrationMarker.andDelete(ROOT + "/" + name, -1).stream())
				.toList();
			client.getZookeeperClient().getZooKeeper().multi(deletions);
		}
	}

	/** Returns when the server had listed so many instances. */
	private static long awaitListed(RunningApplication server, String prefix, int instances) {
		await().atMost(BOUND)
			.pollInterval(Duration.ofMillis(200))
			.until(() -> Http.get(server.uri("/api/v1/services"))
				.json()
				.path("services")
				.valueStream()
				.filter((service) -> service.path("name").asString().startsWith(prefix))
				.mapToInt((service) -> service.path("instances").asInt())
				.sum() == instances);
		return System.nanoTime();
	}

}
