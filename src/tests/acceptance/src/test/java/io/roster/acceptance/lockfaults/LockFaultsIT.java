package io.roster.acceptance.lockfaults;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.roster.acceptance.Host;
import io.roster.acceptance.Hosts;
import io.roster.acceptance.Repository;
import io.roster.acceptance.lockfaults.Client.Run;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.RetryForever;
import org.apache.zookeeper.KeeperException;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Sixteen clients on eight locks of every kind, and on several of them at once, while
 * faults come at random. {@code -Dlock-faults.seconds} says how long,
 * {@code -Dlock-faults.seed} repeats the choices of an earlier run, though not its
 * interleavings. With {@code -Dlock-faults.hosts=true} members and replicas run on
 * {@link Hosts}, and there are partitions among the faults. Only a broken rule makes it
 * fail, however slow the machine is.
 */
@Tag("lock-faults")
@Tag("core")
class LockFaultsIT {

	private static final Logger log = LoggerFactory.getLogger(LockFaultsIT.class);

	private static final int JAVA_CLIENTS = 10;

	private static final int REST_CLIENTS = 6;

	private static final String ROOT = "/locks";

	private static final Duration BOUND = Duration.ofMinutes(5);

	private final long seed = Long.getLong("lock-faults.seed", new Random().nextInt(1_000_000));

	private final Duration time = Duration.ofSeconds(Long.getLong("lock-faults.seconds", 20));

	private final Path report = Repository.root().resolve("src/tests/acceptance/target/lock-faults");

	private final History history = new History();

	private final AtomicBoolean over = new AtomicBoolean();

	@TempDir(cleanup = CleanupMode.ON_SUCCESS)
	private Path folder;

	@Test
	void noRuleOfTheLocksIsBroken() throws Exception {
		log.info("seed {}, {}", this.seed, this.time);
		if (!Boolean.getBoolean("lock-faults.hosts")) {
			run(null);
		}
		else {
			assertThat(Hosts.available())
				.as("Partitions need Linux, root and iproute2. To run without them: -Dlock-faults.hosts=false")
				.isTrue();
			try (Hosts hosts = Hosts.make(Members.COUNT + 2)) {
				run(hosts);
			}
		}
	}

	/** Each process on a host of its own, or all of them on loopback. */
	private void run(@Nullable Hosts hosts) throws Exception {
		TransactionLogs.Content logs;
		Map<String, Integer> faults;
		try (Members members = (hosts != null) ? Members.start(this.folder, hosts(hosts))
				: Members.start(this.folder)) {
			members.awaitQuorum();
			if (hosts != null) {
				assertPacketsVanish(hosts, members);
			}
			List<Replica> replicas = replicas(hosts, members.addresses());
			try {
				replicas.forEach(Replica::awaitReady);
				faults = runClients(replicas, members, hosts);
				replicas.forEach(LockFaultsIT::assertRecovered);
				awaitEmptyQueues(members);
				logs = members.stopAndReadLogs(ROOT);
			}
			finally {
				for (Replica replica : replicas) {
					replica.close();
				}
				keepLogs();
			}
		}
		List<Event> events = this.history.events();
		write(events, logs);
		List<Violation> violations = Checker.check(events, logs);
		Summary summary = Summary.of(events, logs.places());
		log.info("seed {}: {}; faults: {}", this.seed, summary, faults);
		assertThat(violations).as("seed %d, see %s", this.seed, this.report).isEmpty();
		assertThat(summary.granted()).isPositive();
	}

	private static void assertRecovered(Replica replica) {
		replica.awaitReady();
		assertThat(replica.output()).doesNotContain("jute.maxbuffer of", "lost its data");
	}

	/** Partitions that do not happen prove nothing. */
	private static void assertPacketsVanish(Hosts hosts, Members members) throws IOException {
		for (Hosts.Cut cut : Hosts.Cut.between(0, 1)) {
			Awaitility.await("an answer").atMost(BOUND).until(() -> members.answers(1));
			hosts.cut(List.of(cut));
			assertThat(members.answers(1)).isFalse();
			hosts.heal(List.of(cut));
		}
	}

	private static List<Host> hosts(Hosts hosts) {
		return IntStream.rangeClosed(1, Members.COUNT).mapToObj(hosts::host).toList();
	}

	/** With hosts, one of them asks the members without a detour. */
	private List<Replica> replicas(@Nullable Hosts hosts, List<String> members) {
		if (hosts == null) {
			return List.of(Replica.withLinks(Host.LOOPBACK, this.folder, Host.LOOPBACK, members),
					Replica.withLinks(Host.LOOPBACK, this.folder, Host.LOOPBACK, members));
		}
		return List.of(Replica.withLinks(hosts.host(Members.COUNT + 1), this.folder, hosts.host(0), members),
				new Replica(hosts.host(Members.COUNT + 2), this.folder, members, List.of()));
	}

	private Map<String, Integer> runClients(List<Replica> replicas, Members members, @Nullable Hosts hosts)
			throws Exception {
		Run run = new Run(this.history, new GuardedResources(this.history), new CopyOnWriteArrayList<>(Fleet.POOLS),
				this.over);
		List<URI> urls = replicas.stream().map(Replica::url).toList();
		Declarer declarer = new Declarer(this.seed, urls, run);
		Stream.concat(Fleet.PAGES.stream(), Fleet.POOLS.stream()).forEach(declarer::declareFirst);
		List<JavaClient> javaClients = IntStream.range(0, JAVA_CLIENTS)
			.mapToObj((i) -> new JavaClient("java-" + i, this.seed + i, List.of(urls.get(i % 2), urls.get(1 - i % 2)),
					run))
			.toList();
		List<Thread> threads = new ArrayList<>(List.of(new Thread(declarer, "declarer")));
		javaClients.forEach((client) -> threads.add(new Thread(client, client.name())));
		IntStream.range(0, REST_CLIENTS)
			.mapToObj((i) -> new RestClient("rest-" + i, this.seed - 1 - i, urls, run))
			.forEach((client) -> threads.add(new Thread(client, client.name())));
		List<CuratorClient> curators = List.of(new CuratorClient(members.connectString(), true, this.seed, this.over),
				new CuratorClient(members.connectString(), false, -this.seed, this.over));
		curators.forEach((client) -> threads.add(new Thread(client, "curator")));
		threads.forEach((thread) -> {
			thread.setDaemon(true);
			thread.start();
		});
		try {
			return new FaultSchedule(this.seed, replicas, members, hosts).run(this.time);
		}
		finally {
			this.over.set(true);
			members.awaitQuorum();
			// Whoever does not end is found by the checker.
			long end = System.nanoTime() + BOUND.toNanos();
			for (Thread thread : threads) {
				thread.join(Math.max(1, TimeUnit.NANOSECONDS.toMillis(end - System.nanoTime())));
			}
			javaClients.forEach(JavaClient::close);
			curators.forEach(CuratorClient::close);
			log.info("Curator got {} locks", curators.stream().mapToInt(CuratorClient::grants).sum());
		}
	}

	/** Whoever has gone without a word leaves its place within its TTL. */
	private static void awaitEmptyQueues(Members members) {
		try (CuratorFramework client = CuratorFrameworkFactory.builder()
			.connectString(members.connectString())
			.sessionTimeoutMs(20_000)
			.retryPolicy(new RetryForever(200))
			.build()) {
			client.start();
			Awaitility.await("empty queues")
				.atMost(BOUND)
				.untilAsserted(() -> assertThat(
						children(client, ROOT).stream().flatMap((lock) -> children(client, ROOT + "/" + lock).stream()))
					.isEmpty());
		}
	}

	private static List<String> children(CuratorFramework client, String path) {
		try {
			return client.getChildren().forPath(path);
		}
		catch (KeeperException.NoNodeException ex) {
			return List.of();
		}
		catch (Exception ex) {
			throw new IllegalStateException(ex);
		}
	}

	private void keepLogs() throws IOException {
		Files.createDirectories(this.report);
		try (Stream<Path> files = Files.list(this.folder)) {
			for (Path file : files.filter((each) -> each.toString().endsWith(".log")).toList()) {
				Files.copy(file, this.report.resolve(file.getFileName()), StandardCopyOption.REPLACE_EXISTING);
			}
		}
	}

	private void write(List<Event> events, TransactionLogs.Content logs) throws IOException {
		Files.write(this.report.resolve("history-" + this.seed + ".txt"),
				Stream.of(events, logs.places(), logs.locks()).flatMap(List::stream).map(Object::toString).toList());
	}

}
