package io.roster.registry.compat.consul;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

import io.roster.coordination.Coordination;
import io.roster.coordination.Mirror;
import io.roster.coordination.MirrorOptions;
import io.roster.coordination.ZnodeGrant;
import io.roster.coordination.znode.Znodes;
import io.roster.discovery.Instance;
import io.roster.discovery.InstanceStatus;
import io.roster.discovery.Layout;
import io.roster.discovery.directory.Directory;
import io.roster.ensemble.Clients;
import io.roster.ensemble.LocalEnsemble;
import io.roster.http.problem.InvalidRequestException;
import io.roster.registry.instances.catalog.ServiceCache;
import io.roster.registry.instances.model.HealthCheck;
import io.roster.registry.instances.registration.ClientStates;
import org.apache.zookeeper.CreateMode;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

import org.springframework.beans.BeanUtils;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

/** An answer reads what it is about, and not all that is registered. */
@Tag("slow")
class ConsulCostTests {

	private static final LocalEnsemble ensemble = LocalEnsemble.start(1);

	private static final Coordination coordination = Coordination.connect(ensemble.connectString(), Clients.SESSION);

	private static final Duration BOUND = Duration.ofSeconds(30);

	private final AtomicInteger reads = new AtomicInteger();

	private final ConsulClients clients;

	ConsulCostTests() throws Exception {
		this.clients = new ConsulClients(
				BeanUtils.instantiateClass(ClientStates.class.getDeclaredConstructor(Mirror.class),
						coordination.mirror("/records", MirrorOptions.withData())));
	}

	@AfterAll
	static void stop() {
		coordination.close();
		ensemble.close();
	}

	@Test
	void aClientFindsItsServicesAndChecksWithoutReadingOthers() {
		List<String> ids = IntStream.range(0, 1_000)
			.mapToObj((i) -> register("id-" + i, "host-" + i, "alive"))
			.toList();
		this.reads.set(0);
		assertThat(this.clients.findByAgent("host-7")).hasSize(1);
		assertThat(this.clients.findByCheck("host-7", "alive", "host-7")).hasValue(ids.get(7));
		assertThat(this.clients.findByCheck("", "alive", "host-7")).hasValue(ids.get(7));
		assertThat(this.clients.findByCheck("other", "alive", "other")).isEmpty();
		assertThatExceptionOfType(InvalidRequestException.class)
			.isThrownBy(() -> this.clients.findByCheck("", "alive", "other"));
		assertThat(this.clients.replicatedKeys()).isEmpty();
		assertThat(this.reads).hasValueLessThan(10);
	}

	@Test
	void aRegistrationIsFoundOnlyByWhatItHasNow() {
		register("id", "first", "old");
		String id = register("id", "second", "new");
		assertThat(this.clients.findByAgent("first")).isEmpty();
		assertThat(this.clients.findByCheck("", "old", "first")).isEmpty();
		assertThat(this.clients.findByCheck("", "new", "first")).hasValue(id);
		this.clients.changed(id, () -> null);
		assertThat(this.clients.findByCheck("", "new", "second")).isEmpty();
	}

	@Test
	void theStateOfAnInstanceIsFoundWhileItsRegistrationIsRemovedAndAddedAgain() {
		String id = register("id", "host", "alive");
		Instance instance = new Instance("id", "bikes", 1, "/servers/bikes1", "127.0.0.1", 1, false, InstanceStatus.UP,
				Map.of(), null, Layout.SEQUENTIAL, 1, id, null, false, null);
		ClientStates.ClientState state = this.clients.state(id);
		CompletableFuture<Void> changes = CompletableFuture.runAsync(() -> {
			for (int i = 0; i < 20_000; i++) {
				this.clients.changed(id, () -> null);
				this.clients.changed(id, () -> state);
			}
		});
		do {
			assertThat(this.clients.state(instance)).isNotNull();
		}
		while (!changes.isDone());
		changes.join();
	}

	@Test
	void onlyAChangedServiceIsReadAgainAndIsFoundInAnyCase() throws Exception {
		Mirror mirror = coordination.mirror("/servers", MirrorOptions.withData());
		try (Directory directory = Directory.over(mirror)) {
			directory.readFromEnsemble().get(30, TimeUnit.SECONDS);
			Znodes.inStepWith(mirror).ensure("/servers", ZnodeGrant.SHARED).get(30, TimeUnit.SECONDS).requireSuccess();
			ServiceCache<Integer> cache = new ServiceCache<>(directory, (all) -> this.reads.incrementAndGet());
			ConsulIndex index = new ConsulIndex(directory, mirror, this.clients);
			add(mirror, "bikes", 1);
			add(mirror, "Bikes", 2);
			await().atMost(BOUND).until(() -> index.findNamesIgnoringCase("BIKES").equals(List.of("Bikes", "bikes")));
			add(mirror, "rides", 3);
			await().atMost(BOUND).until(() -> !index.findNamesIgnoringCase("rides").isEmpty());
			assertThat(cache.get(directory.instances("bikes"))).isEqualTo(1);
			assertThat(cache.get(directory.instances("Bikes"))).isEqualTo(2);
			add(mirror, "bikes", 4);
			await().atMost(BOUND).until(() -> directory.instances("bikes").instances().size() == 2);
			assertThat(cache.get(directory.instances("bikes"))).isEqualTo(3);
			assertThat(cache.get(directory.instances("Bikes"))).isEqualTo(2);
		}
	}

	@Test
	void nodesAndChecksOfAllServicesNeedOnlyTheChangedService() throws Exception {
		Mirror mirror = coordination.mirror("/overview", MirrorOptions.withData());
		try (Directory directory = Directory.over(mirror)) {
			directory.readFromEnsemble().get(30, TimeUnit.SECONDS);
			Znodes.inStepWith(mirror).ensure("/overview", ZnodeGrant.SHARED).get(30, TimeUnit.SECONDS).requireSuccess();
			ConsulIndex index = new ConsulIndex(directory, mirror, this.clients);
			ConsulProperties properties = new Binder(new MapConfigurationPropertySource()).bindOrCreate("roster.consul",
					ConsulProperties.class);
			ConsulOverview overview = new ConsulOverview(index,
					new ConsulViews(directory, this.clients, index, properties) {
						@Override
						@Nullable Entry toEntry(Instance instance) {
							ConsulCostTests.this.reads.incrementAndGet();
							return super.toEntry(instance);
						}
					});
			for (int port = 1; port <= 20; port++) {
				add(mirror, "bikes", port);
			}
			add(mirror, "rides", 21);
			await().atMost(BOUND).until(() -> !index.findNamesIgnoringCase("rides").isEmpty());
			assertThat(overview.nodes()).containsExactly("127.0.0.1");
			this.reads.set(0);

			String ride = directory.instances("rides").instances().get(0).path();
			for (String host : List.of("127.0.0.2", "127.0.0.3")) {
				coordination.client().setData().forPath(ride, (host + ":21").getBytes(StandardCharsets.UTF_8));
				await().atMost(BOUND).until(() -> overview.nodes().equals(List.of("127.0.0.1", host)));
				assertThat(overview.findByCheckState(HealthCheck.State.CRITICAL)).isEmpty();
				assertThat(overview.findByCheckState(null)).isEmpty();
			}
			assertThat(this.reads).hasValueLessThan(10);
		}
	}

	private static void add(Mirror mirror, String service, int port) throws Exception {
		Znodes.inStepWith(mirror)
			.create(mirror.root() + "/" + service, ("127.0.0.1:" + port).getBytes(StandardCharsets.UTF_8),
					ZnodeGrant.SHARED, CreateMode.EPHEMERAL_SEQUENTIAL)
			.get(30, TimeUnit.SECONDS)
			.requireSuccess();
	}

	private String register(String name, String agent, String check) {
		@SuppressWarnings("serial")
		Map<String, JsonNode> counted = new HashMap<>() {
			@Override
			public @Nullable JsonNode get(Object key) {
				ConsulCostTests.this.reads.incrementAndGet();
				return super.get(key);
			}
		};
		ObjectNode fields = new ObjectNode(JsonNodeFactory.instance, counted).put("id", name).put("agent", agent);
		List<HealthCheck> checks = List.of(new HealthCheck(check, check, HealthCheck.State.PASSING, "", 0, 1, 1, null));
		String id = ConsulRegistration.key("", name).registrationId();
		this.clients.changed(id, () -> new ClientStates.ClientState(fields, checks, null, null, null, 0));
		return id;
	}

}
