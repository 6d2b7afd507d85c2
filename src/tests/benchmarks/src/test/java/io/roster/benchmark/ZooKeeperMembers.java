package io.roster.benchmark;

import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import io.roster.acceptance.Java;
import io.roster.ensemble.FreePorts;
import io.roster.ensemble.MemberConfig;
import io.roster.ensemble.MemberProcess;
import io.roster.ensemble.status.EnsembleStatus;
import io.roster.ensemble.status.MemberAddress;
import io.roster.ensemble.status.MemberStatus;
import io.roster.ensemble.status.ServerEntry;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;

/**
 * Members of ZooKeeper on this machine, as Roster starts them, with its defaults.
 */
final class ZooKeeperMembers extends MemberProcesses {

	private static final Duration BOUND = Duration.ofSeconds(60);

	private static final Duration STATUS_BOUND = Duration.ofSeconds(2);

	private final Path folder;

	private final List<ServerEntry> servers;

	private final String heap;

	/** The members as the other members reach them. */
	private final List<ServerEntry> peers = new ArrayList<>();

	ZooKeeperMembers(int members, Path folder) throws IOException {
		this(members, folder, "256m");
	}

	ZooKeeperMembers(int members, Path folder, String heap) throws IOException {
		this(members, folder, heap, null);
	}

	/**
	 * Starts members whose followers reach the leader over a network, if one is given.
	 */
	ZooKeeperMembers(int members, Path folder, String heap, @Nullable Network network) throws IOException {
		super(members, folder);
		this.heap = heap;
		this.folder = folder;
		this.servers = IntStream.rangeClosed(1, members).mapToObj(ZooKeeperMembers::server).toList();
		for (ServerEntry server : this.servers) {
			this.peers.add((network != null) ? behindRelay(server, network) : server);
		}
		startAll();
	}

	private static ServerEntry behindRelay(ServerEntry server, Network network) throws IOException {
		return new ServerEntry(server.id(), server.host(), network.relayTo(server.quorumPort()), server.electionPort(),
				server.observer(), server.client());
	}

	private static ServerEntry server(int id) {
		return new ServerEntry(id, MemberAddress.LOOPBACK, FreePorts.next(), FreePorts.next(), false,
				new MemberAddress(MemberAddress.LOOPBACK, FreePorts.next()));
	}

	@Override
	String name(int member) {
		return "zookeeper-" + member;
	}

	@Override
	List<String> command(int member) throws IOException {
		int id = this.servers.get(member).id();
		List<ServerEntry> entries = new ArrayList<>(this.peers);
		entries.set(member, this.servers.get(member));
		Path file = this.folder.resolve(name(member) + ".cfg");
		try (Writer writer = Files.newBufferedWriter(file)) {
			MemberConfig.member(id, this.folder.resolve(name(member)), entries).toProperties().store(writer, null);
		}
		return List.of(Java.executable(), "-Xmx" + this.heap, "-classpath", System.getProperty("java.class.path"),
				MemberProcess.class.getName(), file.toString(), Integer.toString(id));
	}

	int clientPort(int member) {
		return Objects.requireNonNull(this.servers.get(member).client()).port();
	}

	String connectString() {
		return this.servers.stream().map((server) -> String.valueOf(server.client())).collect(Collectors.joining(","));
	}

	@Override
	void awaitReady() {
		Awaitility.await("members of ZooKeeper")
			.atMost(BOUND)
			.until(() -> status().members().stream().allMatch(MemberStatus::isServing));
	}

	@Override
	int leader() {
		MemberAddress leader = status().leader().orElseThrow().address();
		return this.servers.stream().map(ServerEntry::client).toList().indexOf(leader);
	}

	private EnsembleStatus status() {
		return EnsembleStatus.of(connectString(), STATUS_BOUND);
	}

}
