package io.roster.databasetests;

import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Flow;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

import io.micrometer.observation.ObservationRegistry;
import io.roster.locks.Mode;
import io.roster.locks.client.HeldLock;
import io.roster.locks.spring.CurrentLock;
import io.roster.locks.spring.WithLock;
import jakarta.persistence.EntityManager;
import org.jspecify.annotations.Nullable;
import reactor.adapter.JdkFlowAdapter;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.EnableAsync;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.test.context.support.TestPropertySourceUtils;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.event.TransactionalEventListener;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** One instance of an application. It has each kind of locked method. */
@SpringBootConfiguration
@EnableAutoConfiguration
@EnableAsync
@Import({ Shop.Methods.class, Coroutines.class })
class Shop {

	static ConfigurableApplicationContext run(String... properties) {
		StandardEnvironment environment = new StandardEnvironment();
		TestPropertySourceUtils.addInlinedPropertiesToEnvironment(environment, properties);
		return new SpringApplicationBuilder(Shop.class).environment(environment)
			.properties("roster.locks.client.ttl=9s", "roster.locks.client.wait=30s", "spring.main.banner-mode=off",
					"spring.datasource.hikari.maximum-pool-size=6")
			.run();
	}

	/** Reads and writes in two steps. In a transaction, JPA writes only at the commit. */
	static long add(ConfigurableApplicationContext shop, String id) {
		if (TransactionSynchronizationManager.isActualTransactionActive()) {
			return ++shop.getBean(EntityManager.class).find(Counter.class, id).total;
		}
		return write(shop, id, total(shop, id) + 1);
	}

	static long write(ConfigurableApplicationContext shop, String id, long total) {
		return shop.getBean(JdbcTemplate.class).update("update counter set total = ? where id = ?", total, id);
	}

	static long total(ConfigurableApplicationContext shop, String id) {
		return Objects.requireNonNull(shop.getBean(JdbcTemplate.class)
			.queryForObject("select total from counter where id = ?", Long.class, id));
	}

	@Bean
	ObservationRegistry observations() {
		return ObservationRegistry.create();
	}

	/** The transactions of a second database. */
	@Bean(defaultCandidate = false)
	JdbcTransactionManager ledger() {
		return new JdbcTransactionManager(new DriverManagerDataSource("jdbc:h2:mem:ledger"));
	}

	record Sold(String id, Function<HeldLock, Long> work) {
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

		@WithLock(NAME)
		@Transactional(propagation = Propagation.REQUIRES_NEW)
		long inNewTransaction(String id, Function<HeldLock, Long> work) {
			return work.apply(CurrentLock.get());
		}

		@WithLock(NAME)
		@Transactional(propagation = Propagation.NOT_SUPPORTED)
		long outsideOfTransactions(String id, Function<HeldLock, Long> work) {
			return work.apply(CurrentLock.get());
		}

		@WithLock(NAME)
		@Transactional
		CompletableFuture<Long> outlastingItsTransaction(String id, Function<HeldLock, CompletableFuture<Long>> work) {
			return work.apply(CurrentLock.get());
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
		@Transactional("ledger")
		void book(String id) {
		}

		@WithLock("counter-#{#event.id}")
		@TransactionalEventListener
		@Transactional(propagation = Propagation.REQUIRES_NEW)
		void on(Sold event) {
			Long unused = event.work().apply(CurrentLock.get());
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

		@WithLock(value = { NAME, "other-#{#id}" }, maxHold = "500ms")
		@Transactional
		long brief(String id, Function<HeldLock, Long> work) {
			return work.apply(CurrentLock.get());
		}

		@WithLock(value = NAME, maxHold = "500ms")
		long briefAlone(String id, Function<HeldLock, Long> work) {
			return work.apply(CurrentLock.get());
		}

		@WithLock(value = "hanging-task", maxHold = "500ms")
		@Scheduled(cron = "0 0 3 29 2 *")
		void briefTask() throws InterruptedException {
			CountDownLatch lost = new CountDownLatch(1);
			CurrentLock.get().onLost((_) -> lost.countDown());
			lost.await(30, TimeUnit.SECONDS);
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
