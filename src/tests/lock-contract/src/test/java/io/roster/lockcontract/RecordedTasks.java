package io.roster.lockcontract;

import java.net.URI;
import java.nio.file.Path;
import java.time.Clock;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;

import io.roster.locks.Mode;
import io.roster.locks.spring.WithLock;
import reactor.core.publisher.Mono;

import org.springframework.context.annotation.Bean;
import org.springframework.core.env.SimpleCommandLinePropertySource;
import org.springframework.resilience.annotation.EnableResilientMethods;
import org.springframework.resilience.annotation.Retryable;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.EnableAsync;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;
import org.springframework.transaction.TransactionSystemException;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.interceptor.TransactionAspectSupport;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** The tasks of {@link TaskRunsTests}. Most of them run once, at the start. */
final class RecordedTasks {

	static final String SECRET = "password=hunter2";

	private RecordedTasks() {
	}

	/**
	 * Starts an application whose task never ends.
	 * @param args {@code --lock-service}, and the {@code --name} of the application
	 */
	public static void main(String[] args) {
		SimpleCommandLinePropertySource options = new SimpleCommandLinePropertySource(args);
		String name = Objects.requireNonNull(options.getProperty("name"));
		URI lockService = URI.create(options.getProperty("lock-service"));
		Application.start(new Settings(name, lockService, "", Path.of(""), new Credentials()), List.of(Gated.class),
				"spring.application.name=" + name);
	}

	@EnableScheduling
	@EnableAsync
	static class Methods {

		@Scheduled(initialDelay = 0)
		@WithLock("${lock}-1")
		void returns() {
		}

		@Scheduled(initialDelay = 0)
		@WithLock("${lock}-2")
		void throwsException() {
			throw new ArithmeticException(SECRET);
		}

		/** Beside Reactor, Spring refuses a task that declares a CompletableFuture. */
		@Scheduled(initialDelay = 0)
		@WithLock("${lock}-3")
		Object futureSucceeds() {
			return CompletableFuture.runAsync(() -> {
			});
		}

		@Scheduled(initialDelay = 0)
		@WithLock("${lock}-4")
		Object futureFails() {
			return CompletableFuture.runAsync(() -> {
				throw new ArithmeticException(SECRET);
			});
		}

		@Scheduled(initialDelay = 0)
		@WithLock("${lock}-5")
		Mono<String> monoSucceeds() {
			return Mono.just("done");
		}

		@Scheduled(initialDelay = 0)
		@WithLock("${lock}-6")
		Mono<String> monoFails() {
			return Mono.error(new ArithmeticException(SECRET));
		}

		@Async
		@Scheduled(initialDelay = 0)
		@WithLock("${lock}-7")
		Future<String> asyncFails() {
			return CompletableFuture.failedFuture(new ArithmeticException(SECRET));
		}

	}

	@EnableScheduling
	static class Commits {

		@Scheduled(initialDelay = 0)
		@WithLock("${lock}-1")
		@Transactional
		void succeeds() {
		}

		@Scheduled(initialDelay = 0)
		@WithLock("${lock}-2")
		@Transactional
		void fails() {
			TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
				@Override
				public void beforeCommit(boolean readOnly) {
					throw new TransactionSystemException(SECRET);
				}
			});
		}

		@Scheduled(initialDelay = 0)
		@WithLock("${lock}-3")
		@Transactional
		void rollsBack() {
			TransactionAspectSupport.currentTransactionStatus().setRollbackOnly();
		}

	}

	@EnableTransactionManagement
	static class TransactionInsideOfTheLock {

	}

	@EnableTransactionManagement(order = 0)
	static class TransactionAroundTheLock {

	}

	@EnableScheduling
	static class Schedules {

		@Scheduled(cron = "* * * * * *")
		@WithLock("${lock}-1")
		void cron() {
		}

		@Scheduled(fixedRateString = "1h")
		@WithLock({ "${lock}-2", "${lock}-3" })
		void rate() {
		}

		@Scheduled(fixedDelayString = "1h")
		@WithLock(value = "${lock}-4", keepAtLeast = "30m")
		void delay() {
		}

		@Scheduled(fixedRateString = "1h")
		@WithLock(value = "${lock}-5", mode = Mode.SHARED)
		void shared() {
		}

	}

	/** A cron on a scheduler whose clock is four hours ahead of the JVM's zone. */
	@EnableScheduling
	static class OtherZone {

		static final Clock CLOCK = Clock
			.system(ZoneOffset.ofTotalSeconds(OffsetDateTime.now().getOffset().getTotalSeconds() + 4 * 3600));

		@Bean
		static ThreadPoolTaskScheduler taskScheduler() {
			ThreadPoolTaskScheduler scheduler = new ThreadPoolTaskScheduler();
			scheduler.setClock(CLOCK);
			return scheduler;
		}

		@Scheduled(cron = "* * ${hours} * * *")
		@WithLock("${lock}")
		void run() {
		}

	}

	@EnableScheduling
	@EnableResilientMethods
	static class Retries {

		private final AtomicInteger attempts = new AtomicInteger();

		@Scheduled(fixedRateString = "1h")
		@WithLock("${lock}")
		@Retryable(delay = 10)
		void run() {
			if (this.attempts.incrementAndGet() == 1) {
				throw new ArithmeticException();
			}
		}

	}

	/** A task that runs until the test finishes its {@link Work}. */
	@EnableScheduling
	static class Gated {

		private final Work work;

		Gated(Work work) {
			this.work = work;
		}

		@Scheduled(fixedRateString = "${rate:1h}")
		@WithLock(value = "${lock}", maxHold = "${max-hold:1h}")
		void run() {
			this.work.run(() -> true);
		}

	}

	@EnableScheduling
	static class Impatient {

		@Scheduled(fixedRateString = "1h")
		@WithLock(value = "${lock}", maxWait = "100ms")
		void run() {
		}

	}

}
