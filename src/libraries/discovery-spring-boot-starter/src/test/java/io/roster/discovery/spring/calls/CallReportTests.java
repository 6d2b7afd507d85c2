package io.roster.discovery.spring.calls;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;

import io.roster.coordination.Coordination;
import io.roster.discovery.ReportNode;
import io.roster.discovery.spring.Peer;
import io.roster.discovery.spring.ScriptedPeer;
import io.roster.discovery.spring.TestApplication;
import io.roster.discovery.spring.loadbalancer.Callers;
import io.roster.discovery.spring.loadbalancer.ClientKind;
import io.roster.discovery.spring.loadbalancer.HttpLibrary;
import io.roster.ensemble.LocalEnsemble;
import org.apache.curator.framework.CuratorFramework;
import org.apache.zookeeper.data.Stat;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.http.HttpMethod;
import org.springframework.test.util.ReflectionTestUtils;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchException;
import static org.awaitility.Awaitility.await;

/** What applications write about their calls. */
@Tag("slow")
class CallReportTests {

	private static LocalEnsemble ensemble;

	private static Coordination operator;

	private static Callers callers;

	@BeforeAll
	static void start() throws Exception {
		ensemble = LocalEnsemble.start(1);
		operator = Coordination.connect(ensemble.connectString(), Duration.ofSeconds(30));
		callers = Callers.with(HttpLibrary.REACTOR_NETTY, ensemble, ClientKind.values().length,
				List.of("roster.discovery.suspect-grace=0", "spring.application.name=caller"));
		for (String bucket : ReportNode.BUCKETS) {
			operator.client().create().creatingParentsIfNeeded().forPath(bucket);
		}
	}

	@AfterAll
	static void stop() {
		callers.close();
		operator.close();
		ensemble.close();
	}

	@Test
	void everyClientReportsAMissingServiceAndThenItsOnlyInstanceThatFails() throws Exception {
		List<ClientKind> clients = List.of(ClientKind.REST_CLIENT, ClientKind.WEB_CLIENT, ClientKind.FEIGN,
				ClientKind.WEBMVC_GATEWAY, ClientKind.WEBFLUX_GATEWAY);
		try (ScriptedPeer sick = new ScriptedPeer((request, answer) -> answer.send("503 Unavailable", ""))) {
			clients.forEach((client) -> call(client, serviceOf(client), 1));
			for (ClientKind client : clients) {
				String service = serviceOf(client);
				soon(() -> assertThat(edge(service).path("instances").asInt(-1)).as(client.name()).isZero());
				callers.replaceInstances(service, sick, "1", List.of());
			}
			soon(() -> {
				clients.forEach((client) -> call(client, serviceOf(client), 1));
				for (ClientKind client : clients) {
					JsonNode edge = edge(serviceOf(client));
					assertThat(edge.at("/failing/0/reason").asString("")).as(client.name()).isEqualTo("503");
					assertThat(edge.at("/failed/percent").asInt(0)).as(client.name()).isEqualTo(100);
					assertThat(edge.path("ejected")).isEmpty();
				}
			});
		}
	}

	@Test
	void anEjectionIsReportedUntilTheInstanceRecovers() throws Exception {
		AtomicBoolean cured = new AtomicBoolean();
		try (ScriptedPeer sick = new ScriptedPeer(
				(request, answer) -> answer.send(cured.get() ? "200 OK" : "500 Error", ""));
				Peer well = Peer.answeringAtOnce()) {
			callers.replaceInstances("bikes", sick, "1", List.of(well));
			soon(() -> {
				call(ClientKind.REST_CLIENT, "BIKES", 5);
				assertThat(edge("bikes").path("ejected").toString()).contains("127.0.0.1:" + sick.port(), "FAILURES",
						"\"500\"", "forMs");
			});
			cured.set(true);
			soon(() -> {
				call(ClientKind.REST_CLIENT, "bikes", 2);
				assertThat(edge("bikes").path("ejected")).isEmpty();
			});
		}
	}

	@Test
	@Tag("variant")
	void anIdleCallerDropsAnInstanceThatHasRestarted() throws Exception {
		try (Peer dead = Peer.refusing(); Peer well = Peer.answeringAtOnce()) {
			callers.replaceInstances("docks", dead, well);
			// Few requests, so that the caller stays idle.
			await().atMost(Duration.ofMinutes(1))
				.pollDelay(Duration.ZERO)
				.pollInterval(Duration.ofSeconds(2))
				.untilAsserted(() -> {
					call(ClientKind.REST_CLIENT, "docks", 1);
					assertThat(reports("caller").toString()).contains("CONNECTION", "no connection");
				});
			callers.replaceInstances("docks", dead, well);
			soon(() -> assertThat(edge("docks").path("ejected")).isEmpty());
			assertThat(edge("docks").path("idle").asBoolean(false)).isTrue();
			callers.replaceInstances("docks", well, "1", List.of());
			call(ClientKind.REST_CLIENT, "docks", 20);
			soon(() -> assertThat(edge("docks").path("idle").asBoolean(true)).isFalse());
		}
	}

	@Test
	@Tag("variant")
	void theReportIsRewrittenOnlyForARelevantChangeOrANewSession() throws Exception {
		try (ConfigurableApplicationContext shop = TestApplication.start(ensemble, "shop");
				Peer well = Peer.answeringAtOnce()) {
			soon(() -> assertThat(reports("shop").get(0).json().toString()).contains("\"calls\":[]",
					"127.0.0.1:" + TestApplication.port(shop)));
			Runnable request = () -> TestApplication.client(shop)
				.get()
				.uri("http://shop/port")
				.retrieve()
				.toBodilessEntity();
			soon(request::run);
			soon(() -> assertThat(reports("shop").get(0).json().path("calls")).hasSize(1));
			Stat before = reports("shop").get(0).stat();
			TestApplication.register(shop, "shop", String.valueOf(well.port()));
			request.run();
			ReflectionTestUtils.invokeMethod(shop.getBean("rosterCallReport"), "publish");
			// ZooKeeper answers the requests of a session in their order.
			shop.getBean(CuratorFramework.class).checkExists().forPath("/");
			assertThat(reports("shop").get(0).stat()).isEqualTo(before);
			ensemble.closeSession(before.getEphemeralOwner());
			soon(() -> assertThat(reports("shop")).singleElement()
				.matches((report) -> report.stat().getCzxid() > before.getCzxid()));
		}
		soon(() -> assertThat(reports("shop")).isEmpty());
	}

	private static String serviceOf(ClientKind client) {
		return "peers-" + client.ordinal();
	}

	private static void call(ClientKind client, String service, int times) {
		for (int i = 0; i < times; i++) {
			Exception ignored = catchException(() -> client.call(callers, HttpMethod.GET, service));
		}
	}

	private static void soon(ThrowingRunnable assertion) {
		await().atMost(Duration.ofMinutes(1))
			.pollInterval(Duration.ofMillis(300))
			.ignoreExceptions()
			.untilAsserted(assertion);
	}

	private static JsonNode edge(String service) throws Exception {
		return reports("caller").stream()
			.flatMap((report) -> report.json().path("calls").valueStream())
			.filter((call) -> call.path("service").asString().equals(service))
			.findFirst()
			.orElseThrow();
	}

	private static List<Report> reports(String application) throws Exception {
		List<Report> reports = new ArrayList<>();
		for (String bucket : ReportNode.BUCKETS) {
			for (String name : operator.client().getChildren().forPath(bucket)) {
				Stat stat = new Stat();
				byte[] data = operator.client().getData().storingStatIn(stat).forPath(bucket + "/" + name);
				reports.add(new Report(JsonMapper.shared().readTree(data), stat));
			}
		}
		reports.removeIf((report) -> !report.json().path("application").asString().equals(application));
		return reports;
	}

	private record Report(JsonNode json, Stat stat) {
	}

}
