package io.roster.ensemble;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import javax.net.ssl.SSLContext;

import io.roster.ensemble.MemberStartException.Reason;
import io.roster.ensemble.status.EnsembleStatus;
import io.roster.ensemble.status.MemberAddress;
import io.roster.ensemble.status.MemberStatus;
import io.roster.ensemble.status.ServerEntry;
import org.jspecify.annotations.Nullable;

/**
 * A ZooKeeper ensemble that runs inside this JVM, for tests and development. Members
 * listen on free loopback ports, and keep their ports and their data across restarts.
 * This class is thread-safe.
 */
public final class LocalEnsemble implements AutoCloseable {

	/**
	 * Timing with ticks of 200 ms, which allows session timeouts as short as 400 ms. A
	 * follower may lag by five seconds, so that a busy machine does not break the quorum.
	 */
	public static final MemberTiming FAST = new MemberTiming(Duration.ofMillis(200), 50, 25, Duration.ofMillis(400),
			Duration.ofMinutes(2));

	private static final Duration QUORUM_TIMEOUT = Duration.ofSeconds(30);

	private static final Duration STATUS_TIMEOUT = Duration.ofSeconds(2);

	private static final int PORT_TRIES = 5;

	private static final int FIRST_OBSERVER = 101;

	private final Path directory;

	private final boolean temporary;

	private final List<Integer> ports = new ArrayList<>();

	private final NavigableMap<Integer, EmbeddedMember> members = new TreeMap<>();

	private LocalEnsemble(Path directory, boolean temporary) {
		this.directory = directory;
		this.temporary = temporary;
	}

	/**
	 * Starts an ensemble with the {@link #FAST} timing and without TLS in a new temporary
	 * folder that is deleted on close, and waits until all members serve clients.
	 * @param members the number of members; a single member runs standalone
	 * @return the running ensemble
	 * @throws MemberStartException if a member cannot start
	 * @throws QuorumTimeoutException if a member has not joined the quorum within 30
	 * seconds
	 */
	public static LocalEnsemble start(int members) {
		return start(members, FAST);
	}

	/**
	 * Starts an ensemble like {@link #start(int)}, but with the given timing.
	 * @param members the number of members
	 * @param timing the timing settings
	 * @return the running ensemble
	 */
	public static LocalEnsemble start(int members, MemberTiming timing) {
		return start(members, timing, null);
	}

	/**
	 * Starts an ensemble without TLS on new ports in the given directory, and waits until
	 * all members serve clients. The directory may contain the data of an earlier run,
	 * and is kept on close.
	 * @param members the number of members, which must match any earlier run
	 * @param directory the parent of the members' data directories
	 * @param timing the timing settings
	 * @return the running ensemble
	 */
	public static LocalEnsemble start(int members, Path directory, MemberTiming timing) {
		return start(members, directory, false, timing, null);
	}

	/**
	 * Starts an ensemble with optional TLS in a new temporary folder that is deleted on
	 * close, and waits until all members serve clients.
	 * @param members the number of members
	 * @param timing the timing settings
	 * @param tls the TLS settings, or {@code null} for no TLS. The certificates must be
	 * valid for {@code 127.0.0.1}
	 * @return the running ensemble
	 */
	public static LocalEnsemble start(int members, MemberTiming timing, @Nullable MemberTls tls) {
		try {
			return start(members, Files.createTempDirectory("roster-ensemble-"), true, timing, tls);
		}
		catch (IOException ex) {
			throw new UncheckedIOException("No temporary folder for the members' data", ex);
		}
	}

	private static LocalEnsemble start(int members, Path directory, boolean temporary, MemberTiming timing,
			@Nullable MemberTls tls) {
		if (members < 1) {
			throw new IllegalArgumentException(
					"An ensemble needs at least 1 member, but the requested number is " + members);
		}
		for (int tries = 1;; tries++) {
			LocalEnsemble ensemble = new LocalEnsemble(directory, temporary);
			try {
				ensemble.startAll(members, timing, tls);
				return ensemble;
			}
			catch (RuntimeException ex) {
				ensemble.close();
				// Another program took a port between its choice and its use.
				boolean portTaken = ex instanceof MemberStartException failure
						&& failure.reason() == Reason.PORT_IN_USE;
				if (!portTaken || tries == PORT_TRIES) {
					throw ex;
				}
			}
		}
	}

	private synchronized void startAll(int count, MemberTiming timing, @Nullable MemberTls tls) {
		List<ServerEntry> servers = List.of();
		if (count != 1) {
			servers = createServerEntries(count);
		}
		for (int id = 1; id <= count; id++) {
			Path data = this.directory.resolve("member-" + id);
			MemberConfig config;
			if (servers.isEmpty()) {
				config = MemberConfig.standalone(data, reservePort());
			}
			else {
				config = MemberConfig.member(id, data, servers);
			}
			this.members.put(id, new EmbeddedMember(configure(config, timing), tls));
		}
		this.members.values().forEach(EmbeddedMember::start);
		this.members.values().forEach((member) -> await(member.quorumWait(), QUORUM_TIMEOUT));
	}

	/**
	 * Lifts ZooKeeper's limit of 60 connections per address, because all clients of a
	 * test share one address.
	 */
	private static MemberConfig configure(MemberConfig config, MemberTiming timing) {
		return config.withTiming(timing).with("maxClientCnxns", "0");
	}

	private List<ServerEntry> createServerEntries(int count) {
		return IntStream.rangeClosed(1, count).mapToObj((id) -> createServerEntry(id, false)).toList();
	}

	private ServerEntry createServerEntry(int id, boolean observer) {
		return new ServerEntry(id, MemberAddress.LOOPBACK, reservePort(), reservePort(), observer,
				new MemberAddress(MemberAddress.LOOPBACK, reservePort()));
	}

	private int reservePort() {
		int port = FreePorts.next();
		this.ports.add(port);
		return port;
	}

	/**
	 * Starts an additional member as an observer, and waits until it serves clients. The
	 * voting members do not list the observer, so they need no restart.
	 * @return the id of the observer, starting at 101
	 * @throws IllegalStateException if the ensemble consists of a standalone member
	 */
	public int addObserver() {
		EmbeddedMember observer = newObserver();
		observer.start();
		await(observer.quorumWait(), QUORUM_TIMEOUT);
		return observer.config().id();
	}

	private synchronized EmbeddedMember newObserver() {
		MemberConfig voter = member(1).config();
		if (!voter.isDistributed()) {
			throw new IllegalStateException("An observer needs an ensemble of 2 members or more, but there is 1");
		}
		int id = FIRST_OBSERVER + observerAddresses().size();
		List<ServerEntry> servers = new ArrayList<>(voter.servers());
		servers.add(createServerEntry(id, true));
		MemberConfig config = configure(MemberConfig.member(id, this.directory.resolve("member-" + id), servers),
				voter.timing());
		// Limits the time spent connecting to the previous leader, which the other
		// members may still report during an election.
		EmbeddedMember observer = new EmbeddedMember(config.with("connectToLearnerMasterLimit", "10"));
		this.members.put(id, observer);
		return observer;
	}

	/**
	 * Returns the connect string for the whole ensemble.
	 * @return {@code 127.0.0.1:port} for each voting member, separated by commas
	 */
	public String connectString() {
		return voterAddresses().stream().map(MemberAddress::toString).collect(Collectors.joining(","));
	}

	/**
	 * Returns the connect string for a single member.
	 * @param id the member's id, starting at 1
	 * @return {@code 127.0.0.1:port}
	 */
	public String connectString(int id) {
		return member(id).config().client().toString();
	}

	/**
	 * Returns the ids of all members, whether or not they are running.
	 * @return the ids in ascending order, starting at 1
	 */
	public synchronized List<Integer> memberIds() {
		return List.copyOf(this.members.keySet());
	}

	/**
	 * Queries all members to find the leader, or the standalone member.
	 * @return the id of that member
	 * @throws IllegalStateException if there is currently no leader
	 */
	public int leaderId() {
		EnsembleStatus status = status();
		return status.leader()
			.map(MemberStatus::id)
			.orElseThrow(() -> new IllegalStateException("No member leads: " + status.describe()));
	}

	/**
	 * Queries all members to find the current followers.
	 * @return the ids of the followers
	 */
	public List<Integer> followerIds() {
		return status().members()
			.stream()
			.filter((member) -> member.role() == MemberStatus.Role.FOLLOWER)
			.map(MemberStatus::id)
			.toList();
	}

	/**
	 * Queries all members for their current status.
	 * @return the status of the ensemble
	 */
	public EnsembleStatus status() {
		return EnsembleStatus.of(voterAddresses(), observerAddresses(), STATUS_TIMEOUT, statusTls());
	}

	/**
	 * Waits until a majority of the voting members serve clients and one of them is the
	 * leader.
	 * @param timeout the maximum time to wait
	 * @throws QuorumTimeoutException if the wait times out; the message describes what is
	 * missing
	 * @throws IllegalStateException if the thread is interrupted
	 */
	public void awaitQuorum(Duration timeout) {
		await(new QuorumWait(voterAddresses(), null, statusTls()), timeout);
	}

	private static void await(QuorumWait wait, Duration timeout) {
		try {
			wait.await(timeout);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw new IllegalStateException("Interrupted while waiting for a quorum", ex);
		}
	}

	/**
	 * Stops a member, keeping its data and its port reservations. Does nothing if the
	 * member is already stopped.
	 * @param id the member's id, starting at 1
	 */
	public void stop(int id) {
		member(id).stop();
	}

	/**
	 * Starts a stopped member with its previous data and ports. If a majority is then
	 * running, waits until the member serves clients. Otherwise returns immediately, so
	 * that the members can be started one after another.
	 * @param id the member's id, starting at 1
	 * @param deleteData whether to delete the member's data first. The member then copies
	 * the data from the leader. Stopping all members and starting each without its data
	 * creates a new ensemble
	 * @throws IllegalStateException if the data is to be deleted while the member is
	 * running
	 */
	public void start(int id, boolean deleteData) {
		EmbeddedMember member = member(id);
		if (deleteData) {
			if (member.isRunning()) {
				throw new IllegalStateException("Member " + id + " runs: stop it before its data is wiped");
			}
			deleteRecursively(member.config().storage().dataDir());
		}
		member.start();
		if (isMajorityRunning()) {
			await(member.quorumWait(), QUORUM_TIMEOUT);
		}
	}

	/**
	 * Restarts a member with different TLS settings, keeping its data and ports. If a
	 * majority is then running, waits until the member serves clients.
	 * @param id the member's id, starting at 1
	 * @param tls the new TLS settings, or {@code null} for unencrypted connections
	 */
	public void restart(int id, @Nullable MemberTls tls) {
		EmbeddedMember old = member(id);
		old.close();
		synchronized (this) {
			this.members.put(id, new EmbeddedMember(old.config(), tls));
		}
		start(id, false);
	}

	/**
	 * Returns {@code null} if no member requires TLS. Members that do not require TLS yet
	 * accept it too.
	 */
	private synchronized @Nullable Supplier<SSLContext> statusTls() {
		return this.members.values()
			.stream()
			.map(EmbeddedMember::requiredTls)
			.filter(Objects::nonNull)
			.findFirst()
			.orElse(null);
	}

	private synchronized boolean isMajorityRunning() {
		long running = this.members.headMap(FIRST_OBSERVER).values().stream().filter(EmbeddedMember::isRunning).count();
		return running * 2 > voterAddresses().size();
	}

	/**
	 * Terminates a client's session as if it had expired. The session's ephemeral znodes
	 * are deleted before this method returns, and the client is notified of the expiry
	 * when it reconnects.
	 * @param sessionId the session's id
	 * @throws IllegalArgumentException if there is no such session
	 */
	public void closeSession(long sessionId) {
		try {
			SessionCloser.close(connectString(), sessionId);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw new IllegalStateException("Interrupted while closing a session", ex);
		}
	}

	private synchronized EmbeddedMember member(int id) {
		EmbeddedMember member = this.members.get(id);
		if (member == null) {
			throw new IllegalArgumentException(
					"There is no member " + id + ", the members are " + this.members.keySet());
		}
		return member;
	}

	private synchronized List<MemberAddress> voterAddresses() {
		return clientAddresses(this.members.headMap(FIRST_OBSERVER));
	}

	private synchronized List<MemberAddress> observerAddresses() {
		return clientAddresses(this.members.tailMap(FIRST_OBSERVER));
	}

	private static List<MemberAddress> clientAddresses(Map<Integer, EmbeddedMember> members) {
		return members.values().stream().map((member) -> member.config().client()).toList();
	}

	/**
	 * Stops all members permanently, releases their ports, and deletes their data if it
	 * is in a temporary folder. Subsequent calls have no effect.
	 */
	@Override
	public synchronized void close() {
		this.members.values().forEach(EmbeddedMember::close);
		this.ports.forEach(FreePorts::release);
		this.ports.clear();
		if (this.temporary) {
			deleteRecursively(this.directory);
		}
	}

	private static void deleteRecursively(Path directory) {
		if (!Files.exists(directory)) {
			return;
		}
		try (Stream<Path> tree = Files.walk(directory)) {
			for (Path path : tree.sorted(Comparator.reverseOrder()).toList()) {
				Files.deleteIfExists(path);
			}
		}
		catch (IOException ex) {
			throw new UncheckedIOException("The data in " + directory + " could not be deleted", ex);
		}
	}

}
