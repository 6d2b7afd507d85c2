package io.roster.discovery.spring.loadbalancer;

import java.io.IOException;
import java.net.URI;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

import feign.Client;
import feign.Request;
import feign.Response;
import io.roster.discovery.lane.Baggage;
import io.roster.discovery.spring.lane.CurrentLane;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.cloud.client.loadbalancer.LoadBalancerClient;
import org.springframework.cloud.loadbalancer.support.LoadBalancerClientFactory;
import org.springframework.cloud.openfeign.FeignClientProperties;
import org.springframework.cloud.openfeign.loadbalancer.FeignBlockingLoadBalancerClient;
import org.springframework.cloud.openfeign.loadbalancer.LoadBalancerFeignRequestTransformer;
import org.springframework.cloud.openfeign.loadbalancer.RetryableFeignBlockingLoadBalancerClient;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpMethod;

/**
 * The rule of {@link FailoverInterceptor} for OpenFeign.
 */
final class FailoverFeignClient extends FeignBlockingLoadBalancerClient {

	/** The one client that follows a redirect with the headers of the first request. */
	private static final String WITH_SAME_HEADERS = "feign.http2client.Http2Client";

	private static final int FEIGN_CONNECT_MILLIS = new Request.Options().connectTimeoutMillis();

	private final FailoverPolicy policy;

	private final CurrentLane lane;

	private final @Nullable FeignClientProperties properties;

	FailoverFeignClient(Client client, LoadBalancerClient loadBalancer, LoadBalancerClientFactory loadBalancers,
			List<LoadBalancerFeignRequestTransformer> transformers, FailoverPolicy policy, CurrentLane lane,
			@Nullable FeignClientProperties properties) {
		super((request, options) -> exchange(client, request, options), loadBalancer, loadBalancers, transformers);
		this.policy = policy;
		this.lane = lane;
		this.properties = properties;
	}

	@Override
	public Response execute(Request request, Request.Options options) throws IOException {
		Request.Options balanced = hasOwnConnectTimeout(options) ? options
				: new Request.Options(ConnectTimeout.DEFAULT.toMillis(), TimeUnit.MILLISECONDS, options.readTimeout(),
						options.readTimeoutUnit(), options.isFollowRedirects());
		for (int number = 1;; number++) {
			Attempt attempt = new Attempt(null).numbered(number, this.policy);
			try (attempt) {
				return attempt.onThisThread(() -> super.execute(inLane(request), balanced));
			}
			catch (IOException ex) {
				if (!this.policy.allowsAnother(number, HttpMethod.valueOf(request.httpMethod().name()),
						attempt.failure())) {
					throw ex;
				}
			}
		}
	}

	private Request inLane(Request request) {
		String current = this.lane.get();
		if (current == null) {
			return request;
		}
		Map<String, Collection<String>> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
		headers.putAll(request.headers());
		headers.put(Baggage.HEADER,
				List.of(Baggage.withDefaultLane(headers.getOrDefault(Baggage.HEADER, List.of()), current)));
		return Request.create(request.httpMethod(), request.url(), headers, request.body(), request.charset(),
				request.requestTemplate());
	}

	/**
	 * The options do not say who has set them. Feign's default counts as the
	 * application's own if a property has the same value.
	 */
	private boolean hasOwnConnectTimeout(Request.Options options) {
		return options.connectTimeoutMillis() != FEIGN_CONNECT_MILLIS
				|| (this.properties != null && this.properties.getConfig()
					.values()
					.stream()
					.anyMatch((client) -> Objects.equals(client.getConnectTimeout(), FEIGN_CONNECT_MILLIS)));
	}

	/** Follows a {@link Redirect} after the exchange with the instance. */
	private static Response exchange(Client client, Request request, Request.Options options) throws IOException {
		URI uri = URI.create(request.url());
		Attempt attempt = Attempt.sending(uri);
		if (attempt == null) {
			return client.execute(request, options);
		}
		Request once = sentOnce(request);
		attempt.sentAlone();
		Response answer = attempt.exchange(() -> client.execute(once, withoutRedirects(options)), Response::status);
		Redirect redirect = Redirect.of(HttpMethod.valueOf(request.httpMethod().name()), uri, answer.status(),
				answer.headers().getOrDefault(HttpHeaders.LOCATION, List.of()).stream().findFirst().orElse(null),
				!client.getClass().getName().equals(WITH_SAME_HEADERS));
		if (redirect == null || !options.isFollowRedirects() || redirect.leavesTls(uri)) {
			return answer;
		}
		answer.close();
		HttpHeaders headers = new HttpHeaders();
		request.headers().forEach((name, values) -> headers.addAll(name, List.copyOf(values)));
		redirect.adapt(headers);
		Map<String, Collection<String>> next = new HashMap<>();
		headers.forEach(next::put);
		Request second = Request.create(Request.HttpMethod.valueOf(redirect.method().name()), redirect.uri().toString(),
				next, redirect.sameBody() ? request.body() : null, request.charset(), request.requestTemplate());
		return client.execute(second, options).toBuilder().request(request).build();
	}

	/**
	 * Feign's default client is the JDK's old one. It sends a {@code POST} again by
	 * itself if the connection ends without an answer, unless the request has a body of a
	 * fixed length.
	 */
	private static Request sentOnce(Request request) {
		if (request.httpMethod() != Request.HttpMethod.POST || request.body() != null) {
			return request;
		}
		Map<String, Collection<String>> headers = new HashMap<>(request.headers());
		headers.put(HttpHeaders.CONTENT_LENGTH, List.of("0"));
		return Request.create(request.httpMethod(), request.url(), headers, new byte[0], request.charset(),
				request.requestTemplate());
	}

	private static Request.Options withoutRedirects(Request.Options options) {
		return new Request.Options(options.connectTimeout(), options.connectTimeoutUnit(), options.readTimeout(),
				options.readTimeoutUnit(), false);
	}

	/**
	 * Puts it in the place of Spring Cloud's clients, also of the one that repeats what
	 * has timed out.
	 */
	static final class Replacement implements BeanPostProcessor {

		private final BeanFactory beans;

		Replacement(BeanFactory beans) {
			this.beans = beans;
		}

		@Override
		public Object postProcessAfterInitialization(Object bean, String name) {
			if (bean instanceof RetryableFeignBlockingLoadBalancerClient client) {
				return failingOver(client.getDelegate());
			}
			// a subclass is the application's own
			return (bean.getClass() == FeignBlockingLoadBalancerClient.class)
					? failingOver(((FeignBlockingLoadBalancerClient) bean).getDelegate()) : bean;
		}

		private FailoverFeignClient failingOver(Client client) {
			return new FailoverFeignClient(client, this.beans.getBean(LoadBalancerClient.class),
					this.beans.getBean(LoadBalancerClientFactory.class),
					this.beans.getBeanProvider(LoadBalancerFeignRequestTransformer.class).orderedStream().toList(),
					this.beans.getBean(FailoverPolicy.class), this.beans.getBean(CurrentLane.class),
					this.beans.getBeanProvider(FeignClientProperties.class).getIfUnique());
		}

	}

}
