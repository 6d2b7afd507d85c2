package io.roster.acceptance.lockfaults;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

import io.roster.acceptance.Host;
import org.jspecify.annotations.Nullable;

/**
 * The way from a replica to one member. It can be cut (connections break and are
 * refused), stalled (nothing passes, and all of it passes later, as with packets that are
 * sent again), and slow in one direction or both. It can also flap.
 */
final class Link implements AutoCloseable {

	private static final int CONNECT_MS = 2_000;

	/** The delay of each direction that remains when no fault is active. */
	private static final Duration DISTANCE = Duration.ofMillis(Long.getLong("lock-faults.delay-ms", 0));

	private final Host here;

	private final ServerSocket server;

	private final InetSocketAddress member;

	private final List<Line> lines = new CopyOnWriteArrayList<>();

	// Everything below is guarded by this.

	private boolean cut;

	private boolean stalled;

	private @Nullable ListingTrap trap;

	private Duration delayToMember = Duration.ZERO;

	private Duration delayToReplica = Duration.ZERO;

	/**
	 * Opens a way to a member.
	 * @param here the host of this process, at whose address the replica connects
	 * @param member its {@code host:port}
	 */
	Link(Host here, String member) {
		this.here = here;
		int colon = member.lastIndexOf(':');
		this.member = new InetSocketAddress(member.substring(0, colon), Integer.parseInt(member.substring(colon + 1)));
		try {
			this.server = new ServerSocket(0, 50, InetAddress.getByName(here.address()));
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
		start(this::accept);
	}

	String address() {
		return this.here.address() + ":" + this.server.getLocalPort();
	}

	void cut() {
		synchronized (this) {
			this.cut = true;
		}
		this.lines.forEach(Line::close);
	}

	/** Breaks the connections now, and again whenever the trap snaps. */
	void flap(ListingTrap newTrap) {
		synchronized (this) {
			this.trap = newTrap;
		}
		this.lines.forEach(Line::close);
	}

	private synchronized boolean isTrapped(byte[] request, int length) {
		return this.trap != null && this.trap.snaps(request, length);
	}

	synchronized void stall() {
		this.stalled = true;
	}

	synchronized void delay(Duration toMember, Duration toReplica) {
		this.delayToMember = toMember;
		this.delayToReplica = toReplica;
	}

	/** Ends whatever was done to it. */
	synchronized void heal() {
		this.cut = false;
		this.stalled = false;
		this.trap = null;
		delay(Duration.ZERO, Duration.ZERO);
		notifyAll();
	}

	private synchronized boolean isCut() {
		return this.cut;
	}

	private void accept() {
		while (!this.server.isClosed()) {
			try {
				Socket replica = this.server.accept();
				start(() -> connect(replica));
			}
			catch (IOException ex) {
				// The replica has gone, or this is closed.
			}
		}
	}

	private void connect(Socket replica) {
		Socket upstream = new Socket();
		try {
			upstream.connect(this.member, CONNECT_MS);
			upstream.setTcpNoDelay(true);
			replica.setTcpNoDelay(true);
		}
		catch (IOException ex) {
			// The member is away, and the replica is told so below.
		}
		Line line = new Line(replica, upstream);
		this.lines.add(line);
		if (isCut() || !upstream.isConnected()) {
			line.close();
			return;
		}
		start(() -> line.pump(true));
		line.pump(false);
	}

	private static void start(Runnable task) {
		Thread thread = new Thread(task, "link");
		thread.setDaemon(true);
		thread.start();
	}

	/** Waits while nothing passes. */
	private synchronized void pass(boolean toMember, Line line) throws InterruptedException {
		long delay = (toMember ? this.delayToMember : this.delayToReplica).plus(DISTANCE).toNanos();
		long due = System.nanoTime() + delay;
		while (!line.closed && (this.stalled || System.nanoTime() - due < 0)) {
			wait(this.stalled ? 0 : Math.max(1, (due - System.nanoTime()) / 1_000_000));
		}
	}

	@Override
	public void close() throws IOException {
		this.server.close();
		this.lines.forEach(Line::close);
	}

	/** A connection of the replica to the member. */
	private final class Line {

		private final Socket replica;

		private final Socket upstream;

		private volatile boolean closed;

		private Line(Socket replica, Socket upstream) {
			this.replica = replica;
			this.upstream = upstream;
		}

		private void pump(boolean toMember) {
			byte[] buffer = new byte[8192];
			try {
				InputStream in = (toMember ? this.replica : this.upstream).getInputStream();
				OutputStream out = (toMember ? this.upstream : this.replica).getOutputStream();
				for (int read = in.read(buffer); read >= 0; read = in.read(buffer)) {
					if (toMember && isTrapped(buffer, read)) {
						break;
					}
					pass(toMember, this);
					out.write(buffer, 0, read);
				}
				pass(toMember, this);
			}
			catch (IOException ex) {
				// One side has gone, and the other one is told so.
			}
			catch (InterruptedException ex) {
				Thread.currentThread().interrupt();
			}
			close();
		}

		private void close() {
			Link.this.lines.remove(this);
			try (this.replica; this.upstream) {
				this.closed = true;
			}
			catch (IOException ex) {
				throw new UncheckedIOException(ex);
			}
			synchronized (Link.this) {
				Link.this.notifyAll();
			}
		}

	}

}
