package io.roster.acceptance.console;

import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.roster.acceptance.Http;
import io.roster.acceptance.RunningApplication;
import io.roster.ensemble.FreePorts;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.RetryOneTime;
import org.apache.zookeeper.CreateMode;
import org.awaitility.Awaitility;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A real server, and the znodes of more applications than a test can start. Nothing
 * connects to their addresses.
 */
public final class CallScene implements AutoCloseable {

	private static final String BUCKET = "/roster/reports/0";

	private final RunningApplication server;

	private final CuratorFramework client;

	public CallScene(Path folder, String... more) {
		int port = FreePorts.next();
		List<String> properties = new ArrayList<>(List.of(more));
		properties.add(RunningApplication.LONG_SESSION);
		properties.add("roster.embedded.data-dir=" + folder.resolve("data"));
		properties.add("roster.embedded.client-port=" + port);
		this.server = RunningApplication.launch("src/server", FreePorts.next(), folder,
				properties.toArray(String[]::new));
		this.client = CuratorFrameworkFactory.newClient("127.0.0.1:" + port, new RetryOneTime(100));
	}

	public void connect() {
		this.server.awaitReady();
		this.client.start();
		Awaitility.await().atMost(Chromium.BOUND).until(() -> this.client.checkExists().forPath(BUCKET) != null);
	}

	/** A shop of seven services. All callers have ejected one instance of bikesvc. */
	void begin() throws Exception {
		connect();
		String sick = call("bikesvc", 3, "FAILURES", "500", 8082);
		start("gateway", List.of(8000), call("consumer"), call("billing"), sick);
		start("consumer", List.of(8010, 8011), call("maps"), sick);
		start("billing", List.of(8020, 8021), call("accounts"));
		start("bikesvc", List.of(8081, 8082, 8083), call("stock"));
		start("maps", List.of(8030, 8031));
		start("accounts", List.of(8040));
		start("stock", List.of(8050, 8051));
	}

	private void start(String application, List<Integer> ports, String... calls) throws Exception {
		for (int port : ports) {
			register(application, port);
			report(application, port, calls);
		}
	}

	public void register(String service, int port) {
		Http.Answer answer = Http.post(uri("/api/v1/services/" + service + "/instances"),
				"{\"address\":\"127.0.0.1\",\"port\":%d,\"ttl\":\"1h\"}".formatted(port));
		assertThat(answer.status()).as(answer.body()).isEqualTo(201);
	}

	/** Writes or replaces the report of the instance with this port. */
	public void report(String application, int port, String... calls) throws Exception {
		String json = "{\"application\":\"%s\",\"instance\":\"127.0.0.1:%d\",\"calls\":[%s]}".formatted(application,
				port, String.join(",", calls));
		writeReport(port, json);
	}

	public void writeReport(int port, String json) throws Exception {
		this.client.create()
			.orSetData()
			.withMode(CreateMode.EPHEMERAL)
			.forPath(BUCKET + "/0" + port, json.getBytes(StandardCharsets.UTF_8));
	}

	/** Writes a persistent znode, as another program would. */
	void writeZnode(String path, String data) throws Exception {
		this.client.create().creatingParentsIfNeeded().forPath(path, data.getBytes(StandardCharsets.UTF_8));
	}

	static String call(String service) {
		return call(service, 1, "", "");
	}

	public static String call(String service, int instances, String cause, String reason, Integer... ejectedPorts) {
		String ejected = Stream.of(ejectedPorts)
			.map((port) -> "{\"address\":\"127.0.0.1:%d\",\"cause\":\"%s\",\"reason\":\"%s\",\"forMs\":240000}"
				.formatted(port, cause, reason))
			.collect(Collectors.joining(","));
		return "{\"service\":\"%s\",\"instances\":%d,\"ejected\":[%s]}".formatted(service, instances, ejected);
	}

	static String failingCall(String service, int percent) {
		return """
				{"service":"%s","instances":3,"failed":{"percent":%d,"reason":"500","forMs":240000}}"""
			.formatted(service, percent);
	}

	public String connectString() {
		return this.client.getZookeeperClient().getCurrentConnectionString();
	}

	public URI uri(String path) {
		return this.server.uri(path);
	}

	@Override
	public void close() {
		this.client.close();
		this.server.close();
	}

}
