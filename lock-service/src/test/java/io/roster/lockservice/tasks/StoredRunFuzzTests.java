package io.roster.lockservice.tasks;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.roster.locks.RunLease;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;

/** A znode or an announcement is a run that can be stored and shown, or is ignored. */
class StoredRunFuzzTests {

	private static final String ID = "9d3d7c11-7d0c-4a53-9c0e-6a2f6f1f3f12";

	static Stream<byte[]> seeds() {
		return Stream
			.of("", "null", "{}", "[]", """
					{"name":"a","result":"SKIPPED","start":"2026-01-31T04:00:00Z","reason":"BUSY","later":[]}""", """
					{"name":"\\ud800","result":"FAILED","start":"9999-12-31T23:59:59Z","durationMs":3000000000000}""",
					"""
							{"task":"a","name":"a","run":"%s","announced":true,"start":"1970-01-01T00:00:00Z"}"""
						.formatted(ID))
			.map((text) -> text.getBytes(StandardCharsets.UTF_8));
	}

	@MethodSource("seeds")
	@FuzzTest
	void isARunOrIsIgnored(byte[] data) {
		Instant now = Instant.now();
		RunLease lease = new RunLease("lock", new UUID(0, 1), new String(data, StandardCharsets.UTF_8), "owner",
				Duration.ZERO, false, Duration.ZERO, Duration.ZERO);
		Stream.concat(StoredRun.parse("task", ID, data).stream(), Announcement.lost(lease, false, now).stream())
			.forEach((run) -> {
				assertThat(run.bytes()).hasSizeLessThan(5000);
				assertThat(StoredRun.parse(run.task(), run.run().id(), run.bytes())).contains(run);
				assertThat(new TaskHistory(List.of(run)).listedRuns()).containsExactly(run.run());
			});
	}

}
