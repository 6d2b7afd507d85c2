package io.roster.discovery.spring.loadbalancer;

import java.io.EOFException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.net.ProtocolException;
import java.net.SocketTimeoutException;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

import io.micrometer.observation.ObservationRegistry;
import io.roster.discovery.balance.Candidate;
import io.roster.discovery.balance.LeastRequests;
import io.roster.discovery.balance.Routing;
import io.roster.discovery.spring.Peer;
import io.roster.ensemble.RefusingPort;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import reactor.core.publisher.Mono;

import org.springframework.cloud.client.DefaultServiceInstance;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.LoadBalancerProperties;
import org.springframework.http.HttpMethod;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

class RetryRulesTests {

	private final LoadBalancerProperties properties = new LoadBalancerProperties();

	private final Failover failover = new Failover(4, (service) -> this.properties);

	private final List<Attempt> sent = new ArrayList<>();

	static Stream<Arguments> failures() {
		return Stream.of(Arguments.of(new ConnectException(), 4, 4),
				Arguments.of(new UncheckedIOException(new ConnectException()), 4, 4),
				Arguments.of(new SocketTimeoutException("Connect timed out"), 4, 4),
				Arguments.of(new IOException("request not processed by peer"), 4, 4),
				Arguments.of(new EOFException(), 4, 1),
				Arguments.of(new IOException(new GeneralSecurityException()), 4, 1),
				Arguments.of(new SocketTimeoutException("Read timed out"), 1, 1),
				Arguments.of(new SocketTimeoutException(), 1, 1), Arguments.of(new InterruptedIOException(), 1, 1),
				Arguments.of(new ProtocolException(), 1, 1),
				Arguments.of(new IOException("too many concurrent streams"), 1, 1),
				Arguments.of(new IOException(new IllegalStateException()), 1, 1),
				Arguments.of(new IllegalStateException(), 1, 1));
	}

	@ParameterizedTest
	@MethodSource("failures")
	void theExceptionDecidesHowOftenARequestIsSent(Exception failure, int gets, int posts) {
		assertAttempts(HttpMethod.GET, failure, Attempt::markDirectExchange, gets);
		assertAttempts(HttpMethod.POST, failure, Attempt::markDirectExchange, posts);
	}

	@ParameterizedTest
	@MethodSource("failures")
	void aRequestWhoseBodyIsConsumedIsNotRetried(Exception failure) {
		assertAttempts(HttpMethod.PUT, failure, Attempt::markBodyConsumed, 1);
	}

	@ParameterizedTest
	@MethodSource("failures")
	void withRetriesTurnedOffAPutIsSentAsOftenAsAPost(Exception failure, int gets, int posts) {
		this.properties.getRetry().setEnabled(false);
		assertAttempts(HttpMethod.PUT, failure, Attempt::markDirectExchange, posts);
	}

	/** The unprocessed stream may belong to a redirect that the client has followed. */
	@ParameterizedTest
	@CsvSource({ "GET, 4", "POST, 1" })
	void anUnprocessedStreamOfUnknownOriginMayHaveArrived(HttpMethod method, int expected) {
		assertAttempts(method, new IOException("request not processed by peer"), (attempt) -> {
		}, expected);
	}

	/** If the instance accepts connections, the target of its redirect has refused. */
	@ParameterizedTest
	@CsvSource({ "true, 4", "false, 1" })
	void aRefusalAtAReachableInstanceIsRetriedOnlyInADirectExchange(boolean direct, int expected) {
		try (Peer peer = Peer.answering()) {
			ServiceInstance instance = new DefaultServiceInstance("1", "bikes", "127.0.0.1", peer.port(), false);
			LeastRequests<ServiceInstance> balancer = new LeastRequests<>(Candidate::of, null, (ejected, ejection) -> {
			});
			assertAttempts(HttpMethod.POST, new ConnectException(), (attempt) -> {
				attempt.begin(instance, balancer.begin(instance, Routing.BALANCED), ObservationRegistry.NOOP);
				if (direct) {
					attempt.markDirectExchange();
				}
			}, expected);
		}
	}

	@ParameterizedTest
	@CsvSource({ "0, 4", "65536, 4", "65537, 2", "-1, 2" })
	void aDroppedUploadIsRetriedOnce(long bytes, int expected) {
		assertAttempts(HttpMethod.PUT, new EOFException(), (attempt) -> attempt.recordBodyLength(bytes), expected);
	}

	@Test
	void theRetriesOfTheHttpClientCountUnlessTheConnectionWasRefused() {
		LeastRequests<ServiceInstance> balancer = new LeastRequests<>(Candidate::of, null, (ejected, ejection) -> {
		});
		ServiceInstance first = new DefaultServiceInstance("1", "bikes", "127.0.0.1", RefusingPort.shared(), false);
		ServiceInstance second = new DefaultServiceInstance("2", "bikes", "127.0.0.1", RefusingPort.shared(), false);
		Consumer<Attempt> clientRetry = (attempt) -> {
			attempt.begin(first, balancer.begin(first, Routing.BALANCED), ObservationRegistry.NOOP);
			attempt.reportOnCompletion();
			CurrentAttempt.recordClientRetry(second);
		};
		assertAttempts(HttpMethod.GET, new EOFException(), clientRetry, 2);
		assertAttempts(HttpMethod.GET, new ConnectException(), clientRetry, 4);
	}

	@ParameterizedTest
	@CsvSource({ "GET, 503, true, 3", "GET, 503, false, 1", "GET, 500, true, 1", "GET, 200, true, 1",
			"POST, 503, true, 1", "PATCH, 503, true, 1" })
	void onlyAConfiguredStatusIsRetriedAndEarlierResponsesAreDiscarded(HttpMethod method, int status, boolean enabled,
			int expected) throws IOException {
		this.properties.getRetry().setEnabled(enabled);
		this.properties.getRetry().setRetryableStatusCodes(Set.of(503));
		this.properties.getRetry().setMaxRetriesOnNextServiceInstance(2);
		NumberedResponses blocking = new NumberedResponses(status);
		Attempt first = this.failover.firstAttempt(method, null);
		assertThat(this.failover.send("bikes", first, blocking::respond, blocking.discarded::add)).isEqualTo(expected);
		assertThat(blocking.discarded).hasSize(expected - 1).doesNotContain(expected);
		NumberedResponses reactive = new NumberedResponses(status);
		assertThat(this.failover.sendAsync("bikes", method, reactive).block()).isEqualTo(expected);
		assertThat(reactive.discarded).isEqualTo(blocking.discarded);
	}

	private void assertAttempts(HttpMethod method, Exception failure, Consumer<Attempt> preparation, int expected) {
		Failover.BlockingFunction<Attempt, Integer> adapter = (attempt) -> {
			this.sent.add(attempt);
			preparation.accept(attempt);
			return attempt.exchange(() -> rethrow(failure), (status) -> status);
		};
		this.sent.clear();
		Attempt first = this.failover.firstAttempt(method, null);
		assertThatThrownBy(() -> this.failover.send("bikes", first, adapter, (response) -> {
		})).matches((thrown) -> thrown == failure || thrown.getCause() == failure);
		assertThat(this.sent).as("blocking %s", method).hasSize(expected);
		this.sent.clear();
		Mono<Integer> response = this.failover.sendAsync("bikes", method,
				(attempt) -> Mono.fromCallable(() -> CurrentAttempt.runWith(attempt, () -> adapter.apply(attempt))));
		assertThatThrownBy(response::block).hasStackTraceContaining(failure.toString());
		assertThat(this.sent).as("reactive %s", method).hasSize(expected);
	}

	private static int rethrow(Exception failure) throws IOException {
		if (failure instanceof IOException checked) {
			throw checked;
		}
		throw (RuntimeException) failure;
	}

	/** Answers each attempt with its number. */
	private static final class NumberedResponses implements Failover.AsyncAdapter<Integer> {

		private final List<Integer> discarded = new ArrayList<>();

		private final int status;

		private int count;

		NumberedResponses(int status) {
			this.status = status;
		}

		Integer respond(Attempt attempt) throws IOException {
			this.count++;
			return attempt.exchange(() -> this.count, (response) -> this.status);
		}

		@Override
		public Mono<Integer> send(Attempt attempt) {
			return Mono.fromCallable(() -> respond(attempt));
		}

		@Override
		public Mono<Void> discard(Integer response) {
			return Mono.fromRunnable(() -> this.discarded.add(response));
		}

	}

}
