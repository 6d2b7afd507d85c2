package io.roster.locks.client;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

import io.roster.locks.client.LostLock.Reason;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import static io.roster.locks.client.ScriptedReplica.holds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.awaitility.Awaitility.await;

/** The longest hold, with time that is moved by hand. */
class MaxHoldTests {

	private static final Duration BOUND = Duration.ofSeconds(30);

	private static final AcquireOptions FORTY_SECONDS = AcquireOptions.defaults()
		.withMaxHold(Duration.ofSeconds(40))
		.withoutRenewal();

	private final MovedTime time = new MovedTime();

	private final List<LostLock> lost = new CopyOnWriteArrayList<>();

	private final ScriptedReplica replica = new ScriptedReplica(holds("7"));

	private final LockClient client = LockClient.builder()
		.url(this.replica.url())
		.ticker(this.time::now)
		.timer(this.time)
		.onLost(this.lost::add)
		.build();

	@AfterEach
	void stop() {
		this.client.close();
		this.replica.close();
	}

	@Test
	void lockIsLostAndReleasedOnceDespiteItsRenewal() throws InterruptedException {
		HeldLock held = this.client.acquire("a", FORTY_SECONDS);
		this.time.pass(Duration.ofSeconds(20));
		held.renew();
		assertThat(held.remaining()).hasSeconds(20);
		this.time.pass(Duration.ofSeconds(20));
		await().atMost(BOUND).untilAsserted(() -> {
			assertThat(methods()).containsExactly("PUT", "POST", "DELETE");
			assertThat(this.lost).extracting(LostLock::reason).containsExactly(Reason.HELD_TOO_LONG);
		});
		assertThatExceptionOfType(LeaseLostException.class).isThrownBy(held::close).withMessageContaining("maxHold");
		assertThat(methods()).hasSize(3);
	}

	@Test
	void pausedHolderSeesTheLossBeforeAnyTimerRuns() throws InterruptedException {
		HeldLock held = this.client.acquire("a", FORTY_SECONDS.withTtl(Duration.ofHours(1)));
		this.time.jump(Duration.ofSeconds(40));
		assertThat(held.isHeld()).isFalse();
		assertThatExceptionOfType(LeaseLostException.class).isThrownBy(held::renew).withMessageContaining("PT40S");
	}

	@Test
	void keepAtLeastOutlastsTheHold() throws InterruptedException {
		HeldLock held = this.client.acquire("a", FORTY_SECONDS.withTtl(Duration.ofMinutes(1)));
		held.keepAtLeast(Duration.ofMinutes(1));
		this.time.pass(Duration.ofSeconds(40));
		assertThat(held.isHeld()).isFalse();
		await().atMost(BOUND).until(() -> this.replica.bodies().getLast().contains("\"endAfter\":\"PT20S\""));
		held.close();
		assertThat(methods()).containsExactly("PUT", "POST");
	}

	@Test
	void earlierExpiryKeepsItsReason() throws InterruptedException {
		HeldLock held = this.client.acquire("a", FORTY_SECONDS);
		this.time.jump(Duration.ofMinutes(1));
		assertThatExceptionOfType(LeaseLostException.class).isThrownBy(held::close)
			.withMessageContaining("not renewed in time");
	}

	@Test
	void maxHoldIsPositiveAndUnlimitedByDefault() {
		assertThatIllegalArgumentException().isThrownBy(() -> FORTY_SECONDS.withMaxHold(Duration.ZERO));
		assertThatIllegalArgumentException().isThrownBy(() -> FORTY_SECONDS.withMaxHold(Duration.ofSeconds(-1)));
		assertThat(FORTY_SECONDS.withMaxHold(ChronoUnit.FOREVER.getDuration()).maxHold())
			.isEqualTo(AcquireOptions.defaults().maxHold())
			.isEqualTo(AcquireOptions.FOREVER);
	}

	private List<String> methods() {
		return this.replica.calls().stream().map((call) -> call.substring(0, call.indexOf(' '))).toList();
	}

}
