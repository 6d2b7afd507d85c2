package io.roster.registry.instances.registration;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import io.roster.coordination.Node;
import io.roster.coordination.znode.Reply;
import io.roster.discovery.InstanceData;
import io.roster.discovery.InstanceStatus;
import io.roster.ensemble.LocalEnsemble;
import io.roster.http.limit.LimitUsage;
import io.roster.http.problem.ProblemException;
import io.roster.registry.instances.model.ClientRegistration;
import io.roster.registry.instances.model.HealthCheck;
import io.roster.registry.instances.model.RegistrationKey;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.JsonNodeFactory;

import org.springframework.util.unit.DataSize;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

/** Below a chroot, each test has a tree of its own. */
@Tag("slow")
class RegistrationLimitsTests {

	private static final Duration BOUND = Duration.ofSeconds(30);

	private static final DataSize MUCH = DataSize.ofMegabytes(100);

	private static final RegistrationOwner BILLING = new RegistrationOwner("billing", "key", false);

	private static final LocalEnsemble ensemble = LocalEnsemble.start(1);

	@AfterAll
	static void stop() {
		ensemble.close();
	}

	@Test
	void namesHaveALimitAndGoingAwayMakesRoom() throws Exception {
		try (Replica replica = replica("/names", Replica.limits(DataSize.ofKilobytes(10), MUCH))) {
			String longName = "单".repeat(200);
			List<InstanceWithTtl> registered = new ArrayList<>();
			ProblemException refused = null;
			while (refused == null) {
				assertThat(registered).hasSizeLessThan(17);
				try {
					registered.add(replica.register(longName, Duration.ofHours(24)));
				}
				catch (Exception ex) {
					refused = (ProblemException) ex.getCause();
				}
			}
			// 610 bytes and 4 for the length.
			assertThat(registered).hasSize(16);
			awaitWarnings(replica, "9824 of 10240 bytes for the names of registrations over HTTP are in use (95%).");
			assertThat(refused.getStatusCode().value()).isEqualTo(429);
			assertThat(refused.getBody().getDetail()).contains("names", "10240", "roster.registrations.max-names");
			assertThat(replica.coordination.client().getChildren().forPath("/servers")).hasSize(16);
			assertThat(replica.coordination.client().getChildren().forPath(RegistrationRecord.ROOT)).hasSize(16);
			replica.heartbeat(registered.get(0));
			replica.registrations.deregister(registered.get(0).instance().id(), Replica.ANYBODY)
				.get(30, TimeUnit.SECONDS);
			await().atMost(BOUND)
				.ignoreExceptions()
				.until(() -> replica.register(longName, Duration.ofHours(24)) != null);
		}
	}

	@Test
	void concurrentRegistrationsDoNotExceedTheLimit() throws Exception {
		try (Replica replica = replica("/at-once", Replica.limits(DataSize.ofKilobytes(10), MUCH))) {
			List<CompletableFuture<InstanceWithTtl>> calls = new ArrayList<>();
			for (int i = 0; i < 100; i++) {
				calls.add(replica.register("单".repeat(200), Duration.ofHours(24), List.of(), null));
			}
			long refused = 0;
			for (CompletableFuture<InstanceWithTtl> call : calls) {
				refused += call.handle((registered, failure) -> (failure != null) ? 1 : 0).get(30, TimeUnit.SECONDS);
			}
			assertThat(refused).isEqualTo(84);
			assertThat(replica.coordination.client().getChildren().forPath("/servers")).hasSize(16);
		}
	}

	@Test
	void onePrincipalLeavesRoomForOthers() throws Exception {
		try (Replica replica = replica("/principals", Replica.limits(MUCH, DataSize.ofKilobytes(200)))) {
			RegistrationKey first = key("one");
			assertThat(replica.registrations.register(first, said("", 40_000), BILLING)).succeedsWithin(BOUND);
			assertRefused(replica.registrations.register(key("two"), said("", 40_000), BILLING), "'billing'", "153600");
			assertThat(replica.registrations.register(key("two"), said("", 40_000),
					new RegistrationOwner("rentals", "key", false)))
				.succeedsWithin(BOUND);
			// The instance stands, and its client can still say everything that it must.
			assertThat(replica.registrations.heartbeat(first, (fields) -> true, BILLING)).succeedsWithin(BOUND);
			assertThat(replica.registrations.register(first, said("", 40_000), BILLING)).succeedsWithin(BOUND);
			assertRefused(replica.registrations.register(first, said("", 80_000), BILLING), "'billing'");
			assertRefused(replica.registrations.addMetadata(first, Map.of("more", "x".repeat(55_000)), BILLING),
					"data");
			assertThat(replica.registrations.overrideStatus(first, InstanceStatus.OUT_OF_SERVICE, BILLING))
				.succeedsWithin(BOUND);
			assertThat(replica.registrations.deregister(first, BILLING)).succeedsWithin(BOUND);
			await().atMost(BOUND)
				.ignoreExceptions()
				.until(() -> replica.registrations.register(first, said("", 40_000), BILLING).get() == null);
		}
	}

	@Test
	void theHeapLimitsNewRegistrationsAndKeepsTheStoredOnes() throws Exception {
		try (Replica replica = withHeap("/heap", 2_500)) {
			for (String id : List.of("one", "two")) {
				assertThat(replica.registrations.register(key(id), said("", 40_000), Replica.ANYBODY))
					.succeedsWithin(BOUND);
			}
			assertRefused(replica.registrations.register(key("three"), said("", 40_000), Replica.ANYBODY), "heap");
			await().atMost(BOUND)
				.untilAsserted(() -> assertThat(replica.limits.limitUsage()).filteredOn(LimitUsage::reachesWarning)
					.extracting(LimitUsage::limit)
					.containsExactly("registration-heap"));
		}
		try (Replica smaller = withHeap("/heap", 1_000)) {
			assertThat(smaller.registrations.register(key("one"), said("more", 40_000), Replica.ANYBODY))
				.succeedsWithin(BOUND);
			assertRefused(smaller.registrations.register(key("three"), said("", 1), Replica.ANYBODY), "heap");
			assertThat(smaller.limits.isCrowded()).isTrue();
		}
	}

	@Test
	void aLargeRegistrationPushesOlderTransactionsOutOfZooKeepersHeap() throws Exception {
		try (Replica replica = withHeap("/window", 100_000)) {
			long before = replica.register("before", Duration.ofHours(1)).instance().czxid();
			assertThat(replica.registrations.register(key("one"), said("", 40_000), BILLING)).succeedsWithin(BOUND);
			assertThat(replica.register("after", Duration.ofHours(1)).instance().czxid()).isGreaterThan(before + 5);
		}
	}

	private static Replica withHeap(String chroot, int kilobytes) throws Exception {
		return new Replica(ensemble.connectString() + chroot, System::nanoTime, Replica.limits(MUCH, MUCH),
				DataSize.ofKilobytes(kilobytes));
	}

	@Test
	void aPrincipalIsNamedBeforeItsShareIsFull() throws Exception {
		try (Replica replica = replica("/near", Replica.limits(MUCH, DataSize.ofKilobytes(200)))) {
			assertThat(replica.registrations.register(key("one"), said("", 40_000), BILLING)).succeedsWithin(BOUND);
			awaitWarnings(replica);
			assertThat(replica.registrations.register(key("two"), said("", 25_000), BILLING)).succeedsWithin(BOUND);
			awaitWarnings(replica, "The principal 'billing' uses");
			assertThat(replica.registrations.deregister(key("two"), BILLING)).succeedsWithin(BOUND);
			awaitWarnings(replica);
		}
	}

	@Test
	void resultsOfChecksAreAlwaysWrittenAndMoreChecksAreNot() throws Exception {
		try (Replica replica = replica("/checks", Replica.limits(MUCH, DataSize.ofKilobytes(90)))) {
			RegistrationKey key = key("checked");
			String id = key.registrationId();
			List<HealthCheck> checks = List.of(check("a", ""), check("b", ""), check("c", ""), check("d", ""));
			ClientRegistration said = said("", 44_800);
			assertThat(replica.registrations.register(key,
					new ClientRegistration(said.service(), said.data(), said.ttl(), said.fields(), checks),
					Replica.ANYBODY))
				.succeedsWithin(BOUND);
			assertRefused(replica.registrations.addChecks(id, id, (before) -> List.of(check("e", "x".repeat(2_000))),
					Replica.ANYBODY), "data");
			assertThat(replica.registrations.changeChecks(id, id,
					(before) -> before.stream()
						.map((check) -> check.withResult(HealthCheck.State.PASSING, "x".repeat(500)))
						.toList(),
					Replica.ANYBODY))
				.succeedsWithin(BOUND);
		}
	}

	@Test
	void anInstanceCanReportOutOfServiceEvenAtTheLimit() throws Exception {
		try (Replica replica = replica("/full", Replica.limits(MUCH, DataSize.ofKilobytes(5)))) {
			List<RegistrationKey> keys = new ArrayList<>();
			while (replica.registrations.register(key("i" + keys.size()), said("", 10), BILLING)
				.handle((done, failure) -> failure == null)
				.get(30, TimeUnit.SECONDS)) {
				keys.add(key("i" + keys.size()));
			}
			assertThat(keys).isNotEmpty();
			for (RegistrationKey key : keys) {
				ClientRegistration said = said("x".repeat(500), 10);
				assertThat(replica.registrations.register(
						key, new ClientRegistration(said.service(),
								said.data().withStatus(InstanceStatus.OUT_OF_SERVICE), said.ttl(), said.fields()),
						BILLING))
					.succeedsWithin(BOUND);
			}
		}
	}

	@Test
	void aLargeInstanceCanAlwaysRegisterAgainWithALittleMore() throws Exception {
		try (Replica replica = replica("/large", Replica.limits(MUCH, DataSize.ofKilobytes(20)))) {
			RegistrationKey large = key("large");
			assertThat(replica.registrations.register(large, said("", 2_000), Replica.ANYBODY)).succeedsWithin(BOUND);
			// There is room for more than it had at first.
			assertThat(replica.registrations.register(large, said("", 5_000), Replica.ANYBODY)).succeedsWithin(BOUND);
			int others = 0;
			while (replica.registrations.register(key("i" + others), said("", 10), Replica.ANYBODY)
				.handle((done, failure) -> failure == null)
				.get(30, TimeUnit.SECONDS)) {
				others++;
			}
			int all = others + 1;
			await().atMost(BOUND)
				.until(() -> replica.directory.instances("bikesvc")
					.instances()
					.stream()
					.filter((instance) -> replica.states.version(instance) > 0)
					.count() == all);
			assertThat(replica.registrations.register(large, said("x".repeat(900), 5_000), Replica.ANYBODY))
				.succeedsWithin(BOUND);
			assertThat(replica.registrations.heartbeat(large,
					(fields) -> fields.path("field").asString().length() == 900, Replica.ANYBODY))
				.succeedsWithin(BOUND);
			// Not by so much each time.
			assertRefused(replica.registrations.register(large, said("x".repeat(1_500), 5_000), Replica.ANYBODY),
					"data");
		}
	}

	/** As if another replica had removed it at once. */
	@Test
	@Tag("variant")
	void aReservationExpiresIfItsWriteNeverReachesTheMirror() throws Exception {
		try (Replica replica = replica("/unseen", Replica.limits(MUCH, DataSize.ofKilobytes(10)))) {
			String record = RegistrationRecord.path("unseen");
			StoredRegistration result = replica.table.withRecord(record,
					new Node(record, Node.UNKNOWN, null, new byte[8_000]));
			assertThat(replica.limits.write(null, replica.table.findInMirrors(record), result,
					() -> CompletableFuture.completedFuture(Reply.done(List.of()))))
				.succeedsWithin(BOUND);
			assertRefused(replica.registrations.register(key("next"), said("", 2_000), Replica.ANYBODY), "data");
			await().atMost(BOUND)
				.ignoreExceptions()
				.until(() -> replica.registrations.register(key("next"), said("", 2_000), Replica.ANYBODY)
					.get() == null);
		}
	}

	private static Replica replica(String chroot, RegistrationProperties limits) throws Exception {
		return new Replica(ensemble.connectString() + chroot, System::nanoTime, limits);
	}

	private static void awaitWarnings(Replica replica, String... beginnings) {
		await().atMost(BOUND)
			.untilAsserted(() -> assertThat(replica.limits.limitUsage()).filteredOn(LimitUsage::reachesWarning)
				.zipSatisfy(List.of(beginnings), (usage, text) -> assertThat(usage.text()).startsWith(text)));
	}

	private static void assertRefused(CompletableFuture<?> call, String... words) {
		assertThatThrownBy(() -> call.get(30, TimeUnit.SECONDS)).cause()
			.isInstanceOfSatisfying(ProblemException.class, (problem) -> {
				assertThat(problem.getStatusCode().value()).isEqualTo(429);
				assertThat(problem.getBody().getDetail()).contains(words);
			});
	}

	private static HealthCheck check(String id, String name) {
		return new HealthCheck(id, name, HealthCheck.State.PASSING, "", 0, 60_000, 60_000, null);
	}

	private static RegistrationKey key(String id) {
		return new RegistrationKey("eureka", "BIKESVC", id);
	}

	private static ClientRegistration said(String field, int metadata) {
		return new ClientRegistration("bikesvc",
				InstanceData.at("127.0.0.1", 9001).withMetadata(Map.of("k", "x".repeat(metadata))), Duration.ofHours(1),
				JsonNodeFactory.instance.objectNode().put("field", field));
	}

}
