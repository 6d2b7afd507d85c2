package io.roster.benchmark;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Stream;

import io.roster.acceptance.Http;
import io.roster.acceptance.LiveHeap;
import io.roster.acceptance.RunningApplication;
import io.roster.coordination.Coordination;
import io.roster.discovery.ReportNode;
import io.roster.ensemble.FreePorts;
import org.apache.jute.BinaryOutputArchive;
import org.apache.zookeeper.server.ZKDatabase;
import org.apache.zookeeper.server.persistence.FileTxnSnapLog;

import org.springframework.util.FileSystemUtils;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * The memory and the disk of one {@code roster.jar} with the package's heap, while it
 * grows to 50, 500 and 5,000 instances. Each instance has its {@link InstanceZnodes} and
 * a {@link SimulatedCaller}. Needs Linux.
 */
final class SizesBenchmark {

	private static final List<Integer> SIZES = List.of(50, 500, 5_000);

	private static final Duration BOUND = Duration.ofMinutes(5);

	private final List<ChildProcess> callers = new ArrayList<>();

	private final RunningApplication server;

	private final String connectString;

	private final Path data;

	private int instances;

	private SizesBenchmark(RunningApplication server, String connectString, Path data) {
		this.server = server;
		this.connectString = connectString;
		this.data = data;
	}

	static void run(Path folder, Report report) throws Exception {
		int port = FreePorts.next();
		Path data = folder.resolve("data");
		try (RunningApplication server = RunningApplication.launchWithHeap("src/server", "256m", folder,
				"roster.embedded.client-port=" + port, "roster.embedded.data-dir=" + data)) {
			server.awaitReady();
			new SizesBenchmark(server, "127.0.0.1:" + port, data).run(report);
		}
	}

	private void run(Report report) throws Exception {
		List<List<String>> rows = new ArrayList<>();
		try (Coordination own = Coordination.connect(this.connectString, Duration.ofSeconds(40))) {
			assertThat(own.awaitConnected(BOUND)).isTrue();
			ReportNode.BUCKETS.forEach((bucket) -> own.ensurePath(bucket).join());
			for (int size : SIZES) {
				growTo(size, own);
				awaitCurrent();
				ScaleBenchmark.awaitHistory(own);
				rows.add(measure());
			}
		}
		finally {
			this.callers.forEach(ChildProcess::close);
		}
		report.table(List.of("roster.jar with -Xmx256m: instances", "sessions", "live heap", "peak of resident memory",
				"data directory", "snapshot", "backup"), rows, List.of());
	}

	private void growTo(int size, Coordination own) throws Exception {
		for (int number = this.instances; number < size; number++) {
			if (number < FleetApplications.SERVICES) {
				own.ensurePath("/services/" + service(number)).join();
			}
			Objects.requireNonNull(own.currentHandle()).multi(InstanceZnodes.create(number, SizesBenchmark::service));
		}
		ChildProcess added = ChildProcess.launch(SimulatedCallers.class, this.connectString,
				Integer.toString(this.instances), Integer.toString(size));
		this.callers.add(added);
		added.awaitReady(BOUND);
		this.instances = size;
	}

	private static String service(int instance) {
		return FleetApplications.service(instance % FleetApplications.SERVICES);
	}

	private void awaitCurrent() {
		await().atMost(BOUND).pollInterval(Duration.ofSeconds(1)).until(() -> {
			boolean hasReports = !Http.get(this.server.uri("/api/v1/calls")).json().path("stale").asBoolean(true);
			return hasReports && listedInstances() >= this.instances;
		});
	}

	private int listedInstances() {
		return Http.get(this.server.uri("/api/v1/services"))
			.json()
			.path("services")
			.valueStream()
			.mapToInt((service) -> service.path("instances").asInt())
			.sum();
	}

	private List<String> measure() throws Exception {
		long heap = LiveHeap.bytes(this.server.pid());
		ZKDatabase database = loadCopy();
		int sessions = database.getSessionWithTimeOuts().size();
		assertThat(sessions).isGreaterThan(this.instances);
		ByteArrayOutputStream snapshot = new ByteArrayOutputStream();
		database.serializeSnapshot(BinaryOutputArchive.getArchive(snapshot));
		database.close();
		return List.of(Integer.toString(this.instances), Integer.toString(sessions), megabytes(heap),
				megabytes(peakResidentBytes()), megabytes(directoryBytes()), megabytes(snapshot.size()),
				megabytes(backupBytes()));
	}

	/** The member itself writes a snapshot only after 50,000 transactions or more. */
	private ZKDatabase loadCopy() throws IOException {
		Path copy = this.data.resolveSibling("copy-" + this.instances);
		FileSystemUtils.copyRecursively(this.data, copy);
		ZKDatabase database = new ZKDatabase(new FileTxnSnapLog(copy.toFile(), copy.toFile()));
		database.loadDataBase();
		return database;
	}

	private long peakResidentBytes() throws IOException {
		String line = Files.readAllLines(Path.of("/proc/" + this.server.pid() + "/status"))
			.stream()
			.filter((each) -> each.startsWith("VmHWM:"))
			.findFirst()
			.orElseThrow();
		return 1024 * Long.parseLong(line.replaceAll("\\D", ""));
	}

	private long directoryBytes() throws IOException {
		try (Stream<Path> files = Files.walk(this.data)) {
			return files.filter(Files::isRegularFile).mapToLong((file) -> file.toFile().length()).sum();
		}
	}

	private long backupBytes() throws IOException {
		try (InputStream backup = this.server.uri("/api/v1/ensemble/backup").toURL().openStream()) {
			return backup.readAllBytes().length;
		}
	}

	private static String megabytes(long bytes) {
		return String.format(Locale.ROOT, "%.2f MB", bytes / (double) (1 << 20));
	}

}
