package io.roster.registry.compat.eureka;

import java.io.ByteArrayInputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.GZIPInputStream;

import javax.xml.parsers.DocumentBuilderFactory;

import io.roster.http.limit.LimitSource;
import io.roster.http.limit.LimitUsage;
import io.roster.registry.AbstractServerTests;
import io.roster.registry.ApiClient;
import io.roster.registry.Problems;
import io.roster.registry.RegistryServerApplication;
import io.roster.registry.instances.registration.RegistrationProperties;
import org.apache.zookeeper.data.Stat;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.w3c.dom.Document;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.test.context.TestPropertySource;
import org.springframework.util.unit.DataSize;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Eureka's calls, as its clients were recorded to make them. The clients themselves are
 * in src/tests/acceptance.
 */
@TestPropertySource(properties = "test.own=eureka-and-config")
class EurekaTests extends AbstractServerTests {

	private static final Duration BOUND = Duration.ofSeconds(30);

	private static final String[] JSON = { "Accept", "application/json" };

	/** A registration as Spring Cloud Netflix 5 sends it. */
	private static final String SPRING = """
			{"instance":{"instanceId":"127.0.0.1:%1$s:9410","app":"%2$s","appGroupName":null,"ipAddr":"127.0.0.1","sid":"na",
			"homePageUrl":"http://127.0.0.1:9410/","statusPageUrl":"http://127.0.0.1:9410/actuator/info",
			"healthCheckUrl":"http://127.0.0.1:9410/actuator/health","secureHealthCheckUrl":null,"vipAddress":"%1$s",
			"secureVipAddress":"%1$s","countryId":1,"dataCenterInfo":{"@class":
			"com.netflix.appinfo.InstanceInfo$DefaultDataCenterInfo","name":"MyOwn"},"hostName":"127.0.0.1","status":"%3$s",
			"overriddenStatus":"UNKNOWN","leaseInfo":{"renewalIntervalInSecs":5,"durationInSecs":15,"registrationTimestamp":0,
			"lastRenewalTimestamp":0,"evictionTimestamp":0,"serviceUpTimestamp":0},"isCoordinatingDiscoveryServer":false,
			"lastUpdatedTimestamp":1797522502980,"lastDirtyTimestamp":%4$d,"actionType":null,"asgName":null,
			"port":{"$":9410,"@enabled":"true"},"securePort":{"$":443,"@enabled":"false"},
			"metadata":{"zone":"a","weight":"2","management.port":"9410"}}}""";

	@Test
	void anInstanceIsRegisteredKeptFoundAndCancelled() throws Exception {
		String path = "/eureka/apps/EU-KEPT/127.0.0.1:eu-kept:9410";
		assertEmpty(this.api.send("PUT", path + "?status=UP&lastDirtyTimestamp=1000"), 404);
		register("eu-kept", "UP", 1000);
		assertEmpty(this.api.send("PUT", path + "?status=UP&lastDirtyTimestamp=1000"), 200);
		assertEmpty(this.api.send("PUT", path.replace("/eureka", "/eureka/v2").replace(":", "%3A")), 200);
		// A greater time means that a registration was lost.
		assertEmpty(this.api.send("PUT", path + "?status=UP&lastDirtyTimestamp=1001"), 404);
		assertEmpty(this.api.send("PUT", path + "?status=UP&lastDirtyTimestamp=999"), 200);
		JsonNode instance = listed("eu-kept");
		assertThat(instance.get("address").asString()).isEqualTo("127.0.0.1");
		assertThat(instance.get("port").asInt()).isEqualTo(9410);
		assertThat(instance.get("status").asString()).isEqualTo("UP");
		assertThat(instance.get("registeredBy").asString()).isEqualTo("eureka");
		assertThat(instance.get("metadata").toString())
			.isEqualTo("{\"zone\":\"a\",\"weight\":\"2\",\"management.port\":\"9410\"}");
		assertEmpty(this.api.send("DELETE", path), 200);
		assertEmpty(this.api.send("DELETE", path), 404);
		assertThat(instance(path).statusCode()).isEqualTo(404);
	}

	@Test
	void clientsGetBackWhatTheyHaveSent() throws Exception {
		register("eu-back", "UP", 1797522504855L);
		String path = "/eureka/apps/EU-BACK/127.0.0.1:eu-back:9410";
		ObjectNode sent = (ObjectNode) ApiClient.parse(SPRING.formatted("eu-back", "EU-BACK", "UP", 1797522504855L))
			.get("instance");
		assertStatus(path, "UP");
		JsonNode shown = ApiClient.json(instance(path)).get("instance");
		for (String field : new String[] { "instanceId", "app", "ipAddr", "homePageUrl", "statusPageUrl",
				"healthCheckUrl", "vipAddress", "secureVipAddress", "countryId", "dataCenterInfo", "hostName", "status",
				"overriddenStatus", "port", "securePort", "metadata" }) {
			assertThat(shown.get(field)).as(field).isEqualTo(sent.get(field));
		}
		assertThat(shown.get("lastDirtyTimestamp").asString()).isEqualTo("1797522504855");
		assertThat(shown.get("leaseInfo").get("durationInSecs").asInt()).isEqualTo(15);
		// Nothing else: clients reject a list with a field that they do not know.
		assertThat(shown.propertyNames()).allMatch((name) -> sent.has(name));
		assertThat(shown.get("leaseInfo").propertyNames()).allMatch((name) -> sent.get("leaseInfo").has(name));
		// Lists have the time of the registration there: they do not change with
		// heartbeats.
		((ObjectNode) shown.get("leaseInfo")).set("lastRenewalTimestamp",
				shown.get("leaseInfo").get("registrationTimestamp"));
		assertThat(ApiClient.json(this.api.get("/eureka/apps/EU-BACK", JSON)).get("application").get("instance"))
			.containsExactly(shown);
		assertThat(ApiClient.json(this.api.get("/eureka/instances/127.0.0.1:eu-back:9410", JSON))
			.at("/instance/instanceId")
			.asString()).isEqualTo("127.0.0.1:eu-back:9410");
		assertThat(this.api.get("/eureka/apps/NOBODY", JSON).statusCode()).isEqualTo(404);
	}

	/** As src/docs/reference/capacity.md says. */
	@Test
	void theDefaultLimitsHaveRoomForTenThousandClientsWithOneKey(@Autowired RegistrationProperties limits,
			@Autowired @Qualifier("registrationLimits") LimitSource usage) throws Exception {
		long before = usedHeap(usage);
		register("eu-many-clients", "UP", 1797522504855L);
		String id = listed("eu-many-clients").get("id").asString();
		String instance = this.nodes.read("/servers/" + id, new Stat());
		String recordId = ApiClient.parse(instance).get("id").asString();
		String record = this.nodes.read("/roster/registrations/" + recordId, new Stat());
		int share = limits.maxPercentPerPrincipal();
		assertThat(10_000L * (Math.max(id.length(), recordId.length()) + 4))
			.isLessThan(limits.maxNames().toBytes() * share / 100);
		assertThat(10_000L * (instance.length() + record.length()))
			.isLessThan(limits.maxData().toBytes() * share / 100);
		long heapInTheChart = DataSize.ofMegabytes(512).toBytes() * 60 / 100;
		await().atMost(Duration.ofSeconds(30))
			.untilAsserted(() -> assertThat(10_000 * (usedHeap(usage) - before)).isBetween(1L,
					heapInTheChart / 4 * share / 100));
	}

	private static long usedHeap(LimitSource source) {
		return source.limitUsage()
			.stream()
			.filter((usage) -> usage.limit().equals("registration-heap") && usage.principal() == null)
			.mapToLong(LimitUsage::used)
			.sum();
	}

	@Test
	void instancesRegisteredByOtherProtocolsAreListed() throws Exception {
		String id = this.nodes.add("eu-other", 9001);
		String body = "{\"address\":\"::1\",\"port\":9002,\"secure\":true}";
		assertThat(this.api.send("POST", "/api/v1/services/eu-other/instances", body).statusCode()).isEqualTo(201);
		await().atMost(BOUND).untilAsserted(() -> {
			HttpResponse<String> answer = this.api.get("/eureka/apps/EU-OTHER", JSON);
			assertThat(answer.statusCode()).isEqualTo(200);
			JsonNode instances = ApiClient.json(answer).get("application").get("instance");
			assertThat(instances).hasSize(2);
			JsonNode plain = instances.get(0);
			assertThat(plain.get("instanceId").asString()).isEqualTo(id);
			assertThat(plain.get("vipAddress").asString()).isEqualTo("eu-other");
			assertThat(plain.get("port").toString()).isEqualTo("{\"$\":9001,\"@enabled\":\"true\"}");
			JsonNode secure = instances.get(1);
			assertThat(secure.get("hostName").asString()).isEqualTo("[::1]");
			assertThat(secure.get("port").get("@enabled").asString()).isEqualTo("false");
			assertThat(secure.get("securePort").toString()).isEqualTo("{\"$\":9002,\"@enabled\":\"true\"}");
		});
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			usual   | false | {}                                               | http://[::1]:9002/actuator/health
			tls     | true  | {}                                               | https://[::1]:9002/actuator/health
			port    | true  | {"management.port":"9","management.scheme":"http"} | http://[::1]:9/actuator/health
			path    | false | {"management.context-path":"/shop/manage"}       | http://[::1]:9002/shop/manage/health
			root    | false | {"management.context-path":"/"}                  | http://[::1]:9002/health
			slashes | false | {"management.context-path":"a b//c/"}            | http://[::1]:9002/a%20b/c/health
			mapped  | false | {"health.path":"ping"}                           | http://[::1]:9002/actuator/ping
			wrong   | false | {"management.port":"70000","management.scheme":"x"} | http://[::1]:9002/actuator/health
			""")
	@Tag("slow")
	void instancesOfOtherClientsHaveTheUrlsOfTheirActuator(String name, boolean secure, String metadata, String health)
			throws Exception {
		String body = "{\"address\":\"::1\",\"port\":9002,\"secure\":%s,\"metadata\":%s}".formatted(secure, metadata);
		assertThat(this.api.send("POST", "/api/v1/services/eu-url-" + name + "/instances", body).statusCode())
			.isEqualTo(201);
		JsonNode shown = ApiClient.json(instance("/eureka/apps/eu-url-" + name)).at("/application/instance/0");
		assertThat(shown.path("healthCheckUrl").asString("")).isEqualTo(health);
		assertThat(shown.path("statusPageUrl").asString("")).isEqualTo(URI.create(health).resolve("info").toString());
		assertThat(shown.has("secureHealthCheckUrl")).isEqualTo(health.startsWith("https"));
	}

	@Test
	void anInstanceInALaneIsFoundOnlyByTheNameWithTheLane() throws Exception {
		this.nodes.add("eu-shop", 9001);
		this.nodes.add("eu-shop@anna", 9002);
		register("eu-shop@bob", "UP", 1000);
		Map<String, Integer> ports = Map.of("eu-shop", 9001, "eu-shop@anna", 9002, "eu-shop@bob", 9410);
		for (String service : ports.keySet()) {
			listed(service);
		}
		for (String path : List.of("/eureka/apps/", "/eureka/vips/", "/eureka/svips/")) {
			for (Map.Entry<String, Integer> service : ports.entrySet()) {
				assertThat(ApiClient.json(instance(path + service.getKey())).findValues("port"))
					.extracting((port) -> port.get("$").asInt())
					.containsExactly(service.getValue());
			}
		}
		// Spring Cloud's client looks each name up in its copy of the whole list.
		assertThat(ApiClient.json(instance("/eureka/apps")).findValuesAsString("vipAddress"))
			.containsOnlyOnceElementsOf(ports.keySet());
	}

	@Test
	void aSecurePortAndAnAddressInBracketsReachRostersConsumers() throws Exception {
		String body = """
				{"instance":{"app":"eu-secure","hostName":"[::1]","port":{"$":80,"@enabled":false},
				"securePort":{"$":"9443","@enabled":true},"metadata":{"@class":"java.util.Collections$EmptyMap"}}}""";
		assertEmpty(this.api.send("POST", "/eureka/v2/apps/eu-secure", body), 204);
		JsonNode instance = listed("eu-secure");
		assertThat(instance.get("address").asString()).isEqualTo("::1");
		assertThat(instance.get("port").asInt()).isEqualTo(9443);
		assertThat(instance.get("secure").asBoolean()).isTrue();
		assertThat(instance.get("metadata")).isEmpty();
		assertEmpty(this.api.send("PUT", "/eureka/v2/apps/eu-secure/[::1]".replace("[", "%5B").replace("]", "%5D")),
				200);
	}

	@Test
	void anOperatorsStatusStaysWhenTheClientRegistersAgain() throws Exception {
		register("eu-drained", "UP", 1);
		String path = "/eureka/apps/EU-DRAINED/127.0.0.1:eu-drained:9410";
		String id = listed("eu-drained").get("id").asString();
		HttpResponse<String> patched = this.api.send("PATCH", "/api/v1/services/eu-drained/instances/" + id,
				"{\"status\":\"DRAINING\"}");
		assertThat(patched.statusCode()).as(patched.body()).isEqualTo(200);
		assertStatus(path, "OUT_OF_SERVICE");
		register("eu-drained", "UP", 2);
		assertThat(listed("eu-drained").get("status").asString()).isEqualTo("DRAINING");
		assertStatus(path, "OUT_OF_SERVICE");
		assertEmpty(this.api.send("DELETE", path + "/status?lastDirtyTimestamp=2"), 200);
		assertStatus(path, "UP");
		assertEmpty(this.api.send("PUT", path + "/status?value=OUT_OF_SERVICE&lastDirtyTimestamp=2"), 200);
		assertStatus(path, "OUT_OF_SERVICE");
		register("eu-drained", "UP", 3);
		assertStatus(path, "OUT_OF_SERVICE");
		assertEmpty(this.api.send("PUT", path + "/status?value=UP"), 200);
		assertStatus(path, "UP");
		Problems.assertProblem(this.api.send("PUT", path + "/status?value=NONSENSE"), 400, "invalid-request");
	}

	@Test
	@Tag("slow")
	void aStartingInstanceIsOutOfServiceButKeepsItsEurekaStatus() throws Exception {
		register("eu-starting", "STARTING", 1);
		assertThat(listed("eu-starting").get("status").asString()).isEqualTo("OUT_OF_SERVICE");
		assertStatus("/eureka/apps/EU-STARTING/127.0.0.1:eu-starting:9410", "STARTING");
		register("eu-starting", "UP", 2);
		await().atMost(BOUND).until(() -> listed("eu-starting").get("status").asString().equals("UP"));
	}

	/** As statusUpdate of AbstractInstanceRegistry, and its DownOrStartingRule. */
	@ParameterizedTest
	@ValueSource(strings = { "DOWN", "STARTING", "UNKNOWN" })
	@Tag("slow")
	void clientsSeeTheStatusThatSomebodyHasSet(String status) throws Exception {
		String service = "eu-set-" + status.toLowerCase(java.util.Locale.ROOT);
		String path = "/eureka/apps/" + service + "/127.0.0.1:" + service + ":9410";
		register(service, "UP", 1);
		assertEmpty(this.api.send("PUT", path + "/status?value=" + status), 200);
		assertStatus(path, status);
		assertThat(ApiClient.json(instance(path)).at("/instance/overriddenStatus").asString()).isEqualTo(status);
		assertThat(listed(service).get("status").asString()).isEqualTo("OUT_OF_SERVICE");
		register(service, "UP", 2);
		assertEmpty(this.api.send("PUT", path + "/metadata?a=b"), 200);
		assertStatus(path, status);
		register(service, "DOWN", 3);
		assertStatus(path, "DOWN");
		register(service, "UP", 4);
		assertEmpty(this.api.send("PUT", path + "/status?value=OUT_OF_SERVICE"), 200);
		assertStatus(path, "OUT_OF_SERVICE");
		assertEmpty(this.api.send("DELETE", path + "/status"), 200);
		assertStatus(path, "UP");
	}

	@Test
	@Tag("slow")
	@Tag("variant")
	void theTimeOfTheLastHeartbeatIsShown() throws Exception {
		String path = "/eureka/apps/EU-RENEWED/127.0.0.1:eu-renewed:9410";
		long before = System.currentTimeMillis();
		register("eu-renewed", "UP", 1);
		long registered = renewedAt(path);
		assertThat(registered).isBetween(before, System.currentTimeMillis());
		// Of the heartbeats in a third of the TTL, one is written.
		await().atMost(BOUND).until(() -> {
			assertEmpty(this.api.send("PUT", path), 200);
			return renewedAt(path) > registered;
		});
		String other = this.nodes.add("eu-session", 9001);
		await().atMost(BOUND)
			.untilAsserted(
					() -> assertThat(renewedAt("/eureka/apps/EU-SESSION/" + other)).isGreaterThanOrEqualTo(before));
	}

	private long renewedAt(String path) throws Exception {
		return ApiClient.json(instance(path)).at("/instance/leaseInfo/lastRenewalTimestamp").asLong(0);
	}

	@Test
	void metadataThatAScriptAddsStays() throws Exception {
		register("eu-metadata", "UP", 1);
		String path = "/eureka/apps/EU-METADATA/127.0.0.1:eu-metadata:9410";
		assertEmpty(this.api.send("PUT", path + "/metadata?my_key=1&a%20b=2&1x=3&c:d=4&g$h=%00&%C3%BC=6"), 200);
		register("eu-metadata", "UP", 2);
		await().atMost(BOUND)
			.until(() -> listed("eu-metadata").get("metadata").path("my_key").asString("").equals("1"));
		Document document = parse(this.api.get(path).body());
		Element metadata = (Element) document.getElementsByTagName("metadata").item(0);
		Map<String, String> entries = new TreeMap<>();
		for (int i = 0; i < metadata.getChildNodes().getLength(); i++) {
			entries.put(metadata.getChildNodes().item(i).getNodeName(),
					metadata.getChildNodes().item(i).getTextContent());
		}
		assertThat(entries).isEqualTo(Map.of("zone", "a", "weight", "2", "management.port", "9410", "my__key", "1",
				"a_.0020b", "2", "_.0031x", "3", "c_.003ad", "4", "g_-h", "\uFFFD", "_.00fc", "6"));
	}

	@ParameterizedTest
	@ValueSource(strings = { "/eureka/apps", "/eureka/apps/", "/eureka/v2/apps", "/eureka/v2/apps/" })
	void theListIsXmlUnlessAClientAsksForJson(String path) throws Exception {
		register("eu-listed", "UP", 1);
		HttpResponse<String> xml = this.api.get(path);
		assertThat(xml.headers().firstValue("Content-Type")).hasValue("application/xml");
		Document document = parse(xml.body());
		NodeList names = document.getElementsByTagName("name");
		assertThat(names.getLength()).isPositive();
		HttpResponse<String> json = this.api.get(path, "Accept", "application/json, application/*+json");
		assertThat(json.headers().firstValue("Content-Type")).hasValue("application/json");
		JsonNode applications = ApiClient.json(json).get("applications");
		assertThat(applications.propertyNames()).containsExactly("versions__delta", "apps__hashcode", "application");
		Map<String, Integer> statuses = new TreeMap<>();
		applications.get("application")
			.forEach((application) -> application.get("instance")
				.forEach((instance) -> statuses.merge(instance.get("status").asString(), 1, Integer::sum)));
		StringBuilder hash = new StringBuilder();
		statuses.forEach((status, count) -> hash.append(status).append('_').append(count).append('_'));
		assertThat(applications.get("apps__hashcode").asString()).isEqualTo(hash.toString()).contains("UP_");
	}

	@Test
	void theListIsCompressedIfTheClientAcceptsGzip() throws Exception {
		HttpResponse<byte[]> answer = HttpClient.newHttpClient()
			.send(HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port() + "/eureka/apps/"))
				.headers("Accept", "application/json", "Accept-Encoding", "gzip, x-gzip, deflate")
				.timeout(BOUND)
				.build(), BodyHandlers.ofByteArray());
		assertThat(answer.headers().firstValue("Content-Encoding")).hasValue("gzip");
		assertThat(new String(new GZIPInputStream(new ByteArrayInputStream(answer.body())).readAllBytes(),
				StandardCharsets.UTF_8))
			.startsWith("{\"applications\":{");
	}

	@Test
	void clientsAreSentTheChanges() throws Exception {
		for (String service : new String[] { "eu-same", "eu-changed", "eu-deleted" }) {
			register(service, "UP", 1);
			assertStatus("/eureka/apps/" + service + "/127.0.0.1:" + service + ":9410", "UP");
		}
		Map<String, JsonNode> list = new TreeMap<>();
		apply(this.api.get("/eureka/apps/", JSON), list);
		String[] since = since(Instant.now());
		register("eu-changed", "DOWN", 2);
		assertEmpty(this.api.send("DELETE", "/eureka/apps/EU-DELETED/127.0.0.1:eu-deleted:9410"), 200);
		register("eu-added", "UP", 1);
		await().atMost(BOUND).untilAsserted(() -> {
			HttpResponse<String> changes = this.api.get("/eureka/apps/delta", since);
			assertThat(actions(changes)).containsEntry("EU-CHANGED", "MODIFIED")
				.containsEntry("EU-DELETED", "DELETED")
				.containsEntry("EU-ADDED", "ADDED");
			HttpResponse<String> whole = this.api.get("/eureka/apps/", JSON);
			assertThat(hash(changes)).isEqualTo(hash(whole));
			Map<String, JsonNode> changed = new TreeMap<>(list);
			apply(changes, changed);
			Map<String, JsonNode> fetched = new TreeMap<>();
			apply(whole, fetched);
			assertThat(changed).isEqualTo(fetched);
		});
	}

	@Test
	void aClientWithAnOldListMustFetchTheWholeList() throws Exception {
		String[] old = asOf(Instant.now().minus(Duration.ofMinutes(4)));
		HttpResponse<String> json = this.api.get("/eureka/apps/delta", old);
		assertThat(json.body()).isEqualTo("{\"applications\":{\"versions__delta\":\"1\",\"application\":[]}}");
		assertThat(json.headers().firstValue("Set-Cookie")).isEmpty();
		assertThat(this.api.get("/eureka/apps/delta", old[2], old[3]).body())
			.endsWith("<applications><versions__delta>1</versions__delta></applications>");
		assertThat(this.api.get("/eureka/apps/", JSON).headers().firstValue("Set-Cookie").orElseThrow())
			.matches("roster-eureka-as-of=[0-9]{13}; Path=/eureka; HttpOnly");
	}

	@Test
	@Tag("slow")
	@Tag("variant")
	void twoReplicasSendTheSameChanges() throws Exception {
		this.api.get("/eureka/apps/", JSON);
		Instant before = Instant.now();
		try (ConfigurableApplicationContext second = new SpringApplicationBuilder(RegistryServerApplication.class)
			.run("--server.port=0", "--spring.cloud.zookeeper.connect-string=" + connectString())) {
			ApiClient other = new ApiClient(
					second.getEnvironment().getRequiredProperty("local.server.port", Integer.class));
			// The second replica does not know what was before its start.
			assertThat(other.get("/eureka/apps/delta", asOf(before)).body()).doesNotContain("apps__hashcode");
			String[] since = since(Instant.now());
			register("eu-replicas", "UP", 1);
			await().atMost(BOUND).untilAsserted(() -> {
				assertThat(actions(this.api.get("/eureka/apps/delta", since))).containsEntry("EU-REPLICAS", "ADDED");
				assertThat(actions(other.get("/eureka/apps/delta", since))).containsEntry("EU-REPLICAS", "ADDED");
			});
		}
	}

	@Test
	@Tag("slow")
	@Tag("variant")
	void aClientWithARecentListGetsOnlyLaterChanges() throws Exception {
		this.api.get("/eureka/apps/", JSON);
		String[] before = since(Instant.now());
		register("eu-earlier", "UP", 1);
		await().atMost(BOUND)
			.untilAsserted(
					() -> assertThat(actions(this.api.get("/eureka/apps/delta", before))).containsKey("EU-EARLIER"));
		// The server goes back by 90 s, for lost answers, and by a step of 10 s.
		String[] later = since(Instant.now().plusSeconds(90));
		assertThat(this.api.get("/eureka/apps/delta", later).body()).contains("apps__hashcode");
		await().atMost(BOUND).untilAsserted(() -> {
			register("eu-later", "UP", System.nanoTime());
			assertThat(actions(this.api.get("/eureka/apps/delta", later))).containsKey("EU-LATER")
				.doesNotContainKey("EU-EARLIER");
		});
		assertThat(actions(this.api.get("/eureka/apps/delta", before))).containsKeys("EU-EARLIER", "EU-LATER");
	}

	/** What a client tells whose list was surely right at a time. */
	private static String[] since(Instant time) {
		return asOf(time.plus(Duration.ofSeconds(10)));
	}

	/** Tells when the list of a client was right. */
	private static String[] asOf(Instant time) {
		return new String[] { "Accept", "application/json", "Cookie", "roster-eureka-as-of=" + time.toEpochMilli() };
	}

	private static String hash(HttpResponse<String> answer) {
		return ApiClient.json(answer).get("applications").path("apps__hashcode").asString("");
	}

	private static Map<String, String> actions(HttpResponse<String> changes) {
		Map<String, String> actions = new TreeMap<>();
		ApiClient.json(changes)
			.get("applications")
			.get("application")
			.forEach((application) -> application.get("instance")
				.forEach((instance) -> actions.put(application.get("name").asString(),
						instance.get("actionType").asString())));
		return actions;
	}

	/** Does what clients do with changes, and with a list. */
	private static void apply(HttpResponse<String> changes, Map<String, JsonNode> list) {
		ApiClient.json(changes)
			.get("applications")
			.get("application")
			.forEach((application) -> application.get("instance").forEach((instance) -> {
				String name = instance.get("app").asString() + "/" + instance.get("instanceId").asString();
				if (instance.get("actionType").asString().equals("DELETED")) {
					list.remove(name);
				}
				else {
					list.put(name, instance);
				}
			}));
	}

	@Test
	void replicationActionsOfAEurekaServerAreApplied() throws Exception {
		String id = "127.0.0.1:eu-peer:9410";
		String path = "/eureka/apps/EU-PEER/" + id;
		String info = SPRING.formatted("eu-peer", "EU-PEER", "UP", 1)
			.replaceFirst("\\{\"instance\":", "\"instanceInfo\":");
		assertThat(replicate(id, "\"action\":\"Heartbeat\"")).isEqualTo(404);
		assertThat(replicate(id, "\"action\":\"Register\"," + info.substring(0, info.length() - 1))).isEqualTo(200);
		assertThat(replicate(id, "\"action\":\"Heartbeat\"")).isEqualTo(200);
		assertThat(replicate(id, "\"action\":\"Register\",\"instanceInfo\":{}")).isEqualTo(400);
		assertThat(replicate(id, "\"action\":\"Nonsense\"")).isEqualTo(400);
		assertStatus(path, "UP");
		assertThat(replicate(id, "\"action\":\"StatusUpdate\",\"status\":\"OUT_OF_SERVICE\"")).isEqualTo(200);
		assertStatus(path, "OUT_OF_SERVICE");
		assertThat(replicate(id, "\"action\":\"DeleteStatusOverride\"")).isEqualTo(200);
		assertStatus(path, "UP");
		// The client itself has to register once.
		assertEmpty(this.api.send("PUT", path), 404);
		register("eu-peer", "UP", 1);
		assertEmpty(this.api.send("PUT", path), 200);
		assertThat(replicate(id, "\"action\":\"Cancel\"")).isEqualTo(200);
		assertEmpty(this.api.send("PUT", path), 404);
		Problems.assertProblem(this.api.send("POST", "/eureka/peerreplication/batch/", "{}"), 400, "invalid-request");
	}

	/** As {@code xml.Marshal} of Go writes the struct Instance of fargo 1.4. */
	@Test
	void aClientMayRegisterInXml() throws Exception {
		String instance = """
				<instance><hostName>127.0.0.1</hostName><app>EU-GO</app><ipAddr>127.0.0.1</ipAddr><vipAddress>eu-go</vipAddress>\
				<secureVipAddress></secureVipAddress><status>UP</status><overriddenstatus></overriddenstatus>\
				<homePageUrl>http://127.0.0.1:9411/?a=1&amp;b=2</homePageUrl><statusPageUrl></statusPageUrl>\
				<healthCheckUrl></healthCheckUrl><countryId>0</countryId><dataCenterInfo><name>MyOwn</name><metadata></metadata></dataCenterInfo>\
				<leaseInfo><renewalIntervalInSecs>0</renewalIntervalInSecs><durationInSecs>45</durationInSecs>\
				<registrationTimestamp>0</registrationTimestamp></leaseInfo><metadata><zone>b</zone><my__key>1</my__key>\
				<a_.0020b>2</a_.0020b><one_way>3</one_way><empty></empty></metadata>\
				<port enabled="true">9411</port><securePort enabled="false">443</securePort></instance>""";
		assertEmpty(this.api.send("POST", "/eureka/apps/EU-GO", instance, "Content-Type", "application/xml"), 204);
		assertEmpty(this.api.send("PUT", "/eureka/apps/EU-GO/127.0.0.1"), 200);
		JsonNode listed = listed("eu-go");
		assertThat(listed.get("port").asInt()).isEqualTo(9411);
		assertThat(listed.get("secure").asBoolean()).isFalse();
		assertThat(listed.get("metadata").toString())
			.isEqualTo("{\"zone\":\"b\",\"my_key\":\"1\",\"a b\":\"2\",\"one_way\":\"3\",\"empty\":\"\"}");
		JsonNode shown = ApiClient.json(instance("/eureka/apps/EU-GO/127.0.0.1")).get("instance");
		assertThat(shown.get("homePageUrl").asString()).isEqualTo("http://127.0.0.1:9411/?a=1&b=2");
		assertThat(shown.get("leaseInfo").get("durationInSecs").asInt()).isEqualTo(45);
	}

	/** As {@code GetInstancesByVIPAddress} of fargo asks. */
	@Test
	void instancesAreFoundByTheirVirtualAddress() throws Exception {
		String instance = """
				{"instance":{"hostName":"127.0.0.1","app":"EU-VIP","port":{"$":9413,"@enabled":"true"},"status":"UP",
				"vipAddress":"eu-vip,eu-vip-old","secureVipAddress":"eu-vip-secure"}}""";
		assertEmpty(this.api.send("POST", "/eureka/apps/EU-VIP", instance), 204);
		for (String path : List.of("/eureka/vips/eu-vip", "/eureka/v2/vips/eu-vip-old",
				"/eureka/svips/eu-vip-secure")) {
			await().atMost(BOUND)
				.untilAsserted(
						() -> assertThat(ApiClient.json(instance(path)).at("/applications/application")).singleElement()
							.satisfies((app) -> assertThat(app.get("name").asString()).isEqualTo("EU-VIP")));
		}
		HttpResponse<String> unknown = this.api.get("/eureka/vips/eu-vip-secure");
		assertThat(unknown.statusCode()).isEqualTo(200);
		assertThat(unknown.body()).startsWith("<applications>").doesNotContain("<instance>");
	}

	/** As {@code InstanceInfo.getId} finds the id. */
	@Test
	void anInstanceOfAmazonNeedsNoOtherId() throws Exception {
		String instance = """
				{"instance":{"hostName":"127.0.0.1","app":"EU-EC2","port":{"$":9412,"@enabled":"true"},"dataCenterInfo":
				{"@class":"com.netflix.appinfo.AmazonInfo","name":"Amazon","metadata":{"instance-id":"i-0a1b"}}}}""";
		assertEmpty(this.api.send("POST", "/eureka/apps/EU-EC2", instance), 204);
		assertEmpty(this.api.send("PUT", "/eureka/apps/EU-EC2/i-0a1b"), 200);
	}

	/** As InstanceResource and AbstractInstanceRegistry of Eureka decide. */
	@Test
	void replicationRequestsAMissedChangeAndIgnoresAnOutdatedOne() throws Exception {
		String id = "127.0.0.1:eu-late:9410";
		String path = "/eureka/apps/EU-PEER/" + id;
		assertThat(replicateInstance(id, "DOWN", 1000)).isEqualTo(200);
		assertThat(replicate(id, "\"action\":\"Heartbeat\",\"lastDirtyTimestamp\":1000")).isEqualTo(200);
		assertThat(replicate(id, "\"action\":\"Heartbeat\",\"lastDirtyTimestamp\":2000")).isEqualTo(404);
		assertThat(replicateInstance(id, "UP", 2000)).isEqualTo(200);
		assertThat(replicateInstance(id, "DOWN", 1000)).isEqualTo(200);
		assertThat(replicate(id, "\"action\":\"Heartbeat\",\"lastDirtyTimestamp\":1000")).isEqualTo(200);
		assertThat(replicate(id, "\"action\":\"Heartbeat\",\"lastDirtyTimestamp\":2000")).isEqualTo(200);
		assertStatus(path, "UP");
	}

	/** As register of Eureka's AbstractInstanceRegistry decides. */
	@Test
	void aRegistrationThatComesLateKeepsTheNewerOne() throws Exception {
		String path = "/eureka/apps/EU-OVERTAKEN/127.0.0.1:eu-overtaken:9410";
		register("eu-overtaken", "UP", 2000);
		register("eu-overtaken", "STARTING", 1000);
		assertThat(ApiClient.json(instance(path)).at("/instance/status").asString()).isEqualTo("UP");
		assertEmpty(this.api.send("PUT", path + "?status=UP&lastDirtyTimestamp=2000"), 200);
		register("eu-overtaken", "DOWN", 2000);
		assertStatus(path, "DOWN");
		// Not all clients say when their instance changed.
		register("eu-overtaken", "UP", 0);
		assertStatus(path, "UP");
	}

	/**
	 * Eureka's PeerAwareInstanceRegistryImpl sends an instance with the status that an
	 * operator has set, and later the status without it.
	 */
	@Test
	void anInstanceReplicatedAsOutOfServiceIsUpOnceItsOverrideIsDeleted() throws Exception {
		String id = "127.0.0.1:eu-returned:9410";
		String path = "/eureka/apps/EU-PEER/" + id;
		assertThat(replicateInstance(id, "OUT_OF_SERVICE", 1000)).isEqualTo(200);
		assertStatus(path, "OUT_OF_SERVICE");
		assertThat(replicate(id, "\"action\":\"DeleteStatusOverride\",\"status\":\"UP\",\"lastDirtyTimestamp\":1000"))
			.isEqualTo(200);
		assertStatus(path, "UP");
		assertThat(replicateInstance(id, "DOWN", 2000)).isEqualTo(200);
		assertStatus(path, "DOWN");
	}

	private int replicateInstance(String id, String status, long dirty) throws Exception {
		String info = SPRING.formatted(id.split(":")[1], "EU-PEER", status, dirty)
			.replaceFirst("\\{\"instance\":", "\"instanceInfo\":");
		return replicate(id, "\"action\":\"Register\"," + info.substring(0, info.length() - 1));
	}

	private int replicate(String id, String fields) throws Exception {
		HttpResponse<String> answer = this.api.send("POST", "/eureka/peerreplication/batch/",
				"{\"replicationList\":[{\"appName\":\"EU-PEER\",\"id\":\"" + id + "\"," + fields + "}]}");
		assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
		return ApiClient.json(answer).get("responseList").get(0).get("statusCode").asInt();
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|',
			value = { "garbage | body", "{} | instance", "<instance> | body", "<app/> | instance",
					"<!DOCTYPE instance [<!ENTITY a \"b\">]><instance><hostName>&a;</hostName></instance> | body",
					"{\"instance\":{}} | instanceId", "{\"instance\":{\"hostName\":\"a\"}} | port",
					"{\"instance\":{\"hostName\":\"a\",\"port\":{\"$\":70000,\"@enabled\":\"true\"}}} | port",
					"{\"instance\":{\"hostName\":\"not a host\",\"port\":{\"$\":1,\"@enabled\":\"true\"}}} | hostName",
					"{\"instance\":{\"hostName\":\"a\",\"instanceId\":\"x/1\",\"port\":{\"$\":1}}} | instanceId",
					"{\"instance\":{\"hostName\":\"a\",\"asgName\":\"\\ud800\",\"port\":{\"$\":1}}} | instance",
					"{\"instance\":{\"hostName\":\"a\",\"vipAddress\":\"a/b\",\"port\":{\"$\":1}}} | vipAddress" })
	void anInvalidBodyIsRejectedWithItsField(String body, String field) throws Exception {
		HttpResponse<String> refused = this.api.send("POST", "/eureka/apps/EU-REFUSED", body);
		Problems.assertProblem(refused, 400, "invalid-request");
		assertThat(ApiClient.json(refused).get("field").asString()).isEqualTo(field);
		assertThat(this.api.get("/eureka/apps/EU-REFUSED").statusCode()).isEqualTo(404);
	}

	@Test
	void anApplicationHasAReadableNameAlsoWhereTheVipAddressNamesTheService() throws Exception {
		HttpResponse<String> refused = this.api.send("POST", "/eureka/apps/EU-%E2%80%8BREFUSED",
				SPRING.formatted("eu-readable", "EU-REFUSED", "UP", 1));
		Problems.assertProblem(refused, 400, "invalid-request");
		assertThat(ApiClient.json(refused).get("field").asString()).isEqualTo("app");
	}

	private void register(String service, String status, long dirty) throws Exception {
		String app = service.toUpperCase(java.util.Locale.ROOT);
		assertEmpty(this.api.send("POST", "/eureka/apps/" + app, SPRING.formatted(service, app, status, dirty)), 204);
	}

	private static void assertEmpty(HttpResponse<String> answer, int status) {
		assertThat(answer.statusCode()).as(answer.body()).isEqualTo(status);
		assertThat(answer.body()).isEmpty();
	}

	private HttpResponse<String> instance(String path) throws Exception {
		return this.api.get(path, JSON);
	}

	private void assertStatus(String path, String status) {
		await().atMost(BOUND).untilAsserted(() -> {
			HttpResponse<String> answer = instance(path);
			assertThat(answer.statusCode()).isEqualTo(200);
			assertThat(ApiClient.json(answer).get("instance").get("status").asString()).isEqualTo(status);
		});
	}

	private JsonNode listed(String service) throws Exception {
		await().atMost(BOUND).until(() -> this.api.json("/api/v1/services/" + service).get("instances").size() == 1);
		return this.api.json("/api/v1/services/" + service).get("instances").get(0);
	}

	private static Document parse(String xml) throws Exception {
		return DocumentBuilderFactory.newInstance()
			.newDocumentBuilder()
			.parse(new ByteArrayInputStream(xml.getBytes(StandardCharsets.UTF_8)));
	}

}
