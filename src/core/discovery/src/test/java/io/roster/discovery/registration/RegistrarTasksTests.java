package io.roster.discovery.registration;

import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class RegistrarTasksTests {

	private final RegistrarTasks tasks = new RegistrarTasks();

	private final Queue<String> ran = new ConcurrentLinkedQueue<>();

	private final CountDownLatch goOn = new CountDownLatch(1);

	@AfterEach
	void close() {
		this.tasks.close();
	}

	@Test
	void aTaskRunsOnTheCallingThreadIfTheRegistrarIsIdle() {
		AtomicReference<Thread> by = new AtomicReference<>();

		this.tasks.runHereIfIdle(() -> by.set(Thread.currentThread()));

		assertThat(by).hasValue(Thread.currentThread());
	}

	@Test
	void tasksOfOneThreadRunInSubmissionOrder() throws InterruptedException {
		this.tasks.run(() -> await(this.goOn));
		this.tasks.run(() -> this.ran.add("first"));

		this.tasks.runHereIfIdle(() -> this.ran.add("second"));

		assertThat(this.ran).isEmpty();
		this.goOn.countDown();
		awaitAllGiven();
		assertThat(this.ran).containsExactly("first", "second");
	}

	@Test
	void aNestedTaskRunsAfterTheTaskThatSubmittedIt() throws InterruptedException {
		this.tasks.runHereIfIdle(() -> {
			this.tasks.runHereIfIdle(() -> this.ran.add("inner"));
			this.ran.add("outer");
		});

		awaitAllGiven();
		assertThat(this.ran).containsExactly("outer", "inner");
	}

	@Test
	void noTaskRunsBesideAnother() throws InterruptedException {
		CountDownLatch inside = new CountDownLatch(1);
		Thread caller = new Thread(() -> this.tasks.runHereIfIdle(() -> {
			inside.countDown();
			await(this.goOn);
			this.ran.add("of a caller");
		}), "caller");
		caller.start();
		await(inside);

		this.tasks.run(() -> this.ran.add("of the thread"));
		this.tasks.runHereIfIdle(() -> this.ran.add("of another caller"));

		assertThat(this.ran).isEmpty();
		this.goOn.countDown();
		caller.join();
		awaitAllGiven();
		assertThat(this.ran).containsExactly("of a caller", "of the thread", "of another caller");
	}

	@Test
	void aFailingTaskDoesNotPreventLaterTasks() throws InterruptedException {
		this.tasks.runHereIfIdle(() -> {
			throw new IllegalStateException("expected by the test");
		});
		this.tasks.runHereIfIdle(() -> this.ran.add("next"));

		awaitAllGiven();
		assertThat(this.ran).containsExactly("next");
	}

	@Test
	void aCancelledTaskDoesNotRun() throws InterruptedException {
		this.tasks.run(() -> await(this.goOn));
		this.tasks.runAfter(Duration.ZERO, () -> this.ran.add("kept"));
		Runnable cancel = this.tasks.runAfter(Duration.ZERO, () -> this.ran.add("cancelled"));

		cancel.run();

		this.goOn.countDown();
		awaitAllGiven();
		assertThat(this.ran).containsExactly("kept");
	}

	@Test
	void noTaskRunsAfterClose() {
		this.tasks.close();

		this.tasks.runHereIfIdle(() -> this.ran.add("late"));

		assertThat(this.ran).isEmpty();
	}

	/** A task of the thread itself comes last. */
	private void awaitAllGiven() throws InterruptedException {
		CountDownLatch last = new CountDownLatch(1);
		this.tasks.run(last::countDown);
		assertThat(last.await(30, TimeUnit.SECONDS)).isTrue();
	}

	private static void await(CountDownLatch latch) {
		try {
			assertThat(latch.await(30, TimeUnit.SECONDS)).isTrue();
		}
		catch (InterruptedException ex) {
			throw new IllegalStateException(ex);
		}
	}

}
