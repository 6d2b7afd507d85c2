package io.roster.locks.replica;

import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.roster.coordination.MemoryConnection;
import io.roster.coordination.MemoryEnsemble;
import io.roster.ensemble.Loggers;
import io.roster.locks.AcquireRequest;
import io.roster.locks.AcquireResult;
import io.roster.locks.InvalidLockRequestException;
import io.roster.locks.lease.LeaseProtocol;
import io.roster.locks.lease.PendingRequest;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

class LeaseDriverTests {

	private static final UUID BROKEN = new UUID(0, 1);

	private final MovedTime time = new MovedTime();

	private boolean isMended;

	private final Replica replica = MemoryReplica.over(new MemoryConnection(new MemoryEnsemble(), false), this.time,
			(lease, queues, now) -> {
				if (BROKEN.equals(lease.id()) && !this.isMended) {
					throw new IllegalStateException("a failure that this test makes");
				}
				return LeaseProtocol.next(lease, queues, now);
			});

	@Test
	void aLeaseWhoseStepFailsIsNotInTheWayOfTheOthersAndItsRequestsFail() {
		this.replica.open();
		PendingRequest.Acquire broken = acquire("a", BROKEN);
		PendingRequest.Acquire other = acquire("b", new UUID(0, 2));
		this.replica.executor.execute(() -> {
			this.replica.state.add(BROKEN, broken);
			this.replica.state.add(new UUID(0, 2), other);
		});
		assertThat(broken.future()).isCompletedExceptionally();
		assertThat(other.future()).isCompletedWithValueMatching(AcquireResult.Held.class::isInstance);
	}

	@Test
	void aFailureThatLastsIsLoggedOnceAndTheStepIsTriedAgainEachSecond() {
		Logger logger = Loggers.of(LeaseDriver.class);
		ListAppender<ILoggingEvent> log = new ListAppender<>() {

			/**
			 * An event would otherwise take the name of the thread that first asks for
			 * it.
			 */
			@Override
			protected void append(ILoggingEvent event) {
				event.prepareForDeferredProcessing();
				super.append(event);
			}

		};
		log.start();
		this.replica.open();
		this.isMended = true;
		PendingRequest.Acquire held = acquire("a", BROKEN);
		this.replica.executor.execute(() -> this.replica.state.add(BROKEN, held));
		this.isMended = false;
		logger.addAppender(log);
		PendingRequest.Acquire broken = acquire("a", BROKEN);
		this.replica.executor.execute(() -> this.replica.state.add(BROKEN, broken));
		this.time.advance(Duration.ofSeconds(30));
		for (int i = 0; i < 3; i++) {
			this.replica.tick();
			this.time.advance(Duration.ofSeconds(1));
		}
		logger.detachAppender(log);
		assertThat(broken.future()).isCompletedExceptionally();
		assertThat(log.list).filteredOn((line) -> line.getThreadName().equals(Thread.currentThread().getName()))
			.hasSize(1);
		assertThat(this.replica.state.find(BROKEN)).isNotNull();
		this.isMended = true;
		this.replica.tick();
		assertThat(this.replica.state.find(BROKEN)).isNull();
	}

	@Test
	void ticksAreRequestedOnlyWhileATimerIsNear() {
		AtomicInteger requests = new AtomicInteger();
		this.time.stop();
		this.replica.open();
		this.replica.onTickNeeded(requests::incrementAndGet);
		this.replica.tick();
		assertThat(requests).hasValue(0);
		UUID lease = new UUID(0, 2);
		assertThat(this.replica.driver.submit(lease, acquire("a", lease))).isCompleted();
		this.time.advance(Duration.ofSeconds(27));
		this.replica.tick();
		assertThat(requests).hasValue(0);
		this.time.advance(Duration.ofSeconds(2));
		this.replica.tick();
		assertThat(requests).hasPositiveValue();
		this.time.advance(Duration.ofMinutes(1));
		this.replica.tick();
		requests.set(0);
		this.replica.tick();
		assertThat(requests).hasValue(0);
	}

	/** Another replica knows that the id is in use. This one learns it too late. */
	@Test
	void aCallWhoseLeaseIsOneOfAnotherLockFailsAndLeavesNothingBehind() {
		MemoryEnsemble ensemble = new MemoryEnsemble();
		MemoryConnection late = new MemoryConnection(ensemble, true);
		AtomicInteger steps = new AtomicInteger();
		Replica lagging = replica(late, (lease, queues, now) -> {
			if (steps.incrementAndGet() > 1_000) {
				throw new IllegalStateException("the steps have no end");
			}
			return LeaseProtocol.next(lease, queues, now);
		});
		late.passAll();
		UUID lease = new UUID(0, 3);
		assertThat(replica(new MemoryConnection(ensemble, false), LeaseProtocol::next).driver.submit(lease,
				acquire("a", lease)))
			.isCompletedWithValueMatching(AcquireResult.Held.class::isInstance);
		CompletableFuture<AcquireResult> second = lagging.driver.submit(lease, acquire("b", lease));
		late.passAll();
		assertThatThrownBy(second::join).hasCauseInstanceOf(InvalidLockRequestException.class);
		assertThat(steps).hasValueLessThan(100);
		assertThat(ensemble.names("/locks/b")).isEmpty();
	}

	private Replica replica(MemoryConnection connection, LeaseDriver.Protocol protocol) {
		Replica made = MemoryReplica.over(connection, this.time, protocol);
		made.open();
		return made;
	}

	private PendingRequest.Acquire acquire(String lock, UUID lease) {
		PendingRequest.Acquire request = new PendingRequest.Acquire(
				AcquireRequest.exclusive(lock, lease, "alice", Duration.ofSeconds(30), Duration.ZERO));
		request.recordArrival(this.replica.now(), Duration.ofSeconds(10));
		return request;
	}

}
