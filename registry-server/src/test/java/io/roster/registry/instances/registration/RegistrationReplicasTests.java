package io.roster.registry.instances.registration;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

import io.roster.ensemble.LocalEnsemble;
import io.roster.http.problem.ProblemException;
import io.roster.registry.instances.model.HealthCheck;
import org.apache.zookeeper.data.Stat;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

@Tag("slow")
class RegistrationReplicasTests {

	private static final Duration BOUND = Duration.ofSeconds(30);

	private static final LocalEnsemble ensemble = LocalEnsemble.start(1);

	@AfterAll
	static void stop() {
		ensemble.close();
	}

	@Test
	void registersBelowAChroot() throws Exception {
		try (Replica rooted = new Replica(ensemble.connectString() + "/team-a", System::nanoTime)) {
			InstanceWithTtl registered = rooted.register("bikesvc", Duration.ofSeconds(30));
			assertThat(registered.instance().path()).isEqualTo("/servers/" + registered.instance().id());
			assertThat(rooted.heartbeat(registered).instance()).isEqualTo(registered.instance());
		}
	}

	@Test
	void anotherReplicaKeepsAndExpiresWhatOneHasRegistered() throws Exception {
		try (Replica other = new Replica(ensemble.connectString(), System::nanoTime)) {
			InstanceWithTtl registered;
			try (Replica first = new Replica(ensemble.connectString(), System::nanoTime)) {
				registered = first.register("handed-over", Duration.ofSeconds(5));
				Stat instance = first.stat(registered.instance().path());
				Stat record = first.stat(first.recordOf(registered));
				assertThat(record.getCzxid()).isEqualTo(instance.getCzxid());
				assertThat(instance.getEphemeralOwner()).isZero();
			}
			InstanceWithTtl kept = other.heartbeat(registered);
			assertThat(kept.instance().id()).isEqualTo(registered.instance().id());
			String record = other.recordOf(registered);
			await().atMost(BOUND).until(() -> !other.stands(registered.instance().path()) && !other.stands(record));
			await().atMost(BOUND)
				.untilAsserted(() -> assertThatThrownBy(() -> other.heartbeat(registered))
					.hasCauseInstanceOf(ProblemException.class)
					.hasMessageContaining("instance-gone"));
		}
	}

	@Test
	void heartbeatsInAThirdOfTheTtlAreOneWrite() throws Exception {
		AtomicLong now = new AtomicLong();
		try (Replica replica = new Replica(ensemble.connectString(), now::get)) {
			InstanceWithTtl registered = replica.register("thrifty", Duration.ofSeconds(30));
			String record = replica.recordOf(registered);
			for (int beat = 0; beat < 100; beat++) {
				replica.heartbeat(registered);
			}
			assertThat(replica.stat(record).getVersion()).isZero();
			now.addAndGet(TimeUnit.SECONDS.toNanos(10));
			assertThat(replica.heartbeat(registered).expiresIn()).isEqualTo(Duration.ofSeconds(30));
			assertThat(replica.stat(record).getVersion()).isEqualTo(1);
			now.addAndGet(TimeUnit.SECONDS.toNanos(9));
			assertThat(replica.heartbeat(registered).expiresIn()).isEqualTo(Duration.ofSeconds(21));
			assertThat(replica.stat(record).getVersion()).isEqualTo(1);
			assertThat(replica.stat(registered.instance().path()).getVersion()).isZero();
		}
	}

	@Test
	void aStalledReplicaRestartsTheTtl() throws Exception {
		AtomicLong now = new AtomicLong();
		AtomicInteger looks = new AtomicInteger();
		try (Replica replica = new Replica(ensemble.connectString(), () -> {
			looks.incrementAndGet();
			return now.get();
		})) {
			InstanceWithTtl registered = replica.register("stalled", Duration.ofSeconds(10));
			await().atMost(BOUND).until(() -> replica.table.size() > 0);
			now.addAndGet(TimeUnit.HOURS.toNanos(1));
			int before = looks.get();
			await().atMost(BOUND).until(() -> looks.get() > before + 4);
			assertThat(replica.stands(registered.instance().path())).isTrue();
			// Second by second it expires as ever.
			await().atMost(BOUND).until(() -> {
				pass(now, looks, 1_500);
				return !replica.stands(registered.instance().path());
			});
		}
	}

	@Test
	@Tag("variant")
	void outagesAndStallsPauseTheRemovalTimerOfAFailedCheck() throws Exception {
		AtomicLong now = new AtomicLong();
		AtomicInteger looks = new AtomicInteger();
		try (LocalEnsemble own = LocalEnsemble.start(1); Replica replica = new Replica(own.connectString(), () -> {
			looks.incrementAndGet();
			return now.get();
		})) {
			HealthCheck check = new HealthCheck("check", "check", HealthCheck.State.CRITICAL, "", 0, 0, 10_000, null);
			InstanceWithTtl registered = replica.register("failed", Duration.ofHours(1), List.of(check), null)
				.get(30, TimeUnit.SECONDS);
			await().atMost(BOUND).until(() -> replica.table.size() > 0);
			pass(now, looks, 1_500, 1_500, 1_500);
			own.stop(1);
			await().atMost(BOUND).until(() -> replica.records.handle() == null);
			pass(now, looks, 3_600_000);
			own.start(1, false);
			await().atMost(BOUND).until(() -> replica.records.handle() != null);
			pass(now, looks, 1_500, 3_600_000, 1_500);
			assertThat(replica.stands(registered.instance().path())).isTrue();
			pass(now, looks, 1_500, 1_500, 1_500, 1_500);
			await().atMost(BOUND).until(() -> !replica.stands(registered.instance().path()));
		}
	}

	/** Lets time pass, and each time waits until the replica has looked at the clock. */
	private static void pass(AtomicLong now, AtomicInteger looks, long... millis) {
		for (long each : millis) {
			now.addAndGet(TimeUnit.MILLISECONDS.toNanos(each));
			int before = looks.get();
			await().atMost(BOUND).until(() -> looks.get() > before + 1);
		}
	}

	@Test
	@Tag("variant")
	void anInstanceThatSomebodyDeletedLeavesNoRecord() throws Exception {
		try (Replica replica = new Replica(ensemble.connectString(), System::nanoTime)) {
			InstanceWithTtl registered = replica.register("deleted", Duration.ofSeconds(5));
			String record = replica.recordOf(registered);
			replica.coordination.client().delete().forPath(registered.instance().path());
			await().atMost(BOUND)
				.untilAsserted(() -> assertThatThrownBy(() -> replica.heartbeat(registered))
					.hasCauseInstanceOf(ProblemException.class)
					.hasMessageContaining("instance-gone"));
			await().atMost(BOUND).until(() -> !replica.stands(record));
		}
	}

	/** Not one after the other: the second replica may still be mending the first. */
	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	@Tag("variant")
	void anInstanceWithChecksSurvivesTheDeletionOfEitherZnode(boolean ofInstance) throws Exception {
		try (Replica replica = new Replica(ensemble.connectString(), System::nanoTime);
				Replica other = new Replica(ensemble.connectString(), System::nanoTime)) {
			HealthCheck check = new HealthCheck("check", "check", HealthCheck.State.PASSING, "", 0, 0, 10_000, null);
			InstanceWithTtl registered = replica.register("mended", Duration.ofHours(1), List.of(check), null)
				.get(30, TimeUnit.SECONDS);
			String instance = registered.instance().path();
			String record = replica.recordOf(registered);
			await().atMost(BOUND).until(() -> other.table.size() == replica.table.size());
			String deleted = ofInstance ? instance : record;
			replica.coordination.client().delete().forPath(deleted);
			await().atMost(BOUND).until(() -> replica.stands(deleted));
			await().atMost(BOUND).until(() -> other.directory.instances("mended").instances().size() == 1);
			replica.registrations.deregister(registered.instance().id(), Replica.ANYBODY).get(30, TimeUnit.SECONDS);
			assertThat(replica.stands(instance) || replica.stands(record)).isFalse();
		}
	}

	/** Of a service with one instance, a lost session would leave it as a suspect. */
	@Test
	@Tag("variant")
	void anExpiredInstanceIsNoLongerListed() throws Exception {
		try (Replica replica = new Replica(ensemble.connectString(), System::nanoTime)) {
			InstanceWithTtl registered = replica.register("expired", Duration.ofSeconds(5));
			await().atMost(BOUND).until(() -> !replica.directory.instances("expired").instances().isEmpty());
			await().atMost(BOUND).until(() -> !replica.stands(registered.instance().path()));
			await().atMost(Duration.ofSeconds(20))
				.until(() -> replica.directory.instances("expired").instances().isEmpty());
		}
	}

	@Test
	void aHeartbeatFromAnotherPrincipalIsRejected() throws Exception {
		try (Replica replica = new Replica(ensemble.connectString(), System::nanoTime)) {
			InstanceWithTtl registered = replica.register("owned", Duration.ofMinutes(1), List.of(), "billing")
				.get(30, TimeUnit.SECONDS);
			String id = registered.instance().id();
			assertThatThrownBy(() -> replica.registrations.heartbeat(id, new RegistrationOwner("rentals", "key", false))
				.get(30, TimeUnit.SECONDS)).hasCauseInstanceOf(ProblemException.class)
				.hasMessageContaining("not-yours");
			replica.registrations.heartbeat(id, new RegistrationOwner("billing", "key", false))
				.get(30, TimeUnit.SECONDS);
			replica.registrations.deregister(id, new RegistrationOwner("billing", "key", false))
				.get(30, TimeUnit.SECONDS);
			assertThat(replica.stands(registered.instance().path())).isFalse();
		}
	}

}
