package io.roster.config.spring;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

import io.roster.discovery.ReportNode;
import io.roster.discovery.spring.TestApplication;
import io.roster.ensemble.LocalEnsemble;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.api.transaction.CuratorOp;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.data.Stat;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.boot.SpringApplication;
import org.springframework.context.ConfigurableApplicationContext;

import static org.awaitility.Awaitility.await;

/**
 * Writes the configuration of one application, and reads what its instance reports. With
 * {@code records}, it keeps the history as registry-server does.
 */
record ConfigOperator(LocalEnsemble ensemble, CuratorFramework client, String application, boolean records) {

	ConfigOperator(LocalEnsemble ensemble, CuratorFramework client, String application) {
		this(ensemble, client, application, false);
	}

	ConfigurableApplicationContext run(Class<?> beans, String... own) throws Exception {
		createBuckets(this.client);
		SpringApplication started = TestApplication.application(this.ensemble,
				Stream.concat(Stream.of(own), Stream.of(TestApplication.NO_SERVER, "spring.cloud.config.enabled=false"))
					.toArray(String[]::new));
		started.addPrimarySources(List.of(beans));
		ConfigurableApplicationContext context = started.run(Stream
			.concat(Stream.of(own).filter((each) -> each.startsWith("--")),
					Stream.of("--spring.application.name=" + this.application, "--spring.config.import=zookeeper:",
							"--spring.cloud.zookeeper.config.enabled=true", "--fixed.number=1"))
			.toArray(String[]::new));
		await().until(() -> report().isObject());
		return context;
	}

	/** Writes {@code key=value} and deletes {@code key}, in one transaction. */
	long write(String... changes) throws Exception {
		String context = "/config/" + this.application;
		this.client.checkExists().creatingParentsIfNeeded().forPath(context + "/any");
		List<CuratorOp> operations = new ArrayList<>();
		for (String change : changes) {
			String[] parts = change.split("=", 2);
			String path = context + "/" + parts[0];
			byte[] data = parts[parts.length - 1].getBytes(StandardCharsets.UTF_8);
			if (this.records) {
				this.client.checkExists().creatingParentsIfNeeded().forPath("/roster" + path + "/v");
				operations.add(this.client.transactionOp()
					.create()
					.withMode(CreateMode.PERSISTENT_SEQUENTIAL)
					.forPath("/roster" + path + "/v", JsonMapper.shared()
						.writeValueAsBytes((parts.length == 1) ? Map.of() : Map.of("value", parts[1]))));
			}
			if (parts.length == 1) {
				operations.add(this.client.transactionOp().delete().forPath(path));
			}
			else {
				operations.add((this.client.checkExists().creatingParentsIfNeeded().forPath(path) == null)
						? this.client.transactionOp().create().forPath(path, data)
						: this.client.transactionOp().setData().forPath(path, data));
			}
		}
		this.client.transaction().forOperations(operations);
		Stat first = this.client.checkExists().forPath(context + "/" + changes[0].split("=", 2)[0]);
		return (first != null) ? first.getMzxid() : this.client.checkExists().forPath(context).getPzxid();
	}

	/** Writes, and waits until the instance reports that it has seen the change. */
	void push(String... changes) throws Exception {
		long version = write(changes);
		await().pollInterval(Duration.ofMillis(10)).until(() -> revision() >= version);
	}

	/** The latest version that the instance reports as read. */
	long revision() throws Exception {
		return Long.parseLong(report().path("revision").asString("0"));
	}

	/** What the console shows of a value. */
	String shown(String key) throws Exception {
		JsonNode report = report();
		return Stream.concat(report.path("refused").valueStream(), report.path("notes").valueStream())
			.filter((entry) -> entry.path("property").asString().equals(key))
			.map((entry) -> entry.path("kind").asString("refused") + ": " + entry.path("reason").asString())
			.findFirst()
			.orElse(report.isMissingNode() ? "no report" : "in use");
	}

	JsonNode report() throws Exception {
		return reports(this.client).values()
			.stream()
			.filter((report) -> report.path("application").asString().equals(this.application))
			.findFirst()
			.orElse(JsonMapper.shared().missingNode());
	}

	/** Creates the parents of the reports, as registry-server does. */
	static void createBuckets(CuratorFramework client) throws Exception {
		for (String bucket : ReportNode.BUCKETS) {
			client.checkExists().creatingParentsIfNeeded().forPath(bucket + "/any");
		}
	}

	/** Returns the reports on configuration of all applications, by path. */
	static Map<String, JsonNode> reports(CuratorFramework client) throws Exception {
		Map<String, JsonNode> reports = new TreeMap<>();
		for (String bucket : ReportNode.BUCKETS) {
			for (String name : client.getChildren().forPath(bucket)) {
				String path = bucket + "/" + name;
				try {
					reports.put(path, JsonMapper.shared().readTree(client.getData().forPath(path)));
				}
				catch (KeeperException.NoNodeException ex) {
					// Its instance has just stopped.
				}
			}
		}
		reports.values().removeIf((report) -> report.has("calls"));
		return reports;
	}

}
