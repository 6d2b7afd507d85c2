package io.roster.registry.instances.registration;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

import io.roster.coordination.MemoryConnection;
import io.roster.coordination.MemoryEnsemble;
import io.roster.coordination.Node;
import io.roster.coordination.znode.Znodes;
import io.roster.discovery.Instance;
import io.roster.discovery.InstanceData;
import io.roster.discovery.InstanceFormat;
import io.roster.discovery.InstanceParser;
import io.roster.discovery.InstanceStatus;
import io.roster.registry.instances.model.ClientRegistration;
import io.roster.registry.instances.model.HealthCheck;
import io.roster.registry.instances.model.Probe;
import io.roster.registry.instances.model.RegistrationKey;
import io.roster.registry.instances.model.StatusSetting;
import io.roster.registry.shared.changes.Author;
import org.apache.zookeeper.Op;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.node.JsonNodeFactory;

import static org.assertj.core.api.Assertions.assertThat;

/** An operator's status stays with the service and the address, also under a new id. */
class SameAddressTests {

	private static final Duration TTL = Duration.ofSeconds(3);

	private static final RegistrationOwner CLIENT = new RegistrationOwner("maps", "key", false);

	private static final RegistrationOwner STRANGER = new RegistrationOwner("other", "key", false);

	private static final Probe PROBE = new Probe("127.0.0.1", 9001, false, null, "GET", Map.of(), 1_000, 1_000, 1, 1);

	private final MemoryEnsemble ensemble = new MemoryEnsemble();

	private long now = 1;

	private final SimulatedReplica one = replica();

	private final SimulatedReplica other = replica();

	@ParameterizedTest
	@ValueSource(strings = { "rest", "checked", "eureka", "consul" })
	void theStatusOutlivesAnExpiry(String way) {
		drain(register(way));
		for (int i = 0; i < 2; i++) {
			expire();
			Instance again = register(way);
			assertThat(again.status()).isEqualTo(InstanceStatus.DRAINING);
			assertThat(StatusSetting.of(again)).extracting(StatusSetting::by, StatusSetting::reason)
				.containsExactly("ann", "bad disk");
			assertThat(records()).hasSize(1);
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "rest", "checked", "eureka", "consul" })
	void theStatusOutlivesARestartWithinTheTtl(String way) {
		drain(register(way));
		register(way);
		assertThat(instances()).extracting(Instance::status).containsOnly(InstanceStatus.DRAINING);
	}

	@ParameterizedTest
	@ValueSource(strings = { "rest", "eureka" })
	void aStatusThatWasTakenBackDoesNotReturnFromAnOlderInstance(String way) {
		drain(register(way));
		set(register(way), InstanceStatus.UP);
		expire();
		assertThat(records()).isEmpty();
		assertThat(register(way).status()).isEqualTo(InstanceStatus.UP);
	}

	@Test
	void theStatusEndsWhenTheClientDeregisters() {
		drain(register("rest"));
		expire();
		answer(this.one.registrations.deregister(register("rest").id(), CLIENT));
		assertThat(register("rest").status()).isEqualTo(InstanceStatus.UP);
	}

	@Test
	void theStatusIsForNoOtherServiceAddressOrPrincipal() {
		drain(register("rest"));
		expire();
		answer(this.one.registrations.register(said("tiles", 9001), CLIENT));
		answer(this.one.registrations.register(said("maps", 9002), CLIENT));
		answer(this.one.registrations.register(said("maps", 9001), STRANGER));
		assertThat(instances()).extracting(Instance::status).containsOnly(InstanceStatus.UP);
		assertThat(register("rest").status()).isEqualTo(InstanceStatus.DRAINING);
	}

	@Test
	void aReplicaThatLagsFindsTheStatus() {
		SimulatedReplica lagging = replica();
		lagging.connection.passAll();
		drain(register("rest"));
		expire();
		CompletableFuture<InstanceWithTtl> again = lagging.registrations.register(said("maps", 9001), CLIENT);
		lagging.connection.passAll();
		assertThat(again.join().instance().status()).isEqualTo(InstanceStatus.DRAINING);
	}

	@Test
	void aStatusThatIsSetDuringTheExpiryStays() {
		Instance instance = register("rest");
		write(instance, InstanceStatus.DRAINING);
		for (int i = 0; i < 4; i++) {
			this.now += TimeUnit.SECONDS.toNanos(1);
			this.one.expiry.tick();
		}
		expire();
		assertThat(register("rest").status()).isEqualTo(InstanceStatus.DRAINING);
	}

	/** Scripts change an instance so: they register it, and then delete the old id. */
	@Test
	void anInstanceWithACheckReplacesTheOneBeforeAndKeepsItsResult() {
		Instance first = register("checked");
		answer(this.one.registrations.changeChecks(String.valueOf(first.registrationId()), "maps",
				(checks) -> List.of(checks.get(0).withResult(HealthCheck.State.PASSING, "")), CLIENT));
		Instance second = register("checked");
		assertThat(second.status()).isEqualTo(InstanceStatus.UP);
		assertThat(instances()).containsExactly(second);
		assertThat(answer(this.one.registrations.deregister(first.id(), CLIENT))).isFalse();
		answer(this.one.registrations.register(checked(), STRANGER));
		assertThat(instances()).hasSize(2).contains(second);
	}

	/** Several workers of one program may register the port that they share. */
	@Test
	void instancesWithHeartbeatsKeepTheirIds() {
		List<Instance> workers = List.of(register("rest"), register("rest"));
		workers.forEach((worker) -> answer(this.one.registrations.heartbeat(worker.id(), CLIENT)));
	}

	@Test
	void manyCallsAtOnceAllSucceedAndKeepTheStatus() {
		drain(register("checked"));
		List<CompletableFuture<InstanceWithTtl>> calls = IntStream.range(0, 30)
			.mapToObj((i) -> ((i % 2 == 0) ? this.one : this.other).registrations.register(checked(), CLIENT))
			.toList();
		calls.forEach(this::answer);
		assertThat(instances()).extracting(Instance::status).containsOnly(InstanceStatus.DRAINING);
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void aLostReplyKeepsTheStatusAndAnExistingInstance(boolean expired) {
		drain(register("checked"));
		if (expired) {
			expire();
		}
		List<Instance> before = instances();
		CompletableFuture<InstanceWithTtl> lost = this.one.registrations.register(checked(), CLIENT);
		while (instances().equals(before)) {
			assertThat(this.one.connection.passRequest() || this.one.connection.passAnswer()).isTrue();
		}
		this.one.connection.disconnect();
		assertThat(lost).isCompletedExceptionally();
		this.one.connection.reconnect(true);
		pass(1);
		assertThat(instances()).hasSameSizeAs(before);
		assertThat(register("checked").status()).isEqualTo(InstanceStatus.DRAINING);
	}

	private SimulatedReplica replica() {
		return new SimulatedReplica(this.ensemble, () -> this.now, Clock.fixed(Instant.EPOCH, ZoneOffset.UTC));
	}

	/** Registers with a new id each time. */
	private Instance register(String way) {
		Registrations registrations = this.other.registrations;
		CompletableFuture<?> call = switch (way) {
			case "rest" -> registrations.register(said("maps", 9001), CLIENT);
			case "checked" -> registrations.register(checked(), CLIENT);
			default -> registrations.register(new RegistrationKey(way, "maps", "id-" + this.ensemble.zxid()),
					said("maps", 9001), CLIENT);
		};
		answer(call);
		return instances().stream().max(Comparator.comparing(Instance::czxid)).orElseThrow();
	}

	private static ClientRegistration checked() {
		return said("maps", 9001,
				new HealthCheck("check", "check", HealthCheck.State.CRITICAL, "", 0, 0, TTL.toMillis(), PROBE));
	}

	private static ClientRegistration said(String service, int port, HealthCheck... checks) {
		return new ClientRegistration(service, InstanceData.at("127.0.0.1", port), TTL,
				JsonNodeFactory.instance.objectNode(), List.of(checks));
	}

	private void drain(Instance instance) {
		set(instance, InstanceStatus.DRAINING);
	}

	/** As {@code InstanceController} does. */
	private void set(Instance instance, InstanceStatus status) {
		Node node = node(RegistrationRecord.path(String.valueOf(instance.registrationId())));
		if (Objects.requireNonNull(RegistrationRecord.read(node.data())).client() != null) {
			answer(this.one.registrations.edit(instance, status, setting(status), List.of()));
		}
		else {
			write(instance, status);
			passAll();
		}
	}

	/** No replica sees the write before its messages pass. */
	private void write(Instance instance, InstanceStatus status) {
		InstanceData edited = InstanceData.at("127.0.0.1", 9001)
			.withStatus(status)
			.withMetadata(ClientData.applyEdits(Map.of(), setting(status)));
		byte[] data = InstanceFormat.write("maps", String.valueOf(instance.registrationId()), Instant.EPOCH, edited);
		assertThat(new MemoryConnection(this.ensemble, false).znodes()
			.commit(List.of(Op.setData(instance.path(), data, Znodes.ANY_VERSION)))).isCompleted();
	}

	private static Map<String, @Nullable String> setting(InstanceStatus status) {
		return StatusSetting.entries(status, new Author("ann", "bad disk"), Instant.EPOCH);
	}

	private void expire() {
		pass(10);
		assertThat(instances()).isEmpty();
	}

	private void pass(int seconds) {
		for (int i = 0; i < seconds; i++) {
			passAll();
			this.now += TimeUnit.SECONDS.toNanos(1);
			this.one.expiry.tick();
			passAll();
		}
	}

	private void passAll() {
		for (int i = 0; i < 3; i++) {
			this.one.connection.passAll();
			this.other.connection.passAll();
		}
	}

	private <T> T answer(CompletableFuture<T> call) {
		passAll();
		assertThat(call).isCompleted();
		return call.join();
	}

	private Node node(String path) {
		return Objects.requireNonNull(this.ensemble.node(path));
	}

	private List<String> records() {
		return this.ensemble.paths(RegistrationRecord.ROOT);
	}

	private List<Instance> instances() {
		InstanceParser parser = new InstanceParser(SimulatedReplica.INSTANCES, null);
		return this.ensemble.paths(SimulatedReplica.INSTANCES)
			.stream()
			.map((path) -> parser.parse(node(path)).orElseThrow())
			.toList();
	}

}
