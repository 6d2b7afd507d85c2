package io.roster.config.spring;

import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import javax.sql.DataSource;

import com.sun.net.httpserver.HttpServer;
import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import io.roster.discovery.spring.TestApplication;
import io.roster.ensemble.LocalEnsemble;
import jakarta.annotation.PostConstruct;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.RetryOneTime;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.slf4j.LoggerFactory;

import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.reactor.netty.NettyReactiveWebServerFactory;
import org.springframework.cloud.openfeign.EnableFeignClients;
import org.springframework.cloud.openfeign.FeignClient;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Primary;
import org.springframework.core.env.Environment;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.concurrent.ThreadPoolTaskExecutor;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;
import org.springframework.scheduling.config.ScheduledTaskHolder;
import org.springframework.util.Assert;
import org.springframework.util.LinkedCaseInsensitiveMap;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.client.RestClient;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/** Compares what an instance reports with what its ordinary beans then do. */
@Tag("slow")
class ConfigOrdinaryBeansTests {

	private static LocalEnsemble ensemble;

	private static CuratorFramework client;

	private static ConfigOperator operator;

	private static ConfigurableApplicationContext shop;

	@BeforeAll
	static void start() throws Exception {
		ensemble = LocalEnsemble.start(1);
		client = CuratorFrameworkFactory.newClient(ensemble.connectString(), new RetryOneTime(100));
		client.start();
		operator = new ConfigOperator(ensemble, client, "shop");
		operator.write("db.maximum-pool-size=3");
		shop = operator.run(Shop.class, "db.jdbc-url=jdbc:h2:mem:", "tariff.headers.X-Id=1",
				"spring.cloud.openfeign.circuitbreaker.enabled=false",
				"spring.cloud.openfeign.client.config.stock.read-timeout=100");
		assertThat(operator.shown("db.maximum-pool-size")).isEqualTo("in use");
	}

	@AfterAll
	static void stop() {
		shop.close();
		client.close();
		ensemble.close();
	}

	static Stream<Arguments> beans() {
		return Stream.of(row("tariff.number", "in use", () -> shop.getBean(Tariff.class).getNumber()),
				row("mail.queue-capacity", "restart",
						() -> mail().getThreadPoolExecutor().getQueue().remainingCapacity()),
				row("db.maximum-pool-size", "restart",
						() -> shop.getBean("orders", HikariDataSource.class).getMaximumPoolSize()),
				row("archive.maximum-pool-size", "restart",
						() -> shop.getBean("archive", HikariDataSource.class).getMaximumPoolSize()),
				row("spring.cloud.openfeign.client.config.stock.read-timeout", "unknown",
						() -> Integer.parseInt(shop.getBean(Stock.class).timeout())),
				row("constructed.number", "restart", () -> shop.getBean(ConfigBeans.Constructed.class).number()),
				row("constructed.numbr", "unread", () -> shop.getBean(ConfigBeans.Constructed.class).number()),
				row("copied.number", "restart", () -> shop.getBean("copier", ConfigBeans.Client.class).number()),
				row("by-code.number", "unknown", () -> shop.getBean("byCode", ConfigBeans.Client.class).number()));
	}

	private static Arguments row(String key, String state, IntSupplier behaviour) {
		return Arguments.of(key, state, behaviour);
	}

	@ParameterizedTest(name = "{0}: {1}")
	@MethodSource("beans")
	void aValueIsReportedAsInUseOnlyIfItChangesTheBeansBehaviour(String key, String state, IntSupplier behaviour)
			throws Exception {
		int before = behaviour.getAsInt();
		operator.push(key + "=55");
		assertThat(operator.shown(key)).startsWith(state);
		assertThat(behaviour.getAsInt()).isEqualTo(state.equals("in use") ? 55 : before);
	}

	@Test
	void aPoolKeepsItsTasksAndItsSizes() throws Exception {
		CountDownLatch go = new CountDownLatch(1);
		List<Future<Boolean>> tasks = Stream.generate(() -> mail().submit(() -> go.await(1, TimeUnit.MINUTES)))
			.limit(20)
			.toList();
		operator.push("mail.core-pool-size=8", "mail.max-pool-size=16");
		go.countDown();
		for (Future<Boolean> task : tasks) {
			assertThat(task.get(30, TimeUnit.SECONDS)).isTrue();
		}
		assertThat(mail().submit(() -> "runs").get()).isEqualTo("runs");
		assertThat(mail().getCorePoolSize() + ".." + mail().getMaxPoolSize()).isEqualTo("2..4");
		assertThat(operator.shown("mail.max-pool-size")).startsWith("restart");
	}

	@Test
	void aScheduledTaskKeepsRunningAndIsNotDuplicated() throws Exception {
		operator.push("tariff.label=new");
		operator.push("jobs.pool-size=3");
		assertThat(operator.shown("jobs.pool-size")).startsWith("restart");
		AtomicInteger ticks = shop.getBean(Tariff.class).ticks;
		int before = ticks.get();
		await().until(() -> ticks.get() > before + 1);
		assertThat(shop.getBean(ScheduledTaskHolder.class).getScheduledTasks())
			.filteredOn((task) -> task.toString().contains("Tariff"))
			.hasSize(1);
	}

	@Test
	void aMapKeepsItsKind() throws Exception {
		operator.push("tariff.headers.X-Other=2");
		Map<String, String> headers = shop.getBean(Tariff.class).getHeaders();
		assertThat(headers.get("x-id") + headers.get("x-other")).isEqualTo("12");
	}

	@Test
	void aBeanThatFailsWhileItTakesAStepKeepsItsValues() throws Exception {
		Tariff tariff = shop.getBean(Tariff.class);
		int before = tariff.getNumber();
		tariff.sealed = true;
		operator.push("tariff.number=66");
		tariff.sealed = false;
		assertThat(operator.shown("tariff.number")).startsWith("restart");
		assertThat(tariff.getNumber()).isEqualTo(before);
		operator.push("tariff.number=67");
		assertThat(operator.shown("tariff.number") + " " + tariff.getNumber()).isEqualTo("in use 67");
	}

	@ParameterizedTest
	@CsvSource({ "sql, org.springframework.jdbc.core", "billing, com.example.invoices" })
	void aLoggingGroupSetsItsMembers(String group, String member) throws Exception {
		operator.push("logging.level." + group + "=debug", "logging.group.billing=com.example.invoices");
		assertThat(operator.shown("logging.level." + group)).isEqualTo("in use");
		assertThat(LoggerFactory.getLogger(member).isDebugEnabled()).isTrue();
		operator.push("logging.level." + group);
		assertThat(LoggerFactory.getLogger(member).isDebugEnabled()).isFalse();
	}

	@Test
	void aMisspeltSpringPropertyGetsASuggestion() throws Exception {
		operator.push("spring.task.excution.mode=force");
		assertThat(operator.shown("spring.task.excution.mode")).startsWith("unread")
			.endsWith("Is it spring.task.execution.mode?");
	}

	@Test
	void aTruncatedReportStillCoversTheNewestValues() throws Exception {
		List<String> others = IntStream.range(0, 120).mapToObj((i) -> "others.value" + i).toList();
		operator.push(others.stream().map((key) -> key + "=1").toArray(String[]::new));
		operator.push("tariff.label=newest", "tariff.lable=newest");
		String shown = operator.shown("tariff.label") + operator.shown("tariff.lable");
		operator.push(others.toArray(String[]::new));
		assertThat(shown).startsWith("used").contains("unread");
	}

	@ParameterizedTest
	@CsvSource({ "webflux, reactive", "webmvc, servlet" })
	void aGatewayRefusesARouteThatItCannotBuild(String kind, String web) throws Exception {
		String prefix = "spring.cloud.gateway.server." + kind;
		String route = prefix + ".routes[0].";
		HttpServer service = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
		service.createContext("/", (exchange) -> {
			exchange.getResponseHeaders().add("Path", exchange.getRequestURI().getPath());
			exchange.sendResponseHeaders(204, -1);
			exchange.close();
		});
		service.start();
		ConfigOperator routes = new ConfigOperator(ensemble, client, kind);
		routes.write(route + "id=a", route + "uri=http://127.0.0.1:" + service.getAddress().getPort(),
				route + "predicates[0]=Path=/a", route + "filters[0]=SetPath=/first");
		String[] arguments = { "--spring.main.web-application-type=" + web,
				kind.equals("webmvc") ? "--spring.autoconfigure.exclude=" : "--" + prefix + ".enabled=true" };
		try {
			try (ConfigurableApplicationContext gateway = routes.run(Gateway.class, arguments)) {
				routes.push(route + "filters[1]=StripPrefx=1");
				assertThat(routes.shown(route + "filters[1]")).startsWith("refused");
				assertThat(forwardedPath(gateway)).isEqualTo("/first");
				routes.push(route + "filters[0]=SetPath=/second");
				assertThat(routes.shown(route + "filters[0]")).isEqualTo("in use");
				await().until(() -> forwardedPath(gateway).equals("/second"));
			}
			try (ConfigurableApplicationContext next = routes.run(Gateway.class, arguments)) {
				assertThat(routes.shown(route + "filters[1]")).startsWith("refused");
				assertThat(forwardedPath(next)).isEqualTo("/second");
			}
		}
		finally {
			service.stop(0);
		}
	}

	private static String forwardedPath(ConfigurableApplicationContext gateway) throws Exception {
		return String.valueOf(URI.create("http://127.0.0.1:" + TestApplication.port(gateway) + "/a")
			.toURL()
			.openConnection()
			.getHeaderField("Path"));
	}

	private static ThreadPoolTaskExecutor mail() {
		return shop.getBean("mail", ThreadPoolTaskExecutor.class);
	}

	static class Gateway {

		@Bean
		@Primary
		RestClient.Builder direct() {
			return RestClient.builder();
		}

		@Bean
		@ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.REACTIVE)
		NettyReactiveWebServerFactory webServerFactory() {
			return new NettyReactiveWebServerFactory();
		}

	}

	@FeignClient(name = "stock", url = "http://127.0.0.1:1")
	interface Stock {

		@GetMapping("/")
		String timeout();

	}

	@EnableScheduling
	@EnableFeignClients(clients = Stock.class)
	@EnableConfigurationProperties({ Tariff.class, ConfigBeans.Constructed.class })
	static class Shop {

		/** Answers with the timeout that Feign has given to the call. */
		@Bean
		feign.Client timeouts() {
			return (request, options) -> feign.Response.builder()
				.request(request)
				.status(200)
				.body(String.valueOf(options.readTimeoutMillis()), StandardCharsets.UTF_8)
				.build();
		}

		@Bean
		@ConfigurationProperties("mail")
		ThreadPoolTaskExecutor mail() {
			ThreadPoolTaskExecutor pool = new ThreadPoolTaskExecutor();
			pool.setCorePoolSize(2);
			pool.setMaxPoolSize(4);
			return pool;
		}

		@Bean
		@ConfigurationProperties("jobs")
		ThreadPoolTaskScheduler taskScheduler() {
			return new ThreadPoolTaskScheduler();
		}

		@Bean
		@ConfigurationProperties("db")
		HikariConfig db() {
			return new HikariConfig();
		}

		@Bean
		HikariDataSource orders(@Qualifier("db") HikariConfig db) {
			return new HikariDataSource(db);
		}

		@Bean
		@ConfigurationProperties("archive")
		DataSource archive() {
			return new HikariDataSource();
		}

		@Bean
		@ConfigurationProperties("copied")
		ConfigBeans.Plain copied() {
			return new ConfigBeans.Plain();
		}

		@Bean
		ConfigBeans.Client copier(@Qualifier("copied") ConfigBeans.Plain copied) {
			return new ConfigBeans.Client(copied.getNumber());
		}

		@Bean
		ConfigBeans.Client byCode(Environment environment) {
			return new ConfigBeans.Client(environment.getProperty("by-code.number", int.class, 7));
		}

		@Bean
		IntSupplier till(Tariff tariff) {
			return () -> 2 * tariff.getNumber();
		}

	}

	@ConfigurationProperties("tariff")
	static class Tariff extends ConfigBeans.Plain {

		final AtomicInteger ticks = new AtomicInteger();

		volatile boolean sealed;

		private Map<String, String> headers = new LinkedCaseInsensitiveMap<>();

		public Map<String, String> getHeaders() {
			return this.headers;
		}

		public void setHeaders(Map<String, String> headers) {
			this.headers = headers;
		}

		@PostConstruct
		void check() {
			Assert.state(!this.sealed, "sealed");
		}

		@Scheduled(fixedDelay = 50)
		void tick() {
			this.ticks.incrementAndGet();
		}

	}

}
