package io.roster.testing;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;

import io.roster.ensemble.EmbeddedMember;
import io.roster.ensemble.MemberConfig;
import io.roster.ensemble.MemberStartException;
import io.roster.ensemble.MemberStartException.Reason;
import io.roster.ensemble.MemberTiming;
import org.apache.curator.utils.ThreadUtils;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;

import org.springframework.boot.SpringApplication;
import org.springframework.util.FileSystemUtils;

/**
 * The one ensemble of this JVM, which starts with the first use of this class.
 */
final class EmbeddedEnsemble {

	private static final int SESSION_TIMEOUT_MS = 10_000;

	private static final int PORT_TRIES = 5;

	private static final Duration START_BOUND = Duration.ofSeconds(30);

	/** Ticks of 200 ms, so that sessions may be as short as 400 ms. */
	private static final MemberTiming TIMING = new MemberTiming(Duration.ofMillis(200), 50, 25, Duration.ofMillis(400),
			Duration.ofMinutes(2));

	private static final String connectString = start();

	private static final AtomicInteger roots = new AtomicInteger();

	private EmbeddedEnsemble() {
	}

	/** Starts one member in a temporary folder, and returns its connect string. */
	private static String start() {
		try {
			Path data = Files.createTempDirectory("roster-ensemble-");
			for (int tries = 1;; tries++) {
				try {
					return start(data, freePort());
				}
				catch (MemberStartException ex) {
					// Another program may take the port between its choice and its use.
					if (ex.reason() != Reason.PORT_IN_USE || tries == PORT_TRIES) {
						FileSystemUtils.deleteRecursively(data.toFile());
						throw ex;
					}
				}
			}
		}
		catch (IOException | InterruptedException ex) {
			ThreadUtils.checkInterrupted(ex);
			throw new IllegalStateException("The embedded ensemble could not start", ex);
		}
	}

	private static String start(Path data, int port) throws InterruptedException {
		// All clients come from one address, of which ZooKeeper accepts 60 by default.
		MemberConfig config = MemberConfig.standalone(data, port).withTiming(TIMING).with("maxClientCnxns", "0");
		EmbeddedMember member = new EmbeddedMember(config);
		member.start();
		// After the contexts, which deregister when they close.
		SpringApplication.getShutdownHandlers().add(() -> {
			member.close();
			FileSystemUtils.deleteRecursively(data.toFile());
		});
		member.awaitQuorum(START_BOUND);
		return "127.0.0.1:" + port;
	}

	private static int freePort() throws IOException {
		try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
			return socket.getLocalPort();
		}
	}

	/**
	 * Makes a znode that nobody has used yet.
	 * @return a connect string with this znode as its root
	 */
	static String newRoot() {
		String root = "/test-" + roots.incrementAndGet();
		try (ZooKeeper client = new ZooKeeper(connectString, SESSION_TIMEOUT_MS, (event) -> {
		})) {
			client.create(root, new byte[0], Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
		}
		catch (IOException | KeeperException | InterruptedException ex) {
			ThreadUtils.checkInterrupted(ex);
			throw new IllegalStateException("The embedded ensemble could not create " + root, ex);
		}
		return connectString + root;
	}

}
