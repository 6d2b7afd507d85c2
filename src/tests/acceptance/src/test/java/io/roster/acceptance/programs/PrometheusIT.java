package io.roster.acceptance.programs;

import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import io.roster.acceptance.ApiKeys;
import io.roster.acceptance.Http;
import io.roster.acceptance.RunningApplication;
import io.roster.ensemble.FreePorts;
import io.roster.ensemble.LocalEnsemble;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

import static org.assertj.core.api.Assertions.assertThat;

/** Runs the manual's job in Prometheus, against a registry that asks for a key. */
@Tag("programs")
class PrometheusIT {

	private final String viewerKey = ApiKeys.random();

	private final String clientKey = ApiKeys.random();

	@TempDir
	private Path folder;

	@Test
	void scrapesServicesOfOneTenAndSixtyInstances() throws Exception {
		try (LocalEnsemble ensemble = LocalEnsemble.start(1);
				RunningApplication registry = launchRegistry(ensemble);
				Backends backends = Backends.start(71, (port) -> "orders_total 1\n")) {
			registry.awaitReady();
			register(registry, "small", backends.ports().subList(0, 1));
			register(registry, "medium", backends.ports().subList(1, 11));
			register(registry, "large", backends.ports().subList(11, 71));
			Example job = Example.of("how-to/daily-work.md", "job_name")
				.with("http://registry-server:8760", registry.uri("").toString())
				.with("rk_…", this.viewerKey);
			Files.writeString(this.folder.resolve("prometheus.yml"), job.text());
			String address = "127.0.0.1:" + FreePorts.next();
			try (Program prometheus = Program.start(this.folder, "prometheus", "--config.file=prometheus.yml",
					"--storage.tsdb.path=data", "--web.listen-address=" + address)) {
				// By default, Prometheus scrapes each target once a minute.
				Awaitility.await()
					.atMost(Duration.ofMinutes(3))
					.pollInterval(Duration.ofSeconds(1))
					.untilAsserted(() -> assertThat(scrapedInstances(address)).as("%s", prometheus.output())
						.isEqualTo(Map.of("small", 1, "medium", 10, "large", 60)));
			}
		}
	}

	private RunningApplication launchRegistry(LocalEnsemble ensemble) {
		List<String> properties = new ArrayList<>();
		properties.add("spring.cloud.zookeeper.connect-string=" + ensemble.connectString());
		properties.addAll(ApiKeys.properties(0, "prometheus", "viewer", this.viewerKey).toList());
		properties.addAll(ApiKeys.properties(1, "shop", "client", this.clientKey).toList());
		return RunningApplication.launch("registry-server", FreePorts.next(), this.folder,
				properties.toArray(String[]::new));
	}

	private void register(RunningApplication registry, String service, List<Integer> ports) {
		for (int port : ports) {
			Http.Answer answer = Http
				.send(HttpRequest.newBuilder(registry.uri("/api/v1/services/" + service + "/instances"))
					.header("Authorization", "Bearer " + this.clientKey)
					.header("Content-Type", "application/json")
					.POST(BodyPublishers
						.ofString("{\"address\":\"127.0.0.1\",\"port\":%d,\"ttl\":\"1h\"}".formatted(port))));
			assertThat(answer.status()).as(answer.body()).isEqualTo(201);
		}
	}

	/** Returns for each service the number of instances whose metric Prometheus has. */
	private static Map<String, Integer> scrapedInstances(String address) {
		Http.Answer answer = Http.get(URI.create("http://" + address + "/api/v1/query?query=orders_total"));
		assertThat(answer.status()).as(answer.body()).isEqualTo(200);
		Map<String, Integer> instances = new TreeMap<>();
		for (JsonNode series : answer.json().at("/data/result")) {
			instances.merge(series.at("/metric/service").asString(), 1, Integer::sum);
		}
		return instances;
	}

}
