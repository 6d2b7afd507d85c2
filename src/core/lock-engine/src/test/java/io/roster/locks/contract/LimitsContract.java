package io.roster.locks.contract;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;

import io.roster.locks.AcquireRequest;
import io.roster.locks.EndResult;
import io.roster.locks.LockKind;
import io.roster.locks.Mode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * What any lock refuses with its field, by the default limits.
 */
public abstract class LimitsContract extends LockContract {

	@ParameterizedTest
	@ValueSource(strings = { ".", "..", "zookeeper", "a\u0000b", "a\nb" })
	void aNameThatIsNoPathSegmentIsRefused(String name) throws Exception {
		refusal(() -> locks().acquire(AcquireRequest.exclusive(name, UUID.randomUUID(), "alice", TTL, Duration.ZERO)));
	}

	@ParameterizedTest
	@ValueSource(strings = { "a\u200bb", "a\u202eb", "cafe\u0301", "a " })
	void aNameThatLooksLikeAnotherIsRefusedWhereALockIsMade(String name) throws Exception {
		UUID lease = UUID.randomUUID();
		assertThat(refusal(() -> locks().acquire(AcquireRequest.exclusive(name, lease, "alice", TTL, Duration.ZERO))))
			.satisfies((refused) -> assertThat(refused.field()).isEqualTo("lock"))
			.hasMessageContaining("U+");
		refusal(() -> locks().declare(name, LockKind.MUTEX));
		refusal(() -> locks()
			.acquire(AcquireRequest.exclusive(List.of("a", name), lease, "alice", TTL, Duration.ZERO)));
		assertThat(get(locks().force(name, lease, "another client made it"))).isEqualTo(EndResult.GONE);
	}

	@Test
	void valueOutsideTheLimitsIsRefusedWithItsField() throws Exception {
		assertRefused("ttl", exclusive(UUID.randomUUID(), Duration.ofMillis(999), Duration.ZERO));
		assertRefused("ttl", exclusive(UUID.randomUUID(), Duration.ofHours(25), Duration.ZERO));
		assertRefused("wait", exclusive(UUID.randomUUID(), Duration.ofMinutes(6)));
		assertRefused("wait", exclusive(UUID.randomUUID(), Duration.ofMillis(-1)));
		assertRefused("metadata", new AcquireRequest(this.lock, UUID.randomUUID(), "alice", Mode.EXCLUSIVE, TTL,
				Duration.ZERO, Map.of("key", "x".repeat(5000)), null));
	}

	private void assertRefused(String field, AcquireRequest request) throws Exception {
		assertThat(refusal(() -> locks().acquire(request)).field()).isEqualTo(field);
	}

}
