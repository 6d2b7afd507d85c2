package io.roster.discovery.spring.loadbalancer;

import java.io.IOException;

import io.roster.discovery.lane.Baggage;
import io.roster.discovery.spring.lane.CurrentLane;
import org.jspecify.annotations.Nullable;

import org.springframework.cloud.client.loadbalancer.LoadBalancerClient;
import org.springframework.cloud.client.loadbalancer.LoadBalancerInterceptor;
import org.springframework.cloud.client.loadbalancer.LoadBalancerRequestFactory;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpRequest;
import org.springframework.http.client.ClientHttpRequestExecution;
import org.springframework.http.client.ClientHttpRequestInterceptor;
import org.springframework.http.client.ClientHttpResponse;
import org.springframework.http.client.support.HttpRequestWrapper;

/**
 * Sends a request whose instance could not be connected to to the next one, and one whose
 * connection ended without an answer too, if its method is idempotent. The load balancer
 * passes the instance over by then. A timeout is the caller's: it is not tried again.
 */
final class FailoverInterceptor extends LoadBalancerInterceptor {

	private final FailoverPolicy policy;

	private final CurrentLane lane;

	FailoverInterceptor(LoadBalancerClient client, LoadBalancerRequestFactory requestFactory, FailoverPolicy policy,
			CurrentLane lane) {
		super(client, requestFactory);
		this.policy = policy;
		this.lane = lane;
	}

	@Override
	public ClientHttpResponse intercept(HttpRequest request, byte[] body, ClientHttpRequestExecution execution)
			throws IOException {
		for (int number = 1;; number++) {
			Attempt attempt = new Attempt(null).numbered(number, this.policy);
			try (attempt) {
				return attempt.onThisThread(() -> super.intercept(new OwnHeaders(request, this.lane.get()), body,
						(one, content) -> send(attempt, execution, one, content)));
			}
			catch (IOException | RuntimeException ex) {
				if (!this.policy.allowsAnother(number, request.getMethod(), attempt.failure())) {
					throw ex;
				}
			}
		}
	}

	private static ClientHttpResponse send(Attempt attempt, ClientHttpRequestExecution execution, HttpRequest request,
			byte[] body) throws IOException {
		if (execution instanceof FirstInterceptor.WatchedExecution) {
			request.getAttributes().put(FirstInterceptor.ATTEMPT, attempt);
			return execution.execute(request, body);
		}
		return attempt.exchange(() -> execution.execute(request, body), FirstInterceptor::status);
	}

	@Override
	public ClientHttpRequestInterceptor andThen(ClientHttpRequestInterceptor next) {
		return new FirstInterceptor(this).andThen(next);
	}

	@Override
	public ClientHttpRequestExecution apply(ClientHttpRequestExecution execution) {
		return new FirstInterceptor(this).apply(execution);
	}

	/**
	 * The interceptors behind this one add headers, and do so again at the next instance.
	 */
	private static final class OwnHeaders extends HttpRequestWrapper {

		private final HttpHeaders headers;

		OwnHeaders(HttpRequest request, @Nullable String lane) {
			super(request);
			this.headers = HttpHeaders.copyOf(request.getHeaders());
			if (lane != null) {
				this.headers.set(Baggage.HEADER,
						Baggage.withDefaultLane(this.headers.getOrEmpty(Baggage.HEADER), lane));
			}
		}

		@Override
		public HttpHeaders getHeaders() {
			return this.headers;
		}

	}

}
