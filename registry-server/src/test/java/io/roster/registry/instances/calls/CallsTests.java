package io.roster.registry.instances.calls;

import java.time.Duration;
import java.time.Instant;
import java.util.function.Predicate;

import io.roster.http.stream.EventReader;
import io.roster.registry.AbstractServerTests;
import io.roster.registry.Nodes;
import io.roster.registry.shared.reports.ReportNodes;
import org.apache.zookeeper.data.Stat;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.context.TestPropertySource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/** Reports of calls, from the znode to the API, the stream and the meter. */
@Tag("slow")
@TestPropertySource(properties = "test.own=calls")
class CallsTests extends AbstractServerTests {

	private static final Duration BOUND = Duration.ofSeconds(60);

	@Test
	void anInstanceIsSickWhileItIsUpAndEjected() throws Exception {
		await().atMost(BOUND).until(() -> this.nodes.exists("/roster/reports/f"));
		String id = this.nodes.add("bikes", 1);
		this.nodes.add("rider", 2);
		int unknown = awaitCalls((calls) -> hasMeter("rider", 0) && calls.path("unknown").asInt() >= 2).path("unknown")
			.asInt();
		this.nodes.write("/roster/reports/0/garbage", "{\"calls\":[");
		try (EventReader reader = this.api.stream("/api/v1/console/stream")) {
			report("{'address':'127.0.0.1:1','cause':'FAILURES','reason':'500','forMs':240000}");
			await().atMost(BOUND)
				.until(() -> reader.unread().anyMatch((event) -> event.data().toString().contains("\"sick\":true")));
		}
		JsonNode sick = this.api.json("/api/v1/calls");
		Stat stat = new Stat();
		this.nodes.read("/roster/reports/f/rider", stat);
		assertThat(sick.path("ejections").toString().replace('"', '\'')).isEqualTo(
				"[{'service':'bikes','address':'127.0.0.1:1','ejectedBy':1,'callers':1,"
						+ "'applications':['rider'],'reason':'500','since':'%s','sick':true}]",
				Instant.ofEpochMilli(stat.getMtime() - 240_000));
		assertThat(sick.path("unknown").asInt()).isEqualTo(unknown - 1);
		assertThat(hasMeter("bikes", 1)).isTrue();
		assertThat(this.api.get("/actuator/prometheus").body()).doesNotContain("no/such");
		assertThat(this.api.json("/api/v1/calls?service=other").path("calls")).isEmpty();

		this.nodes.set(id, Nodes.instance("bikes", 1, "OUT_OF_SERVICE"));
		awaitCalls((calls) -> !calls.at("/ejections/0/sick").asBoolean(true));
		assertThat(hasMeter("bikes", 0)).isTrue();
		report("");
		assertThat(awaitCalls((calls) -> calls.path("ejections").isEmpty()).at("/calls/0/state").asString())
			.isEqualTo("WELL");
		this.nodes.delete("/roster/reports/f/rider");
		assertThat(awaitCalls((calls) -> calls.path("calls").isEmpty()).path("unknown").asInt()).isEqualTo(unknown);
		this.nodes.remove(id);
		await().atMost(BOUND).until(() -> !hasMeter("bikes", 0));
	}

	@Test
	void aFailingServiceHasAMeterEvenWithoutInstances() throws Exception {
		await().atMost(BOUND).until(() -> this.nodes.exists("/roster/reports/e"));
		String report = """
				{"application":"shop","calls":[{"service":"bikes","instances":0,
				"failed":{"percent":75,"reason":"no instance","forMs":1000}}]}""";
		String meter = "roster_calls_failing{service=\"bikes\"} 0.75";
		this.nodes.write("/roster/reports/e/shop", report);
		assertThat(
				awaitCalls((calls) -> !calls.path("failures").isEmpty()).path("failures").toString().replace('"', '\''))
			.startsWith(
					"[{'service':'bikes','failedPercent':75,'applications':['shop'],'reason':'no instance','since':");
		assertThat(this.api.get("/actuator/prometheus").body()).contains(meter);
		this.nodes.delete("/roster/reports/e/shop");
		awaitCalls((calls) -> calls.path("calls").isEmpty());
		assertThat(this.api.get("/actuator/prometheus").body()).doesNotContain(meter);
	}

	@Test
	void anOversizedReportIsNotKept(@Autowired ReportNodes reports) throws Exception {
		await().atMost(BOUND).until(() -> this.nodes.exists("/roster/reports/d"));
		String path = "/roster/reports/d/large";
		String report = "{\"application\":\"large\",\"calls\":[{\"service\":\"bikes\"}]}";
		this.nodes.write(path, report);
		awaitCalls((calls) -> !calls.path("calls").isEmpty());
		this.nodes.write(path, report + " ".repeat(900_000));
		awaitCalls((calls) -> calls.path("calls").isEmpty());
		assertThat(reports.mirror().snapshot().node(path).orElseThrow().data()).isNull();
		this.nodes.delete(path);
	}

	private void report(String ejected) throws Exception {
		this.nodes.write("/roster/reports/f/rider",
				("{'application':'rider','instance':'127.0.0.1:2','calls':[{'service':'no/such','instances':0},"
						+ "{'service':'bikes','instances':1,'ejected':[" + ejected + "]}]}")
					.replace('\'', '"'));
	}

	private boolean hasMeter(String service, int sick) {
		try {
			return this.api.get("/actuator/prometheus")
				.body()
				.contains("roster_calls_sick{service=\"" + service + "\"} " + sick);
		}
		catch (Exception ex) {
			throw new IllegalStateException(ex);
		}
	}

	@Test
	void aFailingLaneCountsOnlyWhileItHasAShare() throws Exception {
		await().atMost(BOUND).until(() -> this.nodes.exists("/roster/reports/c"));
		String meter = "roster_calls_failing{service=\"bikes@canary\"} 1.0";
		this.nodes.write("/roster/reports/c/gateway", """
				{"application":"gateway","calls":[{"service":"bikes@canary","instances":1,
				"failed":{"percent":100,"reason":"500","forMs":1000}}]}""");
		this.api.send("PUT", "/api/v1/lanes/canary/share", "{\"percent\":10}");
		awaitCalls((calls) -> calls.at("/failures/0/service").asString("").equals("bikes@canary"));
		assertThat(this.api.get("/actuator/prometheus").body()).contains(meter);
		assertThat(this.api.get("/api/v1/findings").body()).contains("100% of the requests to bikes@canary fail");
		this.api.send("PUT", "/api/v1/lanes/canary/share", "{\"percent\":0}");
		awaitCalls((calls) -> calls.path("failures").isEmpty());
		assertThat(this.api.get("/actuator/prometheus").body()).doesNotContain(meter);
		this.nodes.delete("/roster/reports/c/gateway");
	}

	private JsonNode awaitCalls(Predicate<JsonNode> condition) {
		return await().atMost(BOUND).until(() -> this.api.json("/api/v1/calls?service=bikes"), condition);
	}

}
