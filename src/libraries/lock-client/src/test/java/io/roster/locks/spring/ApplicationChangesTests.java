package io.roster.locks.spring;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

import io.roster.locks.client.LockClient;
import io.roster.locks.client.ScriptedReplica;
import net.javacrumbs.shedlock.core.LockProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.beans.factory.DisposableBean;
import org.springframework.boot.autoconfigure.AutoConfigurationPackage;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.integration.support.locks.LockRegistry;
import org.springframework.jdbc.datasource.SimpleDriverDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.EnableAsync;
import org.springframework.scheduling.concurrent.ThreadPoolTaskExecutor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.awaitility.Awaitility.await;

/** The lock client leaves alone what does not use it. */
@ExtendWith(OutputCaptureExtension.class)
@Tag("slow")
class ApplicationChangesTests {

	private static final Duration BOUND = Duration.ofSeconds(30);

	private final ApplicationContextRunner plain = new ApplicationContextRunner();

	private final ApplicationContextRunner runner = this.plain
		.withConfiguration(AutoConfigurations.of(LockClientAutoConfiguration.class, WithLockAutoConfiguration.class,
				LockRegistryAutoConfiguration.class, LeaderElectionAutoConfiguration.class));

	@Test
	void theApplicationMayUseBeanNamesWithoutThePrefix() {
		this.runner.withBean("lockClient", String.class, () -> "own").run((context) -> {
			assertThat(context).getBeanNames(LockClient.class).containsExactly("rosterLockClient");
			assertThat(context).doesNotHaveBean("lockRegistry").getBean("lockClient").isEqualTo("own");
		});
	}

	@Test
	void theLockStoreOfAnotherLibraryStaysWithAWarning(CapturedOutput log) {
		this.runner
			.withConfiguration(AutoConfigurations.of(ShedLockAutoConfiguration.class, VendorAutoConfiguration.class))
			.run((context) -> {
				assertThat(context).getBeanNames(LockProvider.class).containsExactly("vendorProvider");
				assertThat(context).getBeanNames(LockRegistry.class).containsExactly("vendorRegistry");
			});
		String vendor = VendorAutoConfiguration.class.getName();
		assertThat(log).contains("'vendorProvider' of " + vendor + " is used instead of Roster's RosterLockProvider",
				"'vendorRegistry' of " + vendor + " is used instead of Roster's RosterLockRegistry");
	}

	@Test
	void theLockStoreOfRosterOrOfTheApplicationGetsNoWarning(CapturedOutput log) {
		ApplicationContextRunner all = this.runner
			.withConfiguration(AutoConfigurations.of(ShedLockAutoConfiguration.class));
		all.run((context) -> assertThat(context).hasBean("rosterLockProvider"));
		all.withUserConfiguration(OwnPackage.class, VendorAutoConfiguration.class)
			.run((context) -> assertThat(context).hasBean("vendorProvider"));
		assertThat(log).doesNotContain("is used instead");
	}

	@Test
	@Tag("variant")
	void lockedWorkThatEndsAfterItsExecutorIsDestroyedReleasesItsLock(CapturedOutput log) {
		ExecutorService executor = Executors.newSingleThreadExecutor();
		try (ScriptedReplica replica = new ScriptedReplica(ScriptedReplica.holds("7"))) {
			this.runner.withPropertyValues("roster.locks.client.urls=" + replica.url())
				.withBean(ExecutorService.class, () -> executor,
						(definition) -> definition.setDestroyMethodName("shutdown"))
				.withBean(LockedWork.class)
				.run((context) -> {
					LockedWork work = context.getBean(LockedWork.class);
					CompletableFuture<Boolean> started = new CompletableFuture<>();
					Future<?> task = executor.submit(() -> work.run(() -> {
						started.complete(true);
						await().atMost(BOUND).until(executor::isShutdown);
					}));
					assertThat(started).succeedsWithin(BOUND);
					context.close();
					assertThat(task).succeedsWithin(BOUND);
				});
		}
		assertThat(log).doesNotContain("is still running");
	}

	@Test
	void lockedWorkEndsBeforeItsExecutorIsDestroyed() {
		Thread closing = Thread.currentThread();
		ExecutorService executor = Executors.newSingleThreadExecutor();
		try (ScriptedReplica replica = new ScriptedReplica(ScriptedReplica.holds("7"))) {
			this.runner.withPropertyValues("roster.locks.client.urls=" + replica.url())
				.withBean(ExecutorService.class, () -> executor,
						(definition) -> definition.setDestroyMethodName("shutdownNow"))
				.withBean(LockedWork.class)
				.run((context) -> {
					LockedWork work = context.getBean(LockedWork.class);
					CompletableFuture<Boolean> started = new CompletableFuture<>();
					Future<?> task = executor.submit(() -> work.run(() -> {
						started.complete(true);
						await().atMost(BOUND)
							.until(() -> Arrays.toString(closing.getStackTrace()).contains("RunningCalls"));
						assertThat(executor.isShutdown()).isFalse();
					}));
					assertThat(started).succeedsWithin(BOUND);
					context.close();
					assertThat(task).succeedsWithin(BOUND);
				});
		}
	}

	@Test
	void transactionsGetAListenerWithTheFirstLockedBean() {
		withTransactions().withBean(UnknownClass.class).run((context) -> {
			assertThat(listeners(context)).isZero();
			context.getBean("late");
			assertThat(listeners(context)).isOne();
		});
	}

	@Test
	void aLazyBeanOfAKnownClassCountsFromTheStart() {
		withTransactions().withBean(Locked.class, Locked::new, (definition) -> definition.setLazyInit(true))
			.run((context) -> assertThat(listeners(context)).isOne());
	}

	@Test
	void aLockedBeanOfAChildContextCountsForTheParent() {
		withTransactions().run((parent) -> this.runner.withParent(parent)
			.withBean(Locked.class)
			.run((child) -> assertThat(listeners(parent)).isOne()));
	}

	private ApplicationContextRunner withTransactions() {
		return this.runner.withBean(JdbcTransactionManager.class,
				() -> new JdbcTransactionManager(new SimpleDriverDataSource()));
	}

	private static int listeners(ApplicationContext context) {
		return context.getBean(JdbcTransactionManager.class).getTransactionExecutionListeners().size();
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void aDestroyMethodCanMakeAnAsyncCall(boolean circularReferences) {
		for (ApplicationContextRunner each : List.of(this.plain, this.runner, this.runner.withBean(Locked.class))) {
			CompletableFuture<Boolean> written = new CompletableFuture<>();
			each.withAllowCircularReferences(circularReferences)
				.withBean("taskExecutor", ThreadPoolTaskExecutor.class, ApplicationChangesTests::awaitedExecutor)
				.withBean(AsyncCalls.class)
				.withBean(Writer.class)
				.withBean(Buffer.class)
				.run((context) -> context.getBean(Buffer.class).lastWork = () -> written.complete(true));
			assertThat(written).isCompleted();
		}
	}

	@Test
	void anApplicationWithoutLocksGetsNoOrderOfShutdown() {
		this.runner.withBean(ThreadPoolTaskExecutor.class).run((context) -> {
			context.publishEvent(new ContextClosedEvent(context.getSourceApplicationContext()));
			assertThat(context.getBeanFactory().containsSingleton("rosterWithLockCalls")).isFalse();
		});
	}

	@ParameterizedTest
	@ValueSource(classes = { Locked.class, ClientUser.class })
	void aTaskOfAnAwaitedExecutorCanTakeItsFirstLockDuringTheShutdown(Class<? extends Runnable> type) {
		Thread closing = Thread.currentThread();
		try (ScriptedReplica replica = new ScriptedReplica(ScriptedReplica.holds("7"))) {
			this.runner.withPropertyValues("roster.locks.client.urls=" + replica.url())
				.withBean(ThreadPoolTaskExecutor.class, ApplicationChangesTests::awaitedExecutor)
				.withBean("work", type)
				.run((context) -> {
					Runnable work = context.getBean("work", Runnable.class);
					Future<?> task = context.getBean(ThreadPoolTaskExecutor.class).submit(() -> {
						await().atMost(BOUND)
							.until(() -> Arrays.toString(closing.getStackTrace()).contains("awaitTermination"));
						work.run();
					});
					context.close();
					assertThat(task).succeedsWithin(BOUND);
					assertThat(replica.calls()).hasSize(2);
				});
		}
	}

	private static ThreadPoolTaskExecutor awaitedExecutor() {
		ThreadPoolTaskExecutor executor = new ThreadPoolTaskExecutor();
		executor.setWaitForTasksToCompleteOnShutdown(true);
		executor.setAwaitTerminationMillis(BOUND.toMillis());
		return executor;
	}

	static class Locked implements Runnable {

		@Override
		@WithLock("a")
		public void run() {
		}

	}

	static class LockedWork {

		@WithLock("a")
		public void run(Runnable work) {
			work.run();
		}

	}

	@AutoConfigurationPackage
	static class OwnPackage {

	}

	record ClientUser(LockClient client) implements Runnable {

		@Override
		public void run() {
			assertThatNoException().isThrownBy(() -> this.client.acquire("a").close());
		}

	}

	static class UnknownClass {

		@Bean
		@Lazy
		Object late() {
			return new Locked();
		}

	}

	@EnableAsync
	static class AsyncCalls {

	}

	static class Writer {

		@Async
		public void write(Runnable work) {
			work.run();
		}

	}

	static class Buffer implements DisposableBean {

		private final Writer writer;

		private Runnable lastWork = () -> {
		};

		Buffer(Writer writer) {
			this.writer = writer;
			// The first call looks up the executor.
			writer.write(this.lastWork);
		}

		@Override
		public void destroy() {
			this.writer.write(this.lastWork);
		}

	}

}
