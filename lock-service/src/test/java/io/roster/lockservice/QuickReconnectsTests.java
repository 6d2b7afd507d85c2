package io.roster.lockservice;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.roster.ensemble.LocalEnsemble;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.awaitility.Awaitility.await;

/**
 * A real client loses its server. Its second server closes each connection. Fails if a
 * version of ZooKeeper's client makes its pauses in another way.
 */
@Tag("slow")
class QuickReconnectsTests {

	private static final Duration BOUND = Duration.ofSeconds(30);

	private final LocalEnsemble ensemble = LocalEnsemble.start(1);

	private final AtomicLong time = new AtomicLong();

	private final AtomicInteger tries = new AtomicInteger();

	private ServerSocket closing;

	private ZooKeeper client;

	/** The thread of the client, as soon as it has chosen a server. */
	private volatile Thread sender = Thread.currentThread();

	@BeforeEach
	void connect() throws Exception {
		this.closing = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
		new Thread(this::closeEachConnection).start();
		String servers = this.ensemble.connectString() + ",127.0.0.1:" + this.closing.getLocalPort();
		this.client = QuickReconnects.createClientFactory(() -> {
			this.sender = Thread.currentThread();
			return this.time.get();
		}).newZooKeeper(servers, 60_000, (event) -> {
		}, false);
		await().atMost(BOUND).ignoreExceptions().until(() -> this.client.exists("/", false) != null);
	}

	private void closeEachConnection() {
		try {
			while (true) {
				this.closing.accept().close();
				this.tries.incrementAndGet();
			}
		}
		catch (IOException ex) {
			// The test is over.
		}
	}

	@AfterEach
	void stop() throws Exception {
		this.client.close();
		this.closing.close();
		this.ensemble.close();
	}

	@Test
	void theClientPausesOnlyAfterTheFirstSeconds() {
		this.time.addAndGet(QuickReconnects.QUICK_PERIOD.toNanos());
		this.tries.set(0);
		this.ensemble.stop(1);
		await().pollInterval(Duration.ofMillis(5))
			.atMost(BOUND)
			.failFast("the client pauses", this::pauses)
			.until(() -> this.tries.get() >= 3);
		this.time.addAndGet(QuickReconnects.QUICK_PERIOD.toNanos());
		await().pollInterval(Duration.ofMillis(5)).atMost(BOUND).until(() -> sleepsIn("startConnect"));
	}

	@Test
	void aConnectionThatHasNotLastedGetsThePauses() {
		this.ensemble.stop(1);
		await().pollInterval(Duration.ofMillis(5)).atMost(BOUND).until(() -> sleepsIn("startConnect"));
	}

	private boolean pauses() {
		return sleepsIn("startConnect") || sleepsIn("next");
	}

	private boolean sleepsIn(String method) {
		return Stream.of(this.sender.getStackTrace())
			.map(StackTraceElement::getMethodName)
			.collect(Collectors.toSet())
			.containsAll(Set.of("sleep", method));
	}

}
