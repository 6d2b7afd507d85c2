package io.roster.benchmark;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

import io.roster.ensemble.FreePorts;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;

/**
 * Members of etcd on this machine, with etcd's defaults: as ZooKeeper's members, they
 * sync each write to the disk before they answer.
 */
final class EtcdCluster extends MemberProcesses {

	private static final Duration BOUND = Duration.ofSeconds(60);

	private final String program;

	private final Path folder;

	private final List<String> clientUrls = new ArrayList<>();

	private final List<String> peerUrls = new ArrayList<>();

	private EtcdCluster(String program, int members, Path folder) throws IOException {
		super(members, folder);
		this.program = program;
		this.folder = folder;
		for (int member = 0; member < members; member++) {
			this.clientUrls.add("http://127.0.0.1:" + FreePorts.next());
			this.peerUrls.add("http://127.0.0.1:" + FreePorts.next());
		}
		startAll();
	}

	/**
	 * Starts members of the etcd at {@code -Dbenchmark.etcd}.
	 * @param members how many
	 * @param folder for their data and logs
	 * @param report is told if there is no etcd
	 * @return the members, {@code null} if there is no etcd
	 */
	static @Nullable EtcdCluster start(int members, Path folder, Report report) {
		try {
			return new EtcdCluster(System.getProperty("benchmark.etcd", "etcd"), members, folder);
		}
		catch (IOException ex) {
			report.row("locks of etcd", "", "not measured: " + ex.getMessage(), "");
			return null;
		}
	}

	@Override
	List<String> command(int member) {
		String cluster = this.peerUrls.stream()
			.map((url) -> name(this.peerUrls.indexOf(url)) + "=" + url)
			.collect(Collectors.joining(","));
		String clientUrl = this.clientUrls.get(member);
		String peerUrl = this.peerUrls.get(member);
		return List.of(this.program, "--name", name(member), "--data-dir", this.folder.resolve(name(member)).toString(),
				"--listen-client-urls", clientUrl, "--advertise-client-urls", clientUrl, "--listen-peer-urls", peerUrl,
				"--initial-advertise-peer-urls", peerUrl, "--initial-cluster", cluster);
	}

	@Override
	String name(int member) {
		return "etcd-" + member;
	}

	/** Waits until each member can serve a client. */
	@Override
	void awaitReady() {
		for (String url : this.clientUrls) {
			EtcdPairs pairs = new EtcdPairs(url);
			Awaitility.await("etcd on " + url)
				.atMost(BOUND)
				.ignoreExceptions()
				.untilAsserted(() -> pairs.pair("ready").close());
		}
	}

	@Override
	int leader() throws IOException {
		for (String url : this.clientUrls) {
			try (HttpConnection connection = new HttpConnection(URI.create(url))) {
				String status = EtcdPairs.send(connection, "/v3/maintenance/status", "{}");
				if (EtcdPairs.value("member_id", status).equals(EtcdPairs.value("leader", status))) {
					return this.clientUrls.indexOf(url);
				}
			}
		}
		throw new IllegalStateException("No member of etcd leads");
	}

	/** Where the members listen, separated by commas. */
	String clientUrls() {
		return String.join(",", this.clientUrls);
	}

	/** The same without one of them. */
	String clientUrlsWithout(int member) {
		return this.clientUrls.stream()
			.filter((url) -> !url.equals(this.clientUrls.get(member)))
			.collect(Collectors.joining(","));
	}

}
