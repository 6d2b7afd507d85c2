package io.roster.databasetests;

import java.time.Duration;
import java.util.Set;
import java.util.function.Function;

import io.roster.locks.client.HeldLock;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.transaction.support.TransactionTemplate;

/** The kinds of locked methods, and how each is called. */
enum Kind {

	PLAIN, SEVERAL, TRANSACTIONAL, FENCED, IN_CALLERS_TRANSACTION, ASYNC, FUTURE, MONO, FLUX, SUSPENDING, FLOW;

	boolean hasTransaction() {
		return Set.of(TRANSACTIONAL, FENCED, IN_CALLERS_TRANSACTION, ASYNC).contains(this);
	}

	/** Three callers at once add 1, twelve times in all. */
	Mono<Long> addTwelve(ConfigurableApplicationContext shop, String id) {
		return Flux.range(0, 12).flatMap((i) -> call(shop, id, (lock) -> Shop.add(shop, id)), 3).count();
	}

	/** The work of an asynchronous method begins after the method has returned. */
	Mono<Long> call(ConfigurableApplicationContext shop, String id, Function<HeldLock, Long> work) {
		Shop.Methods methods = shop.getBean(Shop.Methods.class);
		Function<HeldLock, Mono<Long>> later = (lock) -> Mono.delay(Duration.ofMillis(2), Schedulers.boundedElastic())
			.map((time) -> work.apply(lock));
		return Mono.defer(() -> switch (this) {
			case PLAIN -> Mono.just(methods.plain(id, work));
			case SEVERAL -> Mono.just(methods.both("other-" + id, id, work));
			case TRANSACTIONAL -> Mono.just(methods.transactional(id, work));
			case FENCED -> Mono.just(methods.fenced(id, work));
			case IN_CALLERS_TRANSACTION -> Mono.justOrEmpty(
					shop.getBean(TransactionTemplate.class).<Long>execute((transaction) -> methods.plain(id, work)));
			case ASYNC -> Mono.fromFuture(methods.async(id, work));
			case FUTURE -> Mono.fromFuture(methods.future(id, later));
			case MONO -> methods.mono(id, later);
			case FLUX -> methods.flux(id, later).single();
			case SUSPENDING -> Calls.suspending(shop.getBean(Coroutines.class), id, later::apply);
			case FLOW -> Calls.flowing(shop.getBean(Coroutines.class), id, later::apply);
		}).subscribeOn(Schedulers.boundedElastic());
	}

}
