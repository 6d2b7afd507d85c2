package io.roster.locks.spring.withlock;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;

import io.micrometer.observation.Observation;
import io.roster.locks.RunLease;
import io.roster.locks.client.AcquireOptions;
import io.roster.locks.client.LockClient;
import io.roster.locks.client.ScriptedReplica;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

@Tag("slow")
@ExtendWith(OutputCaptureExtension.class)
class RunningCallsTests {

	@Test
	void onlyTheRunOfATaskGetsTheLongWait() throws InterruptedException {
		try (ScriptedReplica replica = new ScriptedReplica(ScriptedReplica.holds("7"));
				LockClient client = LockClient.builder().url(replica.url()).build()) {
			RunningCalls calls = new RunningCalls(client);
			AcquireOptions announced = client.defaults().withMetadata(Map.of(RunLease.METADATA_KEY, "{}"));
			CountedLock run = new CountedLock(client, client.acquire("a", announced), announced, Observation.NOOP);
			calls.track(run);
			calls.track(new CountedLock(client, client.acquire("b"), client.defaults(), Observation.NOOP));
			calls.awaitTasks(Duration.ofSeconds(-1));
			Thread shutdown = Thread.ofPlatform().daemon().start(() -> calls.awaitTasks(Duration.ofHours(1)));
			await().atMost(Duration.ofSeconds(30)).until(() -> shutdown.getState() == Thread.State.WAITING);
			run.ended.complete(true);
			assertThat(shutdown.join(Duration.ofSeconds(30))).isTrue();
		}
	}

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
