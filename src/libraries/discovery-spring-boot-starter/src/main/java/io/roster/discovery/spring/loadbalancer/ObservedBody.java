package io.roster.discovery.spring.loadbalancer;

import org.reactivestreams.Publisher;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import org.springframework.core.io.buffer.DataBuffer;
import org.springframework.http.HttpHeaders;
import org.springframework.http.client.reactive.ClientHttpRequest;
import org.springframework.http.client.reactive.ClientHttpRequestDecorator;
import org.springframework.web.reactive.function.BodyInserter;
import org.springframework.web.reactive.function.BodyInserters;

/**
 * A request's body that knows whether it can be sent once more: a single value can, a
 * stream cannot when its reading has begun. If the application cannot make the body, no
 * instance is to blame.
 */
record ObservedBody(BodyInserter<?, ? super ClientHttpRequest> body,
		Attempt attempt) implements BodyInserter<Object, ClientHttpRequest> {

	/** Observes a body, unless it is empty. */
	static BodyInserter<?, ? super ClientHttpRequest> of(BodyInserter<?, ? super ClientHttpRequest> body,
			Attempt attempt) {
		return BodyInserters.empty().equals(body) ? body : new ObservedBody(body, attempt);
	}

	@Override
	public Mono<Void> insert(ClientHttpRequest request, Context context) {
		ObservedRequest observed = new ObservedRequest(request);
		return this.body.insert(observed, context).doOnError((failure) -> {
			if (!observed.written) {
				this.attempt.endedElsewhere(failure);
			}
		});
	}

	private <T> Publisher<T> observed(Publisher<T> content, HttpHeaders headers) {
		this.attempt.sends(headers.getContentLength());
		return (content instanceof Mono<T> value) ? value.doOnError(this.attempt::endedElsewhere)
				: Flux.from(content)
					.doOnSubscribe((subscription) -> this.attempt.consumed = true)
					.doOnError(this.attempt::endedElsewhere);
	}

	private final class ObservedRequest extends ClientHttpRequestDecorator {

		private volatile boolean written;

		ObservedRequest(ClientHttpRequest request) {
			super(request);
		}

		@Override
		public Mono<Void> writeWith(Publisher<? extends DataBuffer> content) {
			this.written = true;
			return super.writeWith(observed(content, getHeaders()));
		}

		@Override
		public Mono<Void> writeAndFlushWith(Publisher<? extends Publisher<? extends DataBuffer>> content) {
			this.written = true;
			return super.writeAndFlushWith(observed(content, getHeaders()));
		}

		@Override
		public Mono<Void> setComplete() {
			this.written = true;
			return super.setComplete();
		}

	}

}
