package io.roster.lockservice;

import java.io.ByteArrayOutputStream;
import java.lang.management.ManagementFactory;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.roster.ensemble.LocalEnsemble;
import io.roster.ensemble.TcpProxy;
import io.roster.locks.client.AcquireOptions;
import io.roster.locks.client.ConnectedCalls;
import io.roster.locks.client.HeldLock;
import io.roster.locks.client.LockClient;
import io.roster.locks.client.LostLock;
import io.roster.locks.replica.ZooKeeperLocks;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * The connection of a lock client, and what becomes of its calls when that fails.
 */
@Tag("slow")
class LockClientConnectionTests {

	private static final Duration BOUND = Duration.ofSeconds(30);

	private static final AcquireOptions PATIENT = AcquireOptions.defaults().withMaxWait(BOUND);

	private static LocalEnsemble ensemble;

	private static TcpProxy zooKeeper;

	private static Replica replica;

	/** Reaches the ensemble without the proxy. */
	private static Replica second;

	private final String lock = "line-" + UUID.randomUUID();

	private TcpProxy proxy;

	private LockClient client;

	@BeforeAll
	static void start() {
		ensemble = LocalEnsemble.start(1);
		zooKeeper = new TcpProxy(ensemble.connectString());
		replica = Replica.start(zooKeeper.connectString()).awaitReady();
		second = Replica.start(ensemble.connectString()).awaitReady();
	}

	@AfterAll
	static void stop() {
		second.close();
		replica.close();
		zooKeeper.close();
		ensemble.close();
	}

	@BeforeEach
	void connect() {
		this.proxy = new TcpProxy(replica.url().getAuthority());
		this.client = LockClient.builder()
			.url(URI.create("http://" + this.proxy.connectString()))
			.answerTimeout(Duration.ofSeconds(1))
			// The connection stays when the token changes.
			.bearerToken(() -> UUID.randomUUID().toString())
			.build();
	}

	@AfterEach
	void close() {
		this.client.close();
		this.proxy.close();
		awaitConnections(0);
	}

	@Test
	@Tag("variant")
	void aThousandCallsWaitOnOneConnectionWithoutAThreadEach() throws Exception {
		Duration lasting = Duration.ofMinutes(10);
		this.client.close();
		this.client = LockClient.builder()
			.url(replica.url())
			.answerTimeout(BOUND)
			.defaults(PATIENT.withTtl(lasting).withMaxWait(lasting))
			.build();
		HeldLock held = connected();
		int threads = ManagementFactory.getThreadMXBean().getThreadCount();
		List<CompletableFuture<Optional<HeldLock>>> waiting = new ArrayList<>();
		for (int i = 0; i < 1_000; i++) {
			waiting.add(this.client.tryAcquireAsync(this.lock, this.client.defaults()));
			if (i % 20 == 0) {
				// Waits for the replica: a ping behind all calls would time out.
				held.renew();
			}
		}
		awaitWaiters(1_000);
		awaitConnections(1);
		assertThat(ManagementFactory.getThreadMXBean().getThreadCount()).isLessThan(threads + 500);
		held.close();
		assertThat(waiting.get(0)).succeedsWithin(BOUND).satisfies((granted) -> assertThat(granted).isPresent());
	}

	@Test
	void aClosedClientKeepsNoThreadForEachUrl() throws Exception {
		ThreadGroup threads = new ThreadGroup("client");
		FutureTask<LockClient> built = new FutureTask<>(
				LockClient.builder().url(replica.url()).url(second.url())::build);
		new Thread(threads, built).start();
		this.client.close();
		this.client = built.get();
		connected().close();
		assertThat(selectors(threads)).isEqualTo(3);
		this.client.close();
		// One stays, for locks that are released after the close.
		await().atMost(BOUND).untilAsserted(() -> assertThat(selectors(threads)).isOne());
	}

	private static long selectors(ThreadGroup group) {
		return Thread.getAllStackTraces()
			.keySet()
			.stream()
			.filter((thread) -> group.equals(thread.getThreadGroup()) && thread.getName().endsWith("SelectorManager"))
			.count();
	}

	@Test
	void aCallWhoseConnectionIsCutKeepsItsPlace() throws Exception {
		HeldLock held = connected();
		CompletableFuture<Optional<HeldLock>> first = this.client.tryAcquireAsync(this.lock, PATIENT);
		awaitWaiters(1);
		CompletableFuture<Optional<HeldLock>> second = this.client.tryAcquireAsync(this.lock, PATIENT);
		awaitWaiters(2);
		this.proxy.breakConnections();
		held.renew();
		held.close();
		assertThat(first).succeedsWithin(BOUND).satisfies((granted) -> assertThat(granted).isPresent());
		assertThat(second).isNotDone();
		assertThat(this.client.isReachable()).isTrue();
	}

	@Test
	void anIdleConnectionThatAProxyClosesIsReplaced() throws Exception {
		connected().close();
		for (int i = 0; i < 3; i++) {
			this.proxy.breakConnections();
			awaitConnections(0);
			this.client.acquire(this.lock).close();
			awaitConnections(1);
			assertThat(this.client.isReachable()).isTrue();
		}
	}

	@Test
	void aConnectionThatIsSilentIsGivenUp() throws Exception {
		HeldLock held = connectedWithoutHttp();
		CompletableFuture<Optional<HeldLock>> next = this.client.tryAcquireAsync(this.lock, PATIENT);
		awaitWaiters(1);
		// Neither side is told.
		assertThat(this.proxy.stall()).isPositive();
		held.renew();
		assertThat(held.isHeld()).isTrue();
		held.close();
		// Its call would wait for 15 seconds, and the renewal has found the connection
		// silent.
		assertThat(next).succeedsWithin(Duration.ofSeconds(10)).satisfies((granted) -> assertThat(granted).isPresent());
	}

	/** A call on a dead HTTP connection would wait for minutes. */
	@Test
	@Tag("variant")
	void noCallUsesAPooledConnectionThatFellSilentWithTheWebSocket() {
		ConnectedCalls calls = new ConnectedCalls(URI.create("http://" + this.proxy.connectString()), "");
		String path = Replica.lease(this.lock, UUID.randomUUID());
		String tooLongForWebSocket = "{\"owner\":\"%s\"}".formatted("x".repeat(32_768));
		ByteArrayOutputStream traffic = this.proxy.record();
		await().atMost(BOUND).untilAsserted(() -> {
			assertThat(calls.send("DELETE", path, "", (status, body) -> status)).succeedsWithin(BOUND);
			assertThat(traffic.toString(StandardCharsets.ISO_8859_1)).contains("[{\"id\":");
		});
		assertThat(calls.send("DELETE", path, tooLongForWebSocket, (status, body) -> status)).succeedsWithin(BOUND);
		assertThat(this.proxy.stall()).isGreaterThan(1);
		List<CompletableFuture<Integer>> sent = new ArrayList<>();
		await().atMost(BOUND).until(() -> {
			sent.add(calls.send("DELETE", path, "", (status, body) -> status));
			return sent.get(0).isDone();
		});
		await().atMost(BOUND).until(() -> sent.stream().allMatch(CompletableFuture::isDone));
		assertThat(calls.send("DELETE", path, tooLongForWebSocket, (status, body) -> status)).succeedsWithin(BOUND);
		calls.close();
	}

	@Test
	@Tag("variant")
	void aCallThatCannotBeRepeatedDoesNotWaitForAPing() throws Exception {
		this.client.close();
		this.client = LockClient.builder()
			.url(URI.create("http://" + this.proxy.connectString()))
			.answerTimeout(BOUND)
			.patience(Duration.ofMillis(1))
			.build();
		connected().close();
		this.proxy.stall();
		AcquireOptions once = AcquireOptions.defaults().withMaxWait(Duration.ZERO);
		CompletableFuture<?> failsWithThePing = this.client.tryAcquireAsync(this.lock, once);
		int stalledConnections = this.proxy.connections();
		AtomicBoolean hasLeftBeforeTheFailure = new AtomicBoolean();
		await().atMost(BOUND).until(() -> {
			CompletableFuture<?> unused = this.client.tryAcquireAsync(this.lock, once);
			hasLeftBeforeTheFailure.set(this.proxy.connections() > stalledConnections && !failsWithThePing.isDone());
			return hasLeftBeforeTheFailure.get() || failsWithThePing.isDone();
		});
		assertThat(hasLeftBeforeTheFailure).isTrue();
	}

	/** No other call finds out that the connection is dead. */
	@Test
	@Tag("variant")
	void aCallThatWaitsAloneLeavesASilentConnection() throws Exception {
		connectedWithoutHttp().close();
		try (LockClient other = LockClient.builder().url(replica.url()).build()) {
			HeldLock held = other.acquire(this.lock);
			CompletableFuture<Optional<HeldLock>> next = this.client.tryAcquireAsync(this.lock, PATIENT);
			awaitWaiters(1);
			// Answers that come after the call was sent say nothing about later.
			this.client.acquire("other-" + this.lock).close();
			assertThat(this.proxy.stall()).isPositive();
			held.close();
			assertThat(next).succeedsWithin(Duration.ofSeconds(15))
				.satisfies((granted) -> assertThat(granted).isPresent());
		}
	}

	@Test
	void aConnectionStaysWhenZooKeeperIsSlow() throws Exception {
		HeldLock held = connected();
		long handshakes = 0;
		Duration slowFor = BOUND;
		// A replica that hears nothing for three seconds closes its connections.
		for (int tries = 0; tries < 5 && slowFor.toMillis() > 2_500; tries++) {
			held.renew();
			awaitConnections(1);
			handshakes = handshakes();
			long start = System.nanoTime();
			zooKeeper.keepAnswers();
			CompletableFuture<Optional<HeldLock>> slow = this.client.tryAcquireAsync("slow-" + this.lock,
					AcquireOptions.defaults().withMaxWait(Duration.ZERO));
			await().atMost(BOUND).until(() -> !this.client.isReachable());
			zooKeeper.mend();
			assertThat(slow).succeedsWithin(BOUND).satisfies((granted) -> granted.orElseThrow().close());
			slowFor = Duration.ofNanos(System.nanoTime() - start);
		}
		held.renew();
		held.close();
		assertThat(handshakes()).isEqualTo(handshakes).isPositive();
	}

	/** Behind one address, another replica may serve its calls. */
	@Test
	void aReplicaWithoutZooKeeperClosesItsConnections() throws Exception {
		connected().close();
		zooKeeper.keepAnswers();
		await().atMost(BOUND).until(() -> !replica.bean(ZooKeeperLocks.class).isAvailable());
		CompletableFuture<Optional<HeldLock>> next = this.client.tryAcquireAsync(this.lock, PATIENT);
		awaitConnections(0);
		zooKeeper.mend();
		assertThat(next).succeedsWithin(BOUND).satisfies((granted) -> granted.orElseThrow().close());
	}

	private static long handshakes() {
		return replica.bean(MeterRegistry.class)
			.find("http.server.requests")
			.tag("uri", "/api/v1/connection")
			.timers()
			.stream()
			.mapToLong(Timer::count)
			.sum();
	}

	@Test
	void aWaiterThatGivesUpAndClosesItsClientLeavesNoPlace() throws Exception {
		HeldLock held = connected();
		AcquireOptions lasting = PATIENT.withTtl(Duration.ofMinutes(10));
		for (int i = 0; i < 10; i++) {
			try (LockClient standby = LockClient.builder().url(replica.url()).build()) {
				CompletableFuture<Optional<HeldLock>> waiting = standby.tryAcquireAsync(this.lock, lasting);
				awaitWaiters(1);
				waiting.cancel(true);
			}
			awaitWaiters(0);
		}
		held.close();
	}

	/** The next renewal comes after minutes. */
	@ParameterizedTest
	@CsvSource({ "true, force, GONE", "false, force, GONE", "true, revoke, REVOKED", "false, revoke, REVOKED" })
	void holderIsNotifiedAtOnceWhenAnOperatorEndsItsLease(boolean isSameReplica, String how, LostLock.Reason reason)
			throws Exception {
		connected().close();
		HeldLock held = this.client.acquire(this.lock, PATIENT.withTtl(Duration.ofMinutes(20)));
		CompletableFuture<LostLock> lost = new CompletableFuture<>();
		held.onLost(lost::complete);
		String lease = Replica.lease(this.lock, held.lease());
		Replica operator = isSameReplica ? replica : second;
		Replica.Answer ended = how.equals("revoke") ? operator.post(lease + "/revoke", "{\"reason\":\"a test\"}")
				: operator.send(operator.request(lease + "?force=true&reason=test").DELETE());
		assertThat(ended.status()).isEqualTo(200);
		assertThat(lost).succeedsWithin(BOUND).satisfies((loss) -> assertThat(loss.reason()).isEqualTo(reason));
		assertThat(held.isHeld()).isFalse();
	}

	/** Its call was answered on another connection, or over HTTP. */
	@Test
	void holderIsNotifiedOfARevocationAfterAReconnect() throws Exception {
		connected().close();
		HeldLock held = this.client.acquire(this.lock, PATIENT.withTtl(Duration.ofMinutes(20)));
		CompletableFuture<LostLock> lost = new CompletableFuture<>();
		held.onLost(lost::complete);
		long start = System.nanoTime();
		Duration before = held.remaining();
		this.proxy.breakConnections();
		this.client.acquire(this.lock + "-2", PATIENT).close();
		await().atMost(BOUND)
			.until(() -> held.remaining().plusNanos(System.nanoTime() - start).compareTo(before.plusMillis(100)) > 0);
		replica.post(Replica.lease(this.lock, held.lease()) + "/revoke", "{\"reason\":\"a test\"}");
		assertThat(lost).succeedsWithin(BOUND)
			.satisfies((loss) -> assertThat(loss.reason()).isEqualTo(LostLock.Reason.REVOKED));
	}

	@Test
	void theLongestCallIsAnswered() {
		ConnectedCalls calls = new ConnectedCalls(replica.url(), "");
		String path = Replica.lease(this.lock, UUID.randomUUID());
		assertThat(calls.send("DELETE", path, "", (status, body) -> status)).succeedsWithin(BOUND);
		awaitConnections(1);
		int rest = "{'id':2,'method':'PUT','path':'','body':{'owner':''}}".length() + path.length();
		String body = "{\"owner\":\"%s\"}".formatted("x".repeat(32_767 - rest));
		assertThat(calls.send("PUT", path, body, (status, text) -> status)).succeedsWithin(BOUND).isEqualTo(400);
		calls.close();
	}

	@Test
	void waitersOfAReplicaThatStopsGoOnAtAnother() throws Exception {
		Replica stopping = Replica.start(ensemble.connectString()).awaitReady();
		try (LockClient both = LockClient.builder().url(stopping.url()).url(replica.url()).build()) {
			HeldLock held = both.acquire(this.lock);
			CompletableFuture<Optional<HeldLock>> next = both.tryAcquireAsync(this.lock, PATIENT);
			awaitWaiters(1);
			String place = replica.queue(this.lock).json().path("waiters").path(0).path("node").asString();
			stopping.close();
			held.renew();
			assertThat(replica.queue(this.lock).json().path("waiters").path(0).path("node").asString())
				.isEqualTo(place);
			held.close();
			assertThat(next).succeedsWithin(BOUND).satisfies((granted) -> assertThat(granted).isPresent());
		}
	}

	@Test
	void blockingCallbackOfAnAcquisitionDoesNotBlockTheConnection() throws Exception {
		connected().close();
		CompletableFuture<Void> done = this.client.tryAcquireAsync(this.lock, PATIENT)
			.thenAccept((granted) -> granted.orElseThrow().close());
		assertThat(done).succeedsWithin(Duration.ofSeconds(4));
	}

	@Test
	void aHangingTokenSupplierDoesNotHoldUpTheReaderOfTheConnection() throws Exception {
		Thread caller = Thread.currentThread();
		AtomicBoolean calledByReader = new AtomicBoolean();
		AtomicInteger backgroundCalls = new AtomicInteger();
		AtomicBoolean armed = new AtomicBoolean();
		CompletableFuture<String> token = new CompletableFuture<>();
		this.client.close();
		this.client = LockClient.builder()
			.url(replica.url())
			.answerTimeout(Duration.ofSeconds(1))
			.patience(BOUND)
			.defaults(PATIENT.withTtl(Duration.ofMinutes(5)))
			.bearerToken(() -> {
				calledByReader.compareAndSet(false, isReader());
				// The first call may only announce the held lock.
				boolean hangs = Thread.currentThread() != caller && backgroundCalls.incrementAndGet() > 1;
				return (hangs && armed.getAndSet(false)) ? token.join() : "";
			})
			.build();
		try (HeldLock held = connected()) {
			armed.set(true);
			// When the lease still waits, the reader causes the next call.
			var unused = this.client.tryAcquireAsync(this.lock, PATIENT.withTtl(Duration.ofSeconds(2)));
			await().atMost(BOUND).untilFalse(armed);
			assertThat(calledByReader).isFalse();
			held.renew();
			assertThat(held.isHeld()).isTrue();
		}
		finally {
			token.complete("");
		}
	}

	private static boolean isReader() {
		return StackWalker.getInstance().walk((frames) -> frames.anyMatch((at) -> at.getMethodName().equals("onText")));
	}

	/** A lock that is held while the client has its connection. */
	private HeldLock connected() throws InterruptedException {
		// If the connection opens slowly, the first call is an HTTP request.
		try (HeldLock first = this.client.acquire(this.lock)) {
			awaitConnections(1);
			assertThat(first.isHeld()).isTrue();
		}
		return this.client.acquire(this.lock);
	}

	/**
	 * Calls that went by HTTP leave idle connections. If these fall silent too, a call
	 * that is repeated on one of them waits for its timeout: HTTP has no ping.
	 */
	private HeldLock connectedWithoutHttp() throws InterruptedException {
		HeldLock held = connected();
		for (int tries = 0; tries < 20 && this.proxy.connections() > 1; tries++) {
			held.close();
			close();
			connect();
			held = connected();
		}
		assertThat(this.proxy.connections()).isOne();
		return held;
	}

	private static void awaitConnections(int count) {
		await().atMost(BOUND).until(() -> connections() == count);
	}

	private static int connections() {
		return (int) replica.bean(MeterRegistry.class).get("roster.locks.connections").gauge().value();
	}

	private void awaitWaiters(int count) {
		await().atMost(BOUND).until(() -> replica.queue(this.lock).json().path("waiters").size() == count);
	}

}
