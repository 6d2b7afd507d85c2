package io.roster.locks.queue;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.stream.Stream;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.roster.locks.ClaimedTask;
import io.roster.locks.Mode;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Any lock name and owner are either a claim or an ordinary lease. */
class ClaimedTaskFuzzTests {

	static Stream<byte[]> seeds() {
		return Stream.of("", "task:Shop.mail:0123abcd 2026-01-31T04:00:00Z", "task:a:b:20260131 2026-02-31T04:00:00Z")
			.map((text) -> text.getBytes(StandardCharsets.UTF_8));
	}

	@MethodSource("seeds")
	@FuzzTest
	void isAClaimOrAnOrdinaryLease(byte[] data) {
		String[] parts = new String(data, StandardCharsets.UTF_8).split(" ", 2);
		String lock = parts[0];
		String owner = parts[parts.length - 1];
		ClaimedTask.of(lock, Mode.SHARED, owner).ifPresent((task) -> {
			assertThat(ClaimedTask.mayHaveClaims(lock)).isTrue();
			assertThat(lock).startsWith("task:" + task.name() + ":");
			assertThat(task.due()).isEqualTo(Instant.parse(owner));
		});
	}

}
