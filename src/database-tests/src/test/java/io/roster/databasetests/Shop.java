package io.roster.databasetests;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;
import java.util.function.Function;

import io.micrometer.observation.ObservationRegistry;
import io.roster.locks.Mode;
import io.roster.locks.client.HeldLock;
import io.roster.locks.spring.CurrentLock;
import io.roster.locks.spring.WithLock;
import org.jspecify.annotations.Nullable;
import reactor.adapter.JdkFlowAdapter;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.EnableAsync;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/** One instance of an application. It has each kind of locked method. */
@SpringBootConfiguration
@EnableAutoConfiguration
@EnableAsync
@Import({ Shop.Methods.class, Coroutines.class })
class Shop {

	@Bean
	ObservationRegistry observations() {
		return ObservationRegistry.create();
	}

	/** The work gets the lock of its method. */
	static class Methods {

		private static final String NAME = "counter-#{#id}";

		@WithLock(NAME)
		long plain(String id, Function<HeldLock, Long> work) {
			return work.apply(CurrentLock.get());
		}

		@WithLock(NAME)
		@Transactional
		long transactional(String id, Function<HeldLock, Long> work) {
			return work.apply(CurrentLock.get());
		}

		@WithLock(value = NAME, fenced = true)
		@Transactional
		long fenced(String id, Function<HeldLock, Long> work) {
			return work.apply(CurrentLock.get());
		}

		@WithLock(value = NAME, fenced = true)
		@Transactional(propagation = Propagation.REQUIRES_NEW)
		long fencedAlone(String id) {
			return 0;
		}

		@WithLock(value = NAME, fenced = true)
		void fencedWithoutTransaction(String id) {
		}

		@WithLock(value = NAME, fenced = true)
		@Transactional
		@Async
		CompletableFuture<Long> async(String id, Function<HeldLock, Long> work) {
			return CompletableFuture.completedFuture(work.apply(CurrentLock.get()));
		}

		@WithLock(NAME)
		CompletableFuture<Long> future(String id, Function<HeldLock, Mono<Long>> work) {
			return work.apply(CurrentLock.get()).toFuture();
		}

		@WithLock(NAME)
		Mono<Long> mono(String id, Function<HeldLock, Mono<Long>> work) {
			return Mono.deferContextual((context) -> work.apply(context.get(HeldLock.class)));
		}

		@WithLock(NAME)
		Flux<Long> flux(String id, Function<HeldLock, Mono<Long>> work) {
			return work.apply(CurrentLock.get()).flux();
		}

		@WithLock(NAME)
		Flow.Publisher<Long> publisher(String id) {
			return JdkFlowAdapter.publisherToFlowPublisher(Mono.just(1L));
		}

		@WithLock(NAME)
		Object undeclared(String id) {
			return Mono.just(1L);
		}

		@WithLock({ "counter-#{#from}", "counter-#{#to}" })
		long both(String from, String to, Function<HeldLock, Long> work) {
			return work.apply(CurrentLock.get());
		}

		@WithLock(value = NAME, mode = Mode.SHARED)
		long shared(String id, Function<HeldLock, Long> work) {
			return work.apply(CurrentLock.get());
		}

		@WithLock(value = NAME, maxWait = "${shop.wait:100ms}")
		void impatient(String id) {
		}

		@WithLock(value = NAME, maxWait = "0s", ifBusy = WithLock.IfBusy.SKIP)
		Optional<String> optional(String id) {
			return Optional.of(id);
		}

		/** Nothing enables the schedule. */
		@WithLock("nightly")
		@Scheduled(cron = "0 0 3 29 2 *")
		@Nullable String nightly() {
			return "ran";
		}

	}

}
