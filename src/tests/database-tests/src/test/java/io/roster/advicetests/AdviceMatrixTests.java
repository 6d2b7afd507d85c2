package io.roster.advicetests;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

import io.micrometer.core.instrument.LongTaskTimer;
import io.micrometer.core.instrument.MeterRegistry;
import io.roster.locks.client.HeldLock;
import io.roster.locks.client.LockClient;
import io.roster.locks.spring.WithLockAutoConfiguration;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;

import static io.roster.advicetests.ReturnType.FLUX;
import static io.roster.advicetests.ReturnType.FUTURE;
import static io.roster.advicetests.ReturnType.MONO;
import static io.roster.advicetests.ReturnType.PLAIN;
import static io.roster.advicetests.ReturnType.SUSPENDING;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests each {@link ReturnType} with each {@link Advice}. The oracle is the same method
 * in an application that ignores {@code @WithLock}.
 */
@Tag("slow")
@TestInstance(Lifecycle.PER_CLASS)
class AdviceMatrixTests {

	/** The cells in which Spring rejects each call, also without the lock. */
	private static final Map<Advice, Set<ReturnType>> REJECTED_BY_SPRING = Map.of(Advice.ASYNC,
			Set.of(PLAIN, MONO, FLUX, SUSPENDING));

	/**
	 * The cells in which the advice covers only the call and not the work of its result,
	 * also without the lock.
	 */
	private static final Map<Advice, Set<ReturnType>> NOT_COVERED_BY_SPRING = Map.of(Advice.RETRYABLE,
			Set.of(FUTURE, SUSPENDING), Advice.CONCURRENCY_LIMIT, Set.of(FUTURE, MONO, FLUX, SUSPENDING));

	private final ConfigurableApplicationContext locked = Application.run("roster.test.embedded=true",
			"roster.locks.client.wait=30s");

	private final ConfigurableApplicationContext unlocked = Application.run("roster.locks.client.enabled=false",
			"spring.autoconfigure.exclude=" + WithLockAutoConfiguration.class.getName());

	@AfterAll
	void close() {
		this.unlocked.close();
		this.locked.close();
	}

	static List<Cell> cells() {
		List<Cell> cells = new ArrayList<>();
		for (Advice advice : Advice.values()) {
			for (ReturnType type : ReturnType.values()) {
				cells.add(new Cell(advice, type));
			}
		}
		return cells;
	}

	static List<Cell> callableCells() {
		return cells().stream().filter((cell) -> !cell.isIn(REJECTED_BY_SPRING)).toList();
	}

	@ParameterizedTest
	@MethodSource("cells")
	void resultIsTheSameAsWithoutTheLock(Cell cell) {
		List<String> oracle = succeedAndFail(cell.callerIn(this.unlocked));
		if (cell.isIn(REJECTED_BY_SPRING)) {
			assertThat(oracle).containsOnly("IllegalArgumentException");
		}
		else {
			assertThat(oracle.get(0)).isEqualTo("done");
			assertThat(oracle.get(1)).isIn("ArithmeticException", "RetryExhaustedException");
		}
		assertThat(succeedAndFail(cell.callerIn(this.locked))).isEqualTo(oracle);
	}

	private static List<String> succeedAndFail(Caller caller) {
		return List.of(caller.call("order", Mono.just("done").subscribeOn(Schedulers.parallel())),
				caller.call("order", Advice.fail().subscribeOn(Schedulers.parallel())));
	}

	@ParameterizedTest
	@MethodSource("callableCells")
	void adviceHasTheSameEffectAsWithoutTheLock(Cell cell) {
		List<String> oracle = cell.advice.tryOut(cell.callerIn(this.unlocked));
		if (cell.isIn(NOT_COVERED_BY_SPRING)) {
			assertThat(oracle).isNotEqualTo(cell.advice.effect);
		}
		else {
			assertThat(oracle).isEqualTo(cell.advice.effect);
		}
		assertThat(cell.advice.tryOut(cell.callerIn(this.locked))).isEqualTo(oracle);
	}

	@ParameterizedTest
	@MethodSource("callableCells")
	void oneCallWorksAtATime(Cell cell) throws InterruptedException {
		Caller caller = cell.callerIn(this.locked);
		String name = cell.advice + "-" + cell.type;
		try (PausedWork work = new PausedWork()) {
			CompletableFuture<String> first = caller.startWork(name, work);
			assertThat(isFree(name)).as("the lock is free during the first call's work").isFalse();
			CompletableFuture<String> second = caller.start(name, work.create());
			Caller.waitUntil(() -> countWaitingCalls() > 0 || work.begun() > 1 || second.isDone());
			assertThat(isFree(name)).as("the lock is free while the second call waits").isFalse();
			assertThat(work.begun()).as("calls that work").isOne();
			work.end();
			assertThat(List.of(first.join(), second.join())).containsOnly("done");
			assertThat(work.begun()).as("calls that have worked").isEqualTo(2);
		}
		Caller.waitUntil(() -> isFree(name));
	}

	private boolean isFree(String name) throws InterruptedException {
		Optional<HeldLock> lock = this.locked.getBean(LockClient.class).tryAcquire(name);
		lock.ifPresent(HeldLock::close);
		return lock.isPresent();
	}

	private int countWaitingCalls() {
		MeterRegistry meters = this.locked.getBean(MeterRegistry.class);
		return meters.find("roster.locks.client.wait.active")
			.longTaskTimers()
			.stream()
			.mapToInt(LongTaskTimer::activeTasks)
			.sum();
	}

	@ParameterizedTest
	@MethodSource("callableCells")
	@Tag("variant")
	void twoCallsWorkAtOnceWithoutTheLock(Cell cell) {
		Caller caller = cell.callerIn(this.unlocked);
		try (PausedWork work = new PausedWork()) {
			CompletableFuture<String> first = caller.startWork("order", work);
			CompletableFuture<String> second = caller.startWork("order", work);
			assertThat(work.begun()).as("calls that work").isEqualTo(2);
			work.end();
			assertThat(List.of(first.join(), second.join())).containsOnly("done");
		}
	}

	record Cell(Advice advice, ReturnType type) {

		boolean isIn(Map<Advice, Set<ReturnType>> cells) {
			return cells.getOrDefault(this.advice, Set.of()).contains(this.type);
		}

		Caller callerIn(ApplicationContext application) {
			return new Caller(application, application.getBean(this.advice.beanType), this.type, "CLERK");
		}

	}

}
