package io.roster.registry.instances.imports;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;

import io.roster.discovery.InstanceData;
import io.roster.discovery.reserve.ReserveFormat;
import io.roster.ensemble.LocalEnsemble;
import io.roster.ensemble.RefusingPort;
import io.roster.ensemble.TcpProxy;
import io.roster.registry.ApiClient;
import io.roster.registry.Nodes;
import io.roster.registry.RegistryServerApplication;
import io.roster.registry.instances.model.ClientRegistration;
import io.roster.registry.instances.model.RegistrationKey;
import io.roster.registry.instances.registration.RegistrationOwner;
import io.roster.registry.instances.registration.Registrations;
import org.apache.zookeeper.data.Stat;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.MissingNode;

import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Two data centres that are each other's reserve. East reaches west over a line that can
 * be cut.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
@SuppressWarnings("NullAway.Init")
class CentresTests {

	private static final Duration BOUND = Duration.ofSeconds(60);

	private TcpProxy toWest;

	private TcpProxy toEast;

	private Centre east;

	private Centre west;

	@BeforeAll
	void start() throws InterruptedException {
		this.toWest = new TcpProxy(RefusingPort.address());
		this.toEast = new TcpProxy(RefusingPort.address());
		this.east = new Centre("west", this.toWest, this.toEast);
		this.west = new Centre("east", this.toEast, this.toWest);
	}

	@AfterAll
	void stop() {
		this.east.close();
		this.west.close();
		this.toEast.close();
		this.toWest.close();
	}

	@Test
	void theReserveIsListedOnlyWithoutUsableLocalInstancesAndIsNotImportedBack() throws Exception {
		String home = this.east.nodes.add("bikes", 1);
		String abroad = this.west.nodes.add("bikes", 2);
		this.west.nodes.add("bikes@anna", 3);
		await().atMost(BOUND).until(() -> this.east.reserve("bikes").path("instances").asInt(0) == 1);
		awaitPorts(this.east, "bikes", 1);
		awaitMeterOfBikes("0.0");

		this.east.nodes.set(home, Nodes.instance("bikes", 1, "DRAINING"));
		awaitPorts(this.east, "bikes", 2);
		awaitMeterOfBikes("1.0");
		assertThat(this.east.reserve("bikes").path("inUse").asBoolean()).isTrue();
		assertThat(this.east.api().get("/api/v1/services/bikes").body()).contains("\"roster-reserve\":\"west\"");
		assertThat(this.east.api().get("/eureka/apps/BIKES", "Accept", "application/json").body()).contains("\"$\":2");
		assertThat(this.east.api().get("/api/v1/prometheus/targets").body()).doesNotContain("127.0.0.1:2\"");

		this.east.nodes.set(home, Nodes.instance("bikes", 1, "UP"));
		awaitPorts(this.east, "bikes", 1);
		assertThat(this.east.api().json("/api/v1/services/bikes").path("instances")).hasSize(1);
		assertThat(this.east.reserve("bikes@anna").isMissingNode()).isTrue();

		this.east.nodes.set(home, Nodes.instance("bikes", 1, "DRAINING"));
		awaitPorts(this.east, "bikes", 2);
		this.west.nodes.set(abroad, Nodes.instance("bikes", 2, "DRAINING"));
		awaitPorts(this.east, "bikes");
		awaitPorts(this.west, "bikes");
		await().atMost(BOUND).until(() -> !this.east.nodes.exists(ReserveFormat.ROOT + "/bikes"));
		assertThat(this.east.api().json("/api/v1/events?service=bikes&after=0").path("events").valueStream())
			.extracting((event) -> event.path("port").asInt())
			.containsOnly(1);
		awaitMeterOfBikes();
	}

	private void awaitMeterOfBikes(String... values) {
		await().atMost(BOUND)
			.untilAsserted(() -> assertThat(this.east.api().get("/actuator/prometheus").body().lines())
				.filteredOn((line) -> line.startsWith("roster_reserve_used{") && line.contains("service=\"bikes\""))
				.map((line) -> line.substring(line.lastIndexOf(' ') + 1))
				.containsExactly(values));
	}

	@Test
	void aCutAndARestartKeepTheReserveAndWriteNothing() throws Exception {
		String home = this.east.nodes.add("maps", 1);
		this.west.nodes.add("maps", 2);
		String gone = this.west.nodes.add("gone", 3);
		await().atMost(BOUND).until(() -> this.east.reserve("gone").isObject() && this.east.reserve("maps").isObject());
		Stat before = new Stat();
		this.east.nodes.read(ReserveFormat.ROOT + "/maps/west", before);

		this.toWest.keepAnswers();
		await().atMost(BOUND).until(this.east::isStale);
		this.toWest.cut();
		this.west.nodes.set(gone, Nodes.instance("gone", 3, "DRAINING"));
		this.west.nodes.remove(gone);
		this.east.restart();
		this.east.nodes.set(home, Nodes.instance("maps", 1, "DRAINING"));
		awaitPorts(this.east, "maps", 2);
		assertThat(this.east.isStale()).isTrue();
		assertThat(this.east.reserve("gone").isObject()).isTrue();

		this.toWest.mend();
		await().atMost(BOUND).until(() -> !this.east.isStale() && this.east.reserve("gone").isMissingNode());
		awaitPorts(this.east, "gone");
		Stat after = new Stat();
		this.east.nodes.read(ReserveFormat.ROOT + "/maps/west", after);
		assertThat(after.getMzxid()).isEqualTo(before.getMzxid());
	}

	@Test
	void aServiceThatRunsOnlyThereIsListedAfterACut() throws Exception {
		await().atMost(BOUND).until(() -> !this.west.isStale());
		this.toEast.cut();
		await().atMost(BOUND).until(this.west::isStale);
		this.toEast.mend();
		this.east.nodes.add("late", 4);
		awaitPorts(this.west, "late", 4);
	}

	@Test
	void aReserveDoesNotWaitForTheFirstImportOfOtherServices() throws Exception {
		this.toWest.cut();
		await().atMost(BOUND).until(this.east::isStale);
		for (int i = 100; i < 300; i++) {
			this.west.nodes.add("many-" + i + "s", 5);
		}
		this.east.nodes.add("urgent", 1);
		this.west.nodes.add("urgent", 2);
		awaitPorts(this.west, "urgent", 2);

		this.toWest.mend();

		awaitPorts(this.east, "many-299s", 5);
		Stat reserve = new Stat();
		Stat copies = new Stat();
		this.east.nodes.read(ReserveFormat.ROOT + "/urgent/west", reserve);
		this.east.nodes.read("/servers", copies);
		assertThat(reserve.getCzxid()).isLessThan(copies.getPzxid());
	}

	@Test
	@ExtendWith(OutputCaptureExtension.class)
	@ResourceLock(Resources.SYSTEM_OUT)
	void copiesHaveALimitOfTheirOwn(CapturedOutput log) throws Exception {
		// The limit is 500 copies, and 500 other registrations.
		for (int port = 1; port <= 501; port++) {
			this.west.nodes.add("large", port);
		}
		try {
			await().atMost(BOUND).until(() -> log.getAll().contains("#west large): "));
			assertThat(registerAtHome("small")).succeedsWithin(BOUND);
			assertThat(log).contains("The copies of reserves have");
		}
		finally {
			this.east.nodes.add("large", 1_000);
			awaitPorts(this.east, "large", 1_000);
		}
	}

	@Test
	@ExtendWith(OutputCaptureExtension.class)
	@ResourceLock(Resources.SYSTEM_OUT)
	void copiesLeaveAListThatIsNearlyFullAndComeBack(CapturedOutput log) throws Exception {
		this.west.nodes.add("yielding", 2);
		this.west.nodes.add("yielding", 3);
		awaitPorts(this.east, "yielding", 2, 3);
		String filler = "/servers/" + "x".repeat(1_000);
		this.east.nodes.addMany(filler, 920);
		try {
			assertThat(registerAtHome("staying")).succeedsWithin(BOUND);
			awaitPorts(this.east, "yielding");
			await().atMost(BOUND).until(() -> log.getAll().contains("#west yielding): All instances and the copies"));
			assertThat(this.east.reserve("yielding").path("instances").asInt()).isEqualTo(2);
		}
		finally {
			this.east.nodes.deleteMany(filler, 920);
		}
		awaitPorts(this.east, "yielding", 2, 3);
	}

	private CompletableFuture<Void> registerAtHome(String service) {
		return this.east.server.getBean(Registrations.class)
			.register(new RegistrationKey("test", service, "1"), new ClientRegistration(service,
					InstanceData.at("127.0.0.1", 1), Duration.ofHours(1), JsonNodeFactory.instance.objectNode()),
					RegistrationOwner.SERVER);
	}

	/** What a client of Consul gets. */
	private static void awaitPorts(Centre centre, String service, Integer... ports) {
		await().atMost(BOUND)
			.untilAsserted(
					() -> assertThat(centre.api().json("/v1/health/service/" + service + "?passing").valueStream())
						.extracting((entry) -> entry.at("/Service/Port").asInt())
						.containsExactlyInAnyOrder(ports));
	}

	private static final class Centre implements AutoCloseable {

		private final LocalEnsemble ensemble = LocalEnsemble.start(1);

		private final Nodes nodes;

		private final String[] arguments;

		private final TcpProxy entrance;

		private ConfigurableApplicationContext server;

		Centre(String other, TcpProxy exit, TcpProxy entrance) throws InterruptedException {
			this.nodes = new Nodes(this.ensemble.connectString());
			this.arguments = new String[] { "--server.port=0", "--roster.registrations.max-names=28000B",
					"--roster.stream.heartbeat=500ms",
					"--spring.cloud.zookeeper.connect-string=" + this.ensemble.connectString(),
					"--roster.imports[0].url=http://" + exit.connectString(), "--roster.imports[0].services=*",
					"--roster.imports[0].reserve=" + other };
			this.entrance = entrance;
			this.server = run();
		}

		private ConfigurableApplicationContext run() {
			ConfigurableApplicationContext started = new SpringApplicationBuilder(RegistryServerApplication.class)
				.run(this.arguments);
			this.entrance.redirect("127.0.0.1:" + started.getEnvironment().getProperty("local.server.port"));
			return started;
		}

		void restart() {
			this.server.close();
			this.server = run();
		}

		ApiClient api() {
			return new ApiClient(this.server.getEnvironment().getRequiredProperty("local.server.port", Integer.class));
		}

		boolean isStale() throws Exception {
			return !centre().path("staleSince").isNull();
		}

		JsonNode reserve(String service) throws Exception {
			return centre().path("services")
				.valueStream()
				.filter((each) -> each.path("name").asString().equals(service))
				.findFirst()
				.orElse(MissingNode.getInstance());
		}

		private JsonNode centre() throws Exception {
			return ApiClient.json(api().get("/api/v1/reserves")).at("/centres/0");
		}

		@Override
		public void close() {
			this.server.close();
			this.nodes.close();
			this.ensemble.close();
		}

	}

}
