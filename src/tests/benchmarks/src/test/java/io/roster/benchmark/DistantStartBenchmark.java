package io.roster.benchmark;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;

import io.roster.coordination.Coordination;
import io.roster.ensemble.status.MemberAddress;

/**
 * Starts a {@link ConfiguredApplication} with Roster's starter and with plain Spring
 * Cloud ZooKeeper, in turns. Both read the same znodes over the same {@link Network}. The
 * application has no web server, does not register, and uses only Java's first compiler.
 */
final class DistantStartBenchmark {

	private static final int ROUNDS = Factor.divide(3);

	private DistantStartBenchmark() {
	}

	static void run(String connectString, Report report) throws Exception {
		storeValues(connectString);
		try (Network network = new Network()) {
			String relay = "127.0.0.1:" + network.relayTo(MemberAddress.parseAll(connectString).get(0).port());
			for (int millis : List.of(0, 100)) {
				network.setRoundTrip(Duration.ofMillis(millis));
				Samples ours = new Samples();
				Samples theirs = new Samples();
				Samples roundTrips = new Samples();
				for (int round = 0; round < ROUNDS; round++) {
					ours.add(timeStart(ChildProcess.launch(ConfiguredApplication.class, relay, "roster")));
					theirs
						.add(timeStart(ChildProcess.launchWithoutRoster(ConfiguredApplication.class, relay, "plain")));
					roundTrips.add(network.timeRoundTrip());
				}
				report.times(
						"start with " + ConfiguredApplication.VALUES + " values at " + millis + " ms (measured: "
								+ Samples.text(roundTrips.median()) + ")",
						"starter", ours, "Spring Cloud ZooKeeper", theirs);
			}
		}
	}

	private static void storeValues(String connectString) throws Exception {
		try (Coordination coordination = Fixtures.connect(connectString)) {
			for (int i = 0; i < ConfiguredApplication.VALUES; i++) {
				coordination.client()
					.create()
					.creatingParentsIfNeeded()
					.forPath("/config/benchmark/" + ConfiguredApplication.key(i),
							"value".getBytes(StandardCharsets.UTF_8));
			}
		}
	}

	private static long timeStart(ChildProcess application) throws InterruptedException {
		long start = System.nanoTime();
		try (application) {
			application.awaitReady(Duration.ofMinutes(2));
			return System.nanoTime() - start;
		}
	}

}
