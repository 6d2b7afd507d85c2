package io.roster.testing;

import java.io.IOException;
import java.net.URI;
import java.net.URLConnection;
import java.time.Duration;
import java.util.List;

import io.roster.locks.client.AcquireOptions;
import io.roster.locks.client.HeldLock;
import io.roster.locks.client.LockClient;
import io.roster.locks.client.LockTimeoutException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

@SpringBootTest(webEnvironment = WebEnvironment.NONE, properties = "spring.cloud.zookeeper.enabled=false")
@EmbeddedRoster
class EmbeddedLocksTests {

	private static final AcquireOptions AT_ONCE = AcquireOptions.defaults().withMaxWait(Duration.ZERO);

	@Autowired
	private LockClient locks;

	@Test
	void lockHasOneHolderAtATimeAndTokensGrow() throws InterruptedException {
		long first;
		try (HeldLock held = this.locks.acquire("bike 1")) {
			first = held.fencingToken();
			held.renew();
			assertThat(this.locks.tryAcquire("bike 1", AT_ONCE)).isEmpty();
		}
		try (HeldLock held = this.locks.acquire("bike 1")) {
			assertThat(held.fencingToken()).isGreaterThan(first);
			held.extend(Duration.ofMinutes(2));
			assertThat(held.isHeld()).isTrue();
		}
	}

	@Test
	void closedLockIsFreeAfterKeepAtLeastInsteadOfItsTtl() throws InterruptedException {
		HeldLock held = this.locks.acquire("bike-3");
		held.keepAtLeast(Duration.ofSeconds(1));
		held.close();
		this.locks.acquire("bike-3", AcquireOptions.defaults().withMaxWait(Duration.ofSeconds(20))).close();
	}

	@Test
	void severalLocksAreTakenAtOnce() throws InterruptedException {
		try (HeldLock both = this.locks.acquireAll(List.of("bike-1", "bike-2"), AcquireOptions.defaults())) {
			both.renew();
			assertThat(this.locks.tryAcquire("bike-2", AT_ONCE)).isEmpty();
		}
		assertThat(this.locks.tryAcquire("bike-2", AT_ONCE)).isPresent();
	}

	@ParameterizedTest
	@ValueSource(ints = { 0, 50 })
	void timeoutNamesTheHolderOfTheBusyLock(int waitMillis) throws InterruptedException {
		AcquireOptions impatient = AT_ONCE.withMaxWait(Duration.ofMillis(waitMillis));
		String holder = ".*: billing-1 has held bike-5 for at least PT[\\d.]+S";
		try (HeldLock _ = this.locks.acquire("bike-5", AT_ONCE.withOwner("billing-1"))) {
			assertThatExceptionOfType(LockTimeoutException.class)
				.isThrownBy(() -> this.locks.acquire("bike-5", impatient))
				.withMessageMatching(holder);
			assertThatExceptionOfType(LockTimeoutException.class)
				.isThrownBy(() -> this.locks.acquireAll(List.of("bike-4", "bike-5"), impatient))
				.withMessageMatching(holder);
		}
	}

	@Test
	void noAnswerWaitsForADelayedAck(@Value("${roster.locks.client.urls}") String url) throws IOException {
		URLConnection connection = URI.create(url + "/api/v1/locks").toURL().openConnection();
		assertThat(connection.getHeaderField("Connection")).isEqualTo("close");
	}

}
