package io.roster.config.spring;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.roster.config.spring.report.PeerReports;
import io.roster.discovery.spring.Neighbours;
import io.roster.ensemble.LocalEnsemble;
import jakarta.annotation.PostConstruct;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.RetryOneTime;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooDefs.Perms;
import org.apache.zookeeper.data.ACL;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.env.Environment;
import org.springframework.util.Assert;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

/** An instance that starts has the same values as one that runs. */
@Tag("slow")
class ConfigNextStartTests {

	private static final List<String> KEYS = List.of("shop.price", "shop.fares.b", "shop.fares.a", "shop.fares[%2F**]",
			"shop.zones.b", "shop.zones.a", "limit.number", "early.number");

	private static LocalEnsemble ensemble;

	private static CuratorFramework client;

	@BeforeAll
	static void start() {
		ensemble = LocalEnsemble.start(1);
		client = CuratorFrameworkFactory.newClient(ensemble.connectString(), new RetryOneTime(100));
		client.start();
	}

	@AfterAll
	static void stop() {
		client.close();
		ensemble.close();
	}

	@Test
	void aStartTakesTheLastGoodStepAlsoInBeansThatAreMadeEarlier() throws Exception {
		ConfigOperator operator = new ConfigOperator(ensemble, client, "steps", true);
		operator.write("early.number=1", "shop.price=2", "limit.number=3", "shop.fares[%2F**]=4");
		try (ConfigurableApplicationContext running = operator.run(Beans.class)) {
			operator.push("early.number=5", "shop.price=6", "limit.number=250");
			try (ConfigurableApplicationContext fresh = operator.run(Beans.class)) {
				assertThat(state(fresh)).isEqualTo("2 {/**=4}{} 3").isEqualTo(state(running));
				assertThat(fresh.getBean(Early.class).number()).isEqualTo(1);
				assertThat(fresh.getBean(ImportedConfig.class).loggedReason("/config/steps", "early.number"))
					.isPresent();
			}
		}
	}

	@Test
	@Tag("variant")
	void aStartTakesNoHalfOfAStepWithoutAHistory() throws Exception {
		ConfigOperator operator = new ConfigOperator(ensemble, client, "closed");
		client.create()
			.creatingParentsIfNeeded()
			.withACL(Collections.singletonList(new ACL(Perms.ADMIN, Ids.ANYONE_ID_UNSAFE)))
			.forPath("/roster/config/closed");
		operator.write("limit.number=3");
		try (ConfigurableApplicationContext running = operator.run(Beans.class)) {
			operator.push("shop.fares.a=1", "shop.price=x");
			try (ConfigurableApplicationContext fresh = operator.run(Beans.class)) {
				assertThat(state(fresh)).isEqualTo("0 {}{} 3").isEqualTo(state(running));
			}
		}
	}

	@Test
	@ExtendWith(OutputCaptureExtension.class)
	void aMissingClassIsBlamedOnlyOnAValueThatNamesIt(CapturedOutput output) throws Exception {
		ConfigOperator operator = new ConfigOperator(ensemble, client, "classes");
		operator.write("shop.price=2");
		assertThatThrownBy(() -> operator.run(Plugin.class, "plugin.type=com.example.Absent").close())
			.hasRootCauseInstanceOf(ClassNotFoundException.class);
		assertThat(output).doesNotContain("config revert");
		operator.write("plugin.type=com.example.Mistyped");
		assertThatThrownBy(() -> operator.run(Plugin.class).close())
			.hasRootCauseInstanceOf(ClassNotFoundException.class);
		assertThat(output).contains("config revert classes plugin.type").containsOnlyOnce("config revert");
	}

	@Test
	void aStartWithoutAVariableFailsIfARunningInstanceUsesTheStep() throws Exception {
		ConfigOperator operator = new ConfigOperator(ensemble, client, "variable", true);
		operator.write("database.url=retired", "mail.key=old");
		operator.write("database.url=live", "mail.key=${MAIL_SECRET}");
		try (ConfigurableApplicationContext running = operator.run(Mail.class, "MAIL_SECRET=new")) {
			assertThat(running.getBean(Mail.class).key).isEqualTo("new");
			assertThatThrownBy(() -> operator.run(Mail.class).close())
				.hasMessageContainingAll("mail.key in /config/variable", "MAIL_SECRET", "has accepted them");
		}
	}

	@ParameterizedTest
	@Tag("variant")
	@ValueSource(strings = { "shop.pause", "logging.level.shop" })
	void theFirstInstanceFailsIfAStepHasAMistypedValue(String key) throws Exception {
		ConfigOperator operator = new ConfigOperator(ensemble, client, key.replace('.', '-'), true);
		operator.write("database.url=live", key + "=5 secs");
		assertThatThrownBy(() -> operator.run(Beans.class, "limit.number=1").close())
			.hasMessageContainingAll("refuses " + key, "no running instance");
	}

	@Test
	void theFirstInstanceTakesThePredecessorOfASingleBadValue() throws Exception {
		ConfigOperator operator = new ConfigOperator(ensemble, client, "single", true);
		operator.write("shop.price=2", "limit.number=3");
		operator.write("shop.price=x");
		try (ConfigurableApplicationContext fresh = operator.run(Beans.class, "roster.config.fallback=confirmed")) {
			assertThat(state(fresh)).isEqualTo("2 {}{} 3");
		}
	}

	@ParameterizedTest
	@Tag("variant")
	@CsvSource({ "shop.pause, 5s", "logging.level.typo, info", "worker.threads, 5" })
	void theFirstInstanceFailsOnAStepWhoseTypoReplacesAGoodValue(String key, String good) throws Exception {
		ConfigOperator operator = new ConfigOperator(ensemble, client, "typo-" + good, true);
		operator.write("limit.number=3", key + "=" + good);
		operator.write("limit.number=4", key + "=5 sec");
		Class<?> beans = key.startsWith("worker") ? Worker.class : Beans.class;
		assertThatThrownBy(() -> operator.run(beans).close()).hasStackTraceContaining("refuses " + key)
			.hasStackTraceContaining("no running instance");
	}

	@ParameterizedTest
	@Tag("variant")
	@CsvSource({ "added, shop.pause, 5 sec", "unresolved, shop.price, ${PRICE_OF_SHOP}",
			"encrypted, shop.price, {cipher}00", "rejected, limit.number, 250" })
	void theFirstInstanceLeavesOutAStepOnlyIfAsked(String name, String key, String bad) throws Exception {
		ConfigOperator operator = new ConfigOperator(ensemble, client, name, true);
		operator.write("database.url=retired", "shop.price=2", "limit.number=3");
		operator.write("database.url=live", key + "=" + bad);
		assertThatThrownBy(() -> operator.run(Beans.class).close()).hasMessageContainingAll("refuses " + key,
				"no running instance");
		try (ConfigurableApplicationContext fresh = operator.run(Beans.class, "roster.config.fallback=always")) {
			assertThat(fresh.getEnvironment().getProperty("database.url")).isEqualTo("retired");
		}
	}

	/**
	 * The settled rule for a start beside a bad value.
	 */
	@ParameterizedTest(name = "{0}")
	@CsvSource(delimiter = '|', textBlock = """
			# application   | step                               | running       | default | always
			one-typo        | shop.price=x                       | nothing       | true    | true
			nightly-job     | database.url=live shop.price=x     | nothing       | false   | true
			rolling-restart | database.url=live shop.price=x     | server        | true    | true
			beside-worker   | database.url=live shop.price=x     | server worker | false   | true
			only-worker     | database.url=live shop.price=x     | worker        | false   | true
			new-key         | database.url=live shop.pause=x     | nothing       | false   | true
			no-variable     | database.url=live shop.price=${NO} | nothing       | false   | true
			new-variable    | shop.seats=${NO}                   | nothing       | false   | true
			rotated-secret  | shop.price=${NO}                   | nothing       | true    | true
			""")
	void whetherAnInstanceStartsBesideABadValueIsSettled(String name, String step, String running, boolean byDefault,
			boolean always) throws Exception {
		ConfigOperator operator = new ConfigOperator(ensemble, client, name, true);
		operator.write("database.url=retired", "shop.price=2", "limit.number=3");
		try (var server = running.contains("server") ? operator.run(Beans.class, Neighbours.FEW) : null;
				var worker = running.contains("worker") ? operator.run(Worker.class, Neighbours.FEW) : null) {
			long revision = operator.write(step.split(" "));
			long peers = Stream.of(server, worker).filter(Objects::nonNull).count();
			Map.of("unrelated=1", byDefault, "roster.config.fallback=always", always).forEach((setting, starts) -> {
				await().until(() -> new PeerReports(client).read(name)
					.stream()
					.filter((report) -> report.revision() >= revision)
					.count() == peers);
				var start = assertThatCode(() -> {
					try (var fresh = operator.run(Beans.class, setting, Neighbours.FEW)) {
						assertThat(fresh.getEnvironment().getProperty("database.url")).isEqualTo("retired");
					}
				}).as(setting);
				if (starts) {
					start.doesNotThrowAnyException();
				}
				else {
					start.hasStackTraceContaining("The application refuses shop.");
				}
			});
		}
	}

	@ParameterizedTest
	@Tag("variant")
	@ValueSource(strings = { "often", "safe" })
	void anUnknownFallbackFailsTheStart(String fallback) {
		ConfigOperator operator = new ConfigOperator(ensemble, client, "unknown");
		assertThatThrownBy(() -> operator.run(Mail.class, "roster.config.fallback=" + fallback).close())
			.hasMessageContainingAll("roster.config.fallback", fallback, "Remove the property");
	}

	@Test
	@Tag("variant")
	void aStartWithoutTheVariableOfASingleNewValueFails() throws Exception {
		ConfigOperator operator = new ConfigOperator(ensemble, client, "secret", true);
		operator.write("mail.key=${MAIL_SECRET}");
		assertThatThrownBy(() -> operator.run(Mail.class).close()).rootCause()
			.hasMessageContainingAll("MAIL_SECRET", "no running instance");
		try (ConfigurableApplicationContext running = operator.run(Mail.class, "MAIL_SECRET=new")) {
			assertThat(running.getBean(Mail.class).key).isEqualTo("new");
			assertThatThrownBy(() -> operator.run(Mail.class).close()).rootCause()
				.hasMessageContainingAll("MAIL_SECRET", "has accepted them");
		}
	}

	@Test
	@Tag("variant")
	void aStartTakesThePredecessorOfASinglePlaceholderUntilAnInstanceResolvesIt() throws Exception {
		ConfigOperator operator = new ConfigOperator(ensemble, client, "rotated", true);
		operator.write("mail.key=old");
		operator.write("mail.key=${MAIL_SECRET}");
		try (ConfigurableApplicationContext refusing = operator.run(Mail.class);
				ConfigurableApplicationContext using = operator.run(Mail.class, "MAIL_SECRET=new")) {
			assertThat(refusing.getBean(Mail.class).key).isEqualTo("old");
			assertThat(using.getBean(Mail.class).key).isEqualTo("new");
			await().until(() -> new PeerReports(client).read("rotated").size() == 2);
			assertThatThrownBy(() -> operator.run(Mail.class).close()).rootCause()
				.hasMessageContainingAll("MAIL_SECRET", "has accepted them");
		}
	}

	@Test
	@Tag("variant")
	void aLazyBeanWithABadValueFailsAndTheGoodValuesStay() throws Exception {
		ConfigOperator operator = new ConfigOperator(ensemble, client, "lazy", true);
		operator.write("database.url=live", "mail.key=${MAIL_SECRET}");
		try (ConfigurableApplicationContext fresh = operator.run(LazyMail.class)) {
			assertThatThrownBy(() -> fresh.getBean(LazyMail.class)).hasStackTraceContaining("MAIL_SECRET");
			assertThat(fresh.getEnvironment().getProperty("database.url")).isEqualTo("live");
		}
	}

	@Test
	@Tag("variant")
	void theFirstInstanceOfALaneLeavesOutAStepThatTheInstancesWithoutALaneRefuse() throws Exception {
		ConfigOperator operator = new ConfigOperator(ensemble, client, "laned", true);
		operator.write("shop.price=2", "limit.number=3");
		try (ConfigurableApplicationContext running = operator.run(Beans.class)) {
			operator.push("shop.price=x", "limit.number=4");
			try (ConfigurableApplicationContext canary = operator.run(Beans.class, "roster.lane=canary")) {
				assertThat(state(canary)).isEqualTo("2 {}{} 3").isEqualTo(state(running));
			}
		}
	}

	@Test
	@Tag("variant")
	void aPlaceholderThatResolvesToNothingGivesTheDefault() throws Exception {
		ConfigOperator operator = new ConfigOperator(ensemble, client, "blank", true);
		operator.write("limit.number=1", "shop.seats=9");
		try (ConfigurableApplicationContext running = operator.run(Beans.class)) {
			operator.push("shop.seats=${SEATS_OF_SHOP:}");
			assertThat(running.getBean(Shop.class).seats).isEqualTo(4);
		}
	}

	@Test
	@Tag("variant")
	void emptiedValuesGiveTheDefaultsWithAndWithoutARestart() throws Exception {
		ConfigOperator operator = new ConfigOperator(ensemble, client, "emptied", true);
		operator.write("limit.number=1", "shop.seats=9", "shop.pause=9s");
		try (ConfigurableApplicationContext running = operator.run(Beans.class)) {
			operator.push("shop.seats=", "shop.pause=");
			try (ConfigurableApplicationContext fresh = operator.run(Beans.class)) {
				for (Shop shop : List.of(running.getBean(Shop.class), fresh.getBean(Shop.class))) {
					assertThat(shop.seats).isEqualTo(4);
					assertThat(shop.pause).hasSeconds(1);
				}
			}
		}
	}

	@ParameterizedTest
	@Tag("long")
	@ValueSource(longs = { 1, 2 })
	void afterEachRandomStepAFreshInstanceEqualsTheRunningOne(long seed) throws Exception {
		Random random = new Random(seed);
		ConfigOperator operator = new ConfigOperator(ensemble, client, "model" + seed, true);
		operator.write("limit.number=1");
		Set<String> stored = new HashSet<>(Set.of("limit.number"));
		List<List<String>> steps = new ArrayList<>();
		ConfigurableApplicationContext running = operator.run(Beans.class, "shop.fares.own=1", "shop.zones.own=1");
		try {
			while (steps.size() < 15) {
				List<String> step = random.ints(1 + random.nextInt(3), 0, KEYS.size())
					.distinct()
					.mapToObj((i) -> change(KEYS.get(i), stored, random))
					.toList();
				steps.add(step);
				operator.push(step.toArray(String[]::new));
				String expected = state(running) + " " + running.getEnvironment().getProperty("early.number", "0");
				ConfigurableApplicationContext fresh = operator.run(Beans.class, "shop.fares.own=1", "shop.zones.own=1",
						Neighbours.FEW);
				String found = state(fresh) + " " + fresh.getBean(Early.class).number();
				boolean restart = random.nextInt(5) == 0;
				(restart ? running : fresh).close();
				running = restart ? fresh : running;
				assertThat(found).as("after %s", steps).isEqualTo(expected);
			}
		}
		finally {
			running.close();
		}
	}

	@Test
	@Tag("variant")
	void oneChangeAmongManyValuesCostsAFewRequests() throws Exception {
		ConfigOperator operator = new ConfigOperator(ensemble, client, "many");
		operator.write(IntStream.range(0, 1000).mapToObj((i) -> "key" + i + "=1").toArray(String[]::new));
		try (ConfigurableApplicationContext running = operator.run(Beans.class, "limit.number=1")) {
			operator.push("key999=2");
			long before = requests(running);
			operator.push("key999=3");
			assertThat(running.getEnvironment().getProperty("key999")).isEqualTo("3");
			assertThat(requests(running) - before).isBetween(1L, 60L);
		}
	}

	private static long requests(ConfigurableApplicationContext application) throws Exception {
		String handle = application.getBean(CuratorFramework.class).getZookeeperClient().getZooKeeper().toString();
		return Long.parseLong(handle.replaceAll(".* xid:(\\d+).*", "$1"));
	}

	private static String change(String key, Set<String> stored, Random random) {
		if (random.nextInt(4) == 0 && stored.remove(key)) {
			return key;
		}
		stored.add(key);
		return key + "=" + ((random.nextInt(5) == 0) ? "x" : random.nextInt(150));
	}

	private static String state(ConfigurableApplicationContext application) {
		Shop shop = application.getBean(Shop.class);
		return shop.price + " " + shop.fares + shop.zones + " " + application.getBean(Limit.class).number;
	}

	@Configuration(proxyBeanMethods = false)
	@EnableConfigurationProperties({ Early.class, Shop.class, Limit.class })
	static class Beans {

		/** Makes the record before the other beans. */
		Beans(Early early) {
		}

	}

	static class Mail {

		@Value("${mail.key:none}")
		String key;

	}

	static class Worker {

		@Value("${worker.threads:1}")
		int threads;

	}

	@Lazy
	static class LazyMail extends Mail {

	}

	@ConfigurationProperties("early")
	record Early(int number) {
	}

	@ConfigurationProperties("shop")
	static class Shop {

		private int price;

		private Integer seats = 4;

		private Duration pause = Duration.ofSeconds(1);

		private Map<String, Integer> fares = new LinkedHashMap<>();

		private final Map<String, Integer> zones = new LinkedHashMap<>();

		public Map<String, Integer> getZones() {
			return this.zones;
		}

		public void setSeats(Integer seats) {
			this.seats = seats;
		}

		public void setPause(Duration pause) {
			this.pause = pause;
		}

		public void setPrice(int price) {
			this.price = price;
		}

		public Map<String, Integer> getFares() {
			return this.fares;
		}

		public void setFares(Map<String, Integer> fares) {
			this.fares = fares;
		}

	}

	/** Has no valid default. Its exception names no property. */
	@ConfigurationProperties("limit")
	static class Limit {

		private int number;

		public void setNumber(int number) {
			this.number = number;
		}

		@PostConstruct
		void check() {
			Assert.isTrue(this.number > 0 && this.number <= 100, "out of range");
		}

	}

	static class Plugin {

		Plugin(Environment environment) throws ClassNotFoundException {
			Class.forName(environment.getRequiredProperty("plugin.type"));
		}

	}

}
