package io.roster.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

import com.sun.net.httpserver.HttpServer;
import io.roster.coordination.Coordination;
import io.roster.locks.replica.LockOptions;
import io.roster.locks.replica.ZooKeeperLocks;

/**
 * A lock service for tests, which serves Roster's real lock queues from the embedded
 * ensemble through a small HTTP server.
 */
final class EmbeddedLockService implements AutoCloseable {

	/** Outlasts the stalls of a busy build machine. */
	private static final Duration SESSION_TIMEOUT = Duration.ofSeconds(60);

	private static final int START_TIMEOUT_SECONDS = 60;

	private static final SharedFloor floor = new SharedFloor();

	private final ExecutorService threads = Executors.newCachedThreadPool();

	private final HttpServer server = bindServer();

	private final Coordination coordination;

	private final ZooKeeperLocks queues;

	/**
	 * Starts a lock service on a free loopback port, and blocks until it is ready.
	 * @param connectString the connect string of a root in the embedded ensemble
	 */
	EmbeddedLockService(String connectString) {
		this.coordination = Coordination.connect(connectString, SESSION_TIMEOUT);
		this.queues = ZooKeeperLocks.create(this.coordination, LockOptions.defaults());
		this.server.setExecutor(this.threads);
		this.server.createContext("/api/v1/", new LockHandler(this.queues));
		try {
			this.queues.started().copy().orTimeout(START_TIMEOUT_SECONDS, TimeUnit.SECONDS).join();
		}
		catch (CompletionException ex) {
			close();
			throw new IllegalStateException("The embedded lock service has not read its locks from " + connectString,
					ex);
		}
		floor.join(this.coordination.client());
		this.server.start();
	}

	String url() {
		return "http://127.0.0.1:" + this.server.getAddress().getPort();
	}

	@Override
	public void close() {
		floor.leave(this.coordination.client());
		this.server.stop(0);
		this.threads.shutdownNow();
		this.queues.close();
		this.coordination.close();
	}

	private static HttpServer bindServer() {
		try {
			return HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
		}
		catch (IOException ex) {
			throw new UncheckedIOException("The embedded lock service cannot listen on loopback", ex);
		}
	}

}
