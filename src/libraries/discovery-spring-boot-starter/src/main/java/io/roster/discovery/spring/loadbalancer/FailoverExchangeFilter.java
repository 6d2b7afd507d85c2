package io.roster.discovery.spring.loadbalancer;

import java.net.URI;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

import io.roster.discovery.lane.Baggage;
import io.roster.discovery.spring.lane.CurrentLane;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.reactive.LoadBalancerClientRequestTransformer;
import org.springframework.cloud.client.loadbalancer.reactive.ReactiveLoadBalancer;
import org.springframework.cloud.client.loadbalancer.reactive.ReactorLoadBalancerExchangeFilterFunction;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpMethod;
import org.springframework.http.client.reactive.ClientHttpRequest;
import org.springframework.util.MultiValueMap;
import org.springframework.web.reactive.function.BodyInserter;
import org.springframework.web.reactive.function.client.ClientRequest;
import org.springframework.web.reactive.function.client.ClientResponse;
import org.springframework.web.reactive.function.client.ExchangeFunction;
import org.springframework.web.reactive.function.client.ExchangeStrategies;
import org.springframework.web.reactive.function.client.WebClientRequestException;

/**
 * The adapter of {@link Failover} for the {@code WebClient}. A body that is a stream goes
 * to another instance only as long as nobody has begun to read it.
 */
final class FailoverExchangeFilter extends ReactorLoadBalancerExchangeFilterFunction {

	private final Failover failover;

	private final CurrentLane lane;

	FailoverExchangeFilter(ReactiveLoadBalancer.Factory<ServiceInstance> loadBalancers,
			List<LoadBalancerClientRequestTransformer> transformers, Failover failover, CurrentLane lane) {
		super(loadBalancers, transformers);
		this.failover = failover;
		this.lane = lane;
	}

	@Override
	public Mono<ClientResponse> filter(ClientRequest request, ExchangeFunction next) {
		return this.failover.sendAsync(request.url().getHost(), request.method(), new Failover.Async<>() {

			@Override
			public Mono<ClientResponse> send(Attempt attempt) {
				return Mono.deferContextual((context) -> exchange(
						inLane(request, FailoverExchangeFilter.this.lane.get(context)), next, attempt));
			}

			@Override
			public Mono<Void> discard(ClientResponse answer) {
				return answer.releaseBody();
			}

		});
	}

	/**
	 * A call may name its lane, unless a tracer has written its headers. That one takes
	 * the baggage of the thread, which after a shared {@code Mono} is another request's.
	 */
	private static ClientRequest inLane(ClientRequest request, @Nullable String ofChain) {
		List<String> baggage = request.headers().getOrEmpty(Baggage.HEADER);
		String named = Baggage.lane(baggage);
		if (named == null && ofChain == null) {
			return request;
		}
		String lane = (named == null || request.headers().containsHeader("traceparent")) ? ofChain : named;
		return ClientRequest.from(request).headers((headers) -> {
			headers.remove(Baggage.HEADER);
			Baggage.withLane(baggage, lane).forEach((line) -> headers.add(Baggage.HEADER, line));
		}).build();
	}

	private Mono<ClientResponse> exchange(ClientRequest request, ExchangeFunction next, Attempt attempt) {
		Map<String, Object> attributes = new LinkedHashMap<>(request.attributes());
		attributes.put(Attempt.ATTRIBUTE, attempt);
		return super.filter(
				new AttemptRequest(request, ObservedBody.of(request.body(), attempt),
						Collections.unmodifiableMap(attributes)),
				(sent) -> next.exchange(sent)
					.doOnNext((answer) -> report(answer, attempt))
					.onErrorResume((failure) -> report(failure, attempt).then(Mono.error(failure))));
	}

	/** An answer that a filter has made has no request to the instance. */
	private static void report(ClientResponse answer, Attempt attempt) {
		if (attempt.isTo(answer.request().getURI())) {
			attempt.answered(answer.statusCode().value());
		}
	}

	/**
	 * The filters behind this one may call others, and fail because of them. They may
	 * also make an exception of their own from that of the exchange.
	 */
	private static Mono<Void> report(Throwable failure, Attempt attempt) {
		for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
			if (cause instanceof WebClientRequestException request && attempt.isTo(request.getUri())) {
				Mono<Void> report = Mono.fromRunnable(() -> attempt.failedHereOrElsewhere(failure));
				return attempt.alone ? report : report.subscribeOn(Schedulers.boundedElastic());
			}
		}
		return Mono.empty();
	}

	/**
	 * A view of a request with the body and attributes of one attempt. Spring Cloud
	 * copies it for the chosen instance, so its headers and cookies need no copy here.
	 */
	private record AttemptRequest(ClientRequest original, BodyInserter<?, ? super ClientHttpRequest> body,
			Map<String, Object> attributes) implements ClientRequest {

		@Override
		public HttpMethod method() {
			return this.original.method();
		}

		@Override
		public URI url() {
			return this.original.url();
		}

		@Override
		public HttpHeaders headers() {
			return this.original.headers();
		}

		@Override
		public MultiValueMap<String, String> cookies() {
			return this.original.cookies();
		}

		@Override
		public @Nullable Consumer<ClientHttpRequest> httpRequest() {
			return this.original.httpRequest();
		}

		@Override
		public String logPrefix() {
			return this.original.logPrefix();
		}

		@Override
		public Mono<Void> writeTo(ClientHttpRequest request, ExchangeStrategies strategies) {
			return ClientRequest.from(this).build().writeTo(request, strategies);
		}

	}

}
