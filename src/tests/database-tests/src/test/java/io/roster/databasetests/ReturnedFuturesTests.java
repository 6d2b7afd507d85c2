package io.roster.databasetests;

import java.lang.reflect.Method;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

import javax.sql.DataSource;

import io.roster.locks.client.HeldLock;
import io.roster.locks.client.LockClient;
import io.roster.locks.client.LockTimeoutException;
import io.roster.locks.spring.WithLock;
import io.roster.locks.spring.WithLockAutoConfiguration;
import org.aopalliance.intercept.MethodInterceptor;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;

import org.springframework.aop.framework.ProxyFactory;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.transaction.autoconfigure.TransactionAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Import;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.springframework.resilience.annotation.EnableResilientMethods;
import org.springframework.resilience.annotation.Retryable;
import org.springframework.resilience.retry.MethodRetryPredicate;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.EnableAsync;
import org.springframework.test.context.support.TestPropertySourceUtils;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.InstanceOfAssertFactories.COMPLETABLE_FUTURE;
import static org.awaitility.Awaitility.await;

/** What a caller gets from a locked method that returns a future, or other work. */
class ReturnedFuturesTests {

	private static final Duration BOUND = Duration.ofSeconds(30);

	private static final AtomicInteger failures = new AtomicInteger();

	private static ConfigurableApplicationContext application;

	private static Payments payments;

	@BeforeAll
	static void start() {
		StandardEnvironment environment = new StandardEnvironment();
		TestPropertySourceUtils.addInlinedPropertiesToEnvironment(environment, "roster.test.embedded=true",
				"spring.main.banner-mode=off", "spring.main.web-application-type=none",
				"spring.autoconfigure.exclude=org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration");
		application = new SpringApplicationBuilder(Application.class).environment(environment).run();
		payments = application.getBean(Payments.class);
	}

	@AfterAll
	static void stop() {
		application.close();
	}

	@Test
	void anAsyncFutureIsRepeatedUntilItsLockIsFree() throws InterruptedException {
		failures.set(0);
		CompletableFuture<String> result;
		try (HeldLock lock = application.getBean(LockClient.class).acquire("invoice")) {
			result = payments.asyncWithRetries();
			await().atMost(BOUND).until(() -> failures.get() >= 2);
			assertThat(lock.isHeld()).isTrue();
		}
		assertThat(result).succeedsWithin(BOUND).isEqualTo("paid");
	}

	@Test
	void aLockThatStaysBusyFailsTheFutureAndNotTheCall() throws InterruptedException {
		failures.set(0);
		try (HeldLock lock = application.getBean(LockClient.class).acquire("invoice")) {
			assertThatLockWasBusy(payments.asyncWithOneRetry());
			assertThatLockWasBusy(payments.withoutRetries());
			assertThatLockWasBusy(payments.withRetries());
			assertThat(failures).as("retries that would block the caller").hasValue(0);
			assertThat(lock.isHeld()).isTrue();
		}
	}

	@Test
	void aFutureFailsAlsoIfAsyncIsNotEnabled() throws InterruptedException {
		LockClient locks = application.getBean(LockClient.class);
		try (HeldLock lock = locks.acquire("invoice")) {
			new ApplicationContextRunner().withConfiguration(AutoConfigurations.of(WithLockAutoConfiguration.class))
				.withBean(LockClient.class, () -> locks, (definition) -> definition.setDestroyMethodName(""))
				.withBean(Payments.class)
				.run((context) -> assertThatLockWasBusy(context.getBean(Payments.class).asyncWithOneRetry()));
			assertThat(lock.isHeld()).isTrue();
		}
	}

	private static void assertThatLockWasBusy(CompletableFuture<String> result) {
		assertThat(result).failsWithin(BOUND)
			.withThrowableOfType(ExecutionException.class)
			.withCauseInstanceOf(LockTimeoutException.class);
	}

	@Test
	void workInAResultOfAnUndeclaredTypeFailsTheCall() {
		assertThat(payments.plain("text")).isEqualTo("text");
		assertThat(payments.future("text")).succeedsWithin(BOUND).isEqualTo("text");
		assertThat(payments.mono("text").block(BOUND)).isEqualTo("text");
		Callable<String> work = () -> "paid";
		String message = "has run, and has returned a Callable";
		assertThatIllegalStateException().isThrownBy(() -> payments.plain(work)).withMessageContaining(message);
		assertThat(payments.future(work)).failsWithin(BOUND).withThrowableThat().withMessageContaining(message);
		assertThatIllegalStateException().isThrownBy(() -> payments.mono(work).block(BOUND))
			.withMessageContaining(message);
		assertThatIllegalStateException().isThrownBy(() -> payments.plain(Mono.empty()));
		assertThat(payments.plain(new CompletableFuture<>().completeAsync(() -> "text")))
			.asInstanceOf(COMPLETABLE_FUTURE)
			.succeedsWithin(BOUND);
	}

	@Test
	void workInAResultRollsTheTransactionOfTheMethodBack() {
		DataSource database = new DriverManagerDataSource("jdbc:h2:mem:returned-work;DB_CLOSE_DELAY=-1");
		JdbcTemplate jdbc = new JdbcTemplate(database);
		jdbc.execute("create table payment (id int)");
		LockClient locks = application.getBean(LockClient.class);
		new ApplicationContextRunner()
			.withConfiguration(
					AutoConfigurations.of(WithLockAutoConfiguration.class, TransactionAutoConfiguration.class))
			.withBean(LockClient.class, () -> locks, (definition) -> definition.setDestroyMethodName(""))
			.withBean(DataSourceTransactionManager.class, () -> new DataSourceTransactionManager(database))
			.withBean(Receipts.class)
			.run((context) -> assertThatIllegalStateException()
				.isThrownBy(() -> context.getBean(Receipts.class).pay(jdbc))
				.withMessageContaining("has returned a Runnable"));
		assertThat(jdbc.queryForList("select id from payment")).isEmpty();
	}

	@Test
	void aNestedCallThatWaitsForItsTurnNeedsNoThreadOfTheCommonPool() {
		CompletableFuture<String> earlierWork = new CompletableFuture<>();
		CompletableFuture<String> threadName = payments.enclosing(() -> {
			CompletableFuture<String> earlier = payments.enclosing(() -> earlierWork);
			CompletableFuture<String> later = payments.threadName().toFuture();
			earlierWork.complete("done");
			return earlier.thenCompose((done) -> later);
		});
		assertThat(threadName).succeedsWithin(BOUND).asString().startsWith("roster-locks-");
	}

	@Test
	void anotherDatabaseIsNotAskedForItsIsolationLevel() throws SQLException {
		try (Connection connection = DriverManager.getConnection("jdbc:h2:mem:")) {
			ProxyFactory limitedDriver = new ProxyFactory(Connection.class, (MethodInterceptor) (call) -> {
				if (call.getMethod().getName().equals("getTransactionIsolation")) {
					throw new SQLFeatureNotSupportedException();
				}
				return call.proceed();
			});
			limitedDriver.setTarget(connection);
			DataSource database = new SingleConnectionDataSource((Connection) limitedDriver.getProxy(), true);
			TransactionTemplate transaction = new TransactionTemplate(new DataSourceTransactionManager(database));
			Object result = transaction.execute((status) -> payments.plain("paid"));
			assertThat(result).isEqualTo("paid");
		}
	}

	@EnableAutoConfiguration
	@EnableAsync
	@EnableResilientMethods
	@Import(Payments.class)
	static class Application {

	}

	public static class CountedFailures implements MethodRetryPredicate {

		@Override
		public boolean shouldRetry(Method method, Throwable failure) {
			failures.incrementAndGet();
			return failure instanceof LockTimeoutException;
		}

	}

	static class Receipts {

		@WithLock("receipt")
		@Transactional
		public Object pay(JdbcTemplate jdbc) {
			jdbc.update("insert into payment values (1)");
			return (Runnable) () -> jdbc.update("insert into payment values (2)");
		}

	}

	static class Payments {

		@Async
		@Retryable(predicate = CountedFailures.class, maxRetries = 1_000, delay = 30)
		@WithLock(value = "invoice", maxWait = "0")
		public CompletableFuture<String> asyncWithRetries() {
			return CompletableFuture.completedFuture("paid");
		}

		@Retryable(predicate = CountedFailures.class, maxRetries = 1_000, delay = 30)
		@WithLock(value = "invoice", maxWait = "0")
		public CompletableFuture<String> withRetries() {
			return CompletableFuture.completedFuture("paid");
		}

		@Async
		@Retryable(maxRetries = 1, delay = 1)
		@WithLock(value = "invoice", maxWait = "0")
		public CompletableFuture<String> asyncWithOneRetry() {
			return CompletableFuture.completedFuture("paid");
		}

		@WithLock(value = "invoice", maxWait = "0")
		public CompletableFuture<String> withoutRetries() {
			return CompletableFuture.completedFuture("paid");
		}

		@WithLock("receipt")
		public CompletableFuture<String> enclosing(Supplier<CompletableFuture<String>> work) {
			return work.get();
		}

		@WithLock("receipt")
		public Mono<String> threadName() {
			return Mono.just(Thread.currentThread().getName());
		}

		@WithLock("receipt")
		public Object plain(Object result) {
			return result;
		}

		@WithLock("receipt")
		public CompletableFuture<Object> future(Object result) {
			return CompletableFuture.completedFuture(result);
		}

		@WithLock("receipt")
		public Mono<Object> mono(Object result) {
			return Mono.just(result);
		}

	}

}
