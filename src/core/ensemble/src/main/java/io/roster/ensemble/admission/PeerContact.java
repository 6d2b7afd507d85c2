package io.roster.ensemble.admission;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;

import io.roster.ensemble.status.MemberAddress;
import io.roster.ensemble.status.ServerEntry;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The exchange of {@linkplain Greeting greetings} (short status messages) with one other
 * member. The methods that open a connection block, and are called by one thread at a
 * time. The other methods are thread-safe.
 */
final class PeerContact {

	/**
	 * The time for which a received greeting remains valid.
	 */
	private static final Duration GREETING_LIFETIME = Duration.ofSeconds(3);

	/**
	 * The delay before a presumed leader is greeted again. A leader logs each greeting as
	 * an error, so it is greeted less often.
	 */
	private static final Duration PAUSE_AFTER_LEADER = Duration.ofSeconds(3);

	/**
	 * The delay after a successful probe, which is longer than any gap between two
	 * greetings of a live member.
	 */
	private static final Duration PROBE_INTERVAL = Duration.ofSeconds(5);

	/**
	 * The time for which a blocked connection counts, which is longer than the usual gap
	 * between two attempts. A member does not greet its own leader.
	 */
	private static final Duration BLOCK_LIFETIME = Duration.ofSeconds(5);

	private static final int MAX_LINE_LENGTH = 512;

	private static final Logger log = LoggerFactory.getLogger(PeerContact.class);

	private final ServerEntry server;

	private final LongSupplier ticker;

	private @Nullable Greeting greeting;

	private long greetedAt;

	/** The number of probes in a row that found ZooKeeper, since the last greeting. */
	private int probesAnswered;

	private boolean isDown;

	private long nextProbeAt;

	private long nextGreetingAt;

	private volatile @Nullable Long blockedAt;

	PeerContact(ServerEntry server, LongSupplier ticker) {
		this.server = server;
		this.ticker = ticker;
		this.nextGreetingAt = ticker.getAsLong();
		this.nextProbeAt = this.nextGreetingAt;
	}

	ServerEntry server() {
		return this.server;
	}

	/**
	 * Discards the peer's greeting and the results of the probes, but keeps the delays
	 * before the next greeting and probe. Called when the local member begins to wait for
	 * admission.
	 */
	synchronized void reset() {
		this.greeting = null;
		this.isDown = false;
		this.probesAnswered = 0;
	}

	/**
	 * Stores a greeting from the peer with the current time, and resets the probe count.
	 */
	synchronized void recordGreeting(Greeting greeting) {
		this.greeting = greeting;
		this.isDown = false;
		this.greetedAt = this.ticker.getAsLong();
		this.probesAnswered = 0;
	}

	/**
	 * Returns the peer's last greeting, or empty if there is none or it has expired.
	 */
	synchronized Optional<Greeting> currentGreeting() {
		boolean isExpired = this.ticker.getAsLong() - this.greetedAt > GREETING_LIFETIME.toNanos();
		if (isExpired) {
			return Optional.empty();
		}
		return Optional.ofNullable(this.greeting);
	}

	/**
	 * Returns whether two consecutive probes have found ZooKeeper running on the peer,
	 * but no greeting has arrived.
	 */
	synchronized boolean runsWithoutGreeting() {
		return this.probesAnswered >= 2;
	}

	/**
	 * Returns whether the last probe found no ZooKeeper, and no greeting has arrived
	 * since.
	 */
	synchronized boolean isDown() {
		return this.isDown;
	}

	/**
	 * Returns whether the last connection to the quorum port was recently attempted, and
	 * was neither accepted nor refused. The cause is a firewall, or a machine that cannot
	 * be reached at all.
	 */
	boolean isQuorumPortSilent() {
		Long time = this.blockedAt;
		return time != null && this.ticker.getAsLong() - time <= BLOCK_LIFETIME.toNanos();
	}

	/**
	 * Sends a greeting to the peer's quorum port and records the reply. Only a peer that
	 * waits for admission replies. A peer that accepts the connection without replying is
	 * presumed to lead, and further calls do nothing for {@link #PAUSE_AFTER_LEADER}. I/O
	 * errors are not thrown.
	 */
	void greet(Greeting ownGreeting) {
		if (this.ticker.getAsLong() - this.nextGreetingAt < 0) {
			return;
		}
		try (Socket socket = new Socket()) {
			connectToQuorumPort(socket);
			exchange(ownGreeting, socket);
		}
		catch (IOException ex) {
			log.trace("Member {} does not wait for greetings", this.server.id(), ex);
		}
	}

	private void connectToQuorumPort(Socket socket) throws IOException {
		try {
			connect(socket, this.server.quorum());
			this.blockedAt = null;
		}
		catch (ConnectException | UnknownHostException ex) {
			// A follower refuses the connection, because only a leader listens.
			this.blockedAt = null;
			throw ex;
		}
		catch (IOException ex) {
			this.blockedAt = this.ticker.getAsLong();
			throw ex;
		}
	}

	private void exchange(Greeting ownGreeting, Socket socket) throws IOException {
		Optional<Greeting> answer = Optional.empty();
		try {
			write(ownGreeting, socket);
			answer = read(socket).filter((each) -> each.memberId() == this.server.id());
			answer.ifPresent(this::recordGreeting);
		}
		finally {
			if (answer.isEmpty()) {
				this.nextGreetingAt = this.ticker.getAsLong() + PAUSE_AFTER_LEADER.toNanos();
			}
		}
	}

	/**
	 * Checks on the election port whether the peer is running ZooKeeper. Counts the probe
	 * if it is and there is no current greeting, and otherwise resets the count. Does
	 * nothing for {@link #PROBE_INTERVAL} after a probe that found ZooKeeper.
	 */
	void probe() {
		if (this.ticker.getAsLong() - this.nextProbeAt < 0) {
			return;
		}
		boolean runs = electionPortIsServed();
		long delay = runs ? PROBE_INTERVAL.toNanos() : 0;
		this.nextProbeAt = this.ticker.getAsLong() + delay;
		synchronized (this) {
			this.isDown = !runs && currentGreeting().isEmpty();
			if (runs && currentGreeting().isEmpty()) {
				this.probesAnswered++;
			}
			else {
				this.probesAnswered = 0;
			}
		}
	}

	/**
	 * The operating system also accepts connections for a frozen process, but only a live
	 * process closes them.
	 */
	private boolean electionPortIsServed() {
		try (Socket socket = new Socket()) {
			connect(socket, this.server.election());
			return isClosedByPeer(socket);
		}
		catch (IOException ex) {
			log.trace("Member {} does not run ZooKeeper", this.server.id(), ex);
			return false;
		}
	}

	private static boolean isClosedByPeer(Socket socket) {
		try {
			socket.shutdownOutput();
			socket.getInputStream().readNBytes(MAX_LINE_LENGTH);
			return true;
		}
		catch (IOException ex) {
			return !(ex instanceof SocketTimeoutException);
		}
	}

	private static void connect(Socket socket, MemberAddress address) throws IOException {
		socket.connect(address.resolve(), PortListener.TIMEOUT_MILLIS);
		socket.setSoTimeout(PortListener.TIMEOUT_MILLIS);
	}

	/**
	 * Writes the greeting as a line of ASCII, including the line break, and leaves the
	 * socket open.
	 */
	static void write(Greeting greeting, Socket socket) throws IOException {
		socket.getOutputStream().write((greeting.toLine() + "\n").getBytes(StandardCharsets.US_ASCII));
	}

	/**
	 * Reads one line and parses it as a greeting. Returns empty at the end of the stream,
	 * at a control character, and for a line that is too long or malformed.
	 */
	static Optional<Greeting> read(Socket socket) throws IOException {
		InputStream input = socket.getInputStream();
		ByteArrayOutputStream line = new ByteArrayOutputStream();
		for (int next = input.read(); next != '\n'; next = input.read()) {
			if (next < ' ' || line.size() == MAX_LINE_LENGTH) {
				return Optional.empty();
			}
			line.write(next);
		}
		return Greeting.parse(line.toString(StandardCharsets.US_ASCII));
	}

}
