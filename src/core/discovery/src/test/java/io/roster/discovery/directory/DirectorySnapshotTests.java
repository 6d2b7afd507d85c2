package io.roster.discovery.directory;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;

import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.roster.coordination.Coordination;
import io.roster.coordination.MirrorOptions;
import io.roster.coordination.Node;
import io.roster.discovery.Application;
import io.roster.discovery.Instance;
import io.roster.discovery.InstanceData;
import io.roster.discovery.InstanceParser;
import io.roster.discovery.InstanceStatus;
import io.roster.discovery.InstanceVersion;
import io.roster.discovery.Nodes;
import io.roster.discovery.Revision;
import io.roster.ensemble.Clients;
import io.roster.ensemble.LocalEnsemble;
import io.roster.ensemble.Loggers;
import io.roster.ensemble.TcpProxy;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/** The lists on disk. */
class DirectorySnapshotTests {

	private static LocalEnsemble ensemble;

	@TempDir
	private Path folder;

	private Path file;

	private String root = "";

	private TcpProxy proxy;

	private Coordination coordination;

	private Application application;

	private final ListAppender<ILoggingEvent> log = new ListAppender<>();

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
		this.file = this.folder.resolve("below/directory.json");
		this.root = "/" + test.getTestMethod().orElseThrow().getName();
		this.proxy = new TcpProxy(ensemble.connectString());
		this.coordination = Coordination.connect(this.proxy.connectString(), Clients.SESSION);
		this.application = new Application(ensemble.connectString(), this.root).ready();
		this.log.list = new CopyOnWriteArrayList<>();
		this.log.start();
		// Another test may just be starting the logging.
		await().atMost(Application.BOUND).until(() -> LoggerFactory.getILoggerFactory() instanceof LoggerContext);
		Loggers.of(SnapshotKeeper.class).addAppender(this.log);
	}

	@AfterEach
	void stop() throws Exception {
		Loggers.of(SnapshotKeeper.class).detachAppender(this.log);
		this.application.close();
		this.coordination.close();
		this.proxy.close();
	}

	@Test
	void aDirectoryStartsFromTheSnapshotWhileTheEnsembleIsUnreachable() throws Exception {
		this.application.registrar.register("bikesvc", InstanceData.at("::1", 80).withMetadata(Map.of("zone", "a")));
		this.application.awaitIds("bikesvc", "bikesvc0000000000");
		Directory before = directory();
		assertThat(before.readFromEnsemble()).succeedsWithin(Application.BOUND);
		ServiceList known = before.instances("bikesvc");
		assertThat(known.instances()).hasSize(1);
		await().atMost(Application.BOUND).until(() -> Files.exists(this.file));
		before.close();
		this.proxy.cut();
		Coordination cut = Coordination.connect(this.proxy.connectString(), Clients.SESSION);
		Directory after = Directory.over(cut.mirror(this.root, MirrorOptions.withData()),
				DirectoryOptions.defaults().withSnapshotFile(this.file));
		try (cut; after) {
			ServiceList list = after.instances("bikesvc");
			assertThat(list.instances()).isEqualTo(known.instances());
			assertThat(list.revision()).isEqualTo(known.revision());
			assertThat(list.loaded()).isTrue();
			assertThat(list.stale()).isTrue();
			assertThat(after.readFromEnsemble()).isNotDone();
			Queue<Boolean> stale = new ConcurrentLinkedQueue<>();
			after.subscribeToStaleness(stale::add);
			Queue<ServiceEvent> events = new ConcurrentLinkedQueue<>();
			after.subscribe("bikesvc", events::add);
			this.proxy.mend();
			await().atMost(Application.BOUND).untilAsserted(() -> assertThat(stale).startsWith(true, false));
			assertThat(after.readFromEnsemble()).succeedsWithin(Application.BOUND);
			assertThat(after.instances("bikesvc").instances()).isEqualTo(known.instances());
			assertThat(events).hasExactlyElementsOfTypes(ServiceEvent.Snapshot.class);
		}
	}

	@Test
	void closingWritesTheLatestLists() throws Exception {
		Directory directory = directory();
		assertThat(directory.readFromEnsemble()).succeedsWithin(Application.BOUND);
		await().atMost(Application.BOUND).until(() -> Files.exists(this.file));
		this.application.register("bikesvc", 80);
		await().atMost(Application.BOUND)
			.pollInterval(Duration.ofMillis(1))
			.until(() -> !directory.instances("bikesvc").instances().isEmpty());
		directory.close();
		await().atMost(Application.BOUND)
			.untilAsserted(() -> assertThat(Files.readString(this.file)).contains("bikesvc0000000000"));
	}

	@Test
	@Tag("slow")
	void aRestoredListHasTheAgeOfTheSnapshot() throws Exception {
		InstanceVersion instance = instance("bikesvc0000000001", 80);
		save(Instant.now().minus(Duration.ofHours(3)), instance);
		this.proxy.cut();
		try (Directory directory = directory()) {
			assertThat(directory.instances("bikesvc").age()).isBetween(Duration.ofHours(3), Duration.ofHours(4));
			assertThat(directory.instances("bikesvc").instances()).containsExactly(instance.instance());
		}
	}

	@Test
	void theFirstReadRemovesVanishedInstancesUnlessTheServiceWouldBeEmpty() throws Exception {
		this.application.register("bikesvc", 80);
		save(Instant.now(), instance("bikesvc0000000007", 81), instance("bikesvc0000000008", 82),
				instance("carsvc0000000009", 83));
		try (Directory directory = directory()) {
			assertThat(directory.readFromEnsemble()).succeedsWithin(Application.BOUND);
			assertThat(directory.instances("bikesvc").instances()).extracting(Instance::port).containsExactly(80);
			assertThat(directory.instances("carsvc").instances()).as("else it would be empty")
				.singleElement()
				.returns(true, Instance::suspect);
		}
	}

	@Test
	@Tag("slow")
	@Tag("variant")
	void instancesOfALayoutThatIsNotReadAnyMoreAreForgotten() throws Exception {
		save(Instant.now(), instance("bikesvc0000000001", 80), Nodes.curator("bikesvc", "plain", 2, 81, null));
		this.proxy.cut();
		try (Directory directory = directory()) {
			assertThat(directory.instances("bikesvc").instances()).extracting(Instance::port).containsExactly(80);
		}
	}

	@Test
	@Tag("slow")
	@Tag("variant")
	void aRestoredSuspectStaysASuspectUntilItsZnodeIsFound() throws Exception {
		this.application.register("bikesvc", 80);
		this.application.awaitIds("bikesvc", "bikesvc0000000000");
		Node node = this.application.mirror.snapshot().node(this.root + "/bikesvc0000000000").orElseThrow();
		InstanceVersion suspect = read(node).asSuspect();
		save(Instant.now(), suspect);
		this.proxy.cut();
		try (Directory directory = directory()) {
			ServiceList list = directory.instances("bikesvc");
			assertThat(list.revision()).isEqualTo(Revision.text(suspect.revision()));
			assertThat(list.instances()).as("the same revision names the same list")
				.containsExactly(suspect.instance());
			this.proxy.mend();
			assertThat(directory.readFromEnsemble()).succeedsWithin(Application.BOUND);
			assertThat(directory.instances("bikesvc").instances()).singleElement().returns(false, Instance::suspect);
		}
	}

	@Test
	void aFileThatIsNoSnapshotOfThisRootIsLeftAsideWithOneWarning() throws Exception {
		Files.createDirectories(this.file.getParent());
		new SnapshotFile(this.file, new InstanceParser("/elsewhere", null)).write(ServiceIndex.notLoaded(),
				Instant.now());
		String foreign = Files.readString(this.file);
		String good = foreign.replace("/elsewhere", this.root);
		List<String> bad = List.of("", "{", "null", "[1]", "\u0000\u0001", "{\"format\":\"other\"}", foreign,
				good.replace("[]", "null"), good.replace("[]", "[null]"), good.replace("[]", "[{}]"),
				good.replace("[]", "[{\"id\":7,\"status\":\"NONE\"}]"), good.substring(0, good.length() / 2));
		for (String each : bad) {
			// The directory before may still write its own.
			this.file = Files.createTempFile(this.folder, "bad", ".json");
			Files.writeString(this.file, each, StandardCharsets.UTF_8);
			try (Directory directory = directory()) {
				assertThat(logged("ignored")).as(each).hasSize(1);
				assertThat(directory.readFromEnsemble()).succeedsWithin(Application.BOUND);
				assertThat(directory.services().services()).isEmpty();
			}
		}
	}

	@Test
	@Tag("slow")
	void anUnwritableFileIsLoggedOnceAndDoesNotAffectTheLists() throws Exception {
		Files.writeString(this.folder.resolve("below"), "a file where the folder should be");
		java.util.concurrent.atomic.AtomicLong clock = new java.util.concurrent.atomic.AtomicLong();
		Directory directory = Directory.over(this.coordination.mirror(this.root, MirrorOptions.withData()),
				DirectoryOptions.defaults().withSnapshotFile(this.file).withTicker(clock::get));
		try (directory) {
			for (int i = 1; i <= 3; i++) {
				this.application.register("bikesvc", i);
				int expected = i;
				await().atMost(Application.BOUND)
					.until(() -> directory.instances("bikesvc").instances().size() == expected);
				clock.addAndGet(Duration.ofSeconds(6).toNanos());
			}
			await().atMost(Application.BOUND).until(() -> !logged("written").isEmpty());
			Files.delete(this.folder.resolve("below"));
			clock.addAndGet(Duration.ofSeconds(6).toNanos());
			await().atMost(Application.BOUND).until(() -> Files.exists(this.file));
			await().atMost(Application.BOUND).untilAsserted(() -> assertThat(logged("written")).hasSize(2));
		}
		assertThat(new SnapshotFile(this.file, new InstanceParser(this.root, null)).read()).isNotNull()
			.satisfies((content) -> assertThat(content.instances()).hasSize(3));
		try (var files = Files.list(this.file.getParent())) {
			assertThat(files).as("no temporary file is left").containsExactly(this.file);
		}
	}

	/** Of the own file: the tests that run at the same time log here, too. */
	private List<String> logged(String word) {
		return this.log.list.stream()
			.map(ILoggingEvent::getFormattedMessage)
			.filter((line) -> line.contains(this.file.toString()) && line.contains(word))
			.toList();
	}

	private InstanceVersion instance(String id, int port) {
		return read(Nodes.node(this.root + "/" + id, 1, 0, Nodes.json(port, null, InstanceStatus.UP)));
	}

	private InstanceVersion read(Node node) {
		return Objects.requireNonNull(new InstanceParser(this.root, null).parseVersion(node));
	}

	private void save(Instant asOf, InstanceVersion... instances) throws IOException {
		ServiceIndex index = ServiceIndex.notLoaded().asLoaded(true);
		for (InstanceVersion each : instances) {
			index = index.with(each);
		}
		new SnapshotFile(this.file, new InstanceParser(this.root, null)).write(index, asOf);
	}

	private Directory directory() {
		return Directory.over(this.coordination.mirror(this.root, MirrorOptions.withData()),
				DirectoryOptions.defaults().withSnapshotFile(this.file));
	}

}
