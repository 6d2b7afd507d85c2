package io.roster.discovery.spring.loadbalancer;

import java.io.IOException;
import java.net.URI;

import io.roster.discovery.lane.Baggage;
import io.roster.discovery.spring.lane.CurrentLane;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.cloud.client.loadbalancer.BlockingLoadBalancerInterceptor;
import org.springframework.cloud.client.loadbalancer.DeferringLoadBalancerInterceptor;
import org.springframework.cloud.client.loadbalancer.LoadBalancerClient;
import org.springframework.cloud.client.loadbalancer.LoadBalancerInterceptor;
import org.springframework.cloud.client.loadbalancer.LoadBalancerRequestFactory;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpRequest;
import org.springframework.http.client.ClientHttpRequestExecution;
import org.springframework.http.client.ClientHttpRequestInterceptor;
import org.springframework.http.client.ClientHttpResponse;
import org.springframework.http.client.support.HttpRequestWrapper;

/** The adapter of {@link Failover} for {@code RestClient} and {@code RestTemplate}. */
final class FailoverInterceptor extends LoadBalancerInterceptor {

	/** The interceptors behind the load balancer may go on with another thread. */
	private static final String ATTEMPT = FailoverInterceptor.class.getName();

	private final Failover failover;

	private final CurrentLane lane;

	FailoverInterceptor(LoadBalancerClient client, LoadBalancerRequestFactory requestFactory, Failover failover,
			CurrentLane lane) {
		super(client, requestFactory);
		this.failover = failover;
		this.lane = lane;
	}

	@Override
	public ClientHttpResponse intercept(HttpRequest request, byte[] body, ClientHttpRequestExecution execution)
			throws IOException {
		return this.failover.send(request.getURI().getHost(), this.failover.first(request.getMethod(), null),
				(attempt) -> super.intercept(withOwnHeaders(request), body,
						(one, content) -> send(attempt, execution, one, content)),
				ClientHttpResponse::close);
	}

	private static ClientHttpResponse send(Attempt attempt, ClientHttpRequestExecution execution, HttpRequest request,
			byte[] body) throws IOException {
		if (execution instanceof WatchedExecution) {
			request.getAttributes().put(ATTEMPT, attempt);
			return execution.execute(request, body);
		}
		return attempt.exchange(() -> execution.execute(request, body), FailoverInterceptor::status);
	}

	@Override
	public ClientHttpRequestInterceptor andThen(ClientHttpRequestInterceptor next) {
		return new FirstInterceptor(this, next);
	}

	@Override
	public ClientHttpRequestExecution apply(ClientHttpRequestExecution execution) {
		return new FirstInterceptor(this, null).apply(execution);
	}

	/**
	 * The interceptors behind this one add headers, and do so again at the next instance.
	 */
	private HttpRequest withOwnHeaders(HttpRequest request) {
		HttpHeaders headers = HttpHeaders.copyOf(request.getHeaders());
		String current = this.lane.get();
		if (current != null) {
			headers.set(Baggage.HEADER, Baggage.withDefaultLane(headers.getOrEmpty(Baggage.HEADER), current));
		}
		return new RequestWithHeaders(request, headers);
	}

	static int status(ClientHttpResponse answer) throws IOException {
		return answer.getStatusCode().value();
	}

	/**
	 * The load balancer as the first interceptor of a client. Spring lets the first one
	 * build the chain. So it sees the end of the chain, where nothing but the exchange
	 * with the instance is left, and no other interceptor can be taken for the instance.
	 */
	private record FirstInterceptor(ClientHttpRequestInterceptor loadBalancer,
			@Nullable ClientHttpRequestInterceptor behind) implements ClientHttpRequestInterceptor {

		@Override
		public FirstInterceptor andThen(ClientHttpRequestInterceptor next) {
			return new FirstInterceptor(this.loadBalancer, (this.behind != null) ? this.behind.andThen(next) : next);
		}

		@Override
		public ClientHttpRequestExecution apply(ClientHttpRequestExecution end) {
			WatchedExecution rest = rest((request, body) -> exchange(end, request, body))::execute;
			return (request, body) -> this.loadBalancer.intercept(request, body, rest);
		}

		@Override
		public ClientHttpResponse intercept(HttpRequest request, byte[] body, ClientHttpRequestExecution execution)
				throws IOException {
			return this.loadBalancer.intercept(request, body, rest(execution));
		}

		private ClientHttpRequestExecution rest(ClientHttpRequestExecution end) {
			return (this.behind != null) ? this.behind.apply(end) : end;
		}

		private static ClientHttpResponse exchange(ClientHttpRequestExecution end, HttpRequest request, byte[] body)
				throws IOException {
			HttpRequest resolved = new ResolvedRequest(request);
			if (request.getAttributes().get(ATTEMPT) instanceof Attempt attempt && attempt.isTo(resolved.getURI())) {
				return attempt.onThisThread(
						() -> attempt.exchange(() -> end.execute(resolved, body), FailoverInterceptor::status));
			}
			return end.execute(resolved, body);
		}

	}

	/** A request that keeps its URI. Spring Cloud's request builds it at each access. */
	private static final class ResolvedRequest extends HttpRequestWrapper {

		private final URI uri;

		ResolvedRequest(HttpRequest request) {
			super(request);
			this.uri = request.getURI();
		}

		@Override
		public URI getURI() {
			return this.uri;
		}

	}

	/**
	 * The interceptors behind the load balancer, with an end that reports to the
	 * {@link Attempt}.
	 */
	private interface WatchedExecution extends ClientHttpRequestExecution {

	}

	/**
	 * What Spring Cloud adds to the builder of a client.
	 */
	static final class Deferring extends DeferringLoadBalancerInterceptor {

		Deferring(ObjectProvider<BlockingLoadBalancerInterceptor> interceptors) {
			super(interceptors);
		}

		@Override
		public ClientHttpRequestInterceptor andThen(ClientHttpRequestInterceptor next) {
			return new FirstInterceptor(this, next);
		}

		@Override
		public ClientHttpRequestExecution apply(ClientHttpRequestExecution end) {
			return new FirstInterceptor(this, null).apply(end);
		}

	}

}
