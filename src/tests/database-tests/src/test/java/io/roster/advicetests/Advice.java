package io.roster.advicetests;

import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import reactor.core.publisher.Mono;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.r2dbc.core.DatabaseClient;

/**
 * The rows of the table: each kind of advice, with its bean, a trial that shows its
 * effect, and what that trial must report.
 */
enum Advice {

	BEFORE(BeforeMethods.class, "done", "announced order") {
		@Override
		List<String> tryOut(Caller caller) {
			Queue<String> events = caller.bean(Application.Aspects.class).events;
			events.clear();
			String outcome = caller.call("order", Mono.just("done"));
			return List.of(outcome, String.join(", ", events));
		}
	},

	AROUND(AroundMethods.class, "done", "entered orders, left orders") {
		@Override
		List<String> tryOut(Caller caller) {
			Queue<String> events = caller.bean(Application.Aspects.class).events;
			events.clear();
			String outcome = caller.call("order", Mono.just("done"));
			return List.of(outcome, String.join(", ", events));
		}
	},

	TRANSACTIONAL(TransactionalMethods.class, "done", "ArithmeticException", "rows: [committed]") {
		@Override
		List<String> tryOut(Caller caller) {
			JdbcTemplate jdbc = caller.bean(JdbcTemplate.class);
			jdbc.update("delete from entry");
			String success = caller.call("order", insert(caller, "committed").thenReturn("done"));
			String failure = caller.call("order", insert(caller, "rolled back").then(fail()));
			return List.of(success, failure, "rows: " + jdbc.queryForList("select text from entry", String.class));
		}

		private Mono<?> insert(Caller caller, String text) {
			String sql = "insert into entry values (?)";
			if (caller.type().isReactive()) {
				return caller.bean(DatabaseClient.class).sql(sql).bind(0, text).then();
			}
			return Mono.fromRunnable(() -> caller.bean(JdbcTemplate.class).update(sql, text));
		}
	},

	ASYNC(AsyncMethods.class, "on task-N") {
		@Override
		List<String> tryOut(Caller caller) {
			Mono<String> work = Mono.fromSupplier(() -> "on " + Thread.currentThread().getName());
			return List.of(caller.call("order", work).replaceAll("\\d+", "N"));
		}
	},

	RETRYABLE(RetryableMethods.class, "attempt 3") {
		@Override
		List<String> tryOut(Caller caller) {
			Mono<String> work = Mono.fromSupplier(new AtomicInteger()::incrementAndGet)
				.filter((attempt) -> attempt >= 3)
				.map((attempt) -> "attempt " + attempt)
				.switchIfEmpty(fail());
			return List.of(caller.call("order", work));
		}
	},

	CONCURRENCY_LIMIT(LimitedMethods.class, "done", "done", "InvocationRejectedException") {
		@Override
		List<String> tryOut(Caller caller) {
			try (PausedWork work = new PausedWork()) {
				CompletableFuture<String> first = caller.startWork("first", work);
				CompletableFuture<String> second = caller.startWork("second", work);
				String third = caller.call("third", Mono.just("done"));
				work.end();
				return List.of(first.join(), second.join(), third);
			}
		}
	},

	CACHEABLE(CacheableMethods.class, "run 1", "run 1") {
		@Override
		List<String> tryOut(Caller caller) {
			Mono<String> work = countRuns();
			return List.of(caller.call("order", work), caller.call("order", work));
		}
	},

	OBSERVED(ObservedMethods.class, "done", "observations: 1") {
		@Override
		List<String> tryOut(Caller caller) {
			MeterRegistry meters = caller.bean(MeterRegistry.class);
			meters.clear();
			String outcome = caller.call("order", Mono.just("done"));
			long count = meters.find("observed").timers().stream().mapToLong(Timer::count).sum();
			return List.of(outcome, "observations: " + count);
		}
	},

	COUNTED(CountedMethods.class, "done", "calls: 1.0") {
		@Override
		List<String> tryOut(Caller caller) {
			MeterRegistry meters = caller.bean(MeterRegistry.class);
			meters.clear();
			String outcome = caller.call("order", Mono.just("done"));
			double count = meters.find("counted").counters().stream().mapToDouble(Counter::count).sum();
			return List.of(outcome, "calls: " + count);
		}
	},

	PRE_AUTHORIZE(AuthorizedMethods.class, "AuthorizationDeniedException", "run 1") {
		@Override
		List<String> tryOut(Caller caller) {
			Mono<String> work = countRuns();
			return List.of(caller.withRole("GUEST").call("order", work), caller.call("order", work));
		}
	},

	VALIDATION(ValidatedMethods.class, "ConstraintViolationException", "run 1") {
		@Override
		List<String> tryOut(Caller caller) {
			Mono<String> work = countRuns();
			return List.of(caller.call("x".repeat(MethodsKt.MAX_NAME_LENGTH + 1), work), caller.call("order", work));
		}
	};

	final Class<? extends Methods> beanType;

	final List<String> effect;

	Advice(Class<? extends Methods> beanType, String... effect) {
		this.beanType = beanType;
		this.effect = List.of(effect);
	}

	/** Makes calls that the advice affects, and reports what has happened. */
	abstract List<String> tryOut(Caller caller);

	private static Mono<String> countRuns() {
		return Mono.fromSupplier(new AtomicInteger()::incrementAndGet).map((run) -> "run " + run);
	}

	static Mono<String> fail() {
		return Mono.error(ArithmeticException::new);
	}

}
