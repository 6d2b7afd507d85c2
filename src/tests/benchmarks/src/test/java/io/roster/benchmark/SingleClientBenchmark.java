package io.roster.benchmark;

import java.nio.file.Path;
import java.time.Duration;

import io.roster.acceptance.RunningApplication;
import io.roster.benchmark.LoadProcess.Load;

/**
 * Measures what a lock costs a single thread: in a new JVM beside Curator, and with
 * {@code @WithLock} beside {@code LockClient}.
 */
final class SingleClientBenchmark {

	private static final Load ONE_CLIENT = new Load(1, "single", 0);

	private static final Duration CLIENT_WARM_UP = Duration.ofSeconds(5);

	private static final Duration SERVICE_WARM_UP = Duration.ofSeconds(15);

	private static final Duration ROUND = Duration.ofMillis(400);

	private static final int ROUNDS = 7;

	private SingleClientBenchmark() {
	}

	static void run(String connectString, Path folder, Report report) throws Exception {
		try (RunningApplication service = RunningApplication.launchForSpeed("lock-service", folder,
				"spring.cloud.zookeeper.connect-string=" + connectString)) {
			String url = service.awaitReady().uri("").toString();
			compareNewClients("new servers", service, connectString, report);
			try (LoadProcess others = new LoadProcess("client", url)) {
				others.awaitReady().run(new Load(8, "others*", 0), SERVICE_WARM_UP);
			}
			WithLockBenchmark.run(url, report);
			compareNewClients("warm servers", service, connectString, report);
		}
		LightLoadBenchmark.run(connectString, folder, report);
	}

	private static void compareNewClients(String servers, RunningApplication service, String connectString,
			Report report) throws Exception {
		try (LoadProcess client = new LoadProcess("client", service.uri("").toString());
				LoadProcess curator = new LoadProcess("curator", connectString)) {
			client.awaitReady();
			curator.awaitReady();
			Rounds ours = warmUp(client, service);
			Rounds theirs = warmUp(curator, service);
			for (int round = 0; round < ROUNDS; round++) {
				ours.run(ROUND);
				theirs.run(ROUND);
			}
			report.row("1 client in a new JVM, " + servers, "`LockClient` " + ours + "; " + ours.processorTimes(),
					"Curator " + theirs + "; " + theirs.processorTimes(), ours.ratioTo(theirs) + " times the rate");
		}
	}

	private static Rounds warmUp(LoadProcess process, RunningApplication service) throws Exception {
		process.run(ONE_CLIENT, CLIENT_WARM_UP);
		process.forget();
		return new Rounds(process, ONE_CLIENT, service.pid());
	}

}
