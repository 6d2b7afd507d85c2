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
 * A publisher that adds the subscribing thread's lane to the Reactor context, so that a
 * reactive chain stays in that lane on other threads. A lane that is already in the
 * context is kept.
 * <p>
 * {@code contextWrite} and {@code Operators.lift} cannot be used: with automatic context
 * propagation, they clear all thread-locals that the context lacks, such as Spring
 * Security's current user.
 */
record ChainInLane(CorePublisher<Object> chain, String lane) implements CorePublisher<Object>, Scannable {

	private static volatile boolean hookInstalled;

	/**
	 * Installs, once, a global Reactor hook that applies {@link #wrapIfInLane} to each
	 * chain on subscription. This is deferred until a thread first enters a lane, so that
	 * applications without lanes have no overhead.
	 */
	static void installHook() {
		if (!hookInstalled) {
			Hooks.onLastOperator(CurrentLane.KEY, ChainInLane::wrapIfInLane);
			hookInstalled = true;
		}
	}

	private static Publisher<Object> wrapIfInLane(Publisher<Object> chain) {
		String lane = CurrentLane.getThreadLane();
		if (lane != null && (chain instanceof Mono || chain instanceof Flux)) {
			return new ChainInLane((CorePublisher<Object>) chain, lane);
		}
		return chain;
	}

	/**
	 * Returns the attribute of the wrapped publisher. Reactor uses these attributes to
	 * decide whether to restore thread-locals.
	 */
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
		if (context.hasKey(CurrentLane.KEY)) {
			this.chain.subscribe(subscriber);
		}
		else {
			this.chain.subscribe(new ContextOverridingSubscriber(subscriber, context.put(CurrentLane.KEY, this.lane)));
		}
	}

	/**
	 * A subscriber that forwards all signals and exposes a different context.
	 */
	private record ContextOverridingSubscriber(Subscriber<Object> actual,
			Context currentContext) implements CoreSubscriber<Object> {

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
