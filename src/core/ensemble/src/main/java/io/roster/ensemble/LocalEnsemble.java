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
import java.util.Optional;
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
 * An ensemble of real members inside this JVM, on free loopback ports that stay theirs
 * while they are stopped, with data that survives a restart of its members: for tests and
 * for development. Safe for use by several threads.
 */
public final class LocalEnsemble implements AutoCloseable {

	/**
	 * Ticks of 200 ms, so that sessions may be as short as 400 ms; a follower may be five
	 * seconds late, so that a busy machine does not break the quorum.
	 */
	public static final MemberTiming FAST = new MemberTiming(Duration.ofMillis(200), 50, 25, Duration.ofMillis(400),
			Duration.ofMinutes(2));

	private static final Duration QUORUM_BOUND = Duration.ofSeconds(30);

	private static final Duration STATUS_BOUND = Duration.ofSeconds(2);

	private static final int PORT_TRIES = 5;

	private static final int FIRST_OBSERVER = 101;

	private final Path directory;

	private final boolean temporary;

	private final FreePorts ports = new FreePorts();

	private final NavigableMap<Integer, EmbeddedMember> members = new TreeMap<>();

	private LocalEnsemble(Path directory, boolean temporary) {
		this.directory = directory;
		this.temporary = temporary;
	}

	/**
	 * Starts members in a new temporary folder that is deleted on close, and waits until
	 * all of them serve.
	 * @param members how many members: one runs standalone, three and more elect a leader
	 * @return the running ensemble
	 * @throws MemberStartException if one cannot start
	 * @throws QuorumTimeoutException if one has not joined the quorum within 30 s
	 */
	public static LocalEnsemble start(int members) {
		return start(members, FAST);
	}

	/**
	 * The same with other times.
	 * @param members how many members
	 * @param timing their times
	 * @return the running ensemble
	 */
	public static LocalEnsemble start(int members, MemberTiming timing) {
		return start(members, timing, null);
	}

	/**
	 * Starts members on data that may be there from an earlier run, and stays on close;
	 * ports are new ones.
	 * @param members how many members, as many as in the earlier run
	 * @param directory holds one data directory per member
	 * @param timing their times
	 * @return the running ensemble
	 */
	public static LocalEnsemble start(int members, Path directory, MemberTiming timing) {
		return start(members, directory, false, timing, null);
	}

	/**
	 * Starts members with TLS in a new temporary folder that is deleted on close.
	 * @param members how many members
	 * @param timing their times
	 * @param tls how their connections are encrypted; null for no TLS. The certificates
	 * must name {@code 127.0.0.1}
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
			throw new IllegalArgumentException("An ensemble needs at least 1 member, but is to have " + members);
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
		List<ServerEntry> servers = (count == 1) ? List.of() : servers(count);
		for (int id = 1; id <= count; id++) {
			Path data = this.directory.resolve("member-" + id);
			MemberConfig config = servers.isEmpty() ? MemberConfig.standalone(data, this.ports.next())
					: MemberConfig.member(id, data, servers);
			this.members.put(id, new EmbeddedMember(configure(config, timing), tls));
		}
		this.members.values().forEach(EmbeddedMember::start);
		this.members.values().forEach((member) -> await(member.quorumWait(), QUORUM_BOUND));
	}

	/** All clients of a test come from one address, of which ZooKeeper takes 60. */
	private static MemberConfig configure(MemberConfig config, MemberTiming timing) {
		return config.withTiming(timing).with("maxClientCnxns", "0");
	}

	private List<ServerEntry> servers(int count) {
		return IntStream.rangeClosed(1, count).mapToObj((id) -> server(id, false)).toList();
	}

	private ServerEntry server(int id, boolean observer) {
		return new ServerEntry(id, MemberAddress.LOOPBACK, this.ports.next(), this.ports.next(), observer,
				new MemberAddress(MemberAddress.LOOPBACK, this.ports.next()));
	}

	/**
	 * Starts one more member, an observer, and waits until it serves. The members that
	 * vote do not list it, so they do not restart.
	 * @return its id, from 101 on
	 * @throws IllegalStateException if a single member runs, which nobody can follow
	 */
	public int addObserver() {
		EmbeddedMember observer = newObserver();
		observer.start();
		await(observer.quorumWait(), QUORUM_BOUND);
		return observer.config().id();
	}

	private synchronized EmbeddedMember newObserver() {
		MemberConfig voter = member(1).config();
		if (!voter.isDistributed()) {
			throw new IllegalStateException("An observer needs an ensemble of 2 members or more, but there is 1");
		}
		int id = FIRST_OBSERVER + observers().size();
		List<ServerEntry> servers = new ArrayList<>(voter.servers());
		servers.add(server(id, true));
		MemberConfig config = configure(MemberConfig.member(id, this.directory.resolve("member-" + id), servers),
				voter.timing());
		// Limits the wait for an old leader, which the others name during an election.
		EmbeddedMember observer = new EmbeddedMember(config.with("connectToLearnerMasterLimit", "10"));
		this.members.put(id, observer);
		return observer;
	}

	/**
	 * Where clients connect.
	 * @return {@code 127.0.0.1:port} of every member that votes, separated by commas
	 */
	public String connectString() {
		return voters().stream().map(MemberAddress::toString).collect(Collectors.joining(","));
	}

	/**
	 * Where clients of one member connect.
	 * @param id the member's id, from 1
	 * @return {@code 127.0.0.1:port}
	 */
	public String connectString(int id) {
		return member(id).config().client().toString();
	}

	/**
	 * The ids of all members, running or not.
	 * @return from 1 on
	 */
	public synchronized List<Integer> memberIds() {
		return List.copyOf(this.members.keySet());
	}

	/**
	 * The member that leads, by asking all of them; the only one where there is one.
	 * @return its id
	 * @throws IllegalStateException if none leads now
	 */
	public int leaderId() {
		EnsembleStatus status = status();
		return status.leader()
			.map(MemberStatus::id)
			.orElseThrow(() -> new IllegalStateException("No member leads: " + status.describe()));
	}

	/**
	 * The members that run and do not lead.
	 * @return their ids
	 */
	public List<Integer> followerIds() {
		return status().members()
			.stream()
			.filter((member) -> member.role() == MemberStatus.Role.FOLLOWER)
			.map(MemberStatus::id)
			.toList();
	}

	/**
	 * What the members say of themselves.
	 * @return the status
	 */
	public EnsembleStatus status() {
		return EnsembleStatus.of(voters(), observers(), STATUS_BOUND, statusTls());
	}

	/**
	 * Waits until most members serve and one of them leads.
	 * @param bound how long to wait at most
	 * @throws QuorumTimeoutException when it has passed; the message says what is missing
	 */
	public void awaitQuorum(Duration bound) {
		await(new QuorumWait(voters(), null, statusTls()), bound);
	}

	private static void await(QuorumWait wait, Duration bound) {
		try {
			wait.await(bound);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw new IllegalStateException("Interrupted while waiting for a quorum", ex);
		}
	}

	/**
	 * Stops one member; its data stays, and its ports stay reserved. Stopping a stopped
	 * one does nothing.
	 * @param id the member's id, from 1
	 */
	public void stop(int id) {
		member(id).stop();
	}

	/**
	 * Starts a stopped member on its own data and ports. If most members run then, it
	 * waits until this one serves clients; otherwise it returns at once, as it must when
	 * all of them are started one after the other.
	 * @param id the member's id, from 1
	 * @param emptied whether its data is wiped before. A single one gets it again from
	 * the leader; when all have been stopped and are started emptied, the ensemble is a
	 * new one
	 */
	public void start(int id, boolean emptied) {
		EmbeddedMember member = member(id);
		if (emptied) {
			if (member.isRunning()) {
				throw new IllegalStateException("Member " + id + " runs: stop it before its data is wiped");
			}
			delete(member.config().storage().dataDir());
		}
		member.start();
		if (isMajorityRunning()) {
			await(member.quorumWait(), QUORUM_BOUND);
		}
	}

	/**
	 * Restarts a member with other settings for TLS, on its own data and ports, and waits
	 * until it serves clients.
	 * @param id the member's id, from 1
	 * @param tls how its connections are encrypted; {@code null} for plain ones
	 */
	public void restart(int id, @Nullable MemberTls tls) {
		EmbeddedMember old = member(id);
		old.close();
		synchronized (this) {
			this.members.put(id, new EmbeddedMember(old.config(), tls));
		}
		start(id, false);
	}

	/** Members that do not require TLS yet accept it, too. */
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
		return running * 2 > voters().size();
	}

	/**
	 * Ends a session from outside, as the ensemble does when it expires: its ephemeral
	 * nodes are gone when this returns, and its owner finds it expired as soon as it
	 * connects again.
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
		return Optional.ofNullable(this.members.get(id))
			.orElseThrow(() -> new IllegalArgumentException(
					"There is no member " + id + ", the members are " + this.members.keySet()));
	}

	private synchronized List<MemberAddress> voters() {
		return addresses(this.members.headMap(FIRST_OBSERVER));
	}

	private synchronized List<MemberAddress> observers() {
		return addresses(this.members.tailMap(FIRST_OBSERVER));
	}

	private static List<MemberAddress> addresses(Map<Integer, EmbeddedMember> members) {
		return members.values().stream().map((member) -> member.config().client()).toList();
	}

	/**
	 * Stops all members for good, gives their ports back, and deletes their data where it
	 * is in a temporary folder. Again does nothing.
	 */
	@Override
	public synchronized void close() {
		this.members.values().forEach(EmbeddedMember::close);
		this.ports.close();
		if (this.temporary) {
			delete(this.directory);
		}
	}

	private static void delete(Path directory) {
		try (Stream<Path> tree = Files.exists(directory) ? Files.walk(directory) : Stream.empty()) {
			for (Path path : tree.sorted(Comparator.reverseOrder()).toList()) {
				Files.deleteIfExists(path);
			}
		}
		catch (IOException ex) {
			throw new UncheckedIOException("The data in " + directory + " could not be deleted", ex);
		}
	}

}
