package io.roster.ensemble;

import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

import io.roster.ensemble.admission.InstallationMarks;
import io.roster.ensemble.status.MemberAddress;
import io.roster.ensemble.status.ServerEntry;
import org.apache.zookeeper.KeeperException;

import static org.awaitility.Awaitility.await;

/** Three supervised members, as three machines would run them. */
final class Machines implements AutoCloseable {

	static final String ROOT = "/root";

	static final Duration BOUND = Duration.ofSeconds(60);

	private static final InstallationMarks MARKS = new InstallationMarks(ROOT, (path, hasData) -> path.equals(ROOT));

	private final Path folder;

	private final List<ServerEntry> servers = new ArrayList<>();

	private final Map<Integer, AutoCloseable> running = new HashMap<>();

	Machines(Path folder) {
		this.folder = folder;
		for (int id = 1; id <= 3; id++) {
			this.servers.add(ServerEntry.parse(id,
					"127.0.0.1:%d:%d;127.0.0.1:%d".formatted(FreePorts.next(), FreePorts.next(), FreePorts.next())));
		}
	}

	/** Starts three empty members, and stores the root and the given znode. */
	Machines install(String znode) throws Exception {
		start(1, 2, 3);
		awaitServing(1, 2, 3);
		write(1, ROOT, znode);
		for (int id = 1; id <= 3; id++) {
			awaitZnode(id, znode);
		}
		return this;
	}

	MemberConfig config(int id) {
		return MemberConfig.member(id, dataDir(id), this.servers).withTiming(LocalEnsemble.FAST);
	}

	void start(int... ids) {
		for (int id : ids) {
			start(id, config(id));
		}
	}

	void startStandalone(int id) {
		start(id, MemberConfig.standalone(dataDir(id), client(id).port()));
	}

	/** Starts the first machine with a list that names only itself. */
	void startWithListOfOne() {
		start(1, MemberConfig.member(1, dataDir(1), this.servers.subList(0, 1)).withTiming(LocalEnsemble.FAST));
	}

	/** Starts a machine as the only member, under the given name, as the server does. */
	void startAloneAs(int id, String host) {
		ServerEntry self = new ServerEntry(1, host, FreePorts.next(), FreePorts.next(), false, client(id));
		start(id,
				MemberConfig.member(1, dataDir(id), List.of(self))
					.withTiming(LocalEnsemble.FAST)
					.with("quorumListenOnAllIPs", "true"));
	}

	/** Starts a member that runs ZooKeeper, but sends no greetings. */
	void startUnsupervised(int id) {
		EmbeddedMember member = new EmbeddedMember(config(id));
		member.start();
		this.running.put(id, member);
	}

	void start(int id, MemberConfig config) {
		MemberSupervisor supervisor = new MemberSupervisor(new EmbeddedMember(config), MARKS, System::nanoTime);
		supervisor.start();
		this.running.put(id, supervisor);
	}

	void stop(int... ids) throws Exception {
		for (int id : ids) {
			Objects.requireNonNull(this.running.remove(id)).close();
		}
	}

	Path dataDir(int id) {
		return this.folder.resolve("machine-" + id);
	}

	Path data(int id) {
		return dataDir(id).resolve("version-2");
	}

	void loseData(int id) throws IOException {
		Files.move(data(id), Files.createTempDirectory(this.folder, "lost").resolve("data"));
	}

	MemberAddress client(int id) {
		return config(id).client();
	}

	void write(int id, String... znodes) throws IOException, InterruptedException, KeeperException {
		for (String znode : znodes) {
			Clients.write(client(id).toString(), znode, new byte[0]);
		}
	}

	void awaitZnode(int id, String znode) {
		await(znode + " on member " + id).atMost(BOUND)
			.ignoreExceptions()
			.until(() -> Clients.exists(client(id).toString(), znode));
	}

	void awaitServing(int... ids) {
		for (int id : ids) {
			awaitAnswer(id, "Mode: ");
		}
	}

	/** Waits until the member's answer to {@code srvr} has the given text. */
	void awaitAnswer(int id, String text) {
		await("member " + id).atMost(BOUND).until(() -> srvr(id), (answer) -> answer.contains(text));
	}

	String srvr(int id) {
		try (Socket socket = new Socket(client(id).host(), client(id).port())) {
			socket.setSoTimeout(5000);
			socket.getOutputStream().write("srvr".getBytes(StandardCharsets.US_ASCII));
			return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
		}
		catch (IOException ex) {
			return ex.toString();
		}
	}

	@Override
	public void close() throws Exception {
		for (int id : List.copyOf(this.running.keySet())) {
			stop(id);
		}
	}

}
