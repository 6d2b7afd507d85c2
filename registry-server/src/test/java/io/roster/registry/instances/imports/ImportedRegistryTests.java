package io.roster.registry.instances.imports;

import java.net.URI;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

import io.roster.discovery.Instance;
import io.roster.discovery.InstanceData;
import io.roster.ensemble.LocalEnsemble;
import io.roster.ensemble.TcpProxy;
import io.roster.registry.instances.imports.ImportProperties.Registry;
import io.roster.registry.instances.model.RegistrationKey;
import io.roster.registry.instances.registration.ClientStates.ClientState;
import io.roster.registry.instances.registration.Replica;
import org.apache.curator.framework.CuratorFramework;
import org.apache.zookeeper.data.Stat;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.boot.ssl.DefaultSslBundleRegistry;
import org.springframework.util.unit.DataSize;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/** Makes the rounds by hand. The other centre is away, so the stored reserve counts. */
@SuppressWarnings("NullAway.Init")
class ImportedRegistryTests {

	private static final Duration BOUND = Duration.ofSeconds(60);

	/** The bytes of the name of a copy's record. */
	private static final int NAME_BYTES = 56;

	private static final int BATCH = 40;

	private final LocalEnsemble ensemble = LocalEnsemble.start(1);

	private final TcpProxy line = new TcpProxy(this.ensemble.connectString());

	private final Map<String, RegistrationKey> imported = new ConcurrentHashMap<>();

	private final AtomicLong nanos = new AtomicLong();

	private Replica replica;

	private CuratorFramework client;

	private ReserveStore store;

	private ImportedRegistry registry;

	private void start(int mostCopies) throws Exception {
		this.line.cut();
		this.replica = new Replica(this.ensemble.connectString(), System::nanoTime,
				Replica.limits(DataSize.ofBytes((long) mostCopies * NAME_BYTES), DataSize.ofMegabytes(32)));
		this.client = this.replica.coordination.client();
		this.replica.states.subscribe((id, state) -> {
			ClientState now = state.get();
			this.imported.compute(id, (same, before) -> (now != null) ? ImportedRegistry.toKey(now.fields()) : null);
		});
		this.store = new ReserveStore(this.replica.coordination, this.nanos::get);
		await().atMost(BOUND).until(() -> this.store.isLoaded() && this.replica.directory.loaded());
		Registry west = new Registry(URI.create("http://" + this.line.connectString()), null, List.of("*"), "", "west");
		this.registry = new ImportedRegistry(west, west.createClient(new DefaultSslBundleRegistry()),
				new ImportedRegistry.LocalRegistry(this.replica.directory, this.replica.registrations,
						this.imported.values(), this.store, (source, service) -> true),
				BATCH);
	}

	@AfterEach
	void close() {
		this.registry.close();
		this.replica.close();
		this.line.close();
		this.ensemble.close();
	}

	@Test
	@Tag("slow")
	void aChangePassesBetweenTheBatchesOfAFirstImport() throws Exception {
		start(100);
		reserve("urgent", 1);
		this.registry.runRound();
		reserve("first", BATCH);
		reserve("second", BATCH);
		reserve("urgent", 2);
		assertThat(this.registry.runRound()).isTrue();
		assertThat(List.of("first", "second", "urgent")).map(this::copies).containsExactly(40L, 0L, 2L);
		this.registry.runRound();
		assertThat(copies("second")).isEqualTo(BATCH);
		assertThat(this.registry.runRound()).isFalse();
	}

	@Test
	@Tag("slow")
	void aSmallServiceIsWrittenBeforeAndBetweenTheBatchesOfALargeOne() throws Exception {
		start(200);
		reserve("large", 100);
		reserve("small", 1);
		assertThat(this.registry.runRound()).isTrue();
		reserve("small", 2);
		assertThat(this.registry.runRound()).isTrue();
		assertThat(this.registry.runRound()).isFalse();
		assertThat(this.client.getChildren().forPath("/servers")).hasSize(102)
			.filteredOn((name) -> name.startsWith("small"))
			.containsExactlyInAnyOrder("small0000000000", "small0000000041");
	}

	@Test
	@Tag("slow")
	void aLargeServiceGetsAllNewCopiesBeforeItLosesOldOnes() throws Exception {
		start(200);
		reserve("large", 40);
		this.registry.runRound();
		reserve("large", 101, 150);
		for (int expected : List.of(40 + 40, 10 + 50, 50)) {
			this.registry.runRound();
			assertThat(copies("large")).isEqualTo(expected);
		}
	}

	@Test
	@Tag("slow")
	void allRefusedCopiesOfALargeServiceAreReportedAndTheRoundsPause() throws Exception {
		start(3);
		reserve("large", 100);
		this.registry.runRound();
		for (int round = 0; round < 3; round++) {
			assertThat(this.registry.runRound()).isFalse();
		}
		assertThat(refusals()).singleElement().asString().startsWith("large: " + (100 - copies("large")) + " of");
	}

	@Test
	@Tag("slow")
	void theLargestServiceLeavesACrowdedListFirst() throws Exception {
		start(100);
		reserve("few", 2);
		reserve("many", 40);
		this.registry.runRound();
		// The copies have 754 bytes of names. Half of the 40 make enough room.
		int filler = (896 * 1_024 - 600) / 4;
		for (String letter : List.of("w", "x", "y", "z")) {
			this.client.create().forPath("/servers/" + letter.repeat(filler));
		}
		await().atMost(BOUND).until(this.replica.registrations::isCrowded);
		this.registry.runRound();
		assertThat(List.of("few", "many")).map(this::copies).containsExactly(2L, 20L);
	}

	@Test
	void refusedCopiesAreReportedUntilTheyAreGoneOrRegistered() throws Exception {
		start(3);
		reserve("bikes", 3);
		this.registry.runRound();
		reserve("maps", 2);
		this.registry.runRound();
		assertThat(refusals())
			.containsExactly("maps: 2 of its instances cannot be registered here, see the log of registry-server");
		reserve("maps", 1);
		this.registry.runRound();
		assertThat(refusals()).singleElement().asString().startsWith("maps: 1 of");
		reserve("bikes", 0);
		this.registry.runRound();
		this.registry.runRound();
		assertThat(copies("maps")).isOne();
		assertThat(refusals()).isEmpty();
	}

	@Test
	void aCopyFollowsItsInstanceAndComesBackIfItIsRemoved() throws Exception {
		start(10);
		reserve("bikes", 1);
		this.registry.runRound();
		this.store.write("west", Map.of("bikes", Map.of("1", InstanceData.at("127.0.0.1", 7))));
		this.registry.runRound();
		await().atMost(BOUND)
			.untilAsserted(() -> assertThat(this.replica.directory.instances("bikes").instances()).map(Instance::port)
				.containsExactly(7));
		assertThat(this.replica.registrations.withdraw(this.imported.values().iterator().next())).succeedsWithin(BOUND)
			.isEqualTo(true);
		this.registry.runRound();
		assertThat(copies("bikes")).isOne();
	}

	@Test
	void instancesThatDoNotFitIntoTheReserveAreReported() throws Exception {
		start(10);
		Map<String, InstanceData> instances = new HashMap<>();
		for (int port = 1; port <= 150; port++) {
			InstanceData large = InstanceData.at("127.0.0.1", port).withMetadata(Map.of("note", "x".repeat(4_000)));
			instances.put(Integer.toString(port), large);
		}
		this.store.write("west", Map.of("bikes", instances));
		assertThat(this.store.read("bikes", "west")).hasSize(122);
		assertThat(refusals()).containsExactly("bikes: 28 of its instances do not fit into the 500 KB of a reserve");
		reserve("bikes", 150);
		assertThat(refusals()).isEmpty();
	}

	@Test
	void aServiceHasReservesInTwoCentres() throws Exception {
		start(10);
		reserve("bikes", 2);
		this.store.write("north", Map.of("bikes", Map.of("1", InstanceData.at("127.0.0.1", 7))));
		assertThat(this.store.read("bikes", "west")).hasSize(2);
		assertThat(this.store.read("bikes", "north")).hasSize(1);
	}

	@Test
	@Tag("slow")
	void onlyALargeReserveWaitsBetweenItsWrites() throws Exception {
		start(10);
		reserve("bikes", 5_000);
		reserve("bikes", 5_001);
		assertThat(this.store.read("bikes", "west")).hasSize(5_000);
		this.nanos.addAndGet(TimeUnit.SECONDS.toNanos(5));
		reserve("bikes", 5_001);
		assertThat(this.store.read("bikes", "west")).hasSize(5_001);
		for (int count = 2; count >= 0; count--) {
			reserve("bikes", count);
			assertThat(this.store.read("bikes", "west")).hasSize(count);
		}
	}

	@Test
	@Tag("slow")
	void aDelayedChangeIsWrittenWhenTheOtherCentreIsLost() throws Exception {
		start(10);
		reserve("bikes", 5_000);
		reserve("bikes", 5_001);
		this.registry.runRound();
		assertThat(this.store.read("bikes", "west")).hasSize(5_001);
	}

	@Test
	@Tag("slow")
	void theLast500TransactionsHoldAtMost8MegabytesOfReserves() throws Exception {
		start(10);
		reserve("bikes", 5_000);
		this.nanos.addAndGet(TimeUnit.SECONDS.toNanos(5));
		reserve("bikes", 5_001);
		Stat stat = this.client.checkExists().forPath("/roster/reserve/bikes/west");
		long transactions = stat.getMzxid() - stat.getCzxid();
		assertThat(stat.getVersion()).isOne();
		assertThat(500L * stat.getDataLength() / transactions).isLessThanOrEqualTo(8_000_000);
	}

	private void reserve(String service, int count) {
		reserve(service, 1, count);
	}

	private void reserve(String service, int firstPort, int lastPort) {
		Map<String, InstanceData> instances = new HashMap<>();
		for (int port = firstPort; port <= lastPort; port++) {
			instances.put(Integer.toString(port), InstanceData.at("127.0.0.1", port));
		}
		this.store.write("west", Map.of(service, instances));
	}

	private long copies(String service) throws Exception {
		return this.client.getChildren().forPath("/servers").stream().filter((id) -> id.startsWith(service)).count();
	}

	private List<String> refusals() {
		return this.registry.failures()
			.filter((each) -> !each.service().equals("*"))
			.map((each) -> each.service() + ": " + each.reason())
			.toList();
	}

}
