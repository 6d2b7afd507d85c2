package io.roster.registry.compat.eureka;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

import io.roster.ensemble.FreePorts;
import io.roster.registry.AbstractRegistryTests;
import io.roster.registry.ApiClient;
import io.roster.registry.compat.Programs;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Debian's Prometheus, and eureka-js-client in Node.js, where they are installed.
 */
@Tag("slow")
@Tag("variant")
class EurekaProgramsTests extends AbstractRegistryTests {

	private static final String JAVASCRIPT = """
			const { Eureka } = require('eureka-js-client');
			const client = new Eureka({
			  instance: { app: 'eu-node', instanceId: 'node-1', hostName: '127.0.0.1', ipAddr: '127.0.0.1',
			    port: { '$': 9420, '@enabled': true }, vipAddress: 'eu-node',
			    dataCenterInfo: { '@class': 'com.netflix.appinfo.InstanceInfo$DefaultDataCenterInfo', name: 'MyOwn' } },
			  eureka: { host: '127.0.0.1', port: %d, servicePath: '/eureka/v2/apps/', heartbeatInterval: 100,
			    registryFetchInterval: 100 } });
			let found = false;
			client.on('heartbeat', () => {
			  const [other] = client.getInstancesByVipAddress('eu-seen');
			  if (other && !found && client.getInstancesByAppId('EU-NODE').length === 1) {
			    found = true;
			    console.log('sees port ' + other.port.$);
			    client.stop((error) => process.exit(error ? 1 : 0));
			  }
			});
			client.start((error) => { if (error) { console.error(error); process.exit(1); } });
			""";

	@TempDir
	private Path folder;

	@Test
	void eurekaJsClientRegistersAndFindsOthers() throws Exception {
		String node = Programs.find("node", "-e", "require('eureka-js-client')");
		this.nodes.add("eu-seen", 9001);
		Path script = Files.writeString(this.folder.resolve("client.js"), JAVASCRIPT.formatted(port()));
		Process client = Programs.run(node, script.toString()).redirectErrorStream(true).start();
		int result = Programs.end(client);
		String output = new String(client.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
		assertThat(result).as(output).isZero();
		assertThat(output).contains("sees port 9001");
		await().atMost(Duration.ofSeconds(30))
			.until(() -> this.api.json("/api/v1/services/eu-node").get("instances").isEmpty());
	}

	@Test
	void prometheusFindsItsTargets() throws Exception {
		String prometheus = Programs.find("prometheus", "--version");
		this.nodes.add("eu-scraped", 9001);
		int port = FreePorts.next();
		Path config = Files.writeString(this.folder.resolve("prometheus.yml"), """
				scrape_configs:
				  - job_name: eureka
				    eureka_sd_configs:
				      - server: http://127.0.0.1:%d/eureka
				        refresh_interval: 1s
				""".formatted(port()));
		Process process = Programs
			.run(prometheus, "--config.file=" + config, "--storage.tsdb.path=" + this.folder.resolve("data"),
					"--web.listen-address=127.0.0.1:" + port)
			.redirectErrorStream(true)
			.redirectOutput(this.folder.resolve("prometheus.log").toFile())
			.start();
		try {
			await().atMost(Duration.ofSeconds(60))
				.ignoreExceptionsInstanceOf(IOException.class)
				.until(() -> new ApiClient(port).get("/api/v1/targets")
					.body()
					.contains("http://127.0.0.1:9001/metrics"));
		}
		finally {
			process.destroy();
			assertThat(process.waitFor(30, TimeUnit.SECONDS)).isTrue();
		}
	}

}
