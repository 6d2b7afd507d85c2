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

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.roster.locks.spring.WithLock;
import io.roster.locks.spring.WithLockAutoConfiguration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.CommandLineRunner;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationListener;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;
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
import org.springframework.util.ClassUtils;
import org.springframework.web.context.request.async.DeferredResult;
import org.springframework.web.context.request.async.WebAsyncTask;

import static org.assertj.core.api.Assertions.assertThat;

/** Isolated, because other tests start applications, which reset the logging. */
@Isolated
class ReturnedWorkTests {

	private final Logger logger = (Logger) LoggerFactory.getLogger(ReturnedWork.class);

	private final ListAppender<ILoggingEvent> log = new ListAppender<>();

	@BeforeEach
	void record() {
		this.log.start();
		this.logger.addAppender(this.log);
	}

	@AfterEach
	void stopRecording() {
		this.logger.detachAppender(this.log);
	}

	@ParameterizedTest
	@CsvSource({ "entityOfFlux, Flux", "monoOfEntityOfFlux, Flux", "callable, Callable", "task, Export",
			"deferred, DeferredResult", "webTask, WebAsyncTask", "runnable, Runnable", "function, Function",
			"futures, CompletableFuture", "futureOfStream, Stream", "array, Runnable", "wildcard, Mono", "job, Job",
			"step, Step", "bounded, Runnable", "runner, CommandLineRunner", "applicationRunner, ApplicationRunner",
			"listener, ApplicationListener", "converter, Converter", "ownRunner, Seed", "ownListener, Refreshes",
			"body, Body" })
	void aDeclaredTypeWithWorkGetsOneWarning(String name, String workType) {
		ReturnedWork work = new ReturnedWork(method(name), false);
		work.checkDeclaration();
		work.checkResult(Flux.just("a"));
		assertThat(warnings()).singleElement().asString().contains("Results." + name + " returns a " + workType + ",");
	}

	@ParameterizedTest
	@ValueSource(strings = { "nothing", "text", "entity", "mono", "flux", "future", "stage", "asyncFuture", "lists",
			"constant", "comparable", "projection", "type", "anything", "comparator", "download", "page", "best",
			"nested", "asyncTask", "plainComparable", "iterable", "resource", "streamable", "closeable", "statistics",
			"date", "invoice", "order", "handle" })
	void otherTypesGetNoWarning(String name) {
		new ReturnedWork(method(name), false).checkDeclaration();
		assertThat(warnings()).isEmpty();
	}

	@Test
	void theFirstResultWithWorkGetsAWarningIfItsTypeIsNotDeclared() {
		ReturnedWork work = new ReturnedWork(method("anything"), false);
		work.checkResult(null);
		work.checkResult(Optional.empty());
		work.checkResult(ResponseEntity.ok("text"));
		work.checkResult((Principal) () -> "alice");
		assertThat(warnings()).isEmpty();
		Callable<String> export = () -> "text";
		work.checkResult(ResponseEntity.ok(export));
		work.checkResult(export);
		assertThat(warnings()).singleElement().asString().contains("Results.anything returns a Callable,");
	}

	@Test
	void aListenerIsWorkWhetherItIsALambdaOrAClass() {
		ApplicationListener<ContextRefreshedEvent> lambda = (event) -> {
		};
		new ReturnedWork(method("anything"), false).checkResult(lambda);
		new ReturnedWork(method("anything"), false).checkResult(new Refreshes());
		assertThat(warnings()).hasSize(2);
	}

	@Test
	void ordinaryResultsGetNoWarning() {
		Projection projection = new SpelAwareProxyProjectionFactory().createProjection(Projection.class,
				Map.of("name", "alice"));
		List<Object> results = List.of("text", 1, new int[0], List.of(), Map.of(), new Invoice(), projection,
				new ByteArrayResource(new byte[0]), Page.empty(), Streamable.of(List.of()), Streamable.of("a"),
				Comparator.naturalOrder(), new IntSummaryStatistics(), LocalDate.EPOCH, new StringReader(""));
		for (Object result : results) {
			new ReturnedWork(method("anything"), false).checkResult(result);
		}
		assertThat(warnings()).isEmpty();
	}

	@Test
	void aBeanMethodThatReturnsARunnerGetsTheWarningAtTheStart() {
		new ApplicationContextRunner().withConfiguration(AutoConfigurations.of(WithLockAutoConfiguration.class))
			.withUserConfiguration(Runners.class)
			.run((context) -> assertThat(context).hasNotFailed());
		assertThat(warnings()).singleElement().asString().contains("Runners.seed returns a CommandLineRunner");
	}

	@Test
	void aFutureIsWorkOnlyUntilItIsDone() {
		ReturnedWork work = new ReturnedWork(method("asyncFuture"), false);
		FutureTask<String> finished = new FutureTask<>(() -> "text");
		finished.run();
		work.checkResult(finished);
		assertThat(warnings()).isEmpty();
		work.checkResult(new FutureTask<>(() -> "text"));
		assertThat(warnings()).singleElement().asString().contains("Results.asyncFuture returns a FutureTask,");
	}

	@Test
	void aResultThatCannotBeInspectedIsSkipped() {
		new ReturnedWork(method("anything"), false).checkResult(new ResponseEntity<String>(HttpStatus.OK) {
			@Override
			public String getBody() {
				throw new IllegalStateException("the body was already consumed");
			}
		});
		assertThat(warnings()).isEmpty();
	}

	@Test
	void anApplicationStartsAndWarnsOfEachMethodOnceUnlessItsAnnotationAcceptsTheWork() {
		new ApplicationContextRunner().withConfiguration(AutoConfigurations.of(WithLockAutoConfiguration.class))
			.withBean("one", Exports.class)
			.withBean("other", Exports.class)
			.run((context) -> assertThat(context).hasNotFailed());
		assertThat(warnings()).singleElement()
			.asString()
			.contains("Exports.export returns a Callable", "Put @WithLock on", "returnsUnlockedWork = true");
	}

	private List<String> warnings() {
		return this.log.list.stream().map(ILoggingEvent::getFormattedMessage).toList();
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

		/**
		 * Lazy, because the creation takes the lock, and the test has no lock service.
		 */
		@Bean
		@Lazy
		@WithLock("seed")
		CommandLineRunner seed() {
			return (arguments) -> {
			};
		}

	}

	static class BaseExports {

		@WithLock("export")
		Callable<String> export() {
			return () -> "base";
		}

	}

	static class Exports extends BaseExports {

		@Override
		Callable<String> export() {
			return () -> "text";
		}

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
