package io.roster.coordination;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

import io.roster.ensemble.Clients;
import io.roster.ensemble.LocalEnsemble;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** A listener may block the event thread by mistake. */
@Tag("slow")
class EventThreadTests {

	private final AtomicLong nanos = new AtomicLong();

	@Test
	void aListenerThatBlocksTheEventThreadIsNoticedAndALostConnectionIsNot() throws Exception {
		CountDownLatch begun = new CountDownLatch(1);
		CountDownLatch end = new CountDownLatch(1);
		try (LocalEnsemble ensemble = LocalEnsemble.start(1);
				LogLines log = LogLines.of(Coordination.class);
				Coordination coordination = Coordination.connect(ensemble.connectString(), Clients.SESSION,
						new CoordinationOptions(this.nanos::get, Duration.ofMillis(200)))) {
			Mirror mirror = Expect.loaded(coordination.mirror("/servers", MirrorOptions.withData()));
			mirror.subscribe((event) -> {
				if (event instanceof MirrorEvent.Changed) {
					begun.countDown();
					awaitUninterruptibly(end);
				}
			});
			coordination.ensurePath("/servers/blocked");
			assertThat(begun.await(30, TimeUnit.SECONDS)).isTrue();
			assertThat(coordination.checkEventThread()).isTrue();
			pass();
			assertThat(coordination.checkEventThread()).isFalse();
			assertThat(coordination.checkEventThread()).isFalse();
			assertThat(log.lines()).filteredOn((line) -> line.startsWith("ERROR"))
				.singleElement()
				.asString()
				.contains("EventThreadTests.lambda");
			end.countDown();
			Expect.soon(() -> assertThat(coordination.checkEventThread()).isTrue());

			ensemble.stop(1);
			Expect.soon(() -> assertThat(mirror.handle()).isNull());
			pass();
			assertThat(coordination.checkEventThread()).isTrue();
		}
	}

	private void pass() {
		this.nanos.addAndGet(Coordination.BLOCKED_THRESHOLD.plusSeconds(1).toNanos());
	}

	private static void awaitUninterruptibly(CountDownLatch latch) {
		try {
			assertThat(latch.await(60, TimeUnit.SECONDS)).isTrue();
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

}
