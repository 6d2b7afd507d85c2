package io.roster.acceptance;

import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;

import io.roster.ensemble.FreePorts;
import io.roster.ensemble.LocalEnsemble;
import io.roster.ensemble.RefusingPort;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Six services move from a Eureka server to Roster, as
 * src/docs/how-to/move-from-eureka.md says, while they call each other 50 times in a
 * second. Each is replaced three times: it gets the URL of registry-server, then Roster's
 * starter, and one goes all the way back.
 */
@Tag("migration")
class MigrationIT {

	private static final Logger log = LoggerFactory.getLogger(MigrationIT.class);

	private static final List<String> SERVICES = List.of("bikes", "rides", "users", "prices", "repairs", "stations");

	private static final Duration BOUND = Duration.ofSeconds(90);

	/** That of the load balancer's cache, and of Eureka's client. */
	private static final Duration LISTS_ARE_OLD = Duration.ofSeconds(3);

	private static final String KEY = ApiKeys.random();

	private final List<AutoCloseable> running = new ArrayList<>();

	private final Map<String, RunningApplication> services = new ConcurrentHashMap<>();

	private final LocalEnsemble ensemble = LocalEnsemble.start(1);

	private final int eurekaPort = FreePorts.next();

	private final int registryPort = FreePorts.next();

	@TempDir
	private Path folder;

	@AfterEach
	void stop() throws Exception {
		for (AutoCloseable each : this.running) {
			each.close();
		}
		this.ensemble.close();
	}

	@Test
	void noRequestFailsOnTheWayToRosterAndBack() {
		String eureka = "http://127.0.0.1:" + this.eurekaPort + "/eureka/";
		String roster = "http://any:" + KEY + "@127.0.0.1:" + this.registryPort + "/eureka/";
		RunningApplication registry = track(
				RunningApplication
					.launch("registry-server", this.registryPort, this.folder,
							Stream
								.concat(Stream.of("roster.eureka.peers=" + eureka),
										Stream.of(ApiKeys.properties(this.ensemble.connectString(), "operator", KEY,
												URI.create("http://" + RefusingPort.address()))))
								.toArray(String[]::new)));
		track(RunningApplication.launch("src/tests/test-clients/eureka-server", this.eurekaPort, this.folder,
				"eureka.client.service-url.defaultZone=" + roster))
			.awaitReady();
		registry.awaitReady();
		SERVICES.forEach((service) -> this.services.put(service, client(service, eureka)));
		this.services.values().forEach(RunningApplication::awaitReady);
		this.services.forEach(this::awaitSeen);
		try (Load load = Load.on(this::call, 1, Duration.ofMillis(20))) {
			SERVICES.forEach((service) -> replace(service, client(service, roster)));
			SERVICES.forEach((service) -> replace(service, withStarter(service)));
			replace("bikes", client("bikes", roster));
			replace("bikes", client("bikes", eureka));
			load.awaitAnswers(100);
			assertThat(load.failures()).isEmpty();
		}
	}

	/** One service calls another by its name. */
	private Http.Answer call() {
		RunningApplication caller = any(List.copyOf(this.services.values()));
		return Http.get(caller.uri("/call/" + any(SERVICES) + "/port"));
	}

	private static <T> T any(List<T> all) {
		return all.get(ThreadLocalRandom.current().nextInt(all.size()));
	}

	/**
	 * Starts the new one, takes the old one out of service, and stops it when nobody can
	 * have it in a list.
	 */
	private void replace(String service, RunningApplication next) {
		next.awaitReady();
		awaitSeen(service, next);
		RunningApplication before = this.services.put(service, next);
		Http.post(before.uri("/actuator/serviceregistry"), "{\"status\":\"OUT_OF_SERVICE\"}");
		Awaitility.await(service + " is replaced")
			.during(LISTS_ARE_OLD)
			.atMost(BOUND)
			.pollInterval(Duration.ofMillis(500))
			.until(() -> this.services.values().stream().noneMatch((caller) -> sees(caller, service, before)));
		before.stop();
		log.info("{} is replaced", service);
	}

	private void awaitSeen(String service, RunningApplication instance) {
		Awaitility.await(service + " is seen by all")
			.atMost(BOUND)
			.until(() -> this.services.values().stream().allMatch((caller) -> sees(caller, service, instance)));
	}

	private static boolean sees(RunningApplication caller, String service, RunningApplication instance) {
		return Http.get(caller.uri("/seen/" + service))
			.json()
			.valueStream()
			.anyMatch((seen) -> seen.path("port").asInt() == instance.port());
	}

	private RunningApplication client(String service, String zone) {
		return launch("src/tests/test-clients/eureka", service, "eureka.client.service-url.defaultZone=" + zone,
				"eureka.client.registry-fetch-interval-seconds=1",
				"eureka.instance.lease-renewal-interval-in-seconds=2", "spring.cloud.loadbalancer.cache.ttl=1s");
	}

	/** The starters of Eureka and Consul are in this application, and switched off. */
	private RunningApplication withStarter(String service) {
		return launch("src/tests/test-clients/both", service, "eureka.client.enabled=false",
				"spring.cloud.consul.enabled=false",
				"spring.cloud.zookeeper.connect-string=" + this.ensemble.connectString(),
				"spring.cloud.zookeeper.discovery.instance-host=127.0.0.1");
	}

	private RunningApplication launch(String module, String service, String... properties) {
		return track(RunningApplication.launch(module, FreePorts.next(), this.folder,
				Stream.concat(Stream.of("spring.application.name=" + service), Stream.of(properties))
					.toArray(String[]::new)));
	}

	private RunningApplication track(RunningApplication application) {
		this.running.add(application);
		return application;
	}

}
