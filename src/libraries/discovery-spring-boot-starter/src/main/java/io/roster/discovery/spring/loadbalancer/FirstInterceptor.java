package io.roster.discovery.spring.loadbalancer;

import java.io.IOException;

import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.cloud.client.loadbalancer.BlockingLoadBalancerInterceptor;
import org.springframework.cloud.client.loadbalancer.DeferringLoadBalancerInterceptor;
import org.springframework.http.HttpRequest;
import org.springframework.http.client.ClientHttpRequestExecution;
import org.springframework.http.client.ClientHttpRequestInterceptor;
import org.springframework.http.client.ClientHttpResponse;

/**
 * The load balancer as the first interceptor of a client. Spring lets the first one build
 * the chain. So it sees the end of the chain, where nothing but the exchange with the
 * instance is left, and no other interceptor can be taken for the instance.
 */
record FirstInterceptor(ClientHttpRequestInterceptor loadBalancer,
		@Nullable ClientHttpRequestInterceptor behind) implements ClientHttpRequestInterceptor {

	/** The interceptors behind the load balancer may go on with another thread. */
	static final String ATTEMPT = FirstInterceptor.class.getName();

	FirstInterceptor(ClientHttpRequestInterceptor loadBalancer) {
		this(loadBalancer, null);
	}

	@Override
	public FirstInterceptor andThen(ClientHttpRequestInterceptor next) {
		return new FirstInterceptor(this.loadBalancer, (this.behind != null) ? this.behind.andThen(next) : next);
	}

	@Override
	public ClientHttpRequestExecution apply(ClientHttpRequestExecution end) {
		ClientHttpRequestExecution rest = rest((request, body) -> exchange(end, request, body));
		return (request, body) -> this.loadBalancer.intercept(request, body, new WatchedExecution(rest));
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
		return (request.getAttributes().get(ATTEMPT) instanceof Attempt attempt && attempt.isTo(request.getURI()))
				? attempt
					.onThisThread(() -> attempt.exchange(() -> end.execute(request, body), FirstInterceptor::status))
				: end.execute(request, body);
	}

	static int status(ClientHttpResponse answer) throws IOException {
		return answer.getStatusCode().value();
	}

	/**
	 * The interceptors behind the load balancer, with an end that reports to the
	 * {@link Attempt}.
	 */
	record WatchedExecution(ClientHttpRequestExecution rest) implements ClientHttpRequestExecution {

		@Override
		public ClientHttpResponse execute(HttpRequest request, byte[] body) throws IOException {
			return this.rest.execute(request, body);
		}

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
			return new FirstInterceptor(this).andThen(next);
		}

		@Override
		public ClientHttpRequestExecution apply(ClientHttpRequestExecution end) {
			return new FirstInterceptor(this).apply(end);
		}

	}

}
