package io.roster.http.client;

import java.net.http.HttpHeaders;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

class StreamSilenceTests {

	@ParameterizedTest
	@CsvSource({ "Roster-Heartbeat-Ms, 60000, 180", "Roster-Heartbeat-Ms, 20, 3", "Other, 1, 15" })
	void theLimitFollowsTheHeartbeatOfTheServer(String header, String value, long limitSeconds) {
		long limit = TimeUnit.SECONDS.toNanos(limitSeconds);
		AtomicLong now = new AtomicLong();
		StreamSilence silence = new StreamSilence(now::get);
		silence.headersReceived(HttpHeaders.of(Map.of(header, List.of(value)), (name, text) -> true));
		now.addAndGet(limit);
		silence.dataReceived();
		now.addAndGet(limit);
		assertThat(silence.isTooLong()).isFalse();
		now.incrementAndGet();
		assertThat(silence.isTooLong()).isTrue();
	}

}
