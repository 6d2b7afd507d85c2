package io.roster.registry.instances.registration;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

import io.roster.coordination.MemoryConnection;
import io.roster.coordination.MemoryEnsemble;
import io.roster.coordination.ZnodeGrant;
import io.roster.coordination.znode.Znodes;
import io.roster.discovery.InstanceData;
import io.roster.discovery.InstanceFormat;
import io.roster.registry.instances.model.ClientRegistration;
import io.roster.registry.instances.model.HealthCheck;
import io.roster.registry.instances.model.RegistrationKey;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Op;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.JsonNodeFactory;

import static org.assertj.core.api.Assertions.assertThat;

/** Replicas that lag, or lose their connection at a certain moment. */
class RegistrationFaultsTests {

	private static final InstanceData DATA = InstanceData.at("127.0.0.1", 9001);

	private final MemoryEnsemble ensemble = new MemoryEnsemble();

	private final SimulatedReplica one = replica();

	private long now = 1;

	private SimulatedReplica replica() {
		return new SimulatedReplica(this.ensemble, () -> this.now, Clock.fixed(Instant.EPOCH, ZoneOffset.UTC));
	}

	private static ClientRegistration said(String service, HealthCheck... checks) {
		return new ClientRegistration(service, DATA, Duration.ofSeconds(30), JsonNodeFactory.instance.objectNode(),
				List.of(checks));
	}

	private static HealthCheck check() {
		return new HealthCheck("check", "check", HealthCheck.State.PASSING, "", 1, 0, 600_000, null);
	}

	private List<String> instances() {
		return this.ensemble.paths(SimulatedReplica.INSTANCES);
	}

	private void pass(SimulatedReplica replica, int seconds) {
		for (int i = 0; i < seconds; i++) {
			this.now += TimeUnit.SECONDS.toNanos(1);
			replica.expiry.tick();
			replica.connection.passAll();
		}
	}

	@Test
	void aLaggingReplicaDeregistersAnInstanceThatAnotherReplicaRegisteredAgain() {
		RegistrationKey key = new RegistrationKey("eureka", "", "moved");
		SimulatedReplica other = replica();
		CompletableFuture<Void> first = this.one.registrations.register(key, said("bikes"), Replica.ANYBODY);
		this.one.connection.passAll();
		assertThat(first).isCompleted();
		other.connection.passAll();
		CompletableFuture<Void> second = other.registrations.register(key, said("cars"), Replica.ANYBODY);
		other.connection.passAll();
		assertThat(second).isCompleted();
		CompletableFuture<Boolean> ended = this.one.registrations.deregister(key, Replica.ANYBODY);
		this.one.connection.passAll();
		assertThat(ended).isCompletedWithValue(true);
		assertThat(instances()).isEmpty();
	}

	@Test
	void aCheckedInstanceWhoseRegistrationWasReportedAsFailedDoesNotStay() {
		CompletableFuture<InstanceWithTtl> lost = this.one.registrations.register(said("bikes", check()),
				Replica.ANYBODY);
		while (instances().isEmpty()) {
			assertThat(this.one.connection.passRequest() || this.one.connection.passAnswer()).isTrue();
		}
		this.one.connection.disconnect();
		assertThat(lost).isCompletedExceptionally();
		this.one.connection.reconnect(true);
		CompletableFuture<InstanceWithTtl> again = this.one.registrations.register(said("bikes", check()),
				Replica.ANYBODY);
		pass(this.one, 5);
		assertThat(again).isCompleted();
		assertThat(instances()).containsExactly(again.join().instance().path());
	}

	@Test
	void aDeletedInstanceWithACheckIsRepairedAfterAnOutage() {
		CompletableFuture<InstanceWithTtl> registered = this.one.registrations.register(said("bikes", check()),
				Replica.ANYBODY);
		this.one.connection.passAll();
		String path = registered.join().instance().path();
		new MemoryConnection(this.ensemble, false).znodes().commit(List.of(Op.delete(path, Znodes.ANY_VERSION)));
		this.one.connection.passAll();
		this.one.connection.disconnect();
		pass(this.one, 5);
		this.one.connection.reconnect(false);
		pass(this.one, 60);
		assertThat(instances()).containsExactly(path);
	}

	@Test
	void anInstanceNotRegisteredOverHttpIsNotRemoved() {
		this.one.registrations.register(said("bikes"), Replica.ANYBODY);
		this.one.connection.passAll();
		Znodes znodes = new MemoryConnection(this.ensemble, false).znodes();
		znodes.create(SimulatedReplica.INSTANCES + "/legacy",
				InstanceFormat.write("legacy", "rest-gateway-1", Instant.EPOCH, DATA), ZnodeGrant.SHARED,
				CreateMode.PERSISTENT_SEQUENTIAL);
		pass(replica(), 60);
		assertThat(instances()).containsExactly(SimulatedReplica.INSTANCES + "/legacy0000000001");
	}

	/** A replica that misses the instance just then lets the record alone expire. */
	@Test
	void anInstanceIsKnownWhileItChanges() throws Exception {
		MemoryConnection connection = new MemoryConnection(this.ensemble, false);
		connection.znodes().ensure(SimulatedReplica.INSTANCES, ZnodeGrant.SHARED);
		RegistrationKey key = new RegistrationKey("eureka", "", "busy");
		byte[] data = InstanceFormat.write("bikes", key.registrationId(), Instant.EPOCH, DATA);
		String path = connection.znodes()
			.create(SimulatedReplica.INSTANCES + "/bikes", data, ZnodeGrant.SHARED, CreateMode.PERSISTENT_SEQUENTIAL)
			.join()
			.node()
			.path();
		AtomicBoolean isMissing = new AtomicBoolean();
		AtomicBoolean isOver = new AtomicBoolean();
		try (RegistrationTable table = new RegistrationTable(connection.mirror(SimulatedReplica.INSTANCES),
				connection.mirror(RegistrationRecord.ROOT), connection::znodes)) {
			String record = RegistrationRecord.path(key.registrationId());
			Thread reader = new Thread(() -> {
				while (!isOver.get() && !isMissing.get()) {
					isMissing.set(table.instancePaths(record).isEmpty());
				}
			});
			reader.start();
			for (int i = 0; i < 20_000 && !isMissing.get(); i++) {
				connection.znodes().commit(List.of(Op.setData(path, data, Znodes.ANY_VERSION)));
			}
			isOver.set(true);
			reader.join();
		}
		assertThat(isMissing).isFalse();
	}

}
