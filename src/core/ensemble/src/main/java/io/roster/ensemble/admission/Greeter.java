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
 * Exchanges greetings with the other members, on the quorum ports.
 * <p>
 * ZooKeeper listens on the quorum port only while the member leads. So a waiting member
 * can listen there, and firewalls need no further port. A member that runs ZooKeeper
 * cannot be asked, and therefore greets the others regularly without being asked.
 * <p>
 * Greetings are neither encrypted nor authenticated. They contain no secret, and the
 * members still log in to each other before any data flows.
 */
public final class Greeter implements AutoCloseable {

	private static final Duration INTERVAL = Duration.ofMillis(500);

	/**
	 * How long a member that knows no leader sends nothing. Usually it finds the leader
	 * in this time, and so does not disturb the leader's quorum port.
	 */
	private static final Duration QUIET_TIME = Duration.ofMillis(1500);

	private final List<PeerContact> contacts = new ArrayList<>();

	private final LongSupplier ticker;

	private final ScheduledExecutorService senders;

	private volatile @Nullable Own own;

	private @Nullable PortListener listener;

	/**
	 * Creates a greeter, which sends nothing until {@link #announce} is called.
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
				var unused = this.senders.scheduleWithFixedDelay(() -> contact(contact), 0, INTERVAL.toMillis(),
						TimeUnit.MILLISECONDS);
			}
		}
	}

	/**
	 * Sets what this member reports from now on.
	 * @param greeting the greeting
	 * @param leaderId the id of this member's leader, or {@code null} without a leader
	 */
	public synchronized void announce(Greeting greeting, @Nullable Integer leaderId) {
		Own before = this.own;
		long greetsFrom = this.ticker.getAsLong();
		if (leaderId == null && before != null && before.leaderId() == null) {
			greetsFrom = before.greetsFrom();
		}
		else if (leaderId == null) {
			greetsFrom += QUIET_TIME.toNanos();
		}
		this.own = new Own(greeting, leaderId, greetsFrom);
	}

	/** Stops sending and receiving greetings, until {@link #announce} is called again. */
	public synchronized void fallSilent() {
		this.own = null;
		stopListening();
	}

	/**
	 * Begins to receive greetings.
	 * @param address the quorum address of this member
	 * @throws IOException if the port cannot be opened
	 */
	public synchronized void listen(InetSocketAddress address) throws IOException {
		this.contacts.forEach(PeerContact::reset);
		this.listener = new PortListener(address, this::answer);
	}

	/** Frees the quorum port for ZooKeeper. */
	public synchronized void stopListening() {
		if (this.listener != null) {
			this.listener.close();
			this.listener = null;
		}
	}

	/**
	 * Returns what is known about the other members with a vote.
	 * @return their current state
	 */
	public Peers peers() {
		List<Greeting> greetings = new ArrayList<>();
		List<Integer> earlierReleases = new ArrayList<>();
		boolean earlierReleaseLeads = false;
		for (PeerContact contact : this.contacts) {
			if (!contact.server().observer()) {
				contact.currentGreeting().ifPresent(greetings::add);
				if (contact.runsEarlierRelease()) {
					earlierReleases.add(contact.server().id());
					earlierReleaseLeads |= contact.hasLeadersPort();
				}
			}
		}
		return new Peers(greetings, earlierReleases, earlierReleaseLeads);
	}

	private void answer(Socket socket) throws IOException {
		Optional<Greeting> greeting = PeerContact.read(socket);
		Own current = this.own;
		if (greeting.isEmpty() || current == null) {
			return;
		}
		// Answer first: the greeting may admit this member, which then closes the port.
		PeerContact.write(current.greeting(), socket);
		for (PeerContact contact : this.contacts) {
			if (contact.server().id() == greeting.get().memberId()) {
				contact.received(greeting.get());
			}
		}
	}

	private void contact(PeerContact contact) {
		Own current = this.own;
		if (current == null || this.ticker.getAsLong() - current.greetsFrom() < 0) {
			return;
		}
		if (current.greeting().activity() != Activity.WAITS) {
			if (!Integer.valueOf(contact.server().id()).equals(current.leaderId())) {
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
		fallSilent();
		this.senders.shutdownNow();
	}

	/** The greeting of this member, and the ticker's time from which it is sent. */
	private record Own(Greeting greeting, @Nullable Integer leaderId, long greetsFrom) {
	}

}
