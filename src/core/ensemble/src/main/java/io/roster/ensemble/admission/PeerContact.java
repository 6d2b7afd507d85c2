package io.roster.ensemble.admission;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.net.SocketTimeoutException;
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
 * The exchange of greetings with one other member. The methods that open a connection
 * block, and are called by one thread at a time. The other methods are thread-safe.
 */
final class PeerContact {

	/** How long a greeting counts. */
	private static final Duration GREETING_LIFETIME = Duration.ofSeconds(3);

	/** A leader logs each greeting as an error, so it is greeted less often. */
	private static final Duration PAUSE_AFTER_LEADER = Duration.ofSeconds(3);

	/** Two probes are further apart than any two greetings of a living member. */
	private static final Duration PROBE_INTERVAL = Duration.ofSeconds(5);

	private static final int MAX_LINE_LENGTH = 512;

	private static final Logger log = LoggerFactory.getLogger(PeerContact.class);

	private final ServerEntry server;

	private final LongSupplier ticker;

	private @Nullable Greeting greeting;

	private long greetedAt;

	/** The number of probes in a row that found ZooKeeper, since the last greeting. */
	private int probesAnswered;

	private long nextProbeAt;

	private long nextGreetingAt;

	private volatile boolean hasLeadersPort;

	PeerContact(ServerEntry server, LongSupplier ticker) {
		this.server = server;
		this.ticker = ticker;
		this.nextGreetingAt = ticker.getAsLong();
		this.nextProbeAt = this.nextGreetingAt;
	}

	ServerEntry server() {
		return this.server;
	}

	/** Forgets all that is known about the member, at the beginning of a wait. */
	synchronized void reset() {
		this.greeting = null;
		this.hasLeadersPort = false;
		this.probesAnswered = 0;
	}

	synchronized void received(Greeting greeting) {
		this.greeting = greeting;
		this.greetedAt = this.ticker.getAsLong();
		this.probesAnswered = 0;
	}

	synchronized Optional<Greeting> currentGreeting() {
		boolean isExpired = this.ticker.getAsLong() - this.greetedAt > GREETING_LIFETIME.toNanos();
		return isExpired ? Optional.empty() : Optional.ofNullable(this.greeting);
	}

	/** Returns whether the member runs ZooKeeper, but sends no greetings. */
	synchronized boolean runsEarlierRelease() {
		return this.probesAnswered >= 2;
	}

	/** Returns whether the quorum port was open, but did not answer the last greeting. */
	boolean hasLeadersPort() {
		return this.hasLeadersPort;
	}

	/** Sends a greeting to the member's quorum port. Only a waiting member answers. */
	void greet(Greeting own) {
		if (this.ticker.getAsLong() - this.nextGreetingAt < 0) {
			return;
		}
		try (Socket socket = new Socket()) {
			this.hasLeadersPort = false;
			connect(socket, this.server.quorum());
			exchange(own, socket);
		}
		catch (IOException ex) {
			log.trace("Member {} does not wait for greetings", this.server.id(), ex);
		}
	}

	private void exchange(Greeting own, Socket socket) throws IOException {
		Optional<Greeting> answer = Optional.empty();
		try {
			write(own, socket);
			answer = read(socket).filter((each) -> each.memberId() == this.server.id());
			answer.ifPresent(this::received);
		}
		finally {
			if (answer.isEmpty()) {
				this.hasLeadersPort = true;
				this.nextGreetingAt = this.ticker.getAsLong() + PAUSE_AFTER_LEADER.toNanos();
			}
		}
	}

	/** Finds out whether a member that sends no greetings runs ZooKeeper. */
	void probe() {
		if (this.ticker.getAsLong() - this.nextProbeAt < 0) {
			return;
		}
		boolean runs = electionPortIsServed();
		this.nextProbeAt = this.ticker.getAsLong() + (runs ? PROBE_INTERVAL.toNanos() : 0);
		synchronized (this) {
			this.probesAnswered = (runs && currentGreeting().isEmpty()) ? this.probesAnswered + 1 : 0;
		}
	}

	/**
	 * Connects to the election port, and sends nothing. The system also accepts
	 * connections for a frozen process, but only a living process closes them.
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

	static void write(Greeting greeting, Socket socket) throws IOException {
		socket.getOutputStream().write((greeting.toLine() + "\n").getBytes(StandardCharsets.US_ASCII));
	}

	/** Reads one line. Returns nothing at once if the line cannot be a greeting. */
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
