package io.roster.lockcontract;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;

import io.roster.locks.client.HeldLock;
import io.roster.locks.spring.CurrentLock;
import io.roster.locks.spring.WithLock;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import org.springframework.scheduling.annotation.Async;

/** The forms of a {@link WithLock} method in Java. */
class LockedMethods {

	@WithLock("${lock}")
	void plain(Work work) {
		work.run(CurrentLock.get()::isHeld);
	}

	@WithLock({ "${lock}", "${lock}-second" })
	void severalLocks(Work work) {
		work.run(CurrentLock.get()::isHeld);
	}

	@WithLock("${lock}")
	HeldLock returnAtOnce() {
		return CurrentLock.get();
	}

	@WithLock("${lock}")
	CompletableFuture<Void> future(Work work) {
		return work.runAsync(CurrentLock.get());
	}

	/** Returns a plain future, whose cancellation interrupts the executor's thread. */
	@Async
	@WithLock("${lock}")
	Future<Boolean> async(Work work) {
		work.run(CurrentLock.get()::isHeld);
		return CompletableFuture.completedFuture(true);
	}

	@WithLock("${lock}")
	Mono<Void> mono(Work work) {
		return untilCancelled(work);
	}

	@WithLock("${lock}")
	Flux<String> flux(Work work) {
		return Flux.just("first").concatWith(untilCancelled(work).thenReturn("last"));
	}

	/** A publisher sends no signal after a cancellation, so its work must end at once. */
	private static Mono<Void> untilCancelled(Work work) {
		return Mono.deferContextual((context) -> Mono.fromFuture(work.runAsync(context.get(HeldLock.class))))
			.doOnCancel(work::finish);
	}

}
