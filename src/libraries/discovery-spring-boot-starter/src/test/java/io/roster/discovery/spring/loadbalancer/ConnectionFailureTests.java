package io.roster.discovery.spring.loadbalancer;

import java.io.IOException;
import java.net.ConnectException;
import java.net.HttpURLConnection;
import java.net.ProtocolException;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpTimeoutException;

import io.roster.discovery.balance.AttemptOutcome;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.http.HttpMethod;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

class ConnectionFailureTests {

	@ParameterizedTest
	@ValueSource(strings = { "GET", "POST", "PATCH" })
	void anUnsentRequestMayBeRetriedRegardlessOfItsMethod(String method) {
		AttemptOutcome refused = ConnectionFailure.of(new RuntimeException(new ConnectException("refused")));
		assertThat(refused).isEqualTo(AttemptOutcome.REFUSED);
		assertThat(repeats(refused, HttpMethod.valueOf(method))).isTrue();
		assertThat(ConnectionFailure.of(new HttpConnectTimeoutException("connect"))).isEqualTo(refused);
	}

	@Test
	void aRequestThatMayHaveBeenCarriedOutGoesToAnotherOnlyIfItIsIdempotent() {
		AttemptOutcome reset = ConnectionFailure.of(new IOException(new SocketException("reset")));
		assertThat(reset).isEqualTo(AttemptOutcome.DROPPED);
		assertThat(repeats(reset, HttpMethod.GET)).isTrue();
		assertThat(repeats(reset, HttpMethod.PUT)).isTrue();
		assertThat(repeats(reset, HttpMethod.POST)).isFalse();
	}

	@Test
	void aTimeoutOrAnInterruptIsNoFailureOfTheConnection() {
		assertThat(ConnectionFailure.of(new HttpTimeoutException("slow"))).isEqualTo(AttemptOutcome.FAILED);
		assertThat(ConnectionFailure.of(new SocketTimeoutException("slow"))).isEqualTo(AttemptOutcome.FAILED);
		assertThat(ConnectionFailure.of(new IOException(new InterruptedException())))
			.isEqualTo(AttemptOutcome.CANCELLED);
		assertThat(repeats(AttemptOutcome.CANCELLED, HttpMethod.GET)).isFalse();
	}

	@Test
	void aMethodThatTheClientRejectsDoesNotCountAgainstTheInstance() throws IOException {
		HttpURLConnection unconnected = (HttpURLConnection) URI.create("http://127.0.0.1:0").toURL().openConnection();
		Throwable rejected = catchThrowable(() -> unconnected.setRequestMethod("PATCH"));
		assertThat(rejected).isInstanceOf(ProtocolException.class);
		assertThat(ConnectionFailure.of(rejected)).isEqualTo(AttemptOutcome.UNKNOWN);
		assertThat(ConnectionFailure.isMalformedResponse(new IOException(rejected))).isFalse();
		assertThat(ConnectionFailure.isMalformedResponse(new ProtocolException("Invalid status line"))).isTrue();
	}

	@Test
	void aFailureOfTheApplicationSaysNothingAboutTheConnection() {
		assertThat(ConnectionFailure.of(new IllegalStateException("bad"))).isEqualTo(AttemptOutcome.UNKNOWN);
		assertThat(ConnectionFailure.of(null)).isEqualTo(AttemptOutcome.UNKNOWN);
	}

	private static boolean repeats(AttemptOutcome outcome, HttpMethod method) {
		return new Failover(5, (service) -> null).firstAttempt(method, null).attempts().retryAfter(outcome, 0);
	}

}
