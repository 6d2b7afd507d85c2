package io.roster.locks.spring.withlock.method;

import java.io.Closeable;
import java.io.OutputStream;
import java.io.StringReader;
import java.lang.reflect.Method;
import java.security.Principal;
import java.time.LocalDate;
import java.util.Collections;
import java.util.Comparator;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.function.Function;
import java.util.stream.Stream;

import io.roster.locks.spring.WithLock;
import io.roster.locks.spring.WithLockAutoConfiguration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import org.springframework.beans.factory.InitializingBean;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.CommandLineRunner;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationListener;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.core.convert.converter.Converter;
import org.springframework.core.io.ByteArrayResource;
import org.springframework.core.io.InputStreamSource;
import org.springframework.core.io.Resource;
import org.springframework.data.domain.Page;
import org.springframework.data.projection.SpelAwareProxyProjectionFactory;
import org.springframework.data.util.Streamable;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.util.ClassUtils;
import org.springframework.web.context.request.async.DeferredResult;
import org.springframework.web.context.request.async.WebAsyncTask;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatNoException;

class ReturnedWorkTests {

	private final ApplicationContextRunner runner = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(WithLockAutoConfiguration.class));

	@ParameterizedTest
	@CsvSource({ "entityOfFlux, Flux", "monoOfEntityOfFlux, Flux", "callable, Callable", "task, Export",
			"deferred, DeferredResult", "webTask, WebAsyncTask", "runnable, Runnable", "function, Function",
			"futures, CompletableFuture", "futureOfStream, Stream", "array, Runnable", "wildcard, Mono", "job, Job",
			"step, Step", "bounded, Runnable", "runner, CommandLineRunner", "applicationRunner, ApplicationRunner",
			"listener, ApplicationListener", "converter, Converter", "ownRunner, Seed", "ownListener, Refreshes",
			"body, Body", "singleton, SmartInitializingSingleton", "ownSingleton, Warmer",
			"initializing, InitializingBean", "lifecycle, SmartLifecycle" })
	void aDeclaredTypeWithWorkIsRefusedUnlessItIsIntended(String name, String workType) {
		assertThatIllegalArgumentException().isThrownBy(new ReturnedWork(method(name), false)::checkDeclaration)
			.withMessageContaining("it returns a " + workType + ",");
		assertThatNoException().isThrownBy(new ReturnedWork(method(name), true)::checkDeclaration);
	}

	@ParameterizedTest
	@ValueSource(strings = { "nothing", "text", "entity", "mono", "flux", "future", "stage", "asyncFuture", "lists",
			"constant", "comparable", "projection", "type", "anything", "comparator", "download", "page", "best",
			"nested", "asyncTask", "plainComparable", "iterable", "resource", "streamable", "closeable", "statistics",
			"date", "invoice", "order", "handle", "template" })
	void otherTypesAreAccepted(String name) {
		assertThatNoException().isThrownBy(new ReturnedWork(method(name), false)::checkDeclaration);
	}

	@Test
	void aResultWithWorkIsRefusedIfItsTypeIsNotDeclared() {
		Callable<String> export = () -> "text";
		ApplicationListener<ContextRefreshedEvent> listener = (event) -> {
		};
		SmartInitializingSingleton singleton = () -> {
		};
		ReturnedWork work = new ReturnedWork(method("anything"), false);
		assertThatIllegalStateException().isThrownBy(() -> work.checkResult(ResponseEntity.ok(export)))
			.withMessageContaining("Results.anything has run, and has returned a Callable,");
		for (Object result : List.of(export, listener, singleton, new Refreshes(), Optional.of(Flux.just("a")))) {
			assertThat(work.findFailure(result)).isNotNull();
			assertThat(new ReturnedWork(method("anything"), true).findFailure(result)).isNull();
		}
	}

	@Test
	void aResultOfAHiddenClassIsNamedByItsKindOfWork() {
		ReturnedWork work = new ReturnedWork(method("anything"), false);
		assertThat(work.findFailure(Stream.of("a"))).hasMessageContaining("has returned a Stream,");
		assertThat(work.findFailure(Flux.just("a"))).hasMessageContaining("has returned a Flux,");
	}

	@Test
	void ordinaryResultsAreAccepted() {
		Projection projection = new SpelAwareProxyProjectionFactory().createProjection(Projection.class,
				Map.of("name", "alice"));
		List<Object> results = List.of("text", 1, new int[0], List.of(), Map.of(), new Invoice(), projection,
				new ByteArrayResource(new byte[0]), Page.empty(), Streamable.of(List.of()), Streamable.of("a"),
				Comparator.naturalOrder(), new IntSummaryStatistics(), LocalDate.EPOCH, new StringReader(""),
				Optional.empty(), ResponseEntity.ok("text"), (Principal) () -> "alice");
		ReturnedWork work = new ReturnedWork(method("anything"), false);
		assertThat(results).allSatisfy(work::checkResult);
		assertThat(work.findFailure(null)).isNull();
	}

	@Test
	void aFutureIsWorkOnlyUntilItIsDone() {
		ReturnedWork work = new ReturnedWork(method("asyncFuture"), false);
		FutureTask<String> task = new FutureTask<>(() -> "text");
		assertThat(work.findFailure(task)).hasMessageContaining("has returned a FutureTask,");
		task.run();
		assertThat(work.findFailure(task)).isNull();
	}

	@Test
	void aFutureForWhichTheLockLastsIsAccepted() {
		assertThatNoException()
			.isThrownBy(() -> new ReturnedWork(method("stage"), false).checkResult(new CompletableFuture<>()));
	}

	@Test
	void aResultThatCannotBeInspectedIsAccepted() {
		assertThat(new ReturnedWork(method("anything"), false).findFailure(new ResponseEntity<String>(HttpStatus.OK) {
			@Override
			public String getBody() {
				throw new IllegalStateException("the body was already consumed");
			}
		})).isNull();
	}

	@ParameterizedTest
	@ValueSource(classes = { Runners.class, Singletons.class, Exports.class })
	void aMethodThatReturnsWorkFailsTheStart(Class<?> bean) {
		this.runner.withUserConfiguration(bean)
			.run((context) -> assertThat(context).getFailure()
				.hasStackTraceContaining(bean.getSimpleName() + ".work cannot work: it returns a ")
				.hasStackTraceContaining("Put @WithLock on")
				.hasStackTraceContaining("returnsUnlockedWork = true"));
	}

	@Test
	void valuesAndIntendedWorkStart() {
		this.runner.withBean(Offers.class).run((context) -> assertThat(context).hasNotFailed());
	}

	/** Without a client, the attempt to take the lock fails. */
	@Test
	void theCallbackOfASingletonTakesItsOwnLock() {
		this.runner.withUserConfiguration(LockedCallback.class)
			.run((context) -> assertThat(context).getFailure().hasMessageContaining("@WithLock needs a LockClient"));
	}

	private static Method method(String name) {
		return ClassUtils.getMethod(Results.class, name);
	}

	interface Results {

		ResponseEntity<Flux<String>> entityOfFlux();

		Mono<ResponseEntity<Flux<String>>> monoOfEntityOfFlux();

		Callable<String> callable();

		Export task();

		DeferredResult<String> deferred();

		WebAsyncTask<String> webTask();

		Runnable runnable();

		Function<String, String> function();

		Map<String, List<CompletableFuture<String>>> futures();

		CompletableFuture<Stream<String>> futureOfStream();

		Runnable[] array();

		Optional<? extends Mono<String>> wildcard();

		Job job();

		Step step();

		CommandLineRunner runner();

		ApplicationRunner applicationRunner();

		ApplicationListener<ContextRefreshedEvent> listener();

		SmartInitializingSingleton singleton();

		Warmer ownSingleton();

		InitializingBean initializing();

		SmartLifecycle lifecycle();

		JdbcTemplate template();

		Order order();

		Handle handle();

		Converter<String, String> converter();

		Seed ownRunner();

		Refreshes ownListener();

		ResponseEntity<Body> body();

		Comparable<String> plainComparable();

		Iterable<String> iterable();

		Resource resource();

		Streamable<String> streamable();

		Closeable closeable();

		IntSummaryStatistics statistics();

		LocalDate date();

		Invoice invoice();

		Comparator<String> comparator();

		ResponseEntity<InputStreamSource> download();

		Page<String> page();

		void nothing();

		String text();

		ResponseEntity<String> entity();

		Mono<ResponseEntity<String>> mono();

		Flux<String> flux();

		CompletableFuture<String> future();

		CompletionStage<String> stage();

		Future<String> asyncFuture();

		List<List<String>> lists();

		Enum<?> constant();

		<T extends Comparable<T>> List<T> comparable();

		<T extends Comparable<? super T>> T best();

		<T extends Map<? super T, ? extends List<T[]>>> T nested();

		<T extends Comparable<? super T>> Map<T, Runnable> bounded();

		FutureTask<String> asyncTask();

		Projection projection();

		Class<? extends Runnable> type();

		ResponseEntity<?> anything();

	}

	abstract static class Export implements Callable<String> {

	}

	interface Job extends Runnable {

	}

	@FunctionalInterface
	interface Step {

		void run();

	}

	/** Has one method, as Spring Data's projections often do. */
	interface Projection {

		String getName();

	}

	interface Seed extends CommandLineRunner {

	}

	/** Has the shape of Spring MVC's {@code StreamingResponseBody}. */
	@FunctionalInterface
	interface Body {

		void writeTo(OutputStream output);

	}

	interface Handle {

		void remove();

	}

	@FunctionalInterface
	interface HasId {

		long id();

	}

	record Order(long id) implements HasId {
	}

	interface Audited {

		void setAuthor(String author);

	}

	static class Invoice implements Audited {

		private String author = "";

		@Override
		public void setAuthor(String author) {
			this.author = author;
		}

		public String getAuthor() {
			return this.author;
		}

	}

	static class Refreshes implements ApplicationListener<ContextRefreshedEvent> {

		@Override
		public void onApplicationEvent(ContextRefreshedEvent event) {
		}

	}

	@Configuration(proxyBeanMethods = false)
	static class Runners {

		@Bean
		@WithLock("seed")
		CommandLineRunner work() {
			return (arguments) -> {
			};
		}

	}

	@Configuration
	static class Singletons {

		@Bean
		@WithLock("seed")
		SmartInitializingSingleton work() {
			return () -> {
			};
		}

	}

	@Configuration(proxyBeanMethods = false)
	static class LockedCallback {

		@Bean
		SmartInitializingSingleton warmer() {
			return new Warmer();
		}

	}

	static class Warmer implements SmartInitializingSingleton {

		@Override
		@WithLock("cache")
		public void afterSingletonsInstantiated() {
		}

		public boolean isWarm() {
			return true;
		}

	}

	static class BaseExports {

		@WithLock("export")
		Callable<String> work() {
			return () -> "base";
		}

	}

	static class Exports extends BaseExports {

		@Override
		Callable<String> work() {
			return () -> "text";
		}

	}

	static class Offers {

		@WithLock("offers")
		<T extends Comparable<? super T>> T best(List<T> offers) {
			return Collections.max(offers);
		}

		@WithLock(value = "events", returnsUnlockedWork = true)
		ResponseEntity<Flux<String>> events() {
			return ResponseEntity.ok(Flux.never());
		}

	}

}
