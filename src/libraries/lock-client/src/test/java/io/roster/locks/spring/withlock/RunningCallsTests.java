package io.roster.locks.spring.withlock;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;

import io.micrometer.observation.Observation;
import io.roster.locks.client.LockClient;
import io.roster.locks.client.ScriptedReplica;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import static org.assertj.core.api.Assertions.assertThat;

@Tag("slow")
@ExtendWith(OutputCaptureExtension.class)
class RunningCallsTests {

	@Test
	void bothWaitsOfAShutdownShareOneTimeout(CapturedOutput log) throws InterruptedException {
		Duration timeout = Duration.ofHours(1);
		AtomicLong nanos = new AtomicLong();
		try (ScriptedReplica replica = new ScriptedReplica(ScriptedReplica.holds("7"));
				LockClient client = LockClient.builder().url(replica.url()).build()) {
			RunningCalls calls = new RunningCalls(client, timeout, () -> nanos.getAndAdd(timeout.toNanos()));
			calls.awaitBeforeDestruction();
			calls.track(new CountedLock(client, client.acquire("a", client.defaults()), client.defaults(),
					Observation.NOOP));
			assertThat(CompletableFuture.runAsync(calls::close)).succeedsWithin(Duration.ofSeconds(30));
			assertThat(log).contains("is still running");
		}
	}

}
