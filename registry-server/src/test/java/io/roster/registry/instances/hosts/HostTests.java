package io.roster.registry.instances.hosts;

import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.roster.http.stream.EventReader;
import io.roster.registry.AbstractServerTests;
import io.roster.registry.ApiClient;
import io.roster.registry.Nodes;
import io.roster.registry.Problems;
import io.roster.registry.instances.model.RegistrationKey;
import io.roster.registry.instances.registration.Expiries;
import io.roster.registry.shared.changes.ChangeLog;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ApplicationContext;
import org.springframework.test.context.TestPropertySource;
import org.springframework.web.util.UriUtils;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/** Each test has addresses of its own. In the JSON, {@code '} stands for {@code "}. */
@TestPropertySource(properties = "test.own=hosts")
@Tag("slow")
class HostTests extends AbstractServerTests {

	private Expiries expiries;

	@BeforeEach
	void awaitTheServer(ApplicationContext context) {
		this.expiries = new Expiries(context);
		await().atMost(Duration.ofSeconds(30)).until(() -> this.api.get("/api/v1/services").statusCode() == 200);
	}

	@ParameterizedTest
	@CsvSource({ "192.0.2.3, ' 192.0.2.3 ', 192.0.2.31", "vm-7.example.com, VM-7.Example.com., vm-7",
			"2001:db8:0:0:0:0:0:a, [2001:DB8::A], 2001:db8::a:1" })
	void aHostIsTheWholeAddressInAnySpelling(String registered, String typed, String similar) throws Exception {
		add("host-found", registered, "UP");
		add("host-found@anna", registered, "UP");
		add("host-similar", similar, "UP");
		assertThat(this.api.json("/api/v1/hosts/" + UriUtils.encode(typed, "UTF-8")).get("instances").valueStream())
			.map((instance) -> instance.get("name").asString())
			.containsExactly("host-found", "host-found@anna");
	}

	@Test
	void aCopyIsNeitherOnAHostNorASubstitute() throws Exception {
		String id = new RegistrationKey(RegistrationKey.IMPORT, "west", "1").registrationId();
		add("host-copied", data("host-copied", "192.0.2.10", "UP").put("id", id));
		add("host-copied", "192.0.2.11", "UP");
		Problems.assertProblem(this.api.get("/api/v1/hosts/192.0.2.10"), 404, "no-such-host");
		Problems.assertProblem(post("192.0.2.10/drain", "{}"), 404, "no-such-host");
		Problems.assertProblem(post("192.0.2.11/drain", "{}"), 409, "last-instances");
	}

	@Test
	void aDrainAndItsReverseLeaveOtherStatusesAlone() throws Exception {
		String host = "192.0.2.20";
		add("host-a", host, "UP");
		add("host-a", "192.0.2.21", "UP");
		add("host-a@anna", host, "UP");
		add("host-stopping", host, "DRAINING");
		String sick = add("host-sick", host, "UP");
		this.api.send("PATCH", "/api/v1/services/host-sick/instances/" + sick,
				ApiClient.body("status", "OUT_OF_SERVICE"));

		assertThat(outcomes(post(host + "/drain", "{'dryRun':true}"))).containsExactly("host-a CHANGED UP",
				"host-a@anna CHANGED UP", "host-sick UNCHANGED OUT_OF_SERVICE", "host-stopping UNCHANGED DRAINING");
		assertThat(outcomes(post(host + "/drain", "{'reason':'patch day'}"))).containsExactly("host-a CHANGED DRAINING",
				"host-a@anna CHANGED DRAINING", "host-sick UNCHANGED OUT_OF_SERVICE",
				"host-stopping UNCHANGED DRAINING");
		assertThat(outcomes(post(host + "/drain", "{}"))).allMatch((line) -> line.contains("UNCHANGED"));
		assertThat(this.api.json("/api/v1/hosts/" + host).at("/instances/0/statusSetting/reason").asString())
			.isEqualTo("patch day");
		assertThat(outcomes(post(host + "/undrain", "{}"))).containsExactly("host-a CHANGED UP",
				"host-a@anna CHANGED UP", "host-sick UNCHANGED OUT_OF_SERVICE", "host-stopping UNCHANGED DRAINING");
		assertThat(outcomes(post(host + "/undrain", "{'outOfService':true}"))).containsExactly("host-a UNCHANGED UP",
				"host-a@anna UNCHANGED UP", "host-sick CHANGED UP", "host-stopping UNCHANGED DRAINING");
	}

	@Test
	void theLastUsableInstanceOfAServiceStopsTheWholeDrainUnlessItIsForced() throws Exception {
		String host = "192.0.2.30";
		for (String service : List.of("host-b", "host-last", "host-laptop")) {
			add(service, host, "UP");
		}
		add("host-b", "192.0.2.31", "UP");
		add("host-last", "192.0.2.31", "DRAINING");
		add("host-laptop@anna", "192.0.2.31", "UP");
		for (String body : List.of("{}", "{'dryRun':true}")) {
			HttpResponse<String> refused = post(host + "/drain", body);
			Problems.assertProblem(refused, 409, "last-instances");
			assertThat(ApiClient.json(refused).get("services")).hasToString("[\"host-laptop\",\"host-last\"]");
		}
		assertThat(this.api.json("/api/v1/hosts/" + host).findValuesAsString("status")).containsOnly("UP");
		HttpResponse<String> forced = post(host + "/drain", "{'force':true,'outOfService':true}");
		assertThat(outcomes(forced)).hasSize(3).allMatch((line) -> line.endsWith(" CHANGED OUT_OF_SERVICE"));
		assertThat(ApiClient.json(forced).get("lastOf")).hasSize(2);
	}

	@Test
	void anEjectedInstanceReplacesOnlyAnEjectedOne() throws Exception {
		String id = add("host-ejected", "192.0.2.130", "UP");
		add("host-ejected", "192.0.2.131", "UP");
		eject("host-ejected", "192.0.2.131");
		Problems.assertProblem(post("192.0.2.130/drain", "{}"), 409, "last-instances");
		HttpResponse<String> refused = patch("host-ejected", id + "?unlessLast=true", "DRAINING");
		Problems.assertProblem(refused, 412, "instances-changed");
		assertThat(ApiClient.json(refused).get("last").asBoolean()).isTrue();
		assertThat(this.api.json("/api/v1/services/host-ejected").findValuesAsString("status")).containsOnly("UP");
		assertThat(post("192.0.2.131/drain", "{'dryRun':true}").statusCode()).isEqualTo(200);

		eject("host-ejected", "192.0.2.130", "192.0.2.131");
		assertThat(patch("host-ejected", id + "?unlessLast=true", "DRAINING").statusCode()).isEqualTo(200);
		Problems.assertProblem(post("192.0.2.131/drain", "{}"), 409, "last-instances");
	}

	@Test
	void aHostIsChangedOnlyAsItsPreviewHasShown() throws Exception {
		String host = "192.0.2.140";
		String id = add("host-shown", host, "UP");
		String other = add("host-shown", "192.0.2.141", "UP");
		String drain = previewed(host + "/drain", "{'dryRun':true}");
		patch("host-shown", other, "DRAINING");
		Problems.assertProblem(post(drain, "{'force':true}"), 412, "instances-changed");
		patch("host-shown", other, "UP");
		String unseen = add("host-shown@anna", host, "UP");
		Problems.assertProblem(post(drain, "{}"), 412, "instances-changed");
		patch("host-shown@anna", unseen, "OUT_OF_SERVICE");
		assertThat(outcomes(post(drain, "{}"))).contains("host-shown CHANGED DRAINING");

		String undrain = previewed(host + "/undrain", "{'dryRun':true}");
		patch("host-shown", id, "DRAINING");
		Problems.assertProblem(post(undrain, "{}"), 412, "instances-changed");
		assertThat(outcomes(post(previewed(host + "/undrain", "{'dryRun':true}"), "{}")))
			.contains("host-shown CHANGED UP");
	}

	@Test
	void anInstanceIsChangedOnlyFromTheStatusThatWasShown() throws Exception {
		String id = add("host-single", "192.0.2.150", "UP");
		String setAt = ApiClient.json(patch("host-single", id + "?ifStatus=UP", "DRAINING"))
			.at("/statusSetting/at")
			.asString();
		HttpResponse<String> refused = patch("host-single", id + "?ifStatus=UP", "OUT_OF_SERVICE");
		Problems.assertProblem(refused, 412, "instances-changed");
		assertThat(ApiClient.json(refused).at("/current/statusSetting/at").asString()).isEqualTo(setAt);
		String setAgainAt = ApiClient.json(patch("host-single", id, "DRAINING")).at("/statusSetting/at").asString();
		Problems.assertProblem(patch("host-single", id + "?ifSetAt=" + setAt, "UP"), 412, "instances-changed");
		Problems.assertProblem(patch("host-single", id + "?ifStatus=GONE", "UP"), 400, "invalid-request");
		Problems.assertProblem(patch("host-single", id + "?ifSetAt=noon", "UP"), 400, "invalid-request");
		assertThat(patch("host-single", id + "?ifSetAt=" + setAgainAt, "UP").statusCode()).isEqualTo(200);
	}

	@Test
	void drainsOfAllInstancesAtOnceLeaveOne() throws Exception {
		List<Callable<Integer>> drains = new ArrayList<>();
		for (int i = 160; i < 164; i++) {
			String id = add("host-each", "192.0.2." + i, "UP");
			drains.add(() -> patch("host-each", id + "?unlessLast=true", "DRAINING").statusCode());
		}
		try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
			assertThat(threads.invokeAll(drains)).map(Future::get).containsExactlyInAnyOrder(200, 200, 200, 412);
		}
	}

	@Test
	void anInstanceThatCannotBeChangedIsNamedAndHoldsUpNoOther() throws Exception {
		String host = "192.0.2.40";
		awaitListed("host-bare", this.nodes.add("host-bare", host + ":9001"));
		register("host-rest", host);
		assertThat(outcomes(post(host + "/drain", "{'force':true,'dryRun':true}")))
			.containsExactly("host-bare FAILED UP", "host-rest CHANGED UP");
		HttpResponse<String> drained = post(host + "/drain", "{'force':true}");
		assertThat(outcomes(drained)).containsExactly("host-bare FAILED UP", "host-rest CHANGED DRAINING");
		assertThat(ApiClient.json(drained).at("/instances/0/problem").asString()).contains("cannot be changed");
	}

	@Test
	void drainsOfAllHostsAtOnceLeaveOneInstance() throws Exception {
		List<Callable<Integer>> drains = new ArrayList<>();
		for (int i = 50; i < 56; i++) {
			String host = "192.0.2." + i;
			add("host-race", host, "UP");
			drains.add(() -> post(host + "/drain", "{}").statusCode());
		}
		ExecutorService threads = Executors.newFixedThreadPool(drains.size());
		try {
			assertThat(threads.invokeAll(drains)).map(Future::get)
				.containsExactlyInAnyOrder(200, 200, 200, 200, 200, 409);
		}
		finally {
			threads.shutdown();
		}
		assertThat(this.api.json("/api/v1/services/host-race").findValuesAsString("status")).containsOnlyOnce("UP");
	}

	@Test
	void anUndrainClearsTheStatusOfAbsentInstances() throws Exception {
		String host = "192.0.2.60";
		register("host-rebooted", host);
		registerWithEureka("host-rebooted-eureka", "vm-60.example.com", host);
		this.api.send("PUT", "/eureka/apps/host-rebooted-eureka/vm-60.example.com/metadata?weight=5", "");
		post(host + "/drain", "{'force':true,'reason':'patch day'}");
		expireInstancesOf(host);
		assertThat(summary(host)).isEqualTo("DRAINED 0/0 absent 2 [patch day]");
		Problems.assertProblem(post(host + "/drain", "{}"), 404, "no-such-host");

		assertThat(absentOutcomes(post(host + "/undrain", "{'dryRun':true}")))
			.containsExactly("host-rebooted CHANGED DRAINING", "host-rebooted-eureka CHANGED DRAINING");
		assertThat(absentOutcomes(post(host + "/undrain", "{}"))).containsExactly("host-rebooted CHANGED UP",
				"host-rebooted-eureka CHANGED UP");
		Problems.assertProblem(post(host + "/undrain", "{}"), 404, "no-such-host");

		register("host-rebooted", host);
		registerWithEureka("host-rebooted-eureka", "vm-60.example.com", host);
		JsonNode returned = this.api.json("/api/v1/hosts/" + host);
		assertThat(returned.findValuesAsString("status")).containsExactly("UP", "UP");
		assertThat(returned.at("/instances/1/metadata")).hasToString("{\"weight\":\"5\"}");
	}

	@Test
	void anAbsentInstanceStaysOutOfServiceUnlessThatIsIncluded() throws Exception {
		String host = "192.0.2.61";
		register("host-broken", host);
		post(host + "/drain", "{'force':true,'outOfService':true}");
		expireInstancesOf(host);
		assertThat(absentOutcomes(post(host + "/undrain", "{}")))
			.containsExactly("host-broken UNCHANGED OUT_OF_SERVICE");
		assertThat(absentOutcomes(post(host + "/undrain", "{'outOfService':true}")))
			.containsExactly("host-broken CHANGED UP");
	}

	@Test
	void aClientOfEurekaIsFoundByItsNameAndByItsIpAddress() throws Exception {
		try (EventReader console = this.api.stream("/api/v1/console/stream")) {
			registerWithEureka("host-named", "vm-70.example.com", "192.0.2.70");
			await().atMost(Duration.ofSeconds(30))
				.until(() -> console.unread()
					.anyMatch((event) -> event.data().findValuesAsString("ipAddress").contains("192.0.2.70")));
		}
		Problems.assertProblem(post("192.0.2.70/drain", "{}"), 409, "last-instances");
		assertThat(outcomes(post("192.0.2.70/drain", "{'force':true}"))).containsExactly("host-named CHANGED DRAINING");
		assertThat(outcomes(post("vm-70.example.com/undrain", "{}"))).containsExactly("host-named CHANGED UP");
		assertThat(listed("vm-70.example.com").get("ipAddresses")).hasToString("[\"192.0.2.70\"]");
	}

	@Test
	void theListAndTheUndrainNameEachReason() throws Exception {
		String host = "192.0.2.80";
		add("host-healthy", host, "UP");
		String corrupt = add("host-corrupt", host, "UP");
		assertThat(summary(host)).isEqualTo("UP 2/2 absent 0 []");
		this.api.send("PATCH", "/api/v1/services/host-corrupt/instances/" + corrupt,
				ApiClient.body("status", "DRAINING", "reason", "corrupt"));
		assertThat(summary(host)).isEqualTo("PARTLY_DRAINED 1/2 absent 0 [corrupt]");
		post(host + "/drain", "{'force':true,'reason':'patch day'}");
		assertThat(summary(host)).isEqualTo("DRAINED 0/2 absent 0 [corrupt, patch day]");
		assertThat(ApiClient.json(post(host + "/undrain", "{}")).findValues("removedSetting"))
			.map((setting) -> setting.get("reason").asString())
			.containsExactly("corrupt", "patch day");
	}

	@Test
	void theChangesOfOneDrainShareAnId(@Autowired ChangeLog log) throws Exception {
		String host = "192.0.2.90";
		add("host-logged-a", host, "UP");
		add("host-logged-b", host, "UP");
		post(host + "/drain", "{'force':true,'reason':'logged'}");
		post(host + "/undrain", "{'reason':'logged'}");
		log.caughtUp().get();
		List<String> ids = log.latest()
			.filter((change) -> "logged".equals(change.reason()))
			.map((change) -> String.valueOf(change.hostChange()))
			.toList();
		assertThat(ids).containsExactly(ids.get(0), ids.get(0), ids.get(2), ids.get(2));
		assertThat(ids.get(0)).isNotEqualTo(ids.get(2));
	}

	@Test
	void theAuditLogMarksADryRun() throws Exception {
		String host = "192.0.2.100";
		add("host-audited", host, "UP");
		Queue<String> lines = new ConcurrentLinkedQueue<>();
		AppenderBase<ILoggingEvent> appender = new AppenderBase<>() {

			@Override
			protected void append(ILoggingEvent event) {
				lines.add(event.getFormattedMessage());
			}

		};
		appender.start();
		Logger logger = (Logger) LoggerFactory.getLogger("io.roster.audit");
		logger.addAppender(appender);
		try {
			post(host + "/drain", "{'force':true,'dryRun':true}");
			post(host + "/drain", "{'force':true}");
			await().atMost(Duration.ofSeconds(30))
				.untilAsserted(() -> assertThat(lines).filteredOn((line) -> line.contains(host + "/drain"))
					.map((line) -> line.substring(line.lastIndexOf(": ") + 2))
					.containsExactlyInAnyOrder("200 done (dry run)", "200 done"));
		}
		finally {
			logger.detachAppender(appender);
		}
	}

	@Test
	void theHistoryOfADeadHostHasOnlyItsInstances() throws Exception {
		add("host-survivor", "192.0.2.121", "UP");
		String id = add("host-dead", "192.0.2.12", "UP");
		await().atMost(Duration.ofSeconds(30)).until(() -> !history("192.0.2.12").isEmpty());
		this.nodes.remove(id);
		await().atMost(Duration.ofSeconds(30))
			.untilAsserted(
					() -> assertThat(history("192.0.2.12")).containsExactly("host-dead LEFT", "host-dead JOINED"));
	}

	private void eject(String service, String... hosts) throws Exception {
		await().atMost(Duration.ofSeconds(30)).until(() -> this.nodes.exists("/roster/reports/f"));
		List<String> ejected = Stream.of(hosts)
			.map("{'address':'%s:9001','cause':'FAILURES','reason':'500','forMs':1000}"::formatted)
			.toList();
		String report = "{'application':'rider','instance':'192.0.2.1:2','calls':[{'service':'%s','instances':2,'ejected':%s}]}";
		this.nodes.write("/roster/reports/f/rider", report.formatted(service, ejected).replace('\'', '"'));
	}

	private String previewed(String path, String dryRun) throws Exception {
		return path + "?fingerprint=" + ApiClient.json(post(path, dryRun)).get("fingerprint").asString();
	}

	private HttpResponse<String> patch(String service, String idAndQuery, String status) throws Exception {
		return this.api.send("PATCH", "/api/v1/services/" + service + "/instances/" + idAndQuery,
				ApiClient.body("status", status));
	}

	private List<String> history(String host) throws Exception {
		return this.api.json("/api/v1/hosts/" + host + "/history")
			.get("events")
			.valueStream()
			.map((event) -> event.get("service").asString() + " " + event.get("change").asString())
			.toList();
	}

	private void expireInstancesOf(String host) throws Exception {
		for (JsonNode instance : this.api.json("/api/v1/hosts/" + host).get("instances")) {
			this.expiries.expire(instance.get("id").asString());
		}
		await().atMost(Duration.ofSeconds(30)).until(() -> this.api.get("/api/v1/hosts/" + host).statusCode() == 404);
	}

	private JsonNode listed(String host) throws Exception {
		return this.api.json("/api/v1/hosts")
			.get("hosts")
			.valueStream()
			.filter((each) -> each.get("host").asString().equals(host))
			.findFirst()
			.orElseThrow();
	}

	private String summary(String host) throws Exception {
		JsonNode line = listed(host);
		return "%s %s/%s absent %s %s".formatted(line.get("status").asString(), line.get("up"), line.get("instances"),
				line.get("absent"), line.findValuesAsString("reason").stream().sorted().toList());
	}

	private static List<String> absentOutcomes(HttpResponse<String> response) {
		assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
		return ApiClient.json(response).get("absent").valueStream().map(HostTests::describe).toList();
	}

	private void registerWithEureka(String service, String name, String ipAddress) throws Exception {
		HttpResponse<String> registered = this.api.send("POST", "/eureka/apps/" + service,
				"{'instance':{'hostName':'%s','ipAddr':'%s','port':81,'leaseInfo':{'durationInSecs':600}}}"
					.formatted(name, ipAddress)
					.replace('\'', '"'));
		assertThat(registered.statusCode()).as(registered.body()).isEqualTo(204);
	}

	private void register(String service, String host) throws Exception {
		HttpResponse<String> registered = this.api.send("POST", "/api/v1/services/" + service + "/instances",
				"{\"address\":\"%s\",\"port\":9002,\"ttl\":\"10m\"}".formatted(host));
		assertThat(registered.statusCode()).as(registered.body()).isBetween(200, 201);
	}

	private String add(String service, String host, String status) throws Exception {
		return add(service, data(service, host, status));
	}

	private String add(String service, ObjectNode data) throws Exception {
		return awaitListed(service, this.nodes.add(service, data.toString()));
	}

	private static ObjectNode data(String service, String host, String status) {
		return ((ObjectNode) ApiClient.parse(Nodes.instance(service, 9001, status))).put("address", host)
			.put("id", service + host);
	}

	private String awaitListed(String service, String id) {
		await().atMost(Duration.ofSeconds(30))
			.until(() -> this.api.json("/api/v1/services/" + service).findValuesAsString("id").contains(id));
		return id;
	}

	private HttpResponse<String> post(String path, String body) throws Exception {
		return this.api.send("POST", "/api/v1/hosts/" + path, body.replace('\'', '"'));
	}

	private static List<String> outcomes(HttpResponse<String> response) {
		assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
		return ApiClient.json(response).get("instances").valueStream().map(HostTests::describe).toList();
	}

	private static String describe(JsonNode line) {
		return String.join(" ", line.at("/instance/name").asString(), line.get("outcome").asString(),
				line.at("/instance/status").asString());
	}

}
