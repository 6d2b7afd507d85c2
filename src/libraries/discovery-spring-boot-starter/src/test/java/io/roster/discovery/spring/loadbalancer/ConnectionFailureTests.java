package io.roster.discovery.spring.loadbalancer;

import java.io.IOException;
import java.net.ConnectException;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpTimeoutException;

import io.roster.discovery.balance.Outcome;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.http.HttpMethod;

import static org.assertj.core.api.Assertions.assertThat;

class ConnectionFailureTests {

	@ParameterizedTest
	@ValueSource(strings = { "GET", "POST", "PATCH" })
	void aRequestThatWasNeverSentMayGoToAnotherWhateverItIs(String method) {
		Outcome refused = ConnectionFailure.of(new RuntimeException(new ConnectException("refused")));
		assertThat(refused).isEqualTo(Outcome.REFUSED);
		assertThat(repeats(refused, HttpMethod.valueOf(method))).isTrue();
		assertThat(ConnectionFailure.of(new HttpConnectTimeoutException("connect"))).isEqualTo(refused);
	}

	@Test
	void aRequestThatMayHaveBeenCarriedOutGoesToAnotherOnlyIfItIsIdempotent() {
		Outcome reset = ConnectionFailure.of(new IOException(new SocketException("reset")));
		assertThat(reset).isEqualTo(Outcome.DROPPED);
		assertThat(repeats(reset, HttpMethod.GET)).isTrue();
		assertThat(repeats(reset, HttpMethod.PUT)).isTrue();
		assertThat(repeats(reset, HttpMethod.POST)).isFalse();
	}

	@Test
	void aTimeoutOrAnInterruptIsNoFailureOfTheConnection() {
		assertThat(ConnectionFailure.of(new HttpTimeoutException("slow"))).isEqualTo(Outcome.FAILED);
		assertThat(ConnectionFailure.of(new SocketTimeoutException("slow"))).isEqualTo(Outcome.FAILED);
		assertThat(ConnectionFailure.of(new IOException(new InterruptedException()))).isEqualTo(Outcome.CANCELLED);
		assertThat(repeats(Outcome.CANCELLED, HttpMethod.GET)).isFalse();
	}

	@Test
	void aFailureOfTheApplicationSaysNothingAboutTheConnection() {
		assertThat(ConnectionFailure.of(new IllegalStateException("bad"))).isEqualTo(Outcome.UNKNOWN);
		assertThat(ConnectionFailure.of(null)).isEqualTo(Outcome.UNKNOWN);
	}

	private static boolean repeats(Outcome outcome, HttpMethod method) {
		return new Failover(5, (service) -> null).first(method, null).attempts().repeatAfter(outcome, 0);
	}

}
