package io.roster.discovery.spring.loadbalancer;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

import io.roster.discovery.lane.Lanes;
import jakarta.servlet.http.HttpServletRequest;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.HttpRequestLoadBalancerRequest;
import org.springframework.cloud.client.loadbalancer.LoadBalancerClient;
import org.springframework.cloud.gateway.server.mvc.handler.ProxyExchange;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpMethod;
import org.springframework.http.HttpRequest;
import org.springframework.http.converter.HttpMessageConverter;
import org.springframework.web.servlet.function.ServerRequest;
import org.springframework.web.servlet.function.ServerResponse;
import org.springframework.web.util.UriComponentsBuilder;

/**
 * The rule of {@link FailoverInterceptor} for Spring Cloud Gateway on WebMVC. Its load
 * balancer filter has chosen the first instance; each further one is chosen here. A body
 * goes to another instance only as long as nothing of it has been read.
 */
final class FailoverProxyExchange implements ProxyExchange {

	private final ProxyExchange exchange;

	private final ObjectProvider<LoadBalancerClient> loadBalancer;

	private final FailoverPolicy policy;

	FailoverProxyExchange(ProxyExchange exchange, ObjectProvider<LoadBalancerClient> loadBalancer,
			FailoverPolicy policy) {
		this.exchange = exchange;
		this.loadBalancer = loadBalancer;
		this.policy = policy;
	}

	@Override
	public RequestBuilder request(ServerRequest request) {
		return this.exchange.request(request);
	}

	@Override
	public ServerResponse exchange(Request request) {
		Attempt attempt = (Attempt) request.getServerRequest().attributes().get(Attempt.ATTRIBUTE);
		ServiceInstance instance = (attempt != null) ? attempt.instance() : null;
		// the fallback of a route may be another one, which has the same attributes
		if (attempt == null || instance == null || !attempt.isTo(uri(request))) {
			return this.exchange.exchange(request);
		}
		ObservedServletRequest served = new ObservedServletRequest(request.getServerRequest().servletRequest(),
				attempt);
		Request observed = hasBody(served) ? observed(request, served) : request;
		for (int number = 1;; number++) {
			try {
				return attempt
					.onThisThread(sending(observed, attempt, number, Lanes.serviceOf(instance.getServiceId())));
			}
			catch (IOException ex) {
				throw new UncheckedIOException(ex);
			}
			catch (RuntimeException ex) {
				if (served.isRead() || !this.policy.allowsAnother(number, request.getMethod(), attempt.failure())) {
					throw ex;
				}
				attempt = new Attempt(null).numbered(number + 1, this.policy);
				served.next(attempt);
			}
		}
	}

	private Attempt.Sending<ServerResponse> sending(Request request, Attempt attempt, int number, String service) {
		return (number == 1) ? () -> send(request, attempt)
				: () -> this.loadBalancer.getObject().execute(service, new NextRequest(request, attempt));
	}

	private ServerResponse send(Request request, Attempt attempt) {
		try {
			ServerResponse answer = this.exchange.exchange(request);
			attempt.answered(answer.statusCode().value());
			return answer;
		}
		catch (RuntimeException ex) {
			attempt.failedHereOrElsewhere(ex);
			throw ex;
		}
	}

	private static boolean hasBody(HttpServletRequest request) {
		try {
			return !request.getInputStream().isFinished();
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	private Request observed(Request request, ObservedServletRequest served) {
		List<HttpMessageConverter<?>> converters = request.getServerRequest().messageConverters();
		return copy(request, ServerRequest.create(served, converters), uri(request));
	}

	private Request copy(Request request, ServerRequest served, URI uri) {
		RequestBuilder copy = this.exchange.request(served)
			.method(request.getMethod())
			.headers(request.getHeaders())
			.uri(uri);
		request.getResponseConsumers().forEach(copy::responseConsumer);
		return copy.build();
	}

	private static URI uri(Request request) {
		return Objects.requireNonNull(request.getUri(), "the request has no URI");
	}

	/** The gateway has encoded the whole URI, and decides about the scheme as here. */
	private static URI uri(Request request, ServiceInstance instance) {
		return UriComponentsBuilder.fromUri(uri(request))
			.scheme(instance.isSecure() ? "https" : "http")
			.host(instance.getHost())
			.port(instance.getPort())
			.build(true)
			.toUri();
	}

	/** Tells the load balancer the method and the path, as the first attempt does. */
	private final class NextRequest implements HttpRequestLoadBalancerRequest<ServerResponse>, HttpRequest {

		private final Request request;

		private final Attempt attempt;

		private final Map<String, Object> attributes = new HashMap<>();

		NextRequest(Request request, Attempt attempt) {
			this.request = request;
			this.attempt = attempt;
		}

		@Override
		public ServerResponse apply(ServiceInstance instance) {
			return send(copy(this.request, this.request.getServerRequest(), uri(this.request, instance)), this.attempt);
		}

		@Override
		public HttpRequest getHttpRequest() {
			return this;
		}

		@Override
		public HttpMethod getMethod() {
			return this.request.getMethod();
		}

		@Override
		public URI getURI() {
			return uri(this.request);
		}

		@Override
		public HttpHeaders getHeaders() {
			return this.request.getHeaders();
		}

		@Override
		public Map<String, Object> getAttributes() {
			return this.attributes;
		}

	}

	/**
	 * Puts it before the gateway's own, which serves all kinds of routes.
	 */
	static final class Replacement implements BeanPostProcessor {

		private final BeanFactory beans;

		Replacement(BeanFactory beans) {
			this.beans = beans;
		}

		@Override
		public Object postProcessAfterInitialization(Object bean, String name) {
			return (bean instanceof ProxyExchange exchange) ? new FailoverProxyExchange(exchange,
					this.beans.getBeanProvider(LoadBalancerClient.class), this.beans.getBean(FailoverPolicy.class))
					: bean;
		}

	}

}
