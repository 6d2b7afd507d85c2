package io.roster.registry.compat.consul;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

import io.roster.registry.AbstractRegistryTests;
import io.roster.registry.compat.Programs;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * The package consul in Node.js and Debian's clients in Python, where they are installed.
 */
@Tag("slow")
@Tag("variant")
class ConsulProgramsTests extends AbstractRegistryTests {

	private static final String JAVASCRIPT = """
			const Consul = require('consul');
			const consul = new Consul({ host: '127.0.0.1', port: %d });
			const service = { name: 'co-node', id: 'node-1', address: '127.0.0.1', port: 9420, tags: ['a'],
			  check: { ttl: '10s' } };
			const sees = (ports) => new Promise((resolve, reject) => {
			  const watch = consul.watch({ method: consul.health.service,
			    options: { service: 'co-seen', passing: true, wait: '5s' }, maxAttempts: 1 });
			  watch.on('error', reject);
			  watch.on('change', (entries) => {
			    const seen = entries.map((entry) => entry.Service.Port).join();
			    console.log('sees ' + seen);
			    if (seen === ports) { watch.end(); resolve(); }
			  });
			});
			(async () => {
			  await consul.agent.service.register(service);
			  await consul.agent.check.pass({ id: 'service:node-1' });
			  await sees('9001,9002');
			  const own = await consul.agent.service.list();
			  console.log('has ' + own['node-1'].Port);
			  await consul.agent.service.maintenance({ id: 'node-1', enable: true });
			  await consul.agent.service.deregister('node-1');
			  process.exit(0);
			})().catch((error) => { console.error(error); process.exit(1); });
			""";

	private static final String PYTHON = """
			import consul, time
			client = consul.Consul(host='127.0.0.1', port=%d)
			assert client.agent.service.register('co-python', service_id='python-1', address='127.0.0.1', port=9422,
			    tags=['a'], check=consul.Check.ttl('10s'))
			assert client.agent.check.ttl_pass('service:python-1')
			index, entries = client.health.service('co-python', passing=True)
			while not entries:
			    index, entries = client.health.service('co-python', passing=True, index=index, wait='5s')
			print('sees', entries[0]['Service']['Port'], entries[0]['Service']['Tags'])
			index, entries = client.catalog.service('co-found')
			print('finds', entries[0]['ServicePort'])
			assert client.agent.service.deregister('python-1')
			""";

	@TempDir
	private Path folder;

	@Test
	void consulOfNodeRegistersAndWatches() throws Exception {
		String node = Programs.find("node", "-e", "require('consul')");
		this.nodes.add("co-seen", 9001);
		Path script = Files.writeString(this.folder.resolve("client.js"), JAVASCRIPT.formatted(port()));
		Process client = start(node, script);
		await().atMost(Duration.ofSeconds(30))
			.until(() -> this.api.json("/v1/health/service/co-node?passing=1").size() == 1);
		this.nodes.add("co-seen", 9002);
		int result = Programs.end(client);
		String output = output(client);
		assertThat(result).as(output).isZero();
		assertThat(output).contains("sees 9001,9002", "has 9420");
		assertThat(this.api.json("/v1/health/service/co-node")).isEmpty();
	}

	@Test
	void aClientInPythonRegistersAndFindsOthers() throws Exception {
		String python = Programs.find("python3", "-c", "import consul");
		this.nodes.add("co-found", 9001);
		Path script = Files.writeString(this.folder.resolve("client.py"), PYTHON.formatted(port()));
		Process client = start(python, script);
		int result = Programs.end(client);
		String output = output(client);
		assertThat(result).as(output).isZero();
		assertThat(output).contains("sees 9422 ['a']", "finds 9001");
		await().atMost(Duration.ofSeconds(30)).until(() -> this.api.json("/v1/health/service/co-python").isEmpty());
	}

	private String output(Process process) throws IOException {
		return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8)
				+ Files.readString(this.folder.resolve("errors.log"));
	}

	private Process start(String program, Path script) throws IOException {
		return Programs.run(program, script.toString())
			.redirectError(this.folder.resolve("errors.log").toFile())
			.start();
	}

}
