package io.roster.registry;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

import io.roster.coordination.Coordination;
import io.roster.coordination.DigestCredentials;
import io.roster.coordination.ZnodeGrant;
import io.roster.coordination.acl.AclKeeper;
import io.roster.ensemble.LocalEnsemble;
import io.roster.ensemble.RefusingPort;
import org.apache.curator.framework.CuratorFramework;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooDefs.Perms;
import org.apache.zookeeper.data.ACL;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import tools.jackson.databind.JsonNode;

import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/** A server with ZooKeeper users, beside trees of the shape of Kafka's and Dubbo's. */
@Tag("slow")
@TestInstance(Lifecycle.PER_CLASS)
class SharedEnsembleTests {

	private static final String TOPIC = "/config/topics/orders";

	private static final String PROVIDER = "/services/orders/10.0.0.1:20880";

	private static final String PROVIDER_DATA = """
			{"name":"orders","address":"10.0.0.1","port":20880,\
			"payload":{"@class":"org.apache.dubbo.registry.zookeeper.ZookeeperInstance","metadata":{}}}""";

	private final LocalEnsemble ensemble = LocalEnsemble.start(1);

	private final HttpClient http = HttpClient.newHttpClient();

	/** The client of the other products, which has no credentials. */
	private final Nodes others = new Nodes(this.ensemble.connectString());

	private final ConfigurableApplicationContext server;

	private final int port;

	private final ApiClient api;

	private final CuratorFramework roster;

	SharedEnsembleTests() throws Exception {
		writeOtherProducts();
		this.server = new SpringApplicationBuilder(RegistryServerApplication.class).run("--server.port=0",
				"--spring.cloud.zookeeper.connect-string=" + this.ensemble.connectString(),
				"--roster.console.lock-service=http://" + RefusingPort.address(), "--roster.zookeeper.username=roster",
				"--roster.zookeeper.password=only-for-tests", "--roster.zookeeper.shared-roots=jobs");
		this.port = this.server.getEnvironment().getRequiredProperty("local.server.port", Integer.class);
		this.api = new ApiClient(this.port);
		this.roster = this.server.getBean(Coordination.class).client();
		await().atMost(Duration.ofMinutes(1)).until(() -> this.api.get("/api/v1/config").statusCode() == 200);
		checkAcls();
	}

	@BeforeEach
	final void writeOtherProducts() throws Exception {
		for (String path : List.of("/controller_epoch", "/brokers/topics/orders", "/config/changes", "/config/brokers",
				"/config/users/alice", TOPIC)) {
			this.others.write(path, "saved");
		}
		this.others.write(PROVIDER, PROVIDER_DATA);
	}

	@AfterAll
	void stop() {
		this.server.close();
		this.others.close();
		this.ensemble.close();
	}

	@Test
	void onlyWhatKafkaAndDubboUseStaysOpenAndIsReported() throws Exception {
		this.others.write("/config/billing/limit", "1");
		checkAcls();
		for (String path : List.of("/config", "/config/users", TOPIC, "/services", "/services/orders", PROVIDER)) {
			assertThat(acl(path)).as(path).isEqualTo(Ids.OPEN_ACL_UNSAFE);
		}
		for (String path : List.of("/config/billing", "/config/billing/limit", "/servers", "/locks")) {
			assertThat(acl(path)).as(path).isEqualTo(closedAcl());
		}
		assertThat(this.api.json("/api/v1/access").toString())
			.contains("Kafka uses /config", "Dubbo uses /services", "chroot")
			.doesNotContain("znodes-open", "own-ensemble");
	}

	@Test
	void dubbosRootIsNotTakenWhileItsProvidersAreStopped() throws Exception {
		this.others.write("/dubbo", "");
		this.others.delete("/services");
		checkAcls();
		assertThat(this.others.exists("/services")).isFalse();
		this.others.write(PROVIDER, PROVIDER_DATA);
		checkAcls();
		this.others.delete("/dubbo");
	}

	@Test
	void aClosedRootStaysClosedUntilAnOperatorOpensIt() throws Exception {
		this.roster.setACL().withACL(closedAcl()).forPath("/services");
		checkAcls();
		List<String> paths = List.of("/services", "/services/orders", PROVIDER);
		for (String path : paths) {
			assertThat(acl(path)).as(path).isEqualTo(closedAcl());
			this.roster.setACL().withACL(Ids.OPEN_ACL_UNSAFE).forPath(path);
		}
		checkAcls();
		for (String path : paths) {
			assertThat(acl(path)).as(path).isEqualTo(Ids.OPEN_ACL_UNSAFE);
		}
	}

	@Test
	void aFormerUserLosesAServiceInDubbosRoot() throws Exception {
		List<ACL> withFormerUser = new ArrayList<>(closedAcl());
		withFormerUser.add(new ACL(Perms.ALL, new DigestCredentials("former", "only-for-tests").id()));
		this.roster.create().withACL(withFormerUser).forPath("/services/bikes");
		checkAcls();
		assertThat(acl("/services/bikes")).isEqualTo(closedAcl());
		this.roster.delete().forPath("/services/bikes");
	}

	@Test
	void theConfigurationApiNeitherShowsNorChangesKafkasZnodes() throws Exception {
		assertThat(this.api.json("/api/v1/config/users").path("properties")).isEmpty();
		assertThat(this.api.json("/api/v1/config").toString()).doesNotContain("users", "topics");
		for (HttpResponse<String> refused : List.of(put("users/alice", "1"), put("ips/new", "1"),
				this.api.send("DELETE", "/api/v1/config/users/alice"))) {
			Problems.assertProblem(refused, 400, "invalid-request");
			assertThat(refused.body()).contains("Kafka", "chroot");
		}
		assertThat(read("/config/users/alice")).isEqualTo("saved");
	}

	@Test
	void aRestoreLeavesOutExistingForeignTreesUnlessTheyAreNamed() throws Exception {
		checkAcls();
		put("shop/price", "saved");
		this.roster.create().forPath("/jobs/next");
		this.others.write("/lost/entry", "saved");
		byte[] backup = backUp();
		put("shop/price", "newer");
		this.roster.delete().forPath("/jobs/next");
		this.others.write("/controller_epoch", "newer");
		this.others.write(TOPIC, "newer");
		for (String path : List.of("/lost", "/brokers/topics/orders", "/config/users")) {
			this.others.delete(path);
		}

		JsonNode whole = restore(backup, "/");
		assertThat(whole.path("leftOut")).extracting(JsonNode::asString)
			.containsExactly("/brokers", "/config/brokers", "/config/changes", "/config/topics", "/controller_epoch");
		assertThat(whole.at("/created/paths")).extracting(JsonNode::asString)
			.containsExactlyInAnyOrder("/jobs/next", "/lost", "/lost/entry", "/config/users", "/config/users/alice");
		assertThat(acl("/config/users/alice")).isEqualTo(Ids.OPEN_ACL_UNSAFE);
		assertThat(read("/config/shop/price")).isEqualTo("saved");
		assertThat(read("/controller_epoch")).isEqualTo("newer");

		restore(backup, "/config");
		assertThat(read(TOPIC)).isEqualTo("newer");
		assertThat(restore(backup, TOPIC).path("leftOut")).isEmpty();
		assertThat(read(TOPIC)).isEqualTo("saved");
		restore(backup, "/brokers");
		assertThat(read("/brokers/topics/orders")).isEqualTo("saved");
	}

	@Test
	void aFolderThatIsRestoredIntoAClosedRootIsClosed() throws Exception {
		byte[] backup = backUp();
		this.others.delete("/config/users");
		this.roster.setACL().withACL(closedAcl()).forPath("/config");
		restore(backup, "/config");
		assertThat(acl("/config/users/alice")).isEqualTo(closedAcl());
		this.roster.delete().deletingChildrenIfNeeded().forPath("/config/users");
		this.roster.setACL().withACL(Ids.OPEN_ACL_UNSAFE).forPath("/config");
	}

	@Test
	void anApplicationThatHasValuesInAFolderOfKafkaKeepsThem() throws Exception {
		this.others.delete("/config/changes");
		this.others.write("/config/clients/producer", "quota");
		assertThat(put("clients/limit", "1").statusCode()).isLessThan(300);
		writeOtherProducts();
		assertThat(put("clients/limit", "2").statusCode()).isLessThan(300);
		assertThat(put("clients/added", "3").statusCode()).isLessThan(300);
		Problems.assertProblem(put("clients/producer", "4"), 400, "invalid-request");
		assertThat(this.api.json("/api/v1/config/clients").path("properties").propertyNames()).containsExactly("added",
				"limit");

		byte[] backup = backUp();
		put("clients/limit", "5");
		this.api.send("DELETE", "/api/v1/config/clients/added");
		this.others.write("/config/clients/producer", "newer");
		assertThat(restore(backup, "/").at("/refused/paths")).isEmpty();
		assertThat(read("/config/clients/limit")).isEqualTo("2");
		assertThat(read("/config/clients/added")).isEqualTo("3");
		assertThat(read("/config/clients/producer")).isEqualTo("newer");
		this.roster.delete().deletingChildrenIfNeeded().forPath("/config/clients");
	}

	private byte[] backUp() throws Exception {
		return this.http.send(HttpRequest.newBuilder(uri("backup")).build(), BodyHandlers.ofByteArray()).body();
	}

	private void checkAcls() throws Exception {
		assertThat(this.server.getBean(AclKeeper.class).converge().get(1, TimeUnit.MINUTES).refused()).isZero();
	}

	private List<ACL> closedAcl() {
		return this.server.getBean(Coordination.class).access().acl(ZnodeGrant.PRIVATE);
	}

	private List<ACL> acl(String path) throws Exception {
		return this.roster.getACL().forPath(path);
	}

	private String read(String path) throws Exception {
		return new String(this.roster.getData().forPath(path), StandardCharsets.UTF_8);
	}

	private HttpResponse<String> put(String property, String value) throws Exception {
		return this.api.send("PUT", "/api/v1/config/" + property, ApiClient.body("value", value));
	}

	private JsonNode restore(byte[] backup, String path) throws Exception {
		HttpResponse<String> answer = this.http.send(HttpRequest.newBuilder(uri("restore?path=" + path))
			.header("Content-Type", "application/octet-stream")
			.POST(BodyPublishers.ofByteArray(backup))
			.build(), BodyHandlers.ofString());
		assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
		return ApiClient.json(answer);
	}

	private URI uri(String operation) {
		return URI.create("http://127.0.0.1:" + this.port + "/api/v1/ensemble/" + operation);
	}

}
