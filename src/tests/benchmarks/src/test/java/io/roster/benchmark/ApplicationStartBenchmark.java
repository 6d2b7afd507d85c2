package io.roster.benchmark;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;

import io.roster.acceptance.Http;
import io.roster.acceptance.RunningApplication;

import static org.awaitility.Awaitility.await;

/**
 * Starts one application with Roster's starter and with Eureka's client, in turns. A
 * start ends when the application is ready, is registered, and has looked up a service.
 */
final class ApplicationStartBenchmark {

	private final RunningApplication registry;

	private final Path folder;

	private ApplicationStartBenchmark(RunningApplication registry, Path folder) {
		this.registry = registry;
		this.folder = folder;
	}

	static void run(String connectString, Path folder, Report report, int rounds) throws Exception {
		String ensemble = "spring.cloud.zookeeper.connect-string=" + connectString;
		Samples roster = new Samples();
		Samples eureka = new Samples();
		try (RunningApplication registry = RunningApplication.launchForSpeed("registry-server", folder, ensemble)) {
			ApplicationStartBenchmark benchmark = new ApplicationStartBenchmark(registry.awaitReady(), folder);
			String zone = "eureka.client.service-url.defaultZone=" + registry.uri("/eureka");
			for (int round = 0; round < rounds; round++) {
				roster.add(benchmark.cpuTime("starter", round, ensemble).toNanos());
				eureka.add(benchmark.cpuTime("eureka", round, zone).toNanos());
			}
		}
		report.row("start of an application: CPU time", "starter " + roster, "Eureka's client " + eureka,
				String.format(Locale.ROOT, "%.2f times the time", roster.median() / eureka.median()));
	}

	private Duration cpuTime(String module, int round, String address) throws Exception {
		String service = module + "-" + round;
		try (RunningApplication application = RunningApplication.launchForSpeed("src/tests/test-clients/" + module,
				this.folder, "spring.application.name=" + service, address)) {
			application.awaitReady();
			await("a lookup by " + service).until(() -> Http.get(application.uri("/seen/" + service)).is(200));
			await("the registration of " + service)
				.until(() -> Http.get(this.registry.uri("/eureka/apps/" + service)).is(200));
			return EurekaSide.processorTime(application.pid());
		}
	}

}
