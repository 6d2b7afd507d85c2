package io.roster.locks.client;

import java.io.IOException;
import java.net.ConnectException;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.SocketAddress;
import java.net.URI;
import java.nio.channels.UnresolvedAddressException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

import io.roster.locks.Mode;
import io.roster.locks.OnDeadlock;
import io.roster.locks.client.ScriptedReplica.Step;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import static io.roster.locks.client.ScriptedReplica.answers;
import static io.roster.locks.client.ScriptedReplica.holds;
import static io.roster.locks.client.ScriptedReplica.losesTheAnswer;
import static io.roster.locks.client.ScriptedReplica.opensInVain;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.params.provider.Arguments.arguments;

/**
 * What the client does with answers that are late, lost or bad. What it does with a real
 * lock service is tested with that.
 */
class LockClientTests {

	private static final Step RELEASED = answers(200, "{\"state\":\"RELEASED\"}");

	private static final Step WAITING = answers(202, "{\"state\":\"WAITING\"}");

	private static final Step UNAVAILABLE = answers(503, "{\"title\":\"The ensemble cannot be reached\"}");

	private static final Step LOCK_HELD = answers(409, "{\"type\":\"urn:roster:problem:lock-held\",\"holders\":[]}");

	private final AtomicLong now = new AtomicLong(Long.MAX_VALUE - 1_000);

	private final List<ScriptedReplica> replicas = new ArrayList<>();

	@AfterEach
	void stop() {
		this.replicas.forEach(ScriptedReplica::close);
	}

	static Stream<Arguments> handshakes() {
		return Stream.of(arguments(Named.of("refused", answers(404, "")), 1),
				arguments(Named.of("an error", answers(503, "")), 2), arguments(Named.of("silent", opensInVain()), 1),
				arguments(Named.of("cut", (Step) (exchange) -> {
					opensInVain().answer(exchange);
					throw new IOException("cut");
				}), 1));
	}

	@ParameterizedTest
	@Tag("slow")
	@MethodSource("handshakes")
	void whereNoConnectionOpensTheCallsGoByHttp(Step handshake, int handshakes) throws InterruptedException {
		ScriptedReplica replica = replica(LOCK_HELD);
		replica.onHandshake(handshake);
		try (LockClient client = frozenClient()) {
			for (int i = 0; i < 20 && replica.handshakes() < 2; i++) {
				assertThat(client.tryAcquire("a")).isEmpty();
				pass(Duration.ofSeconds(2));
			}
		}
		assertThat(replica.handshakes()).isEqualTo(handshakes);
	}

	@Test
	void halfOfASurrogatePairIsEscaped() throws InterruptedException {
		ScriptedReplica replica = replica(LOCK_HELD);
		assertThat(client().tryAcquire("a", AcquireOptions.defaults().withOwner("\ud83d"))).isEmpty();
		assertThat(replica.bodies().get(0)).containsIgnoringCase("\"owner\":\"\\ud83d\"");
	}

	@Test
	void aNameWithHalfOfASurrogatePairIsRefusedWithoutACall() throws InterruptedException {
		ScriptedReplica replica = replica(LOCK_HELD);
		try (LockClient client = client()) {
			for (String name : List.of("half\ud83d", "half\ude00")) {
				assertThatExceptionOfType(LockRefusedException.class).isThrownBy(() -> client.tryAcquire(name))
					.withMessageContaining("'half?' has half of a surrogate pair");
			}
			assertThat(replica.calls()).isEmpty();
			assertThat(client.tryAcquire("whole?")).isEmpty();
		}
	}

	@Test
	void anEmptyNameIsRefusedWithoutACall() {
		ScriptedReplica replica = replica(answers(404, "{}"));
		try (LockClient client = client()) {
			assertThatExceptionOfType(LockRefusedException.class).isThrownBy(() -> client.acquire(""))
				.withMessageContaining("name of a lock must not be empty")
				.satisfies((refusal) -> assertThat(refusal.status()).isEqualTo(400));
			assertThat(client.tryAcquireAsync("", client.defaults())).failsWithin(Duration.ofMinutes(1))
				.withThrowableThat()
				.withCauseInstanceOf(LockRefusedException.class);
		}
		assertThat(replica.calls()).isEmpty();
	}

	@Test
	void takesSeveralLocksByOneLease() throws InterruptedException {
		ScriptedReplica replica = replica(losesTheAnswer(), holds("7"), answers(200, "{\"state\":\"HELD\"}"), RELEASED);
		try (HeldLock held = client().acquireAll(List.of("b", "a"), AcquireOptions.defaults())) {
			assertThat(held.locks()).containsExactly("b", "a");
			assertThat(held.lock()).isEqualTo("b, a");
			assertThat(held.fencingToken()).isEqualTo(7);
			held.renew();
			assertThat(replica.calls()).containsExactly("POST /api/v1/multi-locks", "POST /api/v1/multi-locks",
					"POST /api/v1/multi-locks/" + held.lease() + "/renew");
		}
		assertThat(replica.calls()).last().asString().startsWith("DELETE /api/v1/multi-locks/");
	}

	@Test
	void readerThatAMutexRejectsWaitsWithANewLeaseForTheRemainingTime() throws InterruptedException {
		Step rejectsLate = (exchange) -> {
			pass(Duration.ofSeconds(4));
			answers(409, "{\"type\":\"urn:roster:problem:mode-not-available\"}").answer(exchange);
		};
		ScriptedReplica replica = replica(rejectsLate, LOCK_HELD);
		try (LockClient client = frozenClient()) {
			AcquireOptions shared = AcquireOptions.defaults().withMode(Mode.SHARED).withMaxWait(Duration.ofSeconds(10));
			assertThat(client.tryAcquire("a", shared)).isEmpty();
		}
		assertThat(replica.calls()).hasSize(2).doesNotHaveDuplicates();
		assertThat(replica.bodies().get(1)).contains("EXCLUSIVE", "PT6S");
	}

	@Test
	void readerIsNotRetriedAfterAnotherConflict() {
		ScriptedReplica replica = replica(answers(409, "{\"type\":\"urn:roster:problem:lease-in-other-mode\"}"));
		AcquireOptions shared = AcquireOptions.defaults().withMode(Mode.SHARED);
		assertThatExceptionOfType(LockRefusedException.class).isThrownBy(() -> client().acquire("a", shared));
		assertThat(replica.calls()).hasSize(1);
	}

	@Test
	void severalLocksAreNotShared() {
		replica();
		AcquireOptions shared = AcquireOptions.defaults().withMode(Mode.SHARED);
		assertThatIllegalArgumentException().isThrownBy(() -> client().acquireAll(List.of("a"), shared));
	}

	@Test
	void repeatsTheSameCallWithTheSameLeaseWhenTheAnswerIsLost() throws InterruptedException {
		ScriptedReplica replica = replica(losesTheAnswer(), losesTheAnswer(), holds("7"), RELEASED);
		try (HeldLock held = client().acquire("bike 7/ä")) {
			assertThat(held.fencingToken()).isEqualTo(7);
			assertThat(replica.calls()).hasSize(3)
				.containsOnly("PUT /api/v1/locks/bike%207%252F%C3%A4/leases/" + held.lease());
		}
		assertThat(replica.calls()).last().asString().startsWith("DELETE ");
	}

	@Test
	void goesToTheNextReplicaWithTheSameLeaseAndStaysThere() throws InterruptedException {
		ScriptedReplica first = replica(UNAVAILABLE);
		ScriptedReplica second = replica(holds("7"), RELEASED);
		HeldLock held = client().acquire("a");
		held.close();
		assertThat(first.calls()).containsExactly("PUT /api/v1/locks/a/leases/" + held.lease());
		assertThat(second.calls()).containsExactly("PUT /api/v1/locks/a/leases/" + held.lease(),
				"DELETE /api/v1/locks/a/leases/" + held.lease());
	}

	@Test
	void goesOnWaitingWithTheSameLeaseInSeveralCalls() throws InterruptedException {
		ScriptedReplica replica = replica(WAITING, WAITING, holds("7"), RELEASED);
		client().acquire("a").close();
		assertThat(replica.calls()).hasSize(4);
		assertThat(replica.calls().subList(0, 3)).containsOnly(replica.calls().get(0));
	}

	@Test
	void givesUpItsPlaceWhenTheWaitHasPassed() throws InterruptedException {
		ScriptedReplica replica = replica((exchange) -> {
			pass(Duration.ofSeconds(11));
			WAITING.answer(exchange);
		}, RELEASED);
		assertThatExceptionOfType(LockTimeoutException.class).isThrownBy(() -> frozenClient().acquire("a"))
			.withMessage("lock a was not free within PT10S");
		assertThat(replica.calls()).hasSize(2).last().asString().startsWith("DELETE ");
	}

	@Test
	void timeoutNamesTheHolderInOneLineWithoutAFurtherRequest() {
		ScriptedReplica replica = replica((exchange) -> {
			pass(Duration.ofSeconds(11));
			answers(202, """
					{"state":"WAITING","holder":{"lock":"a","owner":"web\\n1","sinceMs":3723400}}""").answer(exchange);
		}, RELEASED);
		assertThatExceptionOfType(LockTimeoutException.class).isThrownBy(() -> frozenClient().acquire("a"))
			.withMessage("lock a was not free within PT10S: web?1 has held a for at least PT1H2M3S");
		assertThat(replica.calls()).hasSize(2);
	}

	@Test
	void tryAcquireOfABusyLockReturnsEmpty() throws InterruptedException {
		ScriptedReplica replica = replica(LOCK_HELD);
		assertThat(client().tryAcquire("a")).isEmpty();
		assertThat(replica.calls()).hasSize(1);
		assertThat(replica.bodies().get(0)).contains("\"wait\":\"PT0S\"");
	}

	/** The first call may have taken a place in the queue, or may take one yet. */
	@Test
	void aLeaseIsGivenBackIfARepeatedCallIsRefused() throws InterruptedException {
		ScriptedReplica replica = replica(ScriptedReplica.losesTheAnswer(), LOCK_HELD, RELEASED);
		assertThat(client().tryAcquire("a")).isEmpty();
		Awaitility.await().atMost(Duration.ofSeconds(30)).untilAsserted(() -> assertThat(replica.calls()).hasSize(3));
		assertThat(replica.calls().get(2)).startsWith("DELETE ").endsWith(replica.calls().get(1).substring(4));
	}

	@Test
	void aPlaceInTheQueueIsGivenBackIfTheNextCallIsRefused() {
		ScriptedReplica replica = replica(WAITING, answers(429, "{\"type\":\"urn:roster:problem:too-many-locks\"}"),
				RELEASED);
		assertThatExceptionOfType(LockRefusedException.class).isThrownBy(() -> client().acquire("a"));
		await().atMost(Duration.ofSeconds(30)).untilAsserted(() -> assertThat(replica.calls()).hasSize(3));
		assertThat(replica.calls()).last().asString().startsWith("DELETE ");
	}

	/** At the limit, a replica still keeps the place of the first call. */
	@Test
	void leaseIsReleasedIfARepeatedCallGets429() {
		ScriptedReplica replica = replica(losesTheAnswer(), (exchange) -> {
			pass(Duration.ofMinutes(1));
			answers(429, "{\"type\":\"urn:roster:problem:too-many-requests\"}").answer(exchange);
		}, RELEASED);
		assertThatExceptionOfType(LockRefusedException.class).isThrownBy(() -> frozenClient().acquire("a"));
		await().atMost(Duration.ofSeconds(30)).untilAsserted(() -> assertThat(replica.calls()).hasSize(3));
		assertThat(replica.calls()).last().asString().startsWith("DELETE ");
	}

	@Test
	void aGrantIsGivenBackIfItsRenewalIsRefused() {
		ScriptedReplica replica = replica((exchange) -> {
			pass(Duration.ofSeconds(31));
			holds("7").answer(exchange);
		}, answers(400, "{}"), RELEASED);
		AcquireOptions options = AcquireOptions.defaults().withMaxWait(Duration.ofMinutes(1));
		assertThatExceptionOfType(LockRefusedException.class).isThrownBy(() -> frozenClient().acquire("a", options));
		await().atMost(Duration.ofSeconds(30)).untilAsserted(() -> assertThat(replica.calls()).hasSize(3));
		assertThat(replica.calls()).last().asString().startsWith("DELETE ");
	}

	/** As when the process may not start another thread. */
	@Test
	void anErrorInTheHttpClientEndsTheCall() throws InterruptedException {
		int port = replica(LOCK_HELD).url().getPort();
		AtomicBoolean isBroken = new AtomicBoolean();
		ProxySelector before = ProxySelector.getDefault();
		ProxySelector.setDefault(new ProxySelector() {

			@Override
			public List<Proxy> select(URI uri) {
				// The clients of concurrent tests use this selector, too.
				if (isBroken.get() && uri.getPort() == port) {
					throw new OutOfMemoryError("an error that this test makes");
				}
				return List.of(Proxy.NO_PROXY);
			}

			@Override
			public void connectFailed(URI uri, SocketAddress address, IOException failure) {
				// The client tells it.
			}

		});
		try (LockClient client = builder().build()) {
			assertThat(client.tryAcquire("a")).isEmpty();
			isBroken.set(true);
			CompletableFuture<?> call = client.tryAcquireAsync("a", client.defaults());
			await().atMost(Duration.ofSeconds(60)).until(call::isCompletedExceptionally);
			isBroken.set(false);
		}
		finally {
			ProxySelector.setDefault(before);
		}
	}

	/** As when the memory is full for a moment. */
	@Test
	void anErrorAfterTheGrantEndsTheCallAndReleasesTheLock() {
		ScriptedReplica replica = replica(holds("7"), RELEASED);
		LockClient client = builder().timer((delay, task) -> {
			throw new OutOfMemoryError("an error that this test makes");
		}).build();
		CompletableFuture<?> call = client.tryAcquireAsync("a", client.defaults());
		await().atMost(Duration.ofSeconds(30)).until(call::isCompletedExceptionally);
		await().atMost(Duration.ofSeconds(30)).until(() -> replica.calls().size() == 2);
		assertThat(replica.calls()).last().asString().startsWith("DELETE ");
		assertThat(client.heldLocks()).isEmpty();
	}

	@Test
	void acquireThatRefusesDeadlocksThrowsDeadlockException() throws InterruptedException {
		ScriptedReplica replica = replica(
				answers(409, "{\"type\":\"urn:roster:problem:deadlock\",\"detail\":\"a waits for b, b waits for a\"}"),
				holds("7"));
		LockClient client = client();
		assertThatExceptionOfType(DeadlockException.class)
			.isThrownBy(() -> client.acquire("a", AcquireOptions.defaults().withOnDeadlock(OnDeadlock.REFUSE)))
			.withMessageContaining("a waits for b, b waits for a");
		client.acquire("a");
		assertThat(replica.bodies().get(0)).contains("\"onDeadlock\":\"REFUSE\"");
		assertThat(replica.bodies().get(1)).doesNotContain("onDeadlock");
	}

	@Test
	void aRefusalIsNotRepeated() {
		ScriptedReplica replica = replica(
				answers(400, "{\"title\":\"The request is not valid\",\"detail\":\"ttl is too short\"}"));
		assertThatExceptionOfType(LockRefusedException.class).isThrownBy(() -> client().acquire("a"))
			.withMessageContaining("ttl is too short")
			.satisfies((ex) -> assertThat(ex.status()).isEqualTo(400));
		assertThat(replica.calls()).hasSize(1);
	}

	@Test
	void notFoundWithoutABodyIsReportedAsARefusalWithoutReason() {
		replica(answers(404, ""));
		assertThatExceptionOfType(LockRefusedException.class).isThrownBy(() -> client().acquire("a"))
			.withMessageContaining("404: it gave no reason");
	}

	@Test
	void aFailureAtTheDefaultAddressNamesTheLineForRosterJar() {
		URI byDefault = URI.create("http://127.0.0.1:8770");
		assertThat(Replicas.configurationHint(byDefault, new ConnectException()))
			.endsWith("roster.locks.client.urls=http://127.0.0.1:8760");
		assertThat(Replicas.configurationHint(URI.create("http://locks:8770"), new ConnectException())).isEmpty();
	}

	@Test
	void unresolvedHostIsDescribedInTheFailure() {
		Throwable failure = new ConnectException().initCause(new UnresolvedAddressException());
		assertThat(Replicas.describe(failure)).contains("cannot be resolved");
		assertThat(Replicas.describe(new IOException("cut"))).contains("cut");
	}

	@ParameterizedTest
	@ValueSource(strings = { "too-many-locks", "too-many-own-locks", "quota-exceeded" })
	void aQuotaIsARefusalAndNoOutage(String type) {
		ScriptedReplica replica = replica(
				answers(429, "{\"type\":\"urn:roster:problem:%s\",\"detail\":\"There are 9 locks\"}".formatted(type)));
		LockClient client = client();
		assertThatExceptionOfType(LockRefusedException.class).isThrownBy(() -> client.acquire("a"))
			.withMessageContaining("There are 9 locks")
			.satisfies((ex) -> assertThat(ex.status()).isEqualTo(429));
		assertThat(replica.calls()).hasSize(1);
		assertThat(client.isReachable()).isTrue();
	}

	@Test
	@Tag("slow")
	void aLimitIsARefusalAndNoOutage() {
		replica((exchange) -> {
			pass(Duration.ofSeconds(6));
			answers(429, "{\"title\":\"Too many requests\",\"detail\":\"100 in a second\"}").answer(exchange);
		});
		LockClient client = frozenClient();
		assertThatExceptionOfType(LockRefusedException.class).isThrownBy(() -> client.acquire("a"))
			.withMessageContaining("100 in a second");
		assertThat(client.isReachable()).isTrue();
	}

	/**
	 * A job of the application may fill the common pool for as long as it holds the lock.
	 */
	@Test
	void furtherAttemptsNeedNoThreadOfTheApplication() throws Exception {
		replica(UNAVAILABLE, holds("7"), RELEASED);
		withBusyPool(() -> {
			try (HeldLock held = client().acquire("a")) {
				assertThat(held.fencingToken()).isEqualTo(7);
			}
		});
	}

	/** Java's HTTP client tells of a refused connection on the common pool. */
	@Test
	void aLockIsRenewedAtAnotherReplicaWithoutAThreadOfTheApplication() throws Exception {
		ScriptedReplica gone = replica(holds("7"));
		ScriptedReplica other = replica(holds("7"), RELEASED);
		withBusyPool(() -> {
			try (HeldLock held = builder().answerTimeout(Duration.ofMillis(500)).build().acquire("a")) {
				gone.close();
				held.renew();
				assertThat(other.calls()).isNotEmpty().allMatch((call) -> call.endsWith("/renew"));
			}
		});
	}

	private static void withBusyPool(ThrowingCallable job) throws Exception {
		CountDownLatch free = new CountDownLatch(1);
		CompletableFuture<?>[] busy = Stream.generate(() -> CompletableFuture.runAsync(() -> awaitQuietly(free)))
			.limit(4 * Runtime.getRuntime().availableProcessors())
			.toArray(CompletableFuture[]::new);
		try {
			assertThatCode(job).doesNotThrowAnyException();
		}
		finally {
			free.countDown();
			CompletableFuture.allOf(busy).join();
		}
	}

	/** Threads that have begun the calls may stay for a moment, and do nothing. */
	@Test
	@Tag("slow")
	void waitsOverHttpNeedNoThreads() {
		CountDownLatch free = new CountDownLatch(1);
		ScriptedReplica replica = replica((exchange) -> {
			awaitQuietly(free);
			RELEASED.answer(exchange);
		});
		AcquireOptions patient = AcquireOptions.defaults().withMaxWait(AcquireOptions.FOREVER);
		try (LockClient client = client()) {
			for (int i = 0; i < 100; i++) {
				CompletableFuture<?> unused = client.tryAcquireAsync("a", patient);
			}
			await().atMost(Duration.ofSeconds(30)).until(() -> replica.calls().size() == 100);
			await().atMost(Duration.ofSeconds(30)).until(() -> busyThreads() < 10);
			free.countDown();
		}
	}

	/** The threads of all clients that have a task. */
	private static long busyThreads() {
		return Thread.getAllStackTraces()
			.entrySet()
			.stream()
			.filter((thread) -> thread.getKey().getName().startsWith("roster-locks-http"))
			.filter((thread) -> Stream.of(thread.getValue())
				.noneMatch((frame) -> frame.getMethodName().equals("getTask")))
			.count();
	}

	/** One that waits for ever makes an attempt every few seconds. */
	@Test
	void failedAttemptsDoNotAccumulateCallbacks() throws Exception {
		ScriptedReplica replica = replica(UNAVAILABLE);
		Replicas asked;
		CompletableFuture<ServiceResponse> call;
		try (LockClient client = client()) {
			asked = client.replicas();
			call = asked.send(() -> new Request("GET", "/", "", Duration.ofSeconds(5)), Long.MAX_VALUE / 2);
			await().atMost(Duration.ofSeconds(30)).until(() -> replica.calls().size() >= 3);
			assertThat(call.getNumberOfDependents()).isOne();
			call.cancel(true);
		}
	}

	@Test
	void theWaitingPlacesAreGivenBackBeforeTheClientIsClosed() {
		ScriptedReplica replica = replica(WAITING);
		LockClient client = client();
		CompletableFuture<?> waiting = client.tryAcquireAsync("a",
				AcquireOptions.defaults().withMaxWait(AcquireOptions.FOREVER));
		await().atMost(Duration.ofSeconds(30)).until(() -> !replica.calls().isEmpty());
		client.close();
		assertThat(replica.calls()).anyMatch((call) -> call.startsWith("DELETE"));
		assertThat(waiting).isCompletedExceptionally();
	}

	@Test
	void responseThatIsNotJsonIsRetried() throws InterruptedException {
		ScriptedReplica replica = replica(answers(200, "<html>welcome</html>"), holds("7"), RELEASED);
		client().acquire("a").close();
		assertThat(replica.calls()).hasSize(3);
	}

	@ParameterizedTest
	@ValueSource(ints = { 200, 202 })
	void anEmptyAnswerIsNeitherARenewalNorARefusal(int status) throws InterruptedException {
		ScriptedReplica replica = replica(holds("7"), answers(status, ""), holds("7"), RELEASED);
		try (HeldLock held = client().acquire("a")) {
			held.renew();
			assertThat(replica.calls()).filteredOn((call) -> call.endsWith("/renew")).hasSize(2);
		}
	}

	@Test
	void unrelatedJsonResponseFailsAsUnavailable() {
		replica(answers(200, "{\"status\":\"UP\"}"));
		assertThatExceptionOfType(LockUnavailableException.class).isThrownBy(() -> client().tryAcquire("a"))
			.withMessageContaining("UP");
	}

	@Test
	void theDeadlineCountsFromTheSendingAnd99PercentOfTheTtl() throws InterruptedException {
		replica((exchange) -> {
			pass(Duration.ofSeconds(4));
			holds("7").answer(exchange);
		}, RELEASED);
		// A renewal would be due at once, and would move the deadline.
		AcquireOptions options = AcquireOptions.defaults().withTtl(Duration.ofSeconds(10)).withoutRenewal();
		HeldLock held = frozenClient().acquire("a", options);
		assertThat(held.remaining()).isEqualTo(Duration.ofMillis(5_900));
		pass(Duration.ofMillis(5_899));
		assertThat(held.isHeld()).isTrue();
		pass(Duration.ofMillis(1));
		assertThat(held.isHeld()).isFalse();
	}

	@Test
	void aLeaseThatIsOldWhenItIsGrantedIsRenewedBeforeItIsUsed() throws InterruptedException {
		ScriptedReplica replica = replica((exchange) -> {
			pass(Duration.ofSeconds(11));
			holds("7").answer(exchange);
		}, holds("7"), RELEASED);
		HeldLock held = frozenClient().acquire("a",
				AcquireOptions.defaults().withTtl(Duration.ofSeconds(10)).withMaxWait(Duration.ofMinutes(1)));
		assertThat(held.remaining()).isEqualTo(Duration.ofMillis(9_900));
		assertThat(replica.calls().get(1)).isEqualTo("POST /api/v1/locks/a/leases/" + held.lease() + "/renew");
		assertThat(replica.bodies().get(1)).isEqualTo("{\"fencingToken\":\"7\"}");
	}

	@Test
	void aRenewalThatFindsTheLeaseGoneEndsIt() throws InterruptedException {
		replica(holds("7"), answers(410, "{\"detail\":\"it expired\"}"), RELEASED);
		HeldLock held = client().acquire("a");
		assertThatExceptionOfType(LeaseLostException.class).isThrownBy(held::renew).withMessageContaining("it expired");
		assertThat(held.isHeld()).isFalse();
		held.close();
	}

	@Test
	void closedLockCannotBeRenewedAndIsReleasedOnce() throws InterruptedException {
		ScriptedReplica replica = replica(holds("7"), RELEASED);
		HeldLock held = client().acquire("a");
		held.close();
		held.close();
		assertThat(held.isHeld()).isFalse();
		assertThatIllegalStateException().isThrownBy(held::renew);
		assertThat(replica.calls()).hasSize(2);
	}

	@Test
	void aReleaseIsRepeatedUntilItIsAnswered() throws InterruptedException {
		ScriptedReplica replica = replica(holds("7"), losesTheAnswer(), UNAVAILABLE, RELEASED);
		client().acquire("a").close();
		assertThat(replica.calls()).hasSize(4);
		assertThat(replica.calls().subList(1, 4)).allMatch((call) -> call.startsWith("DELETE "));
	}

	@Test
	void leaseOfAnUnansweredAcquireIsReleasedInTheBackground() {
		ScriptedReplica replica = replica(UNAVAILABLE);
		LockClient client = builder().patience(Duration.ofMillis(200)).build();
		assertThatExceptionOfType(LockUnavailableException.class).isThrownBy(() -> client.tryAcquire("a"))
			.withMessageContaining("503");
		await().atMost(Duration.ofSeconds(30))
			.until(() -> replica.calls().stream().anyMatch((call) -> call.startsWith("DELETE ")));
	}

	@Test
	void anInterruptedWaitGivesUpItsPlace() throws Exception {
		CountDownLatch asked = new CountDownLatch(1);
		CountDownLatch never = new CountDownLatch(1);
		ScriptedReplica replica = replica((exchange) -> {
			asked.countDown();
			awaitQuietly(never);
		}, RELEASED);
		CompletableFuture<Class<?>> thrown = new CompletableFuture<>();
		Thread waiting = new Thread(() -> {
			try {
				client().acquire("a");
			}
			catch (InterruptedException ex) {
				thrown.complete(ex.getClass());
			}
		});
		waiting.start();
		assertThat(asked.await(30, TimeUnit.SECONDS)).isTrue();
		waiting.interrupt();
		assertThat(thrown).succeedsWithin(Duration.ofSeconds(30)).isEqualTo(InterruptedException.class);
		await().atMost(Duration.ofSeconds(30))
			.until(() -> replica.calls().stream().anyMatch((call) -> call.startsWith("DELETE ")));
		never.countDown();
	}

	@Test
	@Tag("slow")
	void aCallerWhoseFutureTimesOutLeavesTheQueue() {
		CountDownLatch never = new CountDownLatch(1);
		ScriptedReplica replica = replica((exchange) -> awaitQuietly(never), RELEASED);
		CompletableFuture<?> waiting = client()
			.tryAcquireAsync("a", AcquireOptions.defaults().withMaxWait(AcquireOptions.FOREVER))
			.orTimeout(1, TimeUnit.SECONDS);
		await().atMost(Duration.ofSeconds(30))
			.until(() -> replica.calls().stream().anyMatch((call) -> call.startsWith("DELETE ")));
		assertThat(waiting).isCompletedExceptionally();
		never.countDown();
	}

	@Test
	void theStackTraceOfARefusalNamesTheCaller() {
		replica(answers(400, "{\"title\":\"The request is not valid\"}"));
		assertThatExceptionOfType(LockRefusedException.class).isThrownBy(() -> client().acquire("a"))
			.satisfies((ex) -> assertThat(ex.getStackTrace())
				.anyMatch((frame) -> frame.getClassName().equals(LockClientTests.class.getName())));
	}

	@Test
	void badArgumentsAreRefusedWithTheirValue() {
		assertThatIllegalArgumentException().isThrownBy(() -> LockClient.builder().build());
		assertThatIllegalArgumentException().isThrownBy(() -> LockClient.builder().url(URI.create("localhost:8770")))
			.withMessageContaining("localhost:8770");
		assertThatIllegalArgumentException().isThrownBy(() -> LockClient.builder().connectTimeout(Duration.ZERO))
			.withMessageContaining("PT0S");
		assertThatIllegalArgumentException()
			.isThrownBy(() -> AcquireOptions.defaults().withMaxWait(Duration.ofSeconds(-1)));
		assertThatIllegalArgumentException().isThrownBy(() -> AcquireOptions.defaults().withTtl(Duration.ZERO));
	}

	private ScriptedReplica replica(Step... script) {
		ScriptedReplica replica = new ScriptedReplica(script);
		this.replicas.add(replica);
		return replica;
	}

	private LockClientBuilder builder() {
		// Long enough for no renewal to come in between on the slowest machine.
		return LockClient.builder()
			.urls(this.replicas.stream().map(ScriptedReplica::url).toList())
			.owner("test")
			.connectTimeout(Duration.ofSeconds(30))
			.defaults(AcquireOptions.defaults().withTtl(Duration.ofHours(1)));
	}

	private LockClient client() {
		return builder().build();
	}

	/**
	 * A client whose time stands still, shortly before its ticker overflows.
	 */
	private LockClient frozenClient() {
		return builder().ticker(this.now::get).build();
	}

	private void pass(Duration time) {
		this.now.addAndGet(time.toNanos());
	}

	private static void awaitQuietly(CountDownLatch latch) {
		try {
			latch.await(30, TimeUnit.SECONDS);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

}
