package io.roster.ensemble.admission;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

import io.roster.ensemble.admission.Greeting.Activity;
import io.roster.ensemble.status.ServerEntry;
import org.jspecify.annotations.Nullable;

/**
 * Exchanges {@linkplain Greeting greetings} (short status messages) with the other
 * members over the quorum ports.
 * <p>
 * ZooKeeper listens on the quorum port only while the member is the leader. A member that
 * waits for admission can therefore use that port, and no additional port has to be
 * opened in firewalls. A member that runs ZooKeeper cannot receive greetings, so it sends
 * its own periodically without being asked.
 * <p>
 * Greetings are neither encrypted nor authenticated. They contain no secrets, and the
 * members still authenticate each other before they exchange any data.
 */
public final class Greeter implements AutoCloseable {

	private static final Duration INTERVAL = Duration.ofMillis(500);

	/**
	 * The delay before a member without a leader sends greetings. The member usually
	 * finds the leader within this time, and so does not disturb the leader's quorum
	 * port.
	 */
	private static final Duration QUIET_TIME = Duration.ofMillis(1500);

	private final List<PeerContact> contacts = new ArrayList<>();

	private final LongSupplier ticker;

	private final ScheduledExecutorService senders;

	private volatile @Nullable Announcement announcement;

	private @Nullable PortListener listener;

	/**
	 * Creates a greeter and schedules a periodic exchange with each other member on
	 * daemon threads. Nothing is sent until {@link #announce} is called.
	 * @param memberId the id of this member
	 * @param servers all members
	 * @param ticker nanoseconds of a monotonic clock
	 */
	public Greeter(int memberId, List<ServerEntry> servers, LongSupplier ticker) {
		this.ticker = ticker;
		// An unreachable member must not delay the greetings to the others.
		this.senders = Executors.newScheduledThreadPool(servers.size(), (work) -> {
			Thread thread = new Thread(work, "zookeeper-greeter-" + memberId);
			thread.setDaemon(true);
			return thread;
		});
		for (ServerEntry server : servers) {
			if (server.id() != memberId) {
				PeerContact contact = new PeerContact(server, ticker);
				this.contacts.add(contact);
				var _ = this.senders.scheduleWithFixedDelay(() -> contactPeer(contact), 0, INTERVAL.toMillis(),
						TimeUnit.MILLISECONDS);
			}
		}
	}

	/**
	 * Sets the greeting that the periodic exchanges send from now on. With a leader,
	 * sending begins with the next exchange. Without one, it begins after a short delay,
	 * which repeated announcements do not restart.
	 * @param greeting the greeting
	 * @param leaderId the id of this member's leader, which a running member does not
	 * greet, or {@code null} if there is none
	 */
	public synchronized void announce(Greeting greeting, @Nullable Integer leaderId) {
		Announcement before = this.announcement;
		long greetsFrom = this.ticker.getAsLong();
		if (leaderId == null && before != null && before.leaderId() == null) {
			greetsFrom = before.greetsFrom();
		}
		else if (leaderId == null) {
			greetsFrom += QUIET_TIME.toNanos();
		}
		this.announcement = new Announcement(greeting, leaderId, greetsFrom);
	}

	/**
	 * Clears the announcement and closes the listener. Sending resumes with
	 * {@link #announce}, and receiving with {@link #listen}.
	 */
	public synchronized void suspend() {
		this.announcement = null;
		stopListening();
	}

	/**
	 * Discards the known state of the other members and begins to listen for greetings.
	 * @param address the quorum address of this member
	 * @throws IOException if the port cannot be opened
	 */
	public synchronized void listen(InetSocketAddress address) throws IOException {
		this.contacts.forEach(PeerContact::reset);
		this.listener = new PortListener(address, this::handleIncomingGreeting);
	}

	/** Frees the quorum port for ZooKeeper. */
	public synchronized void stopListening() {
		if (this.listener != null) {
			this.listener.close();
			this.listener = null;
		}
	}

	/**
	 * Returns what is known about the other voting members, without contacting them.
	 * @return their unexpired greetings, and the results of probing the silent members
	 */
	public Peers peers() {
		List<Greeting> greetings = new ArrayList<>();
		List<Integer> withoutGreeting = new ArrayList<>();
		List<Integer> undetermined = new ArrayList<>();
		for (PeerContact contact : this.contacts) {
			if (!contact.server().observer()) {
				Optional<Greeting> greeting = contact.currentGreeting();
				if (greeting.isPresent()) {
					greetings.add(greeting.get());
				}
				else if (contact.runsWithoutGreeting()) {
					withoutGreeting.add(contact.server().id());
				}
				else if (!contact.isDown()) {
					undetermined.add(contact.server().id());
				}
			}
		}
		return new Peers(greetings, withoutGreeting, undetermined);
	}

	/**
	 * Returns the voting members whose quorum port has neither accepted nor refused the
	 * last greeting, without contacting them.
	 * @return their entries, including those of machines that cannot be reached at all
	 */
	public List<ServerEntry> silentQuorumPorts() {
		return this.contacts.stream()
			.filter((contact) -> !contact.server().observer() && contact.isQuorumPortSilent())
			.map(PeerContact::server)
			.toList();
	}

	private void handleIncomingGreeting(Socket socket) throws IOException {
		Optional<Greeting> greeting = PeerContact.read(socket);
		Announcement current = this.announcement;
		if (greeting.isEmpty() || current == null) {
			return;
		}
		// Answer first: the greeting may admit this member, which then closes the port.
		PeerContact.write(current.greeting(), socket);
		for (PeerContact contact : this.contacts) {
			if (contact.server().id() == greeting.get().memberId()) {
				contact.recordGreeting(greeting.get());
			}
		}
	}

	/**
	 * The probe distinguishes a stopped member from a running member whose greetings do
	 * not arrive.
	 */
	private void contactPeer(PeerContact contact) {
		Announcement current = this.announcement;
		if (current == null || this.ticker.getAsLong() - current.greetsFrom() < 0) {
			return;
		}
		if (current.greeting().activity() != Activity.WAITS) {
			boolean isOwnLeader = Integer.valueOf(contact.server().id()).equals(current.leaderId());
			if (!isOwnLeader) {
				contact.greet(current.greeting());
			}
			return;
		}
		Optional<Greeting> known = contact.currentGreeting();
		if (known.isEmpty() || known.get().activity() == Activity.WAITS) {
			contact.greet(current.greeting());
		}
		if (contact.currentGreeting().isEmpty()) {
			contact.probe();
		}
	}

	@Override
	public void close() {
		suspend();
		this.senders.shutdownNow();
	}

	/** The greeting of this member, and the ticker's time from which it is sent. */
	private record Announcement(Greeting greeting, @Nullable Integer leaderId, long greetsFrom) {
	}

}
