package io.roster.registry.instances.history;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.Appender;
import ch.qos.logback.core.AppenderBase;
import io.roster.coordination.Coordination;
import io.roster.coordination.Mirror;
import io.roster.coordination.MirrorOptions;
import io.roster.coordination.Node;
import io.roster.discovery.DeregistrationMarker;
import io.roster.discovery.InstanceData;
import io.roster.discovery.InstanceFormat;
import io.roster.discovery.InstanceParser;
import io.roster.discovery.InstanceStatus;
import io.roster.ensemble.Clients;
import io.roster.ensemble.LocalEnsemble;
import io.roster.ensemble.Loggers;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException.NoNodeException;
import org.apache.zookeeper.data.Stat;
import org.apache.zookeeper.ZooDefs;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

import static java.util.UUID.randomUUID;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

@Execution(ExecutionMode.CONCURRENT)
@Tag("slow")
class HistoryReplicasTests {

	private static final Duration BOUND = Duration.ofSeconds(30);

	private LocalEnsemble ensemble = LocalEnsemble.start(1);

	private Duration session = Clients.SESSION;

	private Coordination program = Coordination.connect(this.ensemble.connectString(), this.session);

	@BeforeEach
	void connect() throws Exception {
		assertThat(this.program.awaitConnected(BOUND)).isTrue();
	}

	@AfterEach
	void stop() {
		this.program.close();
		this.ensemble.close();
	}

	@Test
	void replicasHaveTheSameHistoryAndDetectChangesMadeWhileNoneRan() throws Exception {
		String stays;
		String goes;
		List<HistoryEvent> before;
		try (Replica one = new Replica(1000); Replica two = new Replica(1000)) {
			stays = add("stays");
			goes = add("goes");
			String left = add("left");
			// What is gone at once nobody reads.
			one.await("JOINED stays", "JOINED goes", "JOINED left");
			two.await("JOINED stays", "JOINED goes", "JOINED left");
			remove(left);
			one.await("JOINED stays", "JOINED goes", "JOINED left", "LEFT left");
			two.await("JOINED stays", "JOINED goes", "JOINED left", "LEFT left");
			await().atMost(BOUND).untilAsserted(() -> {
				assertThat(one.written()).contains("JOINED stays", "JOINED goes", "JOINED left", "LEFT left");
				assertThat(one.events()).isEqualTo(two.events());
			});
			before = one.events();
		}
		remove(goes);
		add("comes");
		try (Replica later = new Replica(1000)) {
			await().atMost(BOUND).untilAsserted(() -> {
				assertThat(later.told()).containsExactly("JOINED stays", "JOINED goes", "JOINED left", "LEFT left",
						"JOINED comes", "LEFT goes");
				assertThat(later.events()).startsWith(before.toArray(HistoryEvent[]::new));
				assertThat(later.events().get(5).cause()).isEqualTo(HistoryEvent.Cause.UNSEEN);
			});
			assertThat(this.program.client().checkExists().forPath(stays)).isNotNull();
		}
	}

	@Test
	void aDrainedInstanceHasStoppedNormallyOnlyIfItDeregistered() throws Exception {
		try (Replica replica = new Replica(1000)) {
			String killed = register("killed", "a", InstanceStatus.DRAINING);
			String stopped = register("stopped", "b", InstanceStatus.DRAINING);
			replica.await("JOINED killed", "JOINED stopped");
			remove(killed);
			this.program.client()
				.getZookeeperClient()
				.getZooKeeper()
				.multi(DeregistrationMarker.andDelete(stopped, -1));
			replica.await("JOINED killed", "JOINED stopped", "LEFT killed", "LEFT stopped");
			assertThat(replica.events()).extracting(HistoryEvent::cause)
				.endsWith(HistoryEvent.Cause.DRAINED, HistoryEvent.Cause.CLOSED);
			await().atMost(BOUND).until(() -> replica.written().contains("LEFT killed"));
			assertThat(replica.stored()).extracting(EventRecord::cause)
				.as("0.1.0-preview.14 cannot read this cause")
				.doesNotContain(HistoryEvent.Cause.DRAINED);
		}
	}

	@Test
	void theZnodeOfAnOldSessionLeavesBeforeTheSameRegistrationJoinsAgain() throws Exception {
		try (Replica replica = new Replica(1000)) {
			String outlived = register("kept", "a", InstanceStatus.UP);
			String crashed = register("restarted", "b", InstanceStatus.UP);
			register("kept", "a", InstanceStatus.UP);
			register("restarted", "c", InstanceStatus.UP);
			replica.await("JOINED kept", "JOINED restarted", "JOINED kept", "JOINED restarted");
			remove(outlived);
			remove(crashed);
			replica.await("JOINED kept", "JOINED restarted", "LEFT kept", "JOINED kept", "JOINED restarted",
					"LEFT restarted");
			assertThat(replica.events().get(2).at()).isBefore(replica.events().get(3).at());
		}
	}

	@Test
	void anUnseenDeparturePrecedesTheNewRegistration() throws Exception {
		String early = add("early");
		String late = add("late");
		try (Replica replica = new Replica(1000)) {
			await().atMost(BOUND).until(() -> replica.written().contains("JOINED late"));
		}
		remove(early);
		remove(late);
		add("early");
		try (Replica later = new Replica(1000)) {
			await().atMost(BOUND).until(later.history::isLoaded);
			add("late");
			await().atMost(BOUND).until(() -> later.told().size() == 6);
			assertThat(later.told()).filteredOn((event) -> event.endsWith("early"))
				.containsExactly("JOINED early", "LEFT early", "JOINED early");
			assertThat(later.told()).filteredOn((event) -> event.endsWith("late"))
				.containsExactly("JOINED late", "LEFT late", "JOINED late");
		}
	}

	@Test
	@Tag("variant")
	void theLast500TransactionsHoldAtMost8MegabytesOfTheState() throws Exception {
		for (int i = 0; i < 500; i++) {
			// Random names cannot be compressed.
			add("%s%s%s%sx".formatted(randomUUID(), randomUUID(), randomUUID(), randomUUID()));
		}
		try (Replica replica = new Replica(1)) {
			await().atMost(BOUND).ignoreException(NoNodeException.class).until(() -> replica.written().size() == 500);
			Stat first = rewriteState(replica, "first");
			Stat second = rewriteState(replica, "second");
			long bytes = (long) second.getDataLength() * (second.getVersion() - first.getVersion());
			assertThat(second.getDataLength()).isGreaterThan(40_000);
			assertThat(500 * bytes / (second.getMzxid() - first.getMzxid())).isBetween(1L, 8_000_000L);
		}
	}

	private Stat rewriteState(Replica replica, String service) throws Exception {
		add(service);
		await().atMost(BOUND)
			.ignoreException(NoNodeException.class)
			.until(replica::written, List.of("JOINED " + service)::equals);
		return this.program.client().checkExists().forPath(EventStore.ROOT + "/state");
	}

	@Test
	@Tag("variant")
	void aDepartureIsDetectedAfterTheJoinEventWasDeleted() throws Exception {
		String old = add("old");
		try (Replica replica = new Replica(2)) {
			await().atMost(BOUND).untilAsserted(() -> assertThat(replica.written()).containsExactly("JOINED old"));
			String other = add("other");
			replica.await("JOINED old", "JOINED other");
			remove(other);
			// The oldest batch is over the bound when both of the other are written.
			await().atMost(BOUND)
				.ignoreException(NoNodeException.class)
				.untilAsserted(() -> assertThat(replica.written()).containsExactly("JOINED other", "LEFT other"));
			replica.await("JOINED other", "LEFT other");
			assertThat(this.program.client().checkExists().forPath(EventStore.ROOT + "/state")).isNotNull();
		}
		remove(old);
		try (Replica later = new Replica(2)) {
			await().atMost(BOUND)
				.untilAsserted(() -> assertThat(later.told()).containsExactly("LEFT other", "LEFT old"));
		}
	}

	@Test
	void aGapInTheHistoryIsStillReportedAfterARestart() throws Exception {
		List<String> services = List.of("one", "two", "three", "four");
		List<Long> revisions = new ArrayList<>();
		try (Replica replica = new Replica(2)) {
			for (String service : services) {
				add(service);
				// Each in a batch of its own.
				await().atMost(BOUND)
					.ignoreException(NoNodeException.class)
					.untilAsserted(() -> assertThat(replica.written()).contains("JOINED " + service));
				revisions.add(Long.valueOf(replica.history.recent(1).get(0).revision()));
			}
			await().atMost(BOUND)
				.ignoreException(NoNodeException.class)
				.untilAsserted(() -> assertThat(replica.written()).containsExactly("JOINED three", "JOINED four"));
			assertThat(revisions).map(replica::hasGapAfter).containsExactly(true, false, false, false);
		}
		try (Replica later = new Replica(2)) {
			later.await("JOINED three", "JOINED four");
			assertThat(revisions).map(later::hasGapAfter).containsExactly(true, false, false, false);
		}
		// Roster 0.1.0 does not write it.
		this.program.client().delete().forPath(EventStore.ROOT + "/deleted");
		try (Replica later = new Replica(1000)) {
			later.await("JOINED three", "JOINED four");
			assertThat(revisions).map(later::hasGapAfter).startsWith(true).endsWith(false, false);
		}
	}

	@Test
	void aFailureToStoreTheHistoryIsLogged() throws Exception {
		this.program.client().create().withACL(ZooDefs.Ids.READ_ACL_UNSAFE).forPath("/roster");
		add("unwritten");
		Logger logger = Loggers.of(EventStore.class);
		Queue<String> logged = new ConcurrentLinkedQueue<>();
		Appender<ILoggingEvent> appender = new AppenderBase<>() {

			@Override
			protected void append(ILoggingEvent event) {
				logged.add(event.getFormattedMessage());
			}

		};
		appender.start();
		logger.addAppender(appender);
		try (Replica replica = new Replica(1000)) {
			replica.await("JOINED unwritten");
			await().atMost(BOUND).until(() -> logged.contains("Cannot store the history; retrying"));
		}
		finally {
			logger.detachAppender(appender);
		}
	}

	/** At one event per batch, their names would outgrow an answer of ZooKeeper. */
	@Test
	@Tag("variant")
	void aSlowStreamOfEventsLeavesFewBatches() throws Exception {
		List<String> expected = new ArrayList<>();
		try (Replica one = new Replica(5000); Replica two = new Replica(5000)) {
			add("first");
			await().atMost(BOUND).untilAsserted(() -> assertThat(one.written()).isNotEmpty());
			Instant now = Instant.now();
			for (int i = 0; i < 1_100; i++) {
				EventRecord joined = new EventRecord(1_000_000 + i, now, "/servers/old" + i, i, "old" + i,
						HistoryEvent.Change.JOINED, HistoryEvent.Cause.UNSEEN, null, null, null, null, null);
				this.program.client()
					.create()
					.withMode(CreateMode.PERSISTENT_SEQUENTIAL)
					.forPath(EventStore.ROOT + "/batch-", EventFormat.write(List.of(joined)));
				expected.add("JOINED old" + i);
			}
			await().atMost(BOUND)
				.until(() -> this.program.client().getChildren().forPath(EventStore.ROOT).size() <= 1_000);
			await().atMost(BOUND)
				.untilAsserted(() -> assertThat(one.history.recent(5000)).hasSize(1_101)
					.containsExactlyElementsOf(two.history.recent(5000)));
			assertThat(one.written()).filteredOn((event) -> event.startsWith("JOINED old"))
				.containsExactlyInAnyOrderElementsOf(expected);
		}
		try (Replica later = new Replica(5000)) {
			await().atMost(BOUND).untilAsserted(() -> assertThat(later.history.recent(5000)).hasSize(1_101));
		}
	}

	@Test
	@Tag("variant")
	void anEnsembleThatHasLostItsDataHasLostItsHistoryToo() throws Exception {
		// After a data loss, a client is refused until its session ends.
		this.session = Duration.ofSeconds(10);
		this.program.close();
		this.program = Coordination.connect(this.ensemble.connectString(), this.session);
		connect();
		try (Replica one = new Replica(1000); Replica two = new Replica(1000)) {
			List<String> before = new ArrayList<>();
			for (int i = 0; i < 20; i++) {
				add("before" + i);
				before.add("JOINED before" + i);
			}
			one.await(before.toArray(String[]::new));
			two.await(before.toArray(String[]::new));
			await().atMost(BOUND).untilAsserted(() -> assertThat(one.written()).containsAll(before));
			long seen = Long.parseLong(one.history.recent(1).get(0).revision());
			assertThat(one.hasGapAfter(seen)).isFalse();
			this.ensemble.stop(1);
			this.ensemble.start(1, true);
			await().atMost(BOUND).ignoreExceptions().untilAsserted(() -> add("after"));
			one.await("JOINED after");
			two.await("JOINED after");
			await().atMost(BOUND).untilAsserted(() -> assertThat(one.written()).contains("JOINED after"));
			assertThat(one.events()).isEqualTo(two.events());
			try (Replica later = new Replica(1000)) {
				later.await("JOINED after");
				for (Replica replica : List.of(one, two, later)) {
					await().atMost(BOUND).until(() -> replica.hasGapAfter(seen));
				}
			}
		}
	}

	private String add(String service) throws Exception {
		return add(service, "127.0.0.1:9001".getBytes(StandardCharsets.UTF_8));
	}

	private String register(String service, String id, InstanceStatus status) throws Exception {
		InstanceData data = InstanceData.at("127.0.0.1", 9001).withStatus(status);
		return add(service, InstanceFormat.write(service, id, Instant.now(), data));
	}

	private String add(String service, byte[] data) throws Exception {
		return this.program.client()
			.create()
			.creatingParentsIfNeeded()
			.withMode(CreateMode.PERSISTENT_SEQUENTIAL)
			.forPath("/servers/" + service, data);
	}

	private void remove(String path) throws Exception {
		this.program.client().delete().forPath(path);
	}

	/** What one registry server has. */
	private final class Replica implements AutoCloseable {

		private final Coordination coordination = Coordination
			.connect(HistoryReplicasTests.this.ensemble.connectString(), HistoryReplicasTests.this.session);

		private final InstanceHistory history;

		Replica(int most) {
			HistoryProperties properties = new HistoryProperties(most, Duration.ofHours(1));
			Mirror instances = this.coordination.mirror("/servers", MirrorOptions.withData());
			this.history = new InstanceHistory(properties, this.coordination,
					new InstanceEvents(new InstanceParser("/servers", null), (id, czxid) -> false), (event) -> null,
					List.of(instances));
		}

		List<HistoryEvent> events() {
			return this.history.findAfter(0, 1000, (event) -> true).events();
		}

		boolean hasGapAfter(long revision) {
			return this.history.findAfter(revision, 1000, (event) -> true).gap();
		}

		List<String> told() {
			return events().stream().map((event) -> event.change() + " " + event.service()).toList();
		}

		void await(String... told) {
			Awaitility.await().atMost(BOUND).untilAsserted(() -> assertThat(told()).containsExactly(told));
		}

		List<String> written() throws Exception {
			return stored().stream().map((event) -> event.change() + " " + event.service()).toList();
		}

		/** The events that stand in the ensemble, some perhaps twice. */
		List<EventRecord> stored() throws Exception {
			List<EventRecord> events = new ArrayList<>();
			if (this.coordination.client().checkExists().forPath(EventStore.ROOT) == null) {
				return events;
			}
			List<String> names = this.coordination.client().getChildren().forPath(EventStore.ROOT);
			for (String name : names.stream().filter((each) -> each.startsWith("batch-")).sorted().toList()) {
				byte[] data = this.coordination.client().getData().forPath(EventStore.ROOT + "/" + name);
				events.addAll(EventFormat.readEvents(new Node(EventStore.ROOT + "/" + name, 1, null, data)));
			}
			return events;
		}

		@Override
		public void close() {
			this.history.close();
			this.coordination.close();
		}

	}

}
