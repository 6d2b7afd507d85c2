package io.roster.registry.config.usage;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

import io.roster.discovery.report.ReportOnConfig.Note;
import io.roster.http.stream.EventReader;
import io.roster.registry.AbstractServerTests;
import io.roster.registry.ApiClient;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs.Ids;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

import org.springframework.test.context.TestPropertySource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Who uses a value, by the reports of instances. In the JSON, {@code '} stands for
 * {@code "}.
 */
@Tag("slow")
@TestPropertySource(properties = "test.own=config-usage")
class ConfigUsageTests extends AbstractServerTests {

	private static final Duration BOUND = Duration.ofSeconds(60);

	private static final String BUCKET = "/roster/reports/a";

	@Test
	void eachInstanceHasOneStateAndItsReason() throws Exception {
		long version = put("states", "price");
		report("states", "uses", version, "'later':{'a':[1]}");
		report("states", "behind", version - 1, "'refused':[" + entry("states", "price", "") + "]");
		report("states", "refuses", version, "'refused':[" + entry("states", "price", "") + "]");
		report("states", "cut", version, "'truncated':true");
		for (String kind : List.of("restart", "overridden", "unread", "novel")) {
			report("states", kind, version, "'notes':[" + entry("states", "price", kind) + "]");
		}
		awaitStates("states", "/properties/price/usage", "REFUSED 1 [refuses]", "RESTART 1 [restart]",
				"OVERRIDDEN 1 [overridden]", "PENDING 1 [behind]", "UNKNOWN 2 [novel, cut]", "UNREAD 1 [unread]",
				"IN_USE 1 [uses]");
		JsonNode price = this.api.json("/api/v1/config/states").at("/properties/price");
		assertThat(price.at("/usage/states/0/examples/0/reason").asString()).isEqualTo("because");
		assertThat(price.get("refused")).hasToString("{\"instances\":1,\"of\":8,\"reasons\":[\"because\"]}");
	}

	@Test
	void theCredentialsInTheNamesOfSourcesAreHidden() throws Exception {
		long version = put("sources", "price");
		String notes = "'notes':[" + entry("sources", "price", "overridden") + "]";
		report("sources", "url", version, notes.replace("because", "URL [http://a:s3cret@files/a.yml] has priority"));
		report("sources", "file", version + 1, notes.replace("because", "file [/etc/a.yml] has priority"));
		awaitStates("sources", "/properties/price/usage", "OVERRIDDEN 2 [url, file]");
		assertThat(this.api.get("/api/v1/config/sources").body()).doesNotContain("s3cret")
			.contains("a source at http://… has priority", "file [/etc/a.yml] has priority");
	}

	@Test
	void theValuesOfAListThatHidesAnotherHaveOneWarning() throws Exception {
		put("hiding", "routes-limit");
		long version = put("hiding", "routes%5B0%5D.id");
		for (String instance : List.of("a", "b")) {
			report("hiding", instance, version++,
					"'hiddenLists':[{'context':'/config/hiding','list':'routes','elements':4},7,{'list':[]}]");
		}
		awaitStates("hiding", "/properties/routes[0].id/usage", "IN_USE 2 [a, b]");
		JsonNode properties = this.api.json("/api/v1/config/hiding").path("properties");
		assertThat(properties.at("/routes[0].id/usage/warnings")).extracting(JsonNode::asString)
			.containsExactly("The stored list routes hides 4 elements of the application's own list. "
					+ "Spring does not merge lists.");
		assertThat(properties.at("/routes-limit/usage").has("warnings")).isFalse();
	}

	@Test
	void aReportWhoseReasonsAreNotPublicIsIgnored() throws Exception {
		long version = put("private", "host");
		this.nodes.add("private", 1);
		this.nodes.add("private", 2);
		awaitBuckets();
		this.nodes.commit(List.of(creation("private-a", """
				{'application':'private','instance':'127.0.0.1:1','revision':'%d','contexts':['/config/private'],
				'refused':[{'context':'/config/private','property':'host','reason':'Illegal: amqp://a:s3cret@mq'}]}"""
			.formatted(version))));
		report("private", "127.0.0.1:2", version, "'refused':[]");
		awaitStates("private", "/properties/host/usage", "UNKNOWN 1 [127.0.0.1:1]", "IN_USE 1 [127.0.0.1:2]");
		assertThat(this.api.get("/api/v1/config/private").body() + this.api.get("/api/v1/config").body())
			.doesNotContain("s3cret");
	}

	@Test
	void anInstanceThatDoesNotReportIsUnknown() throws Exception {
		long version = put("silent", "price");
		awaitStates("silent", "/properties/price/usage");
		this.nodes.add("silent", 1);
		this.nodes.add("silent", 2);
		report("silent", "127.0.0.1:1", version, "'refused':[]");
		awaitStates("silent", "/properties/price/usage", "UNKNOWN 1 [127.0.0.1:2]", "IN_USE 1 [127.0.0.1:1]");
	}

	@Test
	void aReportThatIsNotUnderstoodNeverMeansInUse() throws Exception {
		long version = put("odd", "price");
		report("odd", "a", version, "'refused':'all'");
		report("odd", "b", version, "'refused':[{'property':7}]");
		this.nodes.commit(List.of(creation("odd-c", "[")));
		awaitStates("odd", "/properties/price/usage", "UNKNOWN 2 [a, b]");
	}

	@Test
	void aTruncatedReportCanNameAValueAsUsed() throws Exception {
		long version = put("proof", "price");
		report("proof", "long", version, "'truncated':true,'notes':[" + entry("proof", "price", "used") + "]");
		awaitStates("proof", "/properties/price/usage", "IN_USE 1 [long]");
	}

	@Test
	void aValueForAllIsUnreadOnlyIfNoInstanceReadsIt() throws Exception {
		long version = put("application,few", "zone");
		report("application,few", "a", version, "'notes':[" + entry("application,few", "zone", "unread") + "]");
		awaitStates("application,few", "/properties/zone/usage", "UNREAD 1 [a]");
		report("application,few", "b", version, "'notes':[]");
		awaitStates("application,few", "/properties/zone/usage", "IN_USE 1 [b]");
	}

	@Test
	void aRefusedDeletionIsListedAndCountedWhileItsInstanceRuns() throws Exception {
		report("gone", "behind", put("gone", "price"), "'refused':[]");
		this.api.send("DELETE", "/api/v1/config/gone/price");
		long version = Long
			.parseLong(this.api.json("/api/v1/config/gone/price/versions").at("/versions/0/version").asString());
		report("gone", "keeps", version, "'refused':[" + entry("gone", "price", "") + "]");
		report("gone", "drops", version, "'refused':[]");
		awaitStates("gone", "/deleted/price", "REFUSED 1 [keeps]", "PENDING 1 [behind]", "IN_USE 1 [drops]");
		await().atMost(BOUND)
			.untilAsserted(
					() -> assertThat(this.api.json("/api/v1/config").get("refused").toString().replace('"', '\''))
						.isEqualTo("{'count':1,'properties':[{'application':'gone','key':'price','deleted':true,"
								+ "'instances':1,'reason':'because'}]}"));
		assertThat(this.api.get("/actuator/prometheus").body()).contains("\nroster_config_refused 1");
		this.nodes.delete(BUCKET + "/gone-keeps");
		await().atMost(BOUND)
			.until(() -> this.api.get("/actuator/prometheus").body().contains("\nroster_config_refused 0"));
	}

	@Test
	void valuesThatWereMissedAtTheStartAreListedWhileTheirInstanceRuns() throws Exception {
		long version = put("early", "price");
		String price = entry("early", "price", "restart");
		String missed = String.join(",", price, entry("application", "deleted", "unknown"))
			.replace("because", Note.MISSED_AT_START);
		report("early", "waits", version, "'notes':[" + price + "]");
		report("early", "a", version, "'notes':[" + missed + "]");
		report("early", "b", version, "'notes':[%s],'refused':[%s]"
			.formatted(price.replace("because", Note.MISSED_AT_START), entry("early", "price", "")));
		try {
			awaitMissed("{'count':1,'applications':[{'name':'early','instanceCount':2,'instances':['a','b'],"
					+ "'keyCount':2,'keys':['deleted','price']}]}");
		}
		finally {
			this.nodes.delete(BUCKET + "/early-a");
			this.nodes.delete(BUCKET + "/early-b");
		}
		awaitMissed("{'count':0,'applications':[]}");
	}

	private void awaitMissed(String expected) {
		await().atMost(BOUND)
			.untilAsserted(() -> assertThat(this.api.json("/api/v1/config").get("missed"))
				.hasToString(expected.replace('\'', '"')));
	}

	@Test
	void anApplicationThatNobodyRunsHasTheNearestName() throws Exception {
		report("bikesvc", "a", 0, "'refused':[]");
		await().atMost(BOUND)
			.until(() -> this.api.json("/api/v1/config/bikescv").path("nearest").asString("").equals("bikesvc"));
		assertThat(this.api.json("/api/v1/config/bikesvc").has("nearest")).isFalse();
		assertThat(this.api.json("/api/v1/config/payments").has("nearest")).isFalse();
	}

	@Test
	@Tag("variant")
	void tenThousandReportsGiveAShortAnswerAndFewEvents() throws Exception {
		long version = put("application,crowd", "zone");
		try (EventReader reader = this.api.stream("/api/v1/console/stream")) {
			long began = System.nanoTime();
			for (int from = 0; from < 10_000; from += 500) {
				this.nodes.commit(IntStream.range(from, from + 500)
					.mapToObj((i) -> creation("crowd-" + i,
							"""
									{'application':'crowd%d','instance':'i%d','revision':'%d','publicReasons':true,
									'contexts':['/config/crowd%d','/config/application,crowd']}""".formatted(i % 200, i,
									version, i % 200)))
					.toList());
			}
			await().atMost(BOUND)
				.until(() -> this.api.json("/api/v1/config/application,crowd")
					.at("/properties/zone/usage/states/0/count")
					.asInt(0) == 10_000);
			assertThat(this.api.get("/api/v1/config/application,crowd").body()).hasSizeLessThan(2_000);
			await().atMost(BOUND).pollInterval(Duration.ofMillis(1)).until(() -> reader.next().name().equals("config"));
			assertThat(reader.unread().filter((event) -> event.name().equals("config")))
				.as("at most five, twice a second")
				.hasSizeLessThanOrEqualTo(10 * (1 + (int) Duration.ofNanos(System.nanoTime() - began).toSeconds()));
		}
	}

	private void awaitStates(String application, String pointer, String... expected) {
		await().atMost(BOUND).untilAsserted(() -> {
			JsonNode usage = this.api.json("/api/v1/config/" + application).requiredAt(pointer);
			assertThat(usage.get("states").valueStream())
				.map((each) -> each.get("state").asString() + " " + each.get("count") + " "
						+ each.findValuesAsString("instance"))
				.containsExactly(expected);
		});
	}

	private long put(String application, String key) throws Exception {
		return Long.parseLong(ApiClient
			.json(this.api.send("PUT", "/api/v1/config/" + application + "/" + key, ApiClient.body("value", "1")))
			.get("version")
			.asString());
	}

	private void report(String context, String instance, long revision, String more) throws Exception {
		awaitBuckets();
		this.nodes.commit(List.of(creation(context + "-" + instance,
				"{'application':'%s','instance':'%s','revision':'%d','contexts':['/config/%s'],'publicReasons':true,%s}"
					.formatted(context, instance, revision, context, more))));
	}

	private void awaitBuckets() {
		await().atMost(BOUND).until(() -> this.nodes.exists(BUCKET));
	}

	private static String entry(String context, String key, String kind) {
		return "{'context':'/config/%s','property':'%s','kind':'%s','reason':'because'}".formatted(context, key, kind);
	}

	private static Op creation(String name, String json) {
		return Op.create(BUCKET + "/" + name, json.replace('\'', '"').getBytes(StandardCharsets.UTF_8),
				Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
	}

}
