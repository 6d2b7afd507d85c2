package io.roster.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

import com.sun.net.httpserver.HttpServer;
import io.roster.coordination.Coordination;
import io.roster.locks.replica.LockOptions;
import io.roster.locks.replica.ZooKeeperLocks;

import org.springframework.boot.SpringApplication;

/**
 * A lock service for tests, which serves Roster's real lock queues from the embedded
 * ensemble through a small HTTP server.
 */
final class EmbeddedLockService {

	private static final Duration SESSION_TIMEOUT = Duration.ofSeconds(10);

	private EmbeddedLockService() {
	}

	/**
	 * Starts a lock service on a free loopback port, and blocks until it is ready. The
	 * service runs until the JVM shuts down.
	 * @param connectString the connect string of the ensemble that stores the locks
	 * @return the base URL of the service
	 */
	static String start(String connectString) {
		Coordination coordination = Coordination.connect(connectString, SESSION_TIMEOUT);
		ZooKeeperLocks queues = ZooKeeperLocks.create(coordination, LockOptions.defaults());
		ExecutorService threads = Executors.newCachedThreadPool();
		HttpServer server = bindServer();
		server.setExecutor(threads);
		server.createContext("/api/v1/", new LockHandler(queues));
		queues.started().join();
		server.start();
		SpringApplication.getShutdownHandlers().add(() -> {
			server.stop(0);
			threads.shutdownNow();
			queues.close();
			coordination.close();
		});
		return "http://127.0.0.1:" + server.getAddress().getPort();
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
