package io.roster.registry.instances.registration;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

import io.roster.coordination.Coordination;
import io.roster.coordination.Mirror;
import io.roster.coordination.MirrorOptions;
import io.roster.discovery.Instance;
import io.roster.discovery.InstanceData;
import io.roster.discovery.InstanceEdit;
import io.roster.discovery.InstanceEditor;
import io.roster.discovery.InstanceFormat;
import io.roster.discovery.InstanceStatus;
import io.roster.ensemble.Clients;
import io.roster.ensemble.LocalEnsemble;
import io.roster.ensemble.RefusingPort;
import io.roster.http.problem.InvalidRequestException;
import io.roster.http.problem.ProblemException;
import io.roster.registry.instances.model.ClientRegistration;
import io.roster.registry.instances.model.HealthCheck;
import io.roster.registry.instances.model.RegistrationKey;
import io.roster.registry.instances.model.StatusSetting;
import io.roster.registry.shared.changes.Author;
import org.apache.zookeeper.KeeperException.NoAuthException;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.data.Stat;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

/**
 * Clients that choose their own ids, at two replicas.
 */
@Tag("slow")
class RegistrationsTests {

	private static final Duration BOUND = Duration.ofSeconds(30);

	private static final LocalEnsemble ensemble = LocalEnsemble.start(1);

	private static Replica one;

	private static Replica other;

	@BeforeAll
	static void start() throws Exception {
		one = new Replica(ensemble.connectString(), System::nanoTime);
		other = new Replica(ensemble.connectString(), System::nanoTime);
	}

	@AfterAll
	static void stop() {
		one.close();
		other.close();
		ensemble.close();
	}

	@Test
	void aRepeatedRegistrationChangesTheInstanceInItsPlace() throws Exception {
		RegistrationKey key = key("repeated");
		register(one, key, said("repeated", InstanceStatus.UP, Map.of("zone", "a")));
		Instance first = only("repeated");
		assertThat(RegistrationKey.clientOf(first.registrationId())).isEqualTo("eureka");
		register(other, key, said("repeated", InstanceStatus.UP, Map.of("zone", "b")));
		await().atMost(BOUND).untilAsserted(() -> assertThat(only("repeated").zone()).isEqualTo("b"));
		assertThat(only("repeated").id()).isEqualTo(first.id());
		Stat instance = one.stat(first.path());
		Stat record = one.stat(record(key));
		assertThat(record.getCzxid()).isEqualTo(instance.getCzxid());
		// Consumers see nothing of a registration that says the same.
		register(one, key, said("repeated", InstanceStatus.UP, Map.of("zone", "b")));
		assertThat(one.stat(first.path()).getVersion()).isEqualTo(instance.getVersion());
		assertThat(one.stat(record(key)).getVersion()).isGreaterThan(record.getVersion());
		assertThat(other.registrations.deregister(key, Replica.ANYBODY).get(30, TimeUnit.SECONDS)).isTrue();
		assertThat(one.registrations.deregister(key, Replica.ANYBODY).get(30, TimeUnit.SECONDS)).isFalse();
		assertThat(one.stands(first.path())).isFalse();
		assertThat(one.stands(record(key))).isFalse();
	}

	@Test
	void aRefusalNamesTheZnodeThatIsNotPermitted() throws Exception {
		RegistrationKey key = key("refused");
		register(one, key, said("refused", InstanceStatus.UP, Map.of()));
		one.coordination.client().setACL().withACL(ZooDefs.Ids.READ_ACL_UNSAFE).forPath(record(key));
		assertThatThrownBy(() -> register(one, key, said("refused", InstanceStatus.UP, Map.of("zone", "b")))).cause()
			.isInstanceOfSatisfying(NoAuthException.class,
					(refusal) -> assertThat(refusal.getPath()).isEqualTo(record(key)));
	}

	@Test
	void theOutputOfACheckIsCutBetweenCharacters() {
		HealthCheck check = new HealthCheck("c", "c", HealthCheck.State.PASSING, "x".repeat(499) + "\uD83D\uDEB2", 0, 1,
				1, null);
		assertThat(check.output()).isEqualTo("x".repeat(499));
	}

	@Test
	void replicasThatRaceMakeOneInstance() throws Exception {
		List<CompletableFuture<Void>> calls = new ArrayList<>();
		for (int i = 0; i < 40; i++) {
			for (Replica replica : List.of(one, other)) {
				calls.add(replica.registrations.register(key("raced" + i),
						said("raced" + i, InstanceStatus.UP, Map.of()), Replica.ANYBODY));
			}
		}
		CompletableFuture.allOf(calls.toArray(CompletableFuture[]::new)).get(60, TimeUnit.SECONDS);
		List<String> nodes = one.coordination.client().getChildren().forPath("/servers");
		assertThat(nodes.stream().filter((node) -> node.startsWith("raced"))).hasSize(40);
	}

	@Test
	void anOperatorsStatusAndMetadataSurviveRepeatedRegistrations() throws Exception {
		RegistrationKey key = key("drained");
		register(one, key, said("drained", InstanceStatus.UP, Map.of("zone", "a", "weight", "1")));
		edit("drained", new InstanceEdit(InstanceStatus.OUT_OF_SERVICE, Map.of("weight", "5")));
		for (InstanceStatus status : List.of(InstanceStatus.UP, InstanceStatus.OUT_OF_SERVICE, InstanceStatus.UP)) {
			register(other, key, said("drained", status, Map.of("zone", "b", "weight", "1")));
			assertStands("drained", InstanceStatus.OUT_OF_SERVICE, Map.of("zone", "b", "weight", "5"));
		}
		edit("drained", new InstanceEdit(InstanceStatus.UP, Map.of()));
		register(one, key, said("drained", InstanceStatus.UP, Map.of("zone", "b", "weight", "1")));
		assertStands("drained", InstanceStatus.UP, Map.of("zone", "b", "weight", "5"));
		register(one, key, said("drained", InstanceStatus.OUT_OF_SERVICE, Map.of()));
		assertStands("drained", InstanceStatus.OUT_OF_SERVICE, Map.of("weight", "5"));
	}

	@Test
	void anOperatorsStatusIsNotForTheNextInstanceWithTheSameId() throws Exception {
		RegistrationKey key = key("succeeded");
		ClientRegistration said = said("succeeded", InstanceStatus.UP, Map.of());
		register(one, key, said);
		Instance before = only("succeeded");
		one.registrations.deregister(key, Replica.ANYBODY).get(30, TimeUnit.SECONDS);
		register(one, key, said);
		assertThatThrownBy(() -> one.registrations.edit(before, InstanceStatus.DRAINING, Map.of(), List.of())
			.get(30, TimeUnit.SECONDS)).hasCauseInstanceOf(ProblemException.class);
		assertStands("succeeded", InstanceStatus.UP, Map.of());
	}

	/** Written into the znode alone, a status that the client has set, too, is lost. */
	@Test
	void anOperatorsStatusIsRefusedUntilTheRecordsAreRead() throws Exception {
		register(one, key("unread"), said("unread", InstanceStatus.OUT_OF_SERVICE, Map.of()));
		Instance instance = only("unread");
		try (Coordination unreachable = Coordination.connect(RefusingPort.address(), Clients.SESSION);
				Mirror unread = unreachable.mirror(RegistrationRecord.ROOT, MirrorOptions.withData());
				ClientStates states = new ClientStates(unread)) {
			assertThatThrownBy(() -> states.keepsOperatorEdits(instance)).isInstanceOf(ProblemException.class)
				.hasMessageContaining("has not been read yet");
		}
		await().atMost(BOUND).until(() -> other.states.keepsOperatorEdits(instance));
	}

	@Test
	void aStatusOverrideStaysUntilItIsRemoved() throws Exception {
		RegistrationKey key = key("overridden");
		ClientRegistration up = said("overridden", InstanceStatus.UP, Map.of());
		ClientRegistration out = said("overridden", InstanceStatus.OUT_OF_SERVICE, Map.of());
		register(one, key, up);
		override(other, key, InstanceStatus.OUT_OF_SERVICE);
		register(one, key, up);
		assertStands("overridden", InstanceStatus.OUT_OF_SERVICE, Map.of());
		override(one, key, null);
		assertStands("overridden", InstanceStatus.UP, Map.of());
		register(one, key, out);
		override(other, key, InstanceStatus.UP);
		register(one, key, out);
		assertStands("overridden", InstanceStatus.UP, Map.of());
		// A client that comes up and goes down again is believed.
		register(one, key, up);
		register(one, key, out);
		assertStands("overridden", InstanceStatus.OUT_OF_SERVICE, Map.of());
	}

	@Test
	void anOperatorsEditsOutliveTheInstanceUntilItsClientDeregisters() throws Exception {
		RegistrationKey key = new RegistrationKey("eureka", "", "paused");
		ClientRegistration paused = new ClientRegistration("paused", InstanceData.at("127.0.0.1", 9001),
				Duration.ofSeconds(5), fields());
		Map<String, String> weight = Map.of("weight", "0");
		register(one, key, paused);
		override(other, key, InstanceStatus.OUT_OF_SERVICE);
		other.registrations.addMetadata(key, weight, Replica.ANYBODY).get(30, TimeUnit.SECONDS);
		String expired = only("paused").path();
		await().atMost(BOUND).until(() -> !one.stands(expired));
		assertGone(one, key);
		register(other, key, paused);
		assertStands("paused", InstanceStatus.OUT_OF_SERVICE, weight);
		register(one, key, said("renamed", InstanceStatus.UP, Map.of()));
		assertStands("renamed", InstanceStatus.OUT_OF_SERVICE, weight);
		one.coordination.client().delete().forPath(only("renamed").path());
		await().atMost(BOUND).untilAsserted(() -> assertGone(other, key));
		register(other, key, said("renamed", InstanceStatus.UP, Map.of()));
		assertStands("renamed", InstanceStatus.OUT_OF_SERVICE, weight);
		override(one, key, null);
		assertStands("renamed", InstanceStatus.UP, weight);
		one.registrations.deregister(key, Replica.ANYBODY).get(30, TimeUnit.SECONDS);
		register(one, key, said("renamed", InstanceStatus.UP, Map.of()));
		assertStands("renamed", InstanceStatus.UP, Map.of());
	}

	@Test
	void aHeartbeatForAMissingInstanceIsRefusedUntilItRegistersAgain() throws Exception {
		RegistrationKey key = key("repaired");
		assertGone(one, key);
		assertThatThrownBy(() -> override(one, key, InstanceStatus.UP)).hasCauseInstanceOf(ProblemException.class);
		ClientRegistration said = said("repaired", InstanceStatus.UP, Map.of());
		register(one, key, said);
		heartbeat(other, key);
		heartbeat(one, key);
		assertThatThrownBy(
				() -> other.registrations.heartbeat(key, (fields) -> false, Replica.ANYBODY).get(30, TimeUnit.SECONDS))
			.hasCauseInstanceOf(ProblemException.class);
		String deleted = only("repaired").path();
		one.coordination.client().delete().forPath(deleted);
		await().atMost(BOUND).untilAsserted(() -> assertGone(other, key));
		register(other, key, said);
		heartbeat(one, key);
		assertThat(only("repaired").path()).isNotEqualTo(deleted);
	}

	@Test
	void aRegistrationCopiedFromAnotherEnsembleIsReplacedWithoutADuplicate() throws Exception {
		RegistrationKey key = key("copied");
		ClientRegistration said = said("copied", InstanceStatus.UP, Map.of());
		register(one, key, said);
		String path = only("copied").path();
		byte[] instance = one.coordination.client().getData().forPath(path);
		byte[] record = one.coordination.client().getData().forPath(record(key));
		assertThat(one.registrations.deregister(key, Replica.ANYBODY).get(30, TimeUnit.SECONDS)).isTrue();
		one.coordination.client().create().forPath(path, instance);
		one.coordination.client().create().forPath(record(key), record);
		// The other replica may still have the first registration in its mirror.
		await().atMost(BOUND).untilAsserted(() -> assertGone(other, key));
		register(other, key, said);
		heartbeat(one, key);
		assertThat(only("copied").path()).isNotEqualTo(path);
	}

	@Test
	void anInstanceMovesToAnotherService() throws Exception {
		RegistrationKey key = new RegistrationKey("eureka", "MOVED", "i1");
		register(one, key, said("from", InstanceStatus.UP, Map.of()));
		String before = only("from").path();
		register(other, key, said("to", InstanceStatus.UP, Map.of()));
		assertThat(one.stands(before)).isFalse();
		heartbeat(one, key);
		assertThat(only("to").name()).isEqualTo("to");
	}

	@Test
	void aRegistrationRejectsOtherPrincipalsAndExpiresWithoutHeartbeats() throws Exception {
		RegistrationKey key = key("silent");
		ClientRegistration said = new ClientRegistration("silent", InstanceData.at("127.0.0.1", 9001),
				Duration.ofSeconds(5), fields());
		RegistrationOwner billing = new RegistrationOwner("billing", "key", false);
		RegistrationOwner rentals = new RegistrationOwner("rentals", "key", false);
		one.registrations.register(key, said, billing).get(30, TimeUnit.SECONDS);
		assertThatThrownBy(() -> other.registrations.register(key, said, rentals).get(30, TimeUnit.SECONDS))
			.hasCauseInstanceOf(ProblemException.class);
		assertThatThrownBy(() -> other.registrations.deregister(key, rentals).get(30, TimeUnit.SECONDS))
			.hasCauseInstanceOf(ProblemException.class);
		RegistrationOwner namesake = new RegistrationOwner("billing", "token", false);
		assertThatThrownBy(() -> other.registrations.deregister(key, namesake).get(30, TimeUnit.SECONDS))
			.hasCauseInstanceOf(ProblemException.class);
		String path = only("silent").path();
		await().atMost(BOUND).until(() -> !one.stands(path) && !one.stands(record(key)));
		assertGone(other, key);
	}

	@Test
	@Tag("variant")
	void anOperatorsMetadataOutlivesTheInstance() throws Exception {
		RegistrationKey key = key("paused");
		ClientRegistration said = new ClientRegistration("paused", InstanceData.at("127.0.0.1", 9001),
				Duration.ofSeconds(5), fields());
		register(one, key, said);
		Instance before = only("paused");
		one.registrations.edit(before, null, Map.of("zone", "b"), List.of()).get(30, TimeUnit.SECONDS);
		await().atMost(BOUND).until(() -> !one.stands(before.path()));
		register(one, key, said);
		assertStands("paused", InstanceStatus.UP, Map.of("zone", "b"));
	}

	/** So do operators with ZooKeeper's command line, and replicas of Roster 0.1.0. */
	@Test
	@Tag("variant")
	void directEditsOfTheZnodeOutliveTheInstance() throws Exception {
		RegistrationKey key = key("by-hand");
		ClientRegistration said = new ClientRegistration("by-hand", InstanceData.at("127.0.0.1", 9001),
				Duration.ofSeconds(5), fields());
		register(one, key, said);
		Instance before = only("by-hand");
		edit("by-hand", new InstanceEdit(InstanceStatus.DRAINING, Map.of("zone", "b")));
		await().atMost(BOUND).until(() -> !one.stands(before.path()));
		register(one, key, said);
		assertStands("by-hand", InstanceStatus.DRAINING, Map.of("zone", "b"));
	}

	@Test
	void aStatusSetByTheClientDoesNotNameAnEarlierOperator() throws Exception {
		RegistrationKey key = key("named");
		register(one, key, said("named", InstanceStatus.UP, Map.of()));
		Map<String, @Nullable String> entries = StatusSetting.entries(InstanceStatus.DRAINING,
				new Author("ann", "new disk"), Instant.now());
		Instance drained = one.registrations.edit(only("named"), InstanceStatus.DRAINING, entries, List.of())
			.get(30, TimeUnit.SECONDS);
		assertThat(StatusSetting.of(drained)).extracting(StatusSetting::by).isEqualTo("ann");
		override(one, key, null);
		register(one, key, said("named", InstanceStatus.OUT_OF_SERVICE, Map.of()));
		assertStands("named", InstanceStatus.OUT_OF_SERVICE, Map.of());
	}

	@Test
	void aClientMayChangeAnUnownedRegistrationOnlyAfterRegisteringIt() throws Exception {
		RegistrationKey key = key("replicated");
		ClientRegistration said = said("replicated", InstanceStatus.UP, Map.of());
		RegistrationOwner billing = new RegistrationOwner("billing", "key", false);
		register(one, key, said);
		assertThatThrownBy(() -> one.registrations.deregister(key, billing).get(30, TimeUnit.SECONDS))
			.hasCauseInstanceOf(ProblemException.class);
		assertThatThrownBy(() -> one.registrations.overrideStatus(key, InstanceStatus.OUT_OF_SERVICE, billing)
			.get(30, TimeUnit.SECONDS)).hasCauseInstanceOf(ProblemException.class);
		one.registrations.register(key, said, billing).get(30, TimeUnit.SECONDS);
		await().atMost(BOUND)
			.ignoreExceptionsInstanceOf(ExecutionException.class)
			.until(() -> one.registrations.deregister(key, billing).get(30, TimeUnit.SECONDS));
	}

	@Test
	void protocolFieldsAreStoredOutsideTheMetadataOfTheInstance() throws Exception {
		RegistrationKey key = key("detailed");
		register(one, key, said("detailed", InstanceStatus.UP, Map.of()));
		Instance instance = only("detailed");
		await().atMost(BOUND).until(() -> other.states.version(instance) > 0);
		assertThat(other.states.state(instance)).extracting(ClientStates.ClientState::fields).isEqualTo(fields());
		assertThat(instance.metadata()).isEmpty();
	}

	@Test
	void aHeartbeatLeavesTheVersionOfTheFields() throws Exception {
		RegistrationKey key = key("version");
		register(one, key, said("version", InstanceStatus.UP, Map.of()));
		Instance instance = only("version");
		await().atMost(BOUND).until(() -> other.states.version(instance) > 0);
		long version = other.states.version(instance);
		heartbeat(one, key);
		register(one, key("version-next"), said("version-next", InstanceStatus.UP, Map.of()));
		// Changes are seen in their order.
		Instance next = only("version-next");
		await().atMost(BOUND).until(() -> other.states.version(next) > 0);
		assertThat(other.states.version(instance)).isEqualTo(version);
		override(one, key, InstanceStatus.OUT_OF_SERVICE);
		await().atMost(BOUND).until(() -> other.states.version(instance) > version);
	}

	@Test
	void aRepeatedRegistrationKeepsTheResultsOfItsChecks() throws Exception {
		RegistrationKey key = key("checked");
		HealthCheck check = check("ttl", "");
		ClientRegistration said = new ClientRegistration("checked", InstanceData.at("127.0.0.1", 9001),
				Duration.ofMinutes(5), fields(), List.of(check));
		register(one, key, said);
		assertThat(written("checked")).isEqualTo(InstanceStatus.OUT_OF_SERVICE);
		check(key, (checks) -> List.of(checks.get(0).withResult(HealthCheck.State.PASSING, "")));
		assertThat(written("checked")).isEqualTo(InstanceStatus.UP);
		one.registrations
			.register(key, said, (before) -> List.of(check.withResultOf(before.get(0))), (fields, checks) -> {
			}, Replica.ANYBODY)
			.get(30, TimeUnit.SECONDS);
		assertThat(written("checked")).isEqualTo(InstanceStatus.UP);
	}

	@ParameterizedTest
	@CsvSource({ "many, 1, 20", "long, 10000, 4" })
	void checksThatAreAddedOneByOneAreLimited(String service, int length, int most) throws Exception {
		RegistrationKey key = key(service);
		register(one, key, said(service, InstanceStatus.UP, Map.of()));
		for (int i = 0; i < most; i++) {
			add(key, check("c" + i, "x".repeat(length)));
		}
		assertThatThrownBy(() -> add(key, check("more", "x".repeat(length))))
			.hasCauseInstanceOf(InvalidRequestException.class);
		check(key,
				(checks) -> checks.stream()
					.map((each) -> each.withResult(HealthCheck.State.PASSING, "y".repeat(500)))
					.toList());
		assertThat(written(service)).isEqualTo(InstanceStatus.UP);
	}

	private static HealthCheck check(String id, String name) {
		return new HealthCheck(id, name, HealthCheck.State.CRITICAL, "", 0, 0, 600_000, null);
	}

	private static void add(RegistrationKey key, HealthCheck check) throws Exception {
		check(key, (checks) -> Stream.concat(checks.stream(), Stream.of(check)).toList());
	}

	private static void check(RegistrationKey key, UnaryOperator<List<HealthCheck>> change) throws Exception {
		one.registrations.changeChecks(key.registrationId(), key.id(), change, Replica.ANYBODY)
			.get(30, TimeUnit.SECONDS);
	}

	/** The status in the znode of the only instance. */
	private static InstanceStatus written(String service) throws Exception {
		return InstanceFormat.read(one.coordination.client().getData().forPath(only(service).path())).status();
	}

	private static RegistrationKey key(String service) {
		return new RegistrationKey("eureka", service, "127.0.0.1:" + service + ":9001/x");
	}

	private static String record(RegistrationKey key) {
		return RegistrationRecord.path(key.registrationId());
	}

	private static JsonNode fields() {
		return JsonNodeFactory.instance.objectNode().put("homePageUrl", "http://127.0.0.1:9001/");
	}

	private static ClientRegistration said(String service, InstanceStatus status, Map<String, String> metadata) {
		return new ClientRegistration(service,
				InstanceData.at("127.0.0.1", 9001).withStatus(status).withMetadata(metadata), Duration.ofMinutes(5),
				fields());
	}

	private static void register(Replica replica, RegistrationKey key, ClientRegistration said) throws Exception {
		replica.registrations.register(key, said, Replica.ANYBODY).get(30, TimeUnit.SECONDS);
	}

	private static void override(Replica replica, RegistrationKey key, @Nullable InstanceStatus status)
			throws Exception {
		replica.registrations.overrideStatus(key, status, Replica.ANYBODY).get(30, TimeUnit.SECONDS);
	}

	private static void heartbeat(Replica replica, RegistrationKey key) throws Exception {
		replica.registrations.heartbeat(key, (fields) -> fields.equals(fields()), Replica.ANYBODY)
			.get(30, TimeUnit.SECONDS);
	}

	private static void assertGone(Replica replica, RegistrationKey key) {
		assertThatThrownBy(() -> heartbeat(replica, key)).hasCauseInstanceOf(ProblemException.class);
	}

	private static void edit(String service, InstanceEdit edit) throws Exception {
		Coordination coordination = other.coordination;
		new InstanceEditor(coordination).edit(only(service), edit).get(30, TimeUnit.SECONDS);
	}

	private static void assertStands(String service, InstanceStatus status, Map<String, String> metadata) {
		await().atMost(BOUND).untilAsserted(() -> {
			Instance instance = only(service);
			assertThat(instance.status()).isEqualTo(status);
			assertThat(instance.metadata()).containsExactlyInAnyOrderEntriesOf(
					instance.metadata().containsKey(InstanceData.STATUS_KEY) ? with(metadata, status) : metadata);
		});
	}

	private static Map<String, String> with(Map<String, String> metadata, InstanceStatus status) {
		Map<String, String> all = new java.util.HashMap<>(metadata);
		all.put(InstanceData.STATUS_KEY, status.name());
		return all;
	}

	/** The one instance of a service that is no suspect. */
	private static Instance only(String service) {
		await().atMost(BOUND)
			.until(() -> one.directory.instances(service)
				.instances()
				.stream()
				.filter((instance) -> !instance.suspect())
				.count() == 1);
		return one.directory.instances(service)
			.instances()
			.stream()
			.filter((instance) -> !instance.suspect())
			.findFirst()
			.orElseThrow();
	}

}
