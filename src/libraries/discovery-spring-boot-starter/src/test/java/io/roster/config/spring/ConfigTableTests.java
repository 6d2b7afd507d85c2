package io.roster.config.spring;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.roster.ensemble.LocalEnsemble;
import jakarta.annotation.PostConstruct;
import jakarta.annotation.PreDestroy;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.RetryOneTime;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.logging.LoggingSystem;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cloud.client.loadbalancer.LoadBalancerClientsProperties;
import org.springframework.cloud.context.refresh.ContextRefresher;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.scheduling.concurrent.ThreadPoolTaskExecutor;
import org.springframework.scheduling.config.CronTask;
import org.springframework.scheduling.config.ScheduledTaskHolder;
import org.springframework.security.crypto.encrypt.TextEncryptor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

/**
 * Each way in which Spring takes a property, with a good, a bad and a deleted value,
 * while it runs and at the next start. What the application uses is what it reports.
 */
@ExtendWith(OutputCaptureExtension.class)
@Tag("slow")
class ConfigTableTests {

	private static final String[] OWN = { "encrypt.key=key of the test", "mutable.stops[0]=Zoo",
			"mutable.stops[1]=Park", "checked.label=${greeting:own}" };

	private static LocalEnsemble ensemble;

	private static CuratorFramework client;

	private static ConfigOperator operator;

	private static ConfigurableApplicationContext running;

	@BeforeAll
	static void start() throws Exception {
		ensemble = LocalEnsemble.start(1);
		client = CuratorFrameworkFactory.newClient(ensemble.connectString(), new RetryOneTime(100));
		client.start();
		operator = new ConfigOperator(ensemble, client, "running");
		running = operator.run(ConfigBeans.class, OWN);
	}

	@AfterAll
	static void stop() {
		running.close();
		client.close();
		ensemble.close();
	}

	static Stream<Way> ways() {
		return Stream.of(
				new Way("mutable.number", "3,20", true, (app) -> app.getBean(ConfigBeans.Mutable.class).getNumber()),
				new Way("mutable.prices.day", "free", true,
						(app) -> app.getBean(ConfigBeans.Mutable.class).getPrices().getOrDefault("day", 7)),
				new Way("nesting.inner.number", "x", true,
						(app) -> app.getBean(ConfigBeans.Nesting.class).getInner().getNumber()),
				new Way("nesting.window.to", "x", true,
						(app) -> app.getBean(ConfigBeans.Nesting.class).getWindow().to()),
				new Way("preset.number", "0", true,
						(app) -> app.getBean("preset", ConfigBeans.Plain.class).getNumber()),
				new Way("checked.number", "250", true, (app) -> app.getBean(ConfigBeans.Checked.class).derived),
				new Way("scoped.number", "3,20", true,
						(app) -> app.getBean("scoped", ConfigBeans.Plain.class).getNumber()),
				new Way("scoped-value.number", "250", true,
						(app) -> app.getBean("scopedValue", ConfigBeans.Client.class).number()),
				new Way("prototype.number", "x", true,
						(app) -> app.getBean("prototype", ConfigBeans.Client.class).number()),
				new Way("behind.number", "x", true, (app) -> app.getBean("client", ConfigBeans.Client.class).number()),
				new Way("constructed.number", "250", false,
						(app) -> app.getBean(ConfigBeans.Constructed.class).number()),
				new Way("injected.number", "x", false, (app) -> app.getBean(ConfigBeans.Injected.class).number),
				new Way("report.cron", "0 0 9 29 2 *", "0 3 * * *", false, "0 0 7 29 2 *", ConfigTableTests::cron),
				new Way("logging.level.of.Table", "DEBUG", "LOUD", true, "null",
						(app) -> app.getBean(LoggingSystem.class)
							.getLoggerConfigurations()
							.stream()
							.filter((logger) -> logger.getName().equals("of.Table"))
							.map((logger) -> String.valueOf(logger.getConfiguredLevel()))
							.findFirst()
							.orElse("null")),
				new Way("spring.task.execution.pool.core-size", "9", "many", false, "8",
						(app) -> app.getBean("applicationTaskExecutor", ThreadPoolTaskExecutor.class)
							.getCorePoolSize()));
	}

	private static String cron(ConfigurableApplicationContext application) {
		return application.getBean(ScheduledTaskHolder.class)
			.getScheduledTasks()
			.stream()
			.flatMap((task) -> (task.getTask() instanceof CronTask cron) ? Stream.of(cron.getExpression())
					: Stream.empty())
			.findFirst()
			.orElseThrow();
	}

	@ParameterizedTest
	@MethodSource("ways")
	void aRunningApplicationAcceptsAGoodValueAndRefusesABadValue(Way way) throws Exception {
		Map<String, String> before = all(running);
		Map<String, String> after = new HashMap<>(before);
		after.put(way.key(), way.live() ? way.good() : way.own());
		operator.push(way.key() + "=" + way.good());
		assertThat(all(running)).isEqualTo(after);
		String withoutEffect = way.key().startsWith("spring.") ? "unknown" : "restart";
		assertThat(operator.shown(way.key())).startsWith(way.live() ? "in use" : withoutEffect);
		for (String change : List.of(way.key() + "=" + way.bad(), "banner.text=" + way.key())) {
			operator.push(change);
			assertThat(all(running)).isEqualTo(after);
			assertThat(operator.shown(way.key())).startsWith("refused");
			assertThat(running.getEnvironment().getProperty(way.key())).isEqualTo(way.good());
		}
		operator.push(way.key());
		assertThat(all(running)).isEqualTo(before).containsEntry(way.key(), way.own());
		assertThat(operator.shown(way.key())).isEqualTo("in use");
	}

	@ParameterizedTest
	@Tag("variant")
	@ValueSource(booleans = { false, true })
	void theNextStartUsesGoodValuesAndRefusesBadValues(boolean good) throws Exception {
		ConfigOperator next = new ConfigOperator(ensemble, client, "next-" + good);
		ConfigurableApplicationContext previous = next.run(ConfigBeans.class, OWN);
		ConfigurableApplicationContext started;
		try (previous) {
			next.push(ways().map((way) -> way.key() + "=" + (good ? way.good() : way.bad())).toArray(String[]::new));
			next.push("checked.label=newer");
			running.getBean(LoggingSystem.class).setLogLevel("of.Table", null);
			started = next.run(ConfigBeans.class, OWN);
		}
		try (started) {
			await().until(() -> next.report().isObject());
			for (Way way : ways().toList()) {
				assertThat(all(started)).containsEntry(way.key(), good ? way.good() : way.own());
				assertThat(next.shown(way.key())).as(way.key()).startsWith(good ? "in use" : "refused");
			}
			assertThat(started.getBean(ConfigBeans.Checked.class).getLabel()).isEqualTo("newer");
		}
		finally {
			running.getBean(LoggingSystem.class).setLogLevel("of.Table", null);
		}
	}

	@Test
	void theBeanOfALibraryGetsAValueWhoseEffectIsUnknown() throws Exception {
		String key = "spring.cloud.loadbalancer.retry.max-retries-on-same-service-instance";
		operator.push(key + "=9");
		assertThat(operator.shown(key)).startsWith("unknown");
		operator.push(key + "=x");
		assertThat(operator.shown(key)).startsWith("refused");
		assertThat(running.getBean(LoadBalancerClientsProperties.class).getRetry().getMaxRetriesOnSameServiceInstance())
			.isEqualTo(9);
		operator.push(key);
	}

	@Test
	void valuesSetByCodeSurviveARebindingOfTheirBean() throws Exception {
		ConfigBeans.Plain preset = running.getBean("preset", ConfigBeans.Plain.class);
		ConfigBeans.Mutable mutable = running.getBean(ConfigBeans.Mutable.class);
		List<String> stops = mutable.getStops();
		stops.add("by code");
		operator.push("preset.label=blue", "mutable.label=red");
		assertThat(preset.getNumber() + preset.getLabel() + mutable.getLabel()).isEqualTo("7bluered");
		assertThat(mutable.getStops()).isSameAs(stops).contains("by code");
		operator.push("mutable.stops[0]=Harbour");
		assertThat(mutable.getStops()).containsExactly("Harbour");
		assertThat(stops).as("what a reader has in hand").hasSize(3);
		operator.push("preset.label", "mutable.label", "mutable.stops[0]");
		assertThat(preset.getLabel() + mutable.getStops()).isEqualTo("own[Zoo, Park]");
	}

	@Test
	void aStepIsTakenWholeOrNotAtAll() throws Exception {
		operator.push("mutable.number=8", "checked.number=250");
		operator.push("greeting=hello");
		assertThat(all(running)).containsEntry("mutable.number", "7");
		assertThat(running.getBean(ConfigBeans.Checked.class).getLabel()).isEqualTo("hello");
		assertThat(operator.shown("checked.number"))
			.isEqualTo("refused: IllegalArgumentException (see the application's log)");
		assertThat(operator.shown("mutable.number")).contains("goes with checked.number");
		operator.push("checked.number=25");
		assertThat(all(running)).containsEntry("mutable.number", "8").containsEntry("checked.number", "25");
		operator.push("mutable.number", "checked.number", "greeting");
	}

	@Test
	void readersSeeNoValueButTheGoodOnes() throws Exception {
		Set<String> seen = ConcurrentHashMap.newKeySet();
		ConfigBeans.Checked checked = running.getBean(ConfigBeans.Checked.class);
		operator.push("checked.number=10");
		AtomicBoolean reads = new AtomicBoolean(true);
		CompletableFuture<?> reader = CompletableFuture.runAsync(() -> {
			while (reads.get()) {
				seen.add(String.valueOf(checked.getNumber()));
				seen.add(running.getEnvironment().getProperty("checked.number", "none"));
				Thread.yield();
			}
		}, (task) -> new Thread(task).start());
		try {
			for (int i = 0; i < 10; i++) {
				operator.push("checked.number=" + ((i % 2 == 0) ? 250 : 10));
				operator.push("checked.label=" + i);
			}
		}
		finally {
			reads.set(false);
			reader.join();
			operator.push("checked.number", "checked.label");
		}
		assertThat(seen).containsExactly("10");
	}

	@ParameterizedTest
	@CsvSource({ "behind.number, client", "reader.number, reader" })
	void aBeanOfTheRefreshScopeMayRefuseWhatItReadsByCode(String key, String bean) throws Exception {
		operator.push(key + "=9");
		operator.push(key + "=250");
		assertThat(running.getBean(bean, ConfigBeans.Client.class).number()).isEqualTo(9);
		assertThat(operator.shown(key)).isEqualTo("refused: IllegalArgumentException (see the application's log)");
		operator.push(key);
	}

	@Test
	void aTaskOfTheRefreshScopeGoesOn() throws Exception {
		operator.push("banner.text=for the task");
		AtomicInteger runs = running.getBean(ConfigBeans.class).runs;
		int before = runs.get();
		await().until(() -> runs.get() > before + 3);
		assertThat(running.getBean(ScheduledTaskHolder.class).getScheduledTasks())
			.filteredOn((task) -> task.toString().contains("Job"))
			.hasSize(1);
	}

	@Test
	void theReportSaysWhyAValueHasNoEffect() throws Exception {
		operator.push("fixed.number=2", "checked.numbr=2", "scoped/number=3", "scoped.number=4");
		assertThat(operator.shown("fixed.number")).isEqualTo("overridden: commandLineArgs has priority");
		assertThat(operator.shown("checked.numbr")).startsWith("unread").endsWith("Is it checked.number?");
		assertThat(all(running)).containsEntry("scoped.number", "4");
		operator.push("fixed.number", "checked.numbr", "scoped/number", "scoped", "scoped.number");
	}

	@Test
	void anEncryptedValueChangesAsAnyOtherAndStaysSecret(CapturedOutput output) throws Exception {
		TextEncryptor encryptor = running.getBean(TextEncryptor.class);
		operator.push("mutable.number={cipher}" + encryptor.encrypt("9"));
		for (String bad : List.of(encryptor.encrypt("top secret"), "00ff")) {
			operator.push("mutable.number={cipher}" + bad);
			assertThat(all(running)).containsEntry("mutable.number", "9");
			assertThat(operator.shown("mutable.number")).startsWith("refused").doesNotContain("top secret");
		}
		assertThat(output).doesNotContain("top secret");
		operator.push("mutable.number");
	}

	@Test
	void aPlaceholderShowsNoSecretOfTheApplication(CapturedOutput output) throws Exception {
		for (String key : List.of("mutable.number", "injected.number", "report.cron")) {
			for (String value : List.of("${encrypt.key}", "${encrypt.key}${missing}")) {
				operator.push(key + "=" + value);
				assertThat(operator.shown(key)).startsWith("refused").doesNotContain("key of the test");
			}
			operator.push(key);
		}
		assertThat(output).doesNotContain("key of the test");
	}

	@Test
	@Tag("variant")
	void aLazyApplicationWithUnusualBeansUsesWhatItReports() throws Exception {
		ConfigOperator lazy = new ConfigOperator(ensemble, client, "lazy");
		try (ConfigurableApplicationContext started = lazy.run(Unusual.class, "spring.main.lazy-initialization=true")) {
			Gateway gateway = started.getBean(Gateway.class);
			gateway.getLabels().put("by-code", "x");
			lazy.push("gateway.timeout=7", "gateway.labels.a.b=1");
			assertThat(gateway).hasToString("7000 http://h/v1 {a.b=1, by-code=x}");
			lazy.push("gateway.url=http://other");
			lazy.push("gateway.timeout", "gateway.url", "gateway.labels.a.b");
			assertThat(gateway).hasToString("2000 http://h/v1 {by-code=x}");

			assertThat(started.getBean("needy", Needy.class).getNumber()).isEqualTo(7);
			Port port = started.getBean(Port.class);
			lazy.push("needy.number=1", "port.number=1");
			assertThat(port.getNumber() + " " + Port.open + " " + lazy.shown("port.number"))
				.startsWith("7 true restart");
			assertThat(lazy.shown("needy.number")).startsWith("restart");
		}
	}

	@Test
	void aBeanOfTheRefreshScopeMayRefuseWhatAnotherOneReads() throws Exception {
		operator.push("scoped.number=60");
		assertThat(operator.shown("scoped.number"))
			.isEqualTo("refused: IllegalArgumentException (see the application's log)");
		assertThat(running.getBean("doubled", ConfigBeans.Client.class).number()).isEqualTo(14);
		operator.push("scoped.number");
	}

	@Test
	@Tag("variant")
	void propertySourceWrappersStayWhenAValueIsRefused() throws Exception {
		ConfigOperator wrapped = new ConfigOperator(ensemble, client, "wrapped");
		wrapped.write("mutable.label=ENC(plain)");
		wrapped.write("mutable.number=2,90");
		try (ConfigurableApplicationContext started = wrapped.run(Wrapping.class)) {
			ConfigBeans.Mutable mutable = started.getBean(ConfigBeans.Mutable.class);
			assertThat(mutable.getLabel() + mutable.getNumber()).isEqualTo("plain7");
			wrapped.push("mutable.label=ENC(next)");
			assertThat(mutable.getLabel()).isEqualTo("next");
		}
	}

	@Test
	void aStartThatFailsNamesTheNewestValuesAndTheWayBack(CapturedOutput output) throws Exception {
		ConfigOperator failing = new ConfigOperator(ensemble, client, "failing");
		failing.write("spring.main.banner-mode=loud");
		assertThatThrownBy(() -> failing.run(Wrapping.class)).hasStackTraceContaining("banner-mode");
		assertThat(output).contains("roster config revert failing spring.main.banner-mode");
	}

	@Test
	@Tag("variant")
	void aRefreshBySpringCloudKeepsTheGoodValues() throws Exception {
		ConfigOperator refreshed = new ConfigOperator(ensemble, client, "refreshed");
		refreshed.write("mutable.number=8");
		try (ConfigurableApplicationContext started = refreshed.run(Few.class,
				"spring.cloud.zookeeper.config.watcher.enabled=false")) {
			refreshed.write("mutable.number=x");
			refreshed.write("mutable.label=new");
			assertThat(started.getBean(ContextRefresher.class).refresh()).contains("mutable.label")
				.doesNotContain("mutable.number");
			ConfigBeans.Mutable mutable = started.getBean(ConfigBeans.Mutable.class);
			assertThat(mutable.getLabel() + mutable.getNumber()).isEqualTo("new8");
		}
	}

	private static Map<String, String> all(ConfigurableApplicationContext application) {
		return ways().collect(Collectors.toMap(Way::key, (way) -> String.valueOf(way.used().apply(application))));
	}

	/** A property, whether it changes without a restart, and how to see it. */
	record Way(String key, String good, String bad, boolean live, String own,
			Function<ConfigurableApplicationContext, Object> used) {

		Way(String key, String bad, boolean live, Function<ConfigurableApplicationContext, Object> used) {
			this(key, "9", bad, live, "7", used);
		}

		@Override
		public String toString() {
			return this.key;
		}

	}

	@Configuration(proxyBeanMethods = false)
	@EnableConfigurationProperties(ConfigBeans.Mutable.class)
	static class Few {

	}

	@Configuration(proxyBeanMethods = false)
	@EnableConfigurationProperties({ Gateway.class, Port.class })
	static class Unusual {

		@Bean
		@ConfigurationProperties("needy")
		Needy needy() {
			return new Needy(7);
		}

	}

	static class Needy extends ConfigBeans.Plain {

		Needy(int number) {
			setNumber(number);
		}

	}

	/** Exists only once at a time. */
	@ConfigurationProperties("port")
	static class Port extends ConfigBeans.Plain {

		private static final AtomicBoolean open = new AtomicBoolean();

		@PostConstruct
		void bind() {
			assertThat(open.getAndSet(true)).withFailMessage("in use").isFalse();
		}

		@PreDestroy
		void release() {
			open.set(false);
		}

	}

	/** Converts a value, and appends to one. */
	@ConfigurationProperties("gateway")
	static class Gateway {

		private int timeout = 2000;

		private String url = "http://h";

		private Map<String, String> labels = new TreeMap<>();

		public int getTimeout() {
			return this.timeout;
		}

		public void setTimeout(int seconds) {
			this.timeout = seconds * 1000;
		}

		public void setUrl(String url) {
			this.url = url;
		}

		public Map<String, String> getLabels() {
			return this.labels;
		}

		public void setLabels(Map<String, String> labels) {
			this.labels = labels;
		}

		@PostConstruct
		void complete() {
			this.url += "/v1";
		}

		@Override
		public String toString() {
			return this.timeout + " " + this.url + " " + this.labels;
		}

	}

	/** As libraries do that decrypt values. */
	@Configuration(proxyBeanMethods = false)
	@Import(Few.class)
	static class Wrapping {

		@Bean
		static BeanFactoryPostProcessor wrapper(ConfigurableEnvironment environment) {
			EnumerablePropertySource<?> inner = (EnumerablePropertySource<?>) environment.getPropertySources()
				.stream()
				.filter((source) -> source.getName().endsWith("/wrapped"))
				.findFirst()
				.orElseThrow();
			return (beans) -> environment.getPropertySources()
				.replace(inner.getName(), new EnumerablePropertySource<Object>(inner.getName(), inner.getSource()) {

					@Override
					public String[] getPropertyNames() {
						return inner.getPropertyNames();
					}

					@Override
					public @Nullable Object getProperty(String name) {
						return (inner.getProperty(name) instanceof String text) ? text.replaceAll("ENC\\((.*)\\)", "$1")
								: null;
					}

				});
		}

	}

}
