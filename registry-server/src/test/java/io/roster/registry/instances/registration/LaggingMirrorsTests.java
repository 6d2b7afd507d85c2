package io.roster.registry.instances.registration;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import io.roster.coordination.MemoryConnection;
import io.roster.coordination.MemoryEnsemble;
import io.roster.discovery.InstanceData;
import io.roster.discovery.InstanceStatus;
import io.roster.registry.instances.model.ClientRegistration;
import io.roster.registry.instances.model.HealthCheck;
import io.roster.registry.instances.model.RegistrationKey;
import io.roster.registry.instances.registration.RegistrationListener.RowChange;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.node.JsonNodeFactory;

import static org.assertj.core.api.Assertions.assertThat;

/** One mirror of a replica shows a transaction, and the other mirror does not yet. */
@ParameterizedClass(name = "{0} lags")
@ValueSource(strings = { SimulatedReplica.INSTANCES, RegistrationRecord.ROOT })
class LaggingMirrorsTests {

	private static final Clock CLOCK = Clock.fixed(Instant.EPOCH, ZoneOffset.UTC);

	private static final RegistrationKey KEY = new RegistrationKey("eureka", "", "one");

	private static final String RECORD = RegistrationRecord.path(KEY.registrationId());

	private static final ServiceAddress ADDRESS = new ServiceAddress("bikes", "127.0.0.1", 9001);

	private final MemoryEnsemble ensemble = new MemoryEnsemble();

	private final MemoryConnection lagging = new MemoryConnection(this.ensemble, true);

	private final SimulatedReplica other = new SimulatedReplica(this.ensemble, () -> this.now, CLOCK);

	private final SimulatedReplica replica;

	private long now;

	LaggingMirrorsTests(String laggingRoot) {
		this.replica = new SimulatedReplica(new MemoryConnection(this.ensemble, true),
				Map.of(laggingRoot, this.lagging), () -> this.now, CLOCK);
	}

	@Test
	void aHeartbeatSucceedsWhileOnlyOneZnodeIsMirrored() {
		completeElsewhere(register(this.other));
		assertThat(this.replica.table.findInMirrors(RECORD).isComplete()).isFalse();
		completeWhileCatchingUp(this.replica.registrations.heartbeat(KEY, (fields) -> true, Replica.ANYBODY));
	}

	@Test
	void aRepeatedRegistrationKeepsItsInstance() {
		completeElsewhere(register(this.other));
		List<String> instances = this.ensemble.paths(SimulatedReplica.INSTANCES);
		completeWhileCatchingUp(register(this.replica));
		assertThat(this.ensemble.paths(SimulatedReplica.INSTANCES)).isEqualTo(instances);
	}

	@Test
	void aRepeatedRegistrationKeepsAStatusThatHasReachedOnlyOneMirror() {
		completeElsewhere(register(this.other));
		this.lagging.passAll();
		drainElsewhere();
		completeWhileCatchingUp(register(this.replica));
		StoredRegistration found = this.replica.table.findInMirrors(RECORD);
		assertThat(Objects.requireNonNull(found.instance()).status()).isEqualTo(InstanceStatus.OUT_OF_SERVICE);
		assertThat(Objects.requireNonNull(found.client()).override()).isEqualTo(InstanceStatus.OUT_OF_SERVICE);
	}

	@Test
	void aDrainedInstanceIsFoundAtItsAddressWhileItExpires() {
		completeElsewhere(register(this.other));
		drainElsewhere();
		this.lagging.passAll();
		passSeconds(this.other, 31);
		assertThat(this.ensemble.paths(SimulatedReplica.INSTANCES)).isEmpty();
		this.replica.connection.passAll();
		assertThat(this.replica.table.findByAddress(ADDRESS)).hasSize(1);
		this.lagging.passAll();
		assertThat(this.replica.table.findByAddress(ADDRESS)).singleElement().matches(StoredRegistration::isExpired);
	}

	@Test
	void aDeregistrationIsNotRepaired() {
		completeElsewhere(
				register(this.other, new HealthCheck("check", "check", HealthCheck.State.PASSING, "", 1, 0, 0, null)));
		this.lagging.passAll();
		completeElsewhere(this.other.registrations.deregister(KEY, Replica.ANYBODY));
		passSeconds(this.replica, 1);
		this.lagging.passAll();
		passSeconds(this.replica, 5);
		assertThat(this.ensemble.paths(SimulatedReplica.INSTANCES)).isEmpty();
		assertThat(this.ensemble.paths(RegistrationRecord.ROOT)).isEmpty();
	}

	@Test
	void eachReportedChangeStartsFromThePreviousRow() {
		completeElsewhere(register(this.other));
		List<RowChange> changes = new ArrayList<>();
		this.replica.table.subscribe(new RegistrationListener() {

			@Override
			public void synced(List<RowChange> missed) {
				changes.addAll(missed);
			}

			@Override
			public void changed(RowChange change) {
				changes.add(change);
			}

		});
		this.lagging.passAll();
		this.lagging.disconnect();
		completeElsewhere(this.other.registrations.deregister(KEY, Replica.ANYBODY));
		this.lagging.reconnect(false);
		this.lagging.passAll();
		assertThat(changes).extracting((change) -> change.after().complete())
			.containsExactly(false, true, false, false);
		RegistrationRow row = RegistrationRow.ABSENT;
		for (RowChange change : changes) {
			assertThat(change.before()).isEqualTo(row);
			row = change.after();
		}
		assertThat(row).isEqualTo(RegistrationRow.ABSENT);
		assertThat(this.replica.table.recordPaths()).isEmpty();
	}

	private static CompletableFuture<Void> register(SimulatedReplica replica, HealthCheck... checks) {
		var said = new ClientRegistration(ADDRESS.service(), InstanceData.at(ADDRESS.host(), ADDRESS.port()),
				Duration.ofSeconds(30), JsonNodeFactory.instance.objectNode(), List.of(checks));
		return replica.registrations.register(KEY, said, Replica.ANYBODY);
	}

	private void drainElsewhere() {
		completeElsewhere(this.other.registrations.overrideStatus(KEY, InstanceStatus.OUT_OF_SERVICE, Replica.ANYBODY));
	}

	/** Completes a call of the other replica. Only the faster mirror shows the result. */
	private void completeElsewhere(CompletableFuture<?> call) {
		this.other.connection.passAll();
		assertThat(call).isCompleted();
		this.replica.connection.passAll();
	}

	/** Completes a call, during which the slower mirror is five answers behind. */
	private void completeWhileCatchingUp(CompletableFuture<?> call) {
		for (int i = 0; i < 5; i++) {
			this.replica.connection.passRequest();
			this.replica.connection.passAnswer();
		}
		this.lagging.passAll();
		this.replica.connection.passAll();
		this.lagging.passAll();
		assertThat(call).isCompleted();
	}

	private void passSeconds(SimulatedReplica replica, int seconds) {
		for (int i = 0; i < seconds; i++) {
			this.now += TimeUnit.SECONDS.toNanos(1);
			replica.expiry.tick();
			replica.connection.passAll();
		}
	}

}
