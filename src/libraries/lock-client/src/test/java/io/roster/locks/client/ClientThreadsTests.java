package io.roster.locks.client;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.FutureTask;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The class loader of the threads, and a container that has reached its limit of threads
 * for a moment.
 */
@Tag("slow")
class ClientThreadsTests {

	/** More than any process may have. */
	private static final long TOO_LARGE_STACK = 1L << 50;

	private final CountDownLatch done = new CountDownLatch(1);

	@Test
	void taskRunsLaterIfNoThreadCanBeStarted() throws InterruptedException {
		new ClientThreads(ClientThreadsTests::startsLater).workers().execute(this.done::countDown);
		assertThat(this.done.await(30, TimeUnit.SECONDS)).isTrue();
	}

	@Test
	void aListenerIsCalledLater() throws InterruptedException {
		new ClientThreads(ClientThreadsTests::startsLater).execute(this.done::countDown);
		assertThat(this.done.await(30, TimeUnit.SECONDS)).isTrue();
	}

	@Test
	void aTimerRunsLater() throws InterruptedException {
		new ClientThreads(ClientThreadsTests::startsLater).schedule(Duration.ofMillis(1), this.done::countDown);
		assertThat(this.done.await(30, TimeUnit.SECONDS)).isTrue();
	}

	@Test
	void threadsHaveTheLoaderOfTheApplicationWhoeverStartsThem() throws Exception {
		ClassLoader application = new ClassLoader(getClass().getClassLoader()) {
		};
		ClientThreads threads = callWith(application, ClientThreads::new);
		ClassLoader ofTheJdk = ClassLoader.getPlatformClassLoader();
		Executor timer = (task) -> threads.schedule(Duration.ZERO, task);
		Executor election = (task) -> threads.newThread("election", task).start();
		for (Executor executor : List.of(threads, threads.workers(), threads.senders(), timer, election)) {
			assertThat(callWith(ofTheJdk, () -> loaderOf(executor))).isSameAs(application);
		}
		threads.close();
	}

	@Test
	void aClientThatIsCreatedOnAThreadOfTheJdkHasTheLoaderOfRoster() throws Exception {
		ClientThreads threads = callWith(ClassLoader.getPlatformClassLoader(), ClientThreads::new);
		assertThat(loaderOf(threads.workers())).isSameAs(ClientThreads.class.getClassLoader());
		threads.close();
	}

	private static ClassLoader loaderOf(Executor executor) throws Exception {
		return CompletableFuture.supplyAsync(() -> Thread.currentThread().getContextClassLoader(), executor)
			.get(30, TimeUnit.SECONDS);
	}

	private static <T> T callWith(ClassLoader classLoader, Callable<T> call) throws Exception {
		FutureTask<T> task = new FutureTask<>(call);
		Thread thread = new Thread(task);
		thread.setContextClassLoader(classLoader);
		thread.start();
		return task.get(30, TimeUnit.SECONDS);
	}

	/** Makes threads of which the first two cannot start. */
	private static ThreadFactory startsLater(String name) {
		AtomicInteger made = new AtomicInteger();
		return (task) -> {
			Thread thread = new Thread(null, task, name, (made.incrementAndGet() > 2) ? 0 : TOO_LARGE_STACK);
			thread.setDaemon(true);
			return thread;
		};
	}

}
