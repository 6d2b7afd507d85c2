package io.roster.discovery.spring.calls;

import java.util.concurrent.TimeUnit;

import io.roster.discovery.balance.Candidate;
import io.roster.discovery.balance.LeastRequests;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.cloud.client.DefaultServiceInstance;

import static org.assertj.core.api.Assertions.assertThat;

class CalledServicesTests {

	private long now;

	private final CalledServices services = new CalledServices(() -> this.now);

	@Test
	void unknownNamesAreLimitedAndExpireAndHideNoRealService() {
		send("bikes");
		for (int i = 0; i < 10_000; i++) {
			this.services.recordMiss("invented-" + i);
		}
		this.services.recordMiss("BIKES");
		assertThat(this.services.current()).hasSize(21);
		assertThat(this.services.isMissed("bikes")).isTrue();
		assertThat(this.services.isTruncated()).isTrue();
		this.now += TimeUnit.MINUTES.toNanos(1);
		assertThat(this.services.current().keySet()).containsExactly("bikes");
		assertThat(this.services.isMissed("bikes")).isFalse();
		assertThat(this.services.isTruncated()).isFalse();
	}

	@Test
	void aReserveCountsAsItsServiceAndALaneDoesNot() {
		send("bikes@reserve");
		send("bikes@anna");
		assertThat(this.services.current().keySet()).containsExactly("bikes", "bikes@anna");
	}

	@ParameterizedTest
	@CsvSource({ "1,true", "9,true", "10,false", "105,false" })
	void aServiceCalledEveryMinuteDoesNotAlternateBetweenIdleAndBusy(int requests, boolean idle) {
		for (int second = 0; second < 1_200; second++) {
			for (int i = 0; second % 60 == 0 && i < requests; i++) {
				send("bikes");
			}
			this.now += TimeUnit.SECONDS.toNanos(1);
			assertThat(this.services.current().values().iterator().next().isIdle(this.now)).isEqualTo(idle);
		}
		this.now += TimeUnit.SECONDS.toNanos(30);
		assertThat(this.services.current().values().iterator().next().isIdle(this.now)).isTrue();
	}

	private void send(String service) {
		this.services.recordSent(new DefaultServiceInstance("one", service, "127.0.0.1", 1, false),
				new LeastRequests<>(Candidate::of, null, (instance, ejection) -> {
				}), false);
	}

}
