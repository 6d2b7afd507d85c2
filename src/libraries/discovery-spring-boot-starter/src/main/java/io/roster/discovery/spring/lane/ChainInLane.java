package io.roster.discovery.spring.lane;

import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;
import org.reactivestreams.Subscriber;
import org.reactivestreams.Subscription;
import reactor.core.CorePublisher;
import reactor.core.CoreSubscriber;
import reactor.core.Scannable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Hooks;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Operators;
import reactor.util.context.Context;

/**
 * A chain that a thread in a lane subscribes to stays in this lane on other threads.
 * <p>
 * With automatic context propagation, {@code contextWrite} and {@code Operators.lift}
 * clear all thread-locals that the context lacks, such as the user of Spring Security.
 * This publisher only adds the lane.
 */
record ChainInLane(CorePublisher<Object> chain, String lane) implements CorePublisher<Object>, Scannable {

	private static volatile boolean followed;

	/** The hook comes with the first lane, so that other applications do not pay. */
	static void follow() {
		if (!followed) {
			Hooks.onLastOperator(CurrentLane.KEY, ChainInLane::ofThread);
			followed = true;
		}
	}

	private static Publisher<Object> ofThread(Publisher<Object> chain) {
		String lane = CurrentLane.ofThread();
		return (lane != null && (chain instanceof Mono || chain instanceof Flux))
				? new ChainInLane((CorePublisher<Object>) chain, lane) : chain;
	}

	/** Reactor decides by the attributes whether it restores thread-locals. */
	@Override
	@SuppressWarnings("rawtypes")
	public @Nullable Object scanUnsafe(Attr key) {
		return Scannable.from(this.chain).scanUnsafe(key);
	}

	@Override
	public void subscribe(Subscriber<? super Object> subscriber) {
		subscribe(Operators.toCoreSubscriber(subscriber));
	}

	@Override
	public void subscribe(CoreSubscriber<? super Object> subscriber) {
		Context context = subscriber.currentContext();
		this.chain.subscribe(context.hasKey(CurrentLane.KEY) ? subscriber
				: new WithContext(subscriber, context.put(CurrentLane.KEY, this.lane)));
	}

	private record WithContext(Subscriber<Object> actual, Context currentContext) implements CoreSubscriber<Object> {

		@Override
		public void onSubscribe(Subscription subscription) {
			this.actual.onSubscribe(subscription);
		}

		@Override
		public void onNext(Object value) {
			this.actual.onNext(value);
		}

		@Override
		public void onError(Throwable failure) {
			this.actual.onError(failure);
		}

		@Override
		public void onComplete() {
			this.actual.onComplete();
		}

	}

}
