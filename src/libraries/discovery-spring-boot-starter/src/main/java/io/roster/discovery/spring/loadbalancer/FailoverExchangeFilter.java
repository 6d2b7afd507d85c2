package io.roster.discovery.spring.loadbalancer;

import java.util.List;

import io.roster.discovery.lane.Baggage;
import io.roster.discovery.spring.lane.CurrentLane;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.reactive.LoadBalancerClientRequestTransformer;
import org.springframework.cloud.client.loadbalancer.reactive.ReactiveLoadBalancer;
import org.springframework.cloud.client.loadbalancer.reactive.ReactorLoadBalancerExchangeFilterFunction;
import org.springframework.web.reactive.function.client.ClientRequest;
import org.springframework.web.reactive.function.client.ClientResponse;
import org.springframework.web.reactive.function.client.ExchangeFunction;
import org.springframework.web.reactive.function.client.WebClientRequestException;

/**
 * The rule of {@link FailoverInterceptor} for the {@code WebClient}. A body that is a
 * stream goes to another instance only as long as nobody has begun to read it.
 */
final class FailoverExchangeFilter extends ReactorLoadBalancerExchangeFilterFunction {

	private final FailoverPolicy policy;

	private final CurrentLane lane;

	FailoverExchangeFilter(ReactiveLoadBalancer.Factory<ServiceInstance> loadBalancers,
			List<LoadBalancerClientRequestTransformer> transformers, FailoverPolicy policy, CurrentLane lane) {
		super(loadBalancers, transformers);
		this.policy = policy;
		this.lane = lane;
	}

	@Override
	public Mono<ClientResponse> filter(ClientRequest request, ExchangeFunction next) {
		return Mono.deferContextual((context) -> attempt(inLane(request, this.lane.get(context)), next, 1));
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

	private Mono<ClientResponse> attempt(ClientRequest request, ExchangeFunction next, int number) {
		return Attempt.using((attempt) -> {
			ObservedBody body = new ObservedBody(request.body(), attempt);
			return once(request, body, next, attempt.numbered(number, this.policy)).onErrorResume((failure) -> {
				boolean another = !body.isConsumed()
						&& this.policy.allowsAnother(number, request.method(), attempt.failure());
				return another ? attempt(request, next, number + 1) : Mono.error(failure);
			});
		});
	}

	private Mono<ClientResponse> once(ClientRequest request, ObservedBody body, ExchangeFunction next,
			Attempt attempt) {
		ClientRequest own = ClientRequest.from(request).body(body).attribute(Attempt.ATTRIBUTE, attempt).build();
		return super.filter(own,
				(sent) -> next.exchange(sent)
					.doOnNext((answer) -> report(answer, attempt))
					.onErrorResume((failure) -> report(failure, attempt).then(Mono.error(failure)))
					.contextWrite((context) -> context.put(Attempt.class, attempt)));
	}

	/** An answer that a filter has made has no request to the instance. */
	private static void report(ClientResponse answer, Attempt attempt) {
		if (attempt.isTo(answer.request().getURI())) {
			attempt.answered(answer.statusCode().value());
		}
	}

	private static Mono<Void> report(Throwable failure, Attempt attempt) {
		return isOfTheExchange(failure, attempt) ? attempt.failedHereOrElsewhereLater(failure) : Mono.empty();
	}

	/**
	 * The filters behind this one may call others, and fail because of them. They may
	 * also make an exception of their own from that of the exchange.
	 */
	private static boolean isOfTheExchange(Throwable failure, Attempt attempt) {
		for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
			if (cause instanceof WebClientRequestException request && attempt.isTo(request.getUri())) {
				return true;
			}
		}
		return false;
	}

}
