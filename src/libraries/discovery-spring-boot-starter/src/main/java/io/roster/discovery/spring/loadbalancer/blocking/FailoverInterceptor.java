package io.roster.discovery.spring.loadbalancer.blocking;

import java.io.IOException;
import java.net.URI;

import io.roster.discovery.lane.Baggage;
import io.roster.discovery.spring.lane.AgentBaggage;
import io.roster.discovery.spring.lane.CurrentLane;
import io.roster.discovery.spring.loadbalancer.Attempt;
import io.roster.discovery.spring.loadbalancer.CurrentAttempt;
import io.roster.discovery.spring.loadbalancer.Failover;
import io.roster.discovery.spring.loadbalancer.RequestWithHeaders;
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

/**
 * The {@link Failover} adapter for {@code RestClient} and {@code RestTemplate}.
 */
public final class FailoverInterceptor extends LoadBalancerInterceptor {

	/**
	 * The request attribute that carries the attempt to the end of the chain, because
	 * later interceptors may continue on another thread.
	 */
	private static final String ATTEMPT = FailoverInterceptor.class.getName();

	private final Failover failover;

	private final CurrentLane lane;

	public FailoverInterceptor(LoadBalancerClient client, LoadBalancerRequestFactory requestFactory, Failover failover,
			CurrentLane lane) {
		super(client, requestFactory);
		this.failover = failover;
		this.lane = lane;
	}

	@Override
	public ClientHttpResponse intercept(HttpRequest request, byte[] body, ClientHttpRequestExecution execution)
			throws IOException {
		String service = request.getURI().getHost();
		Attempt first = this.failover.firstAttempt(request.getMethod(), null);
		return this.failover.send(service, first, (attempt) -> {
			ClientHttpRequestExecution sendToInstance = (instanceRequest, content) -> send(attempt, execution,
					instanceRequest, content);
			HttpRequest copy = withCopiedHeaders(request);
			try (AgentBaggage.Scope _ = AgentBaggage.of(this.lane)
				.open(() -> copy.getHeaders().getOrEmpty(Baggage.HEADER))) {
				return super.intercept(copy, body, sendToInstance);
			}
		}, ClientHttpResponse::close);
	}

	/**
	 * A {@link ReportingExecution} reports the outcome by itself, and only needs the
	 * attempt as a request attribute.
	 */
	private static ClientHttpResponse send(Attempt attempt, ClientHttpRequestExecution execution, HttpRequest request,
			byte[] body) throws IOException {
		if (execution instanceof ReportingExecution) {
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
	 * Each attempt needs a copy, because later interceptors add their headers again on a
	 * retry.
	 */
	private HttpRequest withCopiedHeaders(HttpRequest request) {
		HttpHeaders headers = HttpHeaders.copyOf(request.getHeaders());
		String current = this.lane.get();
		if (current != null) {
			String baggage = Baggage.withDefaultLane(headers.getOrEmpty(Baggage.HEADER), current);
			headers.set(Baggage.HEADER, AgentBaggage.of(this.lane).addTo(baggage));
		}
		return new RequestWithHeaders(request, headers);
	}

	static int status(ClientHttpResponse response) throws IOException {
		return response.getStatusCode().value();
	}

	/**
	 * An interceptor chain that starts with the load balancer. Spring lets the first
	 * interceptor compose the chain, so this class can wrap its end. Only the exchange
	 * with the instance remains there, so another interceptor's result cannot be
	 * attributed to the instance.
	 */
	private record FirstInterceptor(ClientHttpRequestInterceptor loadBalancer,
			@Nullable ClientHttpRequestInterceptor laterInterceptors) implements ClientHttpRequestInterceptor {

		@Override
		public FirstInterceptor andThen(ClientHttpRequestInterceptor next) {
			if (this.laterInterceptors == null) {
				return new FirstInterceptor(this.loadBalancer, next);
			}
			return new FirstInterceptor(this.loadBalancer, this.laterInterceptors.andThen(next));
		}

		@Override
		public ClientHttpRequestExecution apply(ClientHttpRequestExecution end) {
			ClientHttpRequestExecution reportingEnd = (request, body) -> exchange(end, request, body);
			ReportingExecution rest = withLaterInterceptors(reportingEnd)::execute;
			return (request, body) -> this.loadBalancer.intercept(request, body, rest);
		}

		/**
		 * Runs the load balancer, the later interceptors and the given execution. Unlike
		 * {@link #apply}, does not wrap the end of the chain for reporting.
		 */
		@Override
		public ClientHttpResponse intercept(HttpRequest request, byte[] body, ClientHttpRequestExecution execution)
				throws IOException {
			return this.loadBalancer.intercept(request, body, withLaterInterceptors(execution));
		}

		private ClientHttpRequestExecution withLaterInterceptors(ClientHttpRequestExecution end) {
			if (this.laterInterceptors == null) {
				return end;
			}
			return this.laterInterceptors.apply(end);
		}

		private static ClientHttpResponse exchange(ClientHttpRequestExecution end, HttpRequest request, byte[] body)
				throws IOException {
			HttpRequest resolved = new ResolvedRequest(request);
			if (request.getAttributes().get(ATTEMPT) instanceof Attempt attempt && attempt.targets(resolved.getURI())) {
				return CurrentAttempt.runWith(attempt,
						() -> attempt.exchange(() -> end.execute(resolved, body), FailoverInterceptor::status));
			}
			return end.execute(resolved, body);
		}

	}

	/**
	 * A request that caches its URI, which Spring Cloud's request rebuilds on each
	 * access.
	 */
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
	 * Marker for a chain of the interceptors after the load balancer whose end reports to
	 * the {@link Attempt}.
	 */
	private interface ReportingExecution extends ClientHttpRequestExecution {

	}

	/**
	 * The interceptor that Spring Cloud adds to client builders, extended to compose the
	 * chain with a {@link FirstInterceptor}.
	 */
	public static final class Deferring extends DeferringLoadBalancerInterceptor {

		public Deferring(ObjectProvider<BlockingLoadBalancerInterceptor> interceptors) {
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
