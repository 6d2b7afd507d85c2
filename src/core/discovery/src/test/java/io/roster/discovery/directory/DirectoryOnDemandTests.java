package io.roster.discovery.directory;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;

import io.roster.coordination.Coordination;
import io.roster.coordination.Mirror;
import io.roster.coordination.MirrorEvent;
import io.roster.coordination.MirrorOptions;
import io.roster.discovery.Application;
import io.roster.discovery.Instance;
import io.roster.discovery.Layout;
import io.roster.discovery.NestedFolder;
import io.roster.ensemble.Clients;
import io.roster.ensemble.LocalEnsemble;
import io.roster.ensemble.TcpProxy;
import org.apache.curator.framework.CuratorFramework;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs.Perms;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.io.TempDir;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/** A directory that reads the services that somebody asks for. */
@Tag("slow")
class DirectoryOnDemandTests {

	/** A layout that does not answer is waited for longer. */
	private static final Duration LESS_THAN_PATIENCE = Duration.ofSeconds(20);

	private static LocalEnsemble ensemble;

	@TempDir
	private Path folder;

	private String base = "";

	private TcpProxy proxy;

	private Coordination coordination;

	private Coordination others;

	private CuratorFramework stranger;

	private Mirror servers;

	private Mirror services;

	private Directory directory;

	@BeforeAll
	static void startEnsemble() {
		ensemble = LocalEnsemble.start(1);
	}

	@AfterAll
	static void stopEnsemble() {
		ensemble.close();
	}

	@BeforeEach
	void start(TestInfo test) throws Exception {
		this.base = "/" + test.getTestMethod().orElseThrow().getName();
		this.others = Coordination.connect(ensemble.connectString(), Clients.SESSION);
		this.stranger = this.others.client();
		create("/servers/bikesvc", "10.0.0.1:80");
		create("/servers/bikesvc", "10.0.0.2:80");
		create("/servers/carsvc", "10.0.0.3:80");
		create("/services/bikesvc/plain", "10.0.0.4:80");
		create("/services/shipsvc/plain", "10.0.0.5:80");
		this.proxy = new TcpProxy(ensemble.connectString());
		open();
		assertThat(this.directory.readFromEnsemble()).succeedsWithin(Application.BOUND);
	}

	private void open() {
		this.coordination = Coordination.connect(this.proxy.connectString(), Clients.SESSION);
		this.servers = this.coordination.mirror(this.base + "/servers", Layout.SEQUENTIAL.onDemand());
		this.services = this.coordination.mirror(this.base + "/services", Layout.CURATOR.onDemand());
		this.directory = Directory.over(this.servers,
				DirectoryOptions.defaults()
					.withCurator(this.services)
					.withSnapshotFile(this.folder.resolve("lists.json")));
	}

	@AfterEach
	void stop() throws Exception {
		this.directory.close();
		this.coordination.close();
		this.others.close();
		this.proxy.close();
	}

	@Test
	void instancesIfLoadedStartsToReadAnUnreadService() {
		assertThat(this.directory.instancesIfLoaded("bikesvc")).isNull();
		await().atMost(Application.BOUND).until(() -> this.directory.instancesIfLoaded("bikesvc") != null);
		assertThat(this.directory.instancesIfLoaded("bikesvc")).hasSize(3)
			.isSameAs(this.directory.instances("bikesvc").instances());
		assertThat(this.directory.instancesIfLoaded("nobody")).isEmpty();
	}

	@Test
	void anUnrequestedServiceIsKnownOnlyByName() throws Exception {
		assertThat(this.directory.services().services()).containsExactly(entry("bikesvc", ServiceCatalog.NOT_LOADED),
				entry("carsvc", ServiceCatalog.NOT_LOADED), entry("shipsvc", ServiceCatalog.NOT_LOADED));
		assertThat(this.directory.instances("bikesvc").loaded()).isFalse();
		assertThat(this.directory.read("bikesvc")).succeedsWithin(Application.BOUND);
		assertThat(this.directory.instances("bikesvc").loaded()).isTrue();
		assertThat(addresses("bikesvc")).containsExactly("10.0.0.1", "10.0.0.2", "10.0.0.4");
		assertThat(this.directory.services().services()).containsExactly(entry("bikesvc", 3),
				entry("carsvc", ServiceCatalog.NOT_LOADED), entry("shipsvc", ServiceCatalog.NOT_LOADED));
		assertThat(unread(this.servers, "/servers")).as("without data").containsExactly("carsvc0000000002");
		assertThat(this.directory.read("nobody")).isCompleted();
		assertThat(this.directory.instances("nobody").loaded()).isTrue();
		create("/servers/nobody", "10.0.0.9:80");
		await().atMost(Application.BOUND)
			.until(() -> this.directory.services().services().contains(entry("nobody", 1)));
	}

	@Test
	void aListIsTheSameAsThatOfADirectoryThatReadsEverything() {
		try (Directory everything = Directory.over(this.others.mirror(this.base + "/servers", MirrorOptions.withData()),
				DirectoryOptions.defaults()
					.withCurator(this.others.mirror(this.base + "/services", MirrorOptions.withData())))) {
			assertThat(everything.readFromEnsemble()).succeedsWithin(Application.BOUND);
			assertThat(this.directory.read("bikesvc")).succeedsWithin(Application.BOUND);
			assertThat(this.directory.instances("bikesvc").instances())
				.isEqualTo(everything.instances("bikesvc").instances());
			assertThat(this.directory.instances("bikesvc").revision())
				.isEqualTo(everything.instances("bikesvc").revision());
		}
	}

	@Test
	void aSubscriberGetsASnapshotAndThenAdditionsEvenForANewService() throws Exception {
		Queue<ServiceEvent> bikes = new ConcurrentLinkedQueue<>();
		Queue<ServiceEvent> planes = new ConcurrentLinkedQueue<>();
		this.directory.subscribe("bikesvc", bikes::add);
		this.directory.subscribe("planesvc", planes::add);
		await().atMost(Application.BOUND).until(() -> !bikes.isEmpty());
		create("/servers/planesvc", "10.0.0.6:80");
		create("/servers/bikesvc", "10.0.0.7:80");
		await().atMost(Application.BOUND).until(() -> bikes.size() == 2);
		assertThat(bikes).hasExactlyElementsOfTypes(ServiceEvent.Snapshot.class, ServiceEvent.Added.class);
		assertThat(((ServiceEvent.Snapshot) bikes.element()).list().instances()).hasSize(3);
		await().atMost(Application.BOUND)
			.untilAsserted(() -> assertThat(planes).hasExactlyElementsOfTypes(ServiceEvent.Snapshot.class,
					ServiceEvent.Added.class));
	}

	@Test
	void aSubscriberToAllServicesIsNotifiedOfAddedAndRemovedNames() throws Exception {
		Queue<String> told = new ConcurrentLinkedQueue<>();
		this.directory.subscribe((event) -> {
			if (event instanceof ServiceEvent.Snapshot snapshot) {
				told.add(event.service() + ":" + (snapshot.list().loaded() ? addresses(event.service()).size() : "?"));
			}
		});
		String revision = this.directory.services().revision();
		String path = create("/servers/planesvc", "10.0.0.6:80");
		await().atMost(Application.BOUND).until(() -> told.contains("planesvc:?"));
		assertThat(this.directory.services().revision()).isNotEqualTo(revision);
		this.stranger.delete().forPath(path);
		await().atMost(Application.BOUND).until(() -> told.contains("planesvc:0"));
		assertThat(this.directory.services().revision()).isEqualTo(revision);
		assertThat(this.directory.read("carsvc")).succeedsWithin(Application.BOUND);
		await().atMost(Application.BOUND)
			.untilAsserted(() -> assertThat(told).containsExactly("bikesvc:?", "carsvc:?", "shipsvc:?", "planesvc:?",
					"planesvc:0", "carsvc:1"));
	}

	@Test
	void aServiceThatIsAskedForDuringAnOutageIsReadAfterIt() throws Exception {
		assertThat(this.directory.read("bikesvc")).succeedsWithin(Application.BOUND);
		this.proxy.cut();
		await().atMost(Application.BOUND).until(this.directory::stale);
		CompletableFuture<Void> read = this.directory.read("carsvc");
		assertThat(this.directory.instances("carsvc").loaded()).isFalse();
		assertThat(addresses("bikesvc")).as("the last list stays").hasSize(3);
		create("/servers/carsvc", "10.0.0.6:80");
		create("/servers/bikesvc", "10.0.0.7:80");
		assertThat(read).isNotDone();
		this.proxy.mend();
		assertThat(read).succeedsWithin(Application.BOUND);
		assertThat(addresses("carsvc")).containsExactly("10.0.0.3", "10.0.0.6");
		assertThat(addresses("bikesvc")).hasSize(4);
	}

	@Test
	void aRestartWithoutTheEnsembleBeginsWithTheServicesThatWereCalled() throws Exception {
		assertThat(this.directory.read("bikesvc")).succeedsWithin(Application.BOUND);
		await().atMost(Application.BOUND)
			.until(() -> Files.exists(this.folder.resolve("lists.json"))
					&& Files.readString(this.folder.resolve("lists.json")).contains("10.0.0.4"));
		this.directory.close();
		this.coordination.close();
		this.proxy.cut();
		open();
		assertThat(addresses("bikesvc")).hasSize(3);
		assertThat(this.directory.instances("carsvc").loaded()).as("nobody knows").isFalse();
		Queue<ServiceEvent> events = new ConcurrentLinkedQueue<>();
		this.directory.subscribe("bikesvc", events::add);
		this.stranger.delete().forPath(this.base + "/services/bikesvc/plain");
		this.proxy.mend();
		await().atMost(Application.BOUND).until(() -> addresses("bikesvc").size() == 2);
		// A list changes before its subscribers are told.
		await().atMost(Application.BOUND)
			.untilAsserted(() -> assertThat(events).hasExactlyElementsOfTypes(ServiceEvent.Snapshot.class,
					ServiceEvent.Removed.class));
	}

	/** Of a service that has no node below the other root, that mirror reads nothing. */
	@Test
	@Tag("variant")
	void aServiceIsNotEmptyBecauseTheEnsembleIsSilent() throws Exception {
		this.proxy.keepAnswers();
		CompletableFuture<Void> read = this.directory.read("shipsvc");
		await().atMost(Application.BOUND)
			.during(Duration.ofSeconds(4))
			.until(() -> !this.directory.instances("shipsvc").loaded());
		assertThat(this.directory.services().services()).contains(entry("shipsvc", ServiceCatalog.NOT_LOADED));
		this.proxy.mend();
		assertThat(read).succeedsWithin(Application.BOUND);
		assertThat(addresses("shipsvc")).containsExactly("10.0.0.5");
	}

	/** The mirror takes the events of the two nodes while an earlier change waits. */
	@Test
	@Tag("variant")
	void aServiceWhoseOnlyNodeIsReplacedWhileItIsReadIsNeverEmpty() throws Exception {
		assertThat(this.directory.read("bikesvc")).succeedsWithin(Application.BOUND);
		Mirror names = this.coordination.mirror(this.base + "/servers", MirrorOptions.namesOnly());
		assertThat(names.firstSnapshot()).succeedsWithin(Application.BOUND);
		this.proxy.keepRequests();
		create("/servers/bikesvc", "10.0.0.6:80");
		create("/servers/carsvc", "10.0.0.7:80");
		this.stranger.delete().forPath(this.base + "/servers/carsvc0000000002");
		String last = create("/servers/last", "10.0.0.8:80");
		await().atMost(Application.BOUND).until(() -> names.snapshot().node(last).isPresent());
		CompletableFuture<List<String>> found = this.directory.read("carsvc").thenApply((read) -> addresses("carsvc"));
		await().atMost(Application.BOUND).during(Duration.ofSeconds(1)).until(() -> !found.isDone());
		this.proxy.mend();
		assertThat(found).succeedsWithin(Application.BOUND).isEqualTo(List.of("10.0.0.7"));
	}

	@Test
	@Tag("variant")
	void theFirstListsWaitForBothLayouts() throws Exception {
		this.proxy.cut();
		Mirror late = this.coordination.mirror(this.base + "/services", Layout.CURATOR.onDemand());
		try (Directory waiting = Directory.over(
				this.others.mirror(this.base + "/servers", Layout.SEQUENTIAL.onDemand()),
				DirectoryOptions.defaults().withCurator(late))) {
			await().atMost(Application.BOUND)
				.during(Duration.ofSeconds(3))
				.until(() -> !waiting.readFromEnsemble().isDone());
			assertThat(waiting.services().loaded()).isFalse();
			assertThat(waiting.stale()).isTrue();
			this.proxy.mend();
			assertThat(waiting.readFromEnsemble()).succeedsWithin(Application.BOUND);
			assertThat(waiting.services().services()).contains(entry("shipsvc", ServiceCatalog.NOT_LOADED));
		}
	}

	@Test
	@Tag("variant")
	void aLayoutThatIsRefusedIsNotWaitedFor() throws Exception {
		ACL somebodyElse = new ACL(Perms.ALL, new Id("digest", "somebody:else"));
		this.stranger.create().withACL(List.of(somebodyElse)).forPath(this.base + "/refused");
		try (Directory sequential = Directory
			.over(this.others.mirror(this.base + "/servers", Layout.SEQUENTIAL.onDemand()), DirectoryOptions.defaults()
				.withCurator(this.others.mirror(this.base + "/refused", Layout.CURATOR.onDemand())))) {
			assertThat(sequential.readFromEnsemble()).succeedsWithin(LESS_THAN_PATIENCE);
			await().atMost(Application.BOUND).until(() -> !sequential.stale());
			assertThat(sequential.read("carsvc")).succeedsWithin(LESS_THAN_PATIENCE);
			assertThat(sequential.instances("carsvc").instances()).hasSize(1);
		}
	}

	@Test
	void anInstanceThatMayNotBeReadIsListedWithoutAnEndpoint() throws Exception {
		this.stranger.create()
			.withMode(CreateMode.EPHEMERAL_SEQUENTIAL)
			.withACL(List.of(new ACL(Perms.ALL, new Id("digest", "somebody:else"))))
			.forPath(this.base + "/servers/carsvc", "10.0.0.6:80".getBytes(UTF_8));
		assertThat(this.directory.read("carsvc")).succeedsWithin(Application.BOUND);
		await().atMost(Application.BOUND)
			.untilAsserted(() -> assertThat(addresses("carsvc")).hasSize(2).contains("10.0.0.3").containsNull());
	}

	/** Whoever calls an application can make it ask for any name. */
	@Test
	void anUnknownServiceRequestedBeforeTheFirstReadIsNotWatched() {
		this.directory.close();
		this.coordination.close();
		this.proxy.cut();
		open();
		assertThat(this.directory.instances("made-up").loaded()).isFalse();
		this.proxy.mend();
		assertThat(this.directory.readFromEnsemble()).succeedsWithin(Application.BOUND);
		assertThat(this.directory.read("bikesvc")).succeedsWithin(Application.BOUND);
		Queue<String> kept = new ConcurrentLinkedQueue<>();
		this.services.subscribe((event) -> {
			if (event instanceof MirrorEvent.PartsRead partsRead) {
				kept.addAll(partsRead.parts());
			}
		});
		await().atMost(Application.BOUND).until(() -> !kept.isEmpty());
		assertThat(kept).containsExactly("bikesvc");
	}

	@Test
	void declaredNestedFolderIsPartOfTheFirstLoadedList() throws Exception {
		create("/servers/acme.pay", "10.0.1.1:80");
		create("/services/acme/pay/plain", "10.0.1.2:80");
		create("/services/acme/eu/tax/plain", "10.0.1.3:80");
		create("/services/acme/undeclared/plain", "10.0.1.4:80");
		assertThat(this.directory.caughtUp()).succeedsWithin(Application.BOUND);
		this.directory.close();
		this.directory = Directory.over(this.servers, DirectoryOptions.defaults().withCurator(this.services),
				Set.of(new NestedFolder("acme/pay"), new NestedFolder("acme/eu/tax"), new NestedFolder("no/body")));
		assertThat(firstList("acme.eu.tax")).containsExactly("10.0.1.3");
		assertThat(firstList("acme.pay")).containsExactly("10.0.1.1", "10.0.1.2");
		assertThat(firstList("acme.undeclared")).isEmpty();
		assertThat(firstList("no.body")).isEmpty();
	}

	private List<String> firstList(String service) {
		CompletableFuture<List<String>> list = this.directory.read(service).thenApply((read) -> addresses(service));
		assertThat(list).succeedsWithin(LESS_THAN_PATIENCE);
		return list.join();
	}

	private static ServiceCatalog.Entry entry(String name, int instances) {
		return new ServiceCatalog.Entry(name, instances);
	}

	private List<String> addresses(String service) {
		return this.directory.instances(service).instances().stream().map(Instance::address).toList();
	}

	private List<String> unread(Mirror mirror, String root) {
		return mirror.snapshot()
			.children(this.base + root)
			.stream()
			.filter((node) -> node.data() == null)
			.map((node) -> node.name())
			.toList();
	}

	/** Below {@code /servers} with a number. */
	private String create(String path, String data) throws Exception {
		return this.stranger.create()
			.creatingParentsIfNeeded()
			.withMode(path.startsWith("/servers") ? CreateMode.EPHEMERAL_SEQUENTIAL : CreateMode.EPHEMERAL)
			.forPath(this.base + path, data.getBytes(UTF_8));
	}

}
