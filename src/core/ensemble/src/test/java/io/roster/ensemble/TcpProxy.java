package io.roster.ensemble;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;

/**
 * Stands between a client and a member, for the tests of all modules. It can end the
 * connections, refuse new ones, and keep back what one side sends, so that the other
 * waits.
 */
public final class TcpProxy implements AutoCloseable {

	private final ServerSocket server;

	private final List<Line> lines = new CopyOnWriteArrayList<>();

	private volatile int target;

	private volatile boolean refusing;

	private volatile boolean passingOnlyHandshakes;

	private volatile long delayNanos;

	private volatile OutputStream recorder = OutputStream.nullOutputStream();

	private final Object monitor = new Object();

	private boolean keepingAnswers;

	private boolean keepingRequests;

	/**
	 * Starts a proxy on a free port.
	 * @param target a member on this machine, as {@code host:port}
	 */
	public TcpProxy(String target) {
		redirect(target);
		try {
			this.server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
		start(this::accept);
	}

	/** Where clients connect to. */
	public String connectString() {
		return "127.0.0.1:" + this.server.getLocalPort();
	}

	/** Where the next connections go. */
	public void redirect(String target) {
		this.target = Integer.parseInt(target.substring(target.lastIndexOf(':') + 1));
	}

	/**
	 * Records all that passes from now on.
	 * @return gets the bytes of both directions
	 */
	public ByteArrayOutputStream record() {
		ByteArrayOutputStream bytes = new ByteArrayOutputStream();
		this.recorder = bytes;
		return bytes;
	}

	/** Delays each direction by this time, or by up to twice as much under load. */
	public void delay(Duration delay) {
		this.delayNanos = delay.toNanos();
	}

	/** Keeps answers back until {@link #mend()}. */
	public void keepAnswers() {
		keep(true, this.keepingRequests);
	}

	/** Keeps requests back until {@link #mend()}. */
	public void keepRequests() {
		keep(this.keepingAnswers, true);
	}

	private void keep(boolean answers, boolean requests) {
		synchronized (this.monitor) {
			this.keepingAnswers = answers;
			this.keepingRequests = requests;
			this.monitor.notifyAll();
		}
	}

	/**
	 * Loses all that comes over the present connections, for ever, and tells neither side
	 * of the other's end. New connections work.
	 * @return how many connections there were
	 */
	public int stall() {
		List<Line> open = this.lines.stream().filter((line) -> !line.stalled).toList();
		open.forEach((line) -> line.stalled = true);
		return open.size();
	}

	/** Lets each client connect, and loses all its later requests, for ever. */
	public void passOnlyHandshakes() {
		this.passingOnlyHandshakes = true;
	}

	/** How many connections there are. */
	public int connections() {
		return this.lines.size();
	}

	/** Ends all connections. New ones work. */
	public void breakConnections() {
		this.lines.forEach(Line::close);
	}

	/** Ends all connections, and refuses new ones until {@link #mend()}. */
	public void cut() {
		this.refusing = true;
		breakConnections();
	}

	/** Takes connections, requests and answers again. */
	public void mend() {
		this.refusing = false;
		keep(false, false);
	}

	private void accept() {
		while (!this.server.isClosed()) {
			try {
				Socket client = this.server.accept();
				if (this.refusing || !connect(client)) {
					client.close();
				}
			}
			catch (IOException ex) {
				// The client has gone, or this proxy is closed.
			}
		}
	}

	private boolean connect(Socket client) {
		try {
			new Line(client, new Socket(InetAddress.getLoopbackAddress(), this.target)).open();
			return true;
		}
		catch (IOException ex) {
			// The member is away: the client hears so, and tries again.
			return false;
		}
	}

	private static void start(Runnable task) {
		Thread thread = new Thread(task, "tcp-proxy");
		thread.setDaemon(true);
		thread.start();
	}

	@Override
	public void close() {
		cut();
		try {
			this.server.close();
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	/** A connection of a client to the member. */
	private final class Line {

		private final Socket client;

		private final Socket member;

		private volatile boolean stalled;

		private Line(Socket client, Socket member) {
			this.client = client;
			this.member = member;
		}

		private void open() {
			TcpProxy.this.lines.add(this);
			start(() -> pump(this.client, this.member, true));
			start(() -> pump(this.member, this.client, false));
			if (TcpProxy.this.refusing) {
				// Cut after the client was accepted.
				close();
			}
		}

		private void pump(Socket from, Socket to, boolean requests) {
			byte[] buffer = new byte[65_536];
			try {
				InputStream in = from.getInputStream();
				OutputStream out = to.getOutputStream();
				boolean isHandshake = true;
				for (int read = in.read(buffer); read >= 0; read = in.read(buffer)) {
					LockSupport.parkNanos(TcpProxy.this.delayNanos);
					awaitPassage(requests);
					boolean isLost = TcpProxy.this.passingOnlyHandshakes && requests && !isHandshake;
					isHandshake = false;
					if (!this.stalled && !isLost) {
						TcpProxy.this.recorder.write(buffer, 0, read);
						out.write(buffer, 0, read);
					}
				}
			}
			catch (IOException | InterruptedException ex) {
				// One side has gone, so the other goes too.
			}
			if (!this.stalled) {
				close();
			}
		}

		/** What was kept when the connection ended is lost. */
		private void awaitPassage(boolean requests) throws InterruptedException {
			synchronized (TcpProxy.this.monitor) {
				while (requests ? TcpProxy.this.keepingRequests : TcpProxy.this.keepingAnswers) {
					TcpProxy.this.monitor.wait();
				}
			}
		}

		private void close() {
			TcpProxy.this.lines.remove(this);
			try (this.client; this.member) {
				this.stalled = false;
			}
			catch (IOException ex) {
				throw new UncheckedIOException(ex);
			}
		}

	}

}
