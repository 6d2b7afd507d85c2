package io.roster.locks.audit;

import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.roster.ensemble.Loggers;
import io.roster.locks.AuditRecord;
import io.roster.locks.Lease;
import io.roster.locks.LeaseState;
import io.roster.locks.LockEvent;
import io.roster.locks.Mode;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

import static org.assertj.core.api.Assertions.assertThat;

/** A log that does not follow holds nobody up. */
@Isolated("stalls the audit log of the whole process")
class AuditTrailTests {

	private static final int MORE_THAN_WAIT = 10_100;

	private final List<String> lines = new CopyOnWriteArrayList<>();

	private final CountDownLatch mayWrite = new CountDownLatch(1);

	@Test
	void linesForWhichTheLogIsTooSlowAreLeftOutAndCounted() {
		Logger logger = Loggers.of("io.roster.locks.audit");
		SlowAppender appender = new SlowAppender();
		appender.start();
		logger.addAppender(appender);
		try (AuditTrail trail = new AuditTrail(Clock.systemUTC())) {
			for (int i = 0; i < MORE_THAN_WAIT; i++) {
				trail.accept(expired(i));
			}
			assertThat(trail.page(List.of(), trail.revision(), (record) -> true, -1, MORE_THAN_WAIT).records())
				.hasSize(1_000);
			this.mayWrite.countDown();
			Awaitility.await()
				.atMost(Duration.ofSeconds(30))
				.until(() -> this.lines.stream().anyMatch((line) -> line.contains("were left out")));
		}
		finally {
			this.mayWrite.countDown();
			logger.detachAppender(appender);
		}
	}

	@Test
	void grantsDoNotPushOutAnExpiry() {
		try (AuditTrail trail = new AuditTrail(Clock.systemUTC())) {
			trail.accept(expired(1));
			for (int i = 2; i < 1_100; i++) {
				trail.accept(granted(i));
			}
			assertThat(trail.page(List.of(), trail.revision(), (record) -> true, -1, 2_000).records()).hasSize(1_001)
				.first()
				.extracting(AuditRecord::change)
				.isEqualTo(AuditRecord.Change.EXPIRED);
		}
	}

	private static LockEvent granted(int revision) {
		return new LockEvent.Granted(
				new Lease("lock", "lease", "alice", Mode.EXCLUSIVE, LeaseState.HELD, 0, "1", "30s", 30_000), null,
				false, Duration.ZERO, revision);
	}

	private static LockEvent expired(int revision) {
		return new LockEvent.Ended("lock", "node", "lease", "alice", null, LockEvent.Cause.EXPIRED, null, null, null,
				revision, null);
	}

	private final class SlowAppender extends AppenderBase<ILoggingEvent> {

		@Override
		protected void append(ILoggingEvent event) {
			try {
				AuditTrailTests.this.mayWrite.await();
			}
			catch (InterruptedException ex) {
				Thread.currentThread().interrupt();
			}
			AuditTrailTests.this.lines.add(event.getFormattedMessage());
		}

	}

}
