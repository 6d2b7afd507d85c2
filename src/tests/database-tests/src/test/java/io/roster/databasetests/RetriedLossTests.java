package io.roster.databasetests;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;

import io.roster.locks.client.HeldLock;
import io.roster.locks.client.LeaseLostException;
import io.roster.locks.client.LockClient;
import io.roster.locks.spring.CurrentLock;
import io.roster.locks.spring.WithLock;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.resilience.annotation.EnableResilientMethods;
import org.springframework.resilience.annotation.Retryable;
import org.springframework.test.context.support.TestPropertySourceUtils;
import org.springframework.transaction.annotation.Transactional;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** What {@code @Retryable} repeats after the first run has lost its lease. */
class RetriedLossTests {

	private static final Duration BOUND = Duration.ofSeconds(30);

	private static ConfigurableApplicationContext application;

	private static Mails mails;

	private final AtomicInteger runs = new AtomicInteger();

	@BeforeAll
	static void start() {
		StandardEnvironment environment = new StandardEnvironment();
		TestPropertySourceUtils.addInlinedPropertiesToEnvironment(environment, "roster.test.embedded=true",
				"spring.main.banner-mode=off", "spring.main.web-application-type=none");
		application = new SpringApplicationBuilder(Application.class).environment(environment).run();
		mails = application.getBean(Mails.class);
	}

	@AfterAll
	static void stop() {
		application.close();
	}

	@Test
	void finishedWorkIsNotRepeatedUntilTheNextCall() {
		assertThatExceptionOfType(LeaseLostException.class).isThrownBy(() -> mails.plain(this::run))
			.withMessageContaining("The work has run");
		assertThat(this.runs).hasValue(1);
		assertThat(mails.plain(this::run)).isEqualTo(2);
	}

	@Test
	void aFinishedMonoIsNotRepeatedUntilTheNextSubscription() {
		Mono<Integer> call = mails.mono(this::run);
		assertThatThrownBy(() -> call.block(BOUND)).hasCauseInstanceOf(LeaseLostException.class);
		assertThat(this.runs).hasValue(1);
		assertThat(call.block(BOUND)).isEqualTo(2);
	}

	@Test
	void aFinishedFluxIsNotRepeatedUntilTheNextSubscription() {
		Flux<Integer> call = mails.flux(this::run);
		assertThatThrownBy(() -> call.blockLast(BOUND)).hasCauseInstanceOf(LeaseLostException.class);
		assertThat(this.runs).hasValue(1);
		assertThat(call.blockLast(BOUND)).isEqualTo(2);
	}

	@Test
	void workThatWasRolledBackIsRepeated() {
		assertThat(mails.transactional(this::run)).isEqualTo(2);
	}

	@Test
	void workThatHasGivenUpIsRepeated() {
		assertThat(mails.plain((lock) -> {
			int run = run(lock);
			if (!lock.isHeld()) {
				throw new LeaseLostException("lock mails was lost before the mail");
			}
			return run;
		})).isEqualTo(2);
	}

	@Test
	void aLossThatOnlyAnObserverOfTheClientHasSeenFailsTheCall() {
		assertThatExceptionOfType(LeaseLostException.class).isThrownBy(() -> mails.withoutItsLock(() -> {
			HeldLock observed = application.getBean(LockClient.class).heldLocks().get(0);
			run(observed);
			assertThat(observed.isHeld()).isFalse();
		})).withMessageContaining("The work has run");
	}

	private int run(HeldLock lock) {
		int run = this.runs.incrementAndGet();
		if (run == 1) {
			WithLockTests.loseUnseen(application, lock);
		}
		return run;
	}

	@EnableAutoConfiguration(exclude = DataSourceAutoConfiguration.class)
	@EnableResilientMethods
	@Import(Mails.class)
	static class Application {

		@Bean
		JdbcTransactionManager transactionManager() {
			return new JdbcTransactionManager(new DriverManagerDataSource("jdbc:h2:mem:retried-loss"));
		}

	}

	static class Mails {

		@WithLock("mails")
		public void withoutItsLock(Runnable work) {
			work.run();
		}

		@Retryable(delay = 1)
		@WithLock("mails")
		public int plain(Function<HeldLock, Integer> work) {
			return work.apply(CurrentLock.get());
		}

		@Retryable(delay = 1)
		@WithLock("mails")
		@Transactional
		public int transactional(Function<HeldLock, Integer> work) {
			return work.apply(CurrentLock.get());
		}

		@Retryable(delay = 1)
		@WithLock("mails")
		public Mono<Integer> mono(Function<HeldLock, Integer> work) {
			return Mono.just(CurrentLock.get()).publishOn(Schedulers.boundedElastic()).map(work);
		}

		@Retryable(delay = 1)
		@WithLock("mails")
		public Flux<Integer> flux(Function<HeldLock, Integer> work) {
			return Flux.just(CurrentLock.get()).publishOn(Schedulers.boundedElastic()).map(work);
		}

	}

}
