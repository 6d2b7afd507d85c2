package io.roster.registry.instances.registration;

import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import io.roster.coordination.MemoryEnsemble;
import io.roster.coordination.ZnodeGrant;
import io.roster.coordination.znode.Znodes;
import io.roster.discovery.InstanceData;
import io.roster.discovery.InstanceStatus;
import io.roster.registry.instances.model.ClientRegistration;
import io.roster.registry.instances.model.RegistrationKey;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Op;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.node.JsonNodeFactory;

import static org.assertj.core.api.Assertions.assertThat;

/** What is left when clients are silent for long. */
class RegistrationExpiryTests {

	private static final Duration TTL = Duration.ofSeconds(3);

	private static final RegistrationKey KEY = new RegistrationKey("eureka", "", "silent");

	private static final String RECORD = RegistrationRecord.path(KEY.registrationId());

	private static final RegistrationOwner CLIENT = new RegistrationOwner("client", "key", false);

	private final MemoryEnsemble ensemble = new MemoryEnsemble();

	private long ticker = 1;

	private final SimulatedReplica replica = replicaAfter(Duration.ZERO);

	@BeforeEach
	void register() {
		answer(this.replica.registrations.register(KEY, new ClientRegistration("silent",
				InstanceData.at("127.0.0.1", 9001), TTL, JsonNodeFactory.instance.objectNode()), CLIENT));
		answer(this.replica.registrations.overrideStatus(KEY, InstanceStatus.OUT_OF_SERVICE, RegistrationOwner.SERVER));
	}

	@Test
	void aClientThatDeregistersAfterItsExpiryEndsTheOperatorsStatus() {
		pass(TTL.multipliedBy(2));
		assertThat(this.ensemble.paths("/")).contains(RECORD).noneMatch((path) -> path.startsWith("/servers/"));
		assertThat(answer(this.replica.registrations.deregister(KEY, CLIENT))).isFalse();
		assertThat(this.ensemble.paths("/")).doesNotContain(RECORD);
	}

	@ParameterizedTest
	@CsvSource({ "other, key", "client, token", "," })
	void nobodyElseEndsTheOperatorsStatusAfterTheExpiry(@Nullable String name, @Nullable String type) {
		pass(TTL.multipliedBy(2));
		assertThat(answer(this.replica.registrations.deregister(KEY, new RegistrationOwner(name, type, false))))
			.isFalse();
		assertThat(this.ensemble.paths("/")).contains(RECORD);
		answer(this.replica.registrations.deregister(KEY, RegistrationOwner.SERVER));
		assertThat(this.ensemble.paths("/")).doesNotContain(RECORD);
	}

	@Test
	void anOperatorsStatusStaysForThirtyDaysAfterTheExpiry() {
		pass(TTL.multipliedBy(2));
		tick(replicaAfter(Duration.ofDays(29)));
		assertThat(this.ensemble.paths("/")).contains(RECORD);
		tick(replicaAfter(Duration.ofDays(31)));
		assertThat(this.ensemble.paths("/")).doesNotContain(RECORD);
	}

	@Test
	void anInstanceWhoseRecordNobodyCanReadGoesAfterADay() {
		answer(this.replica.connection.znodes().commit(List.of(Op.setData(RECORD, new byte[] { '?' }, -1))));
		pass(Duration.ofHours(23));
		assertThat(this.ensemble.paths("/servers")).hasSize(1);
		pass(Duration.ofHours(2));
		assertThat(this.ensemble.paths("/servers")).isEmpty();
		assertThat(this.ensemble.paths("/")).doesNotContain(RECORD);
	}

	/**
	 * Replicas of two versions may run side by side for long. An instance without checks
	 * or with checks that pass needs no heartbeats, so nobody writes its record.
	 */
	@ParameterizedTest
	@ValueSource(strings = { "{'ttlMs':315360000000,'client':{'status':'RESTING'}}",
			"{'ttlMs':1000,'client':{'status':'RESTING','checks':[{'state':'SLEEPY'}]}}" })
	void aRecordWrittenByALaterVersionIsKept(String record) {
		byte[] later = record.replace('\'', '"').getBytes(StandardCharsets.UTF_8);
		answer(this.replica.connection.znodes().commit(List.of(Op.setData(RECORD, later, -1))));
		pass(Duration.ofDays(3));
		assertThat(this.ensemble.paths("/servers")).hasSize(1);
		assertThat(this.ensemble.paths("/")).contains(RECORD);
	}

	/** Operators put an instance back so by Eureka's API. */
	@Test
	void anOperatorsUpLeavesNothingAfterTheExpiry() {
		answer(this.replica.registrations.overrideStatus(KEY, InstanceStatus.UP, RegistrationOwner.SERVER));
		pass(TTL.multipliedBy(2));
		assertThat(this.ensemble.paths("/servers")).isEmpty();
		assertThat(this.ensemble.paths("/")).doesNotContain(RECORD);
	}

	@Test
	void instancesGoIfSomebodyDeletesTheirRecordAndOneOfThem() {
		String path = this.ensemble.paths("/servers").get(0);
		byte[] data = Objects.requireNonNull(Objects.requireNonNull(this.ensemble.node(path)).data());
		Znodes operators = this.replica.connection.znodes();
		answer(operators.create("/servers/double", data, ZnodeGrant.SHARED, CreateMode.PERSISTENT));
		answer(operators.commit(List.of(Op.delete(RECORD, -1))));
		answer(operators.commit(List.of(Op.delete("/servers/double", -1))));
		pass(Duration.ofMinutes(1));
		assertThat(this.ensemble.paths("/servers")).isEmpty();
	}

	private SimulatedReplica replicaAfter(Duration time) {
		return new SimulatedReplica(this.ensemble, () -> this.ticker,
				Clock.fixed(Instant.EPOCH.plus(time), ZoneOffset.UTC));
	}

	private <T> T answer(CompletableFuture<T> call) {
		this.replica.connection.passAll();
		assertThat(call).isCompleted();
		return call.join();
	}

	private void pass(Duration time) {
		for (long i = 0; i < time.toSeconds(); i++) {
			this.ticker += TimeUnit.SECONDS.toNanos(1);
			tick(this.replica);
		}
	}

	private static void tick(SimulatedReplica replica) {
		replica.expiry.tick();
		replica.connection.passAll();
	}

}
