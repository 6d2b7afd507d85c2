package io.roster.config.spring;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

import io.roster.coordination.Coordination;
import io.roster.discovery.ReportNode;
import io.roster.discovery.spring.Neighbours;
import io.roster.discovery.spring.TestApplication;
import io.roster.ensemble.LocalEnsemble;
import jakarta.validation.constraints.Min;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.RetryOneTime;
import org.apache.zookeeper.ZooDefs.Ids;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cloud.context.config.annotation.RefreshScope;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.util.Assert;
import org.springframework.validation.annotation.Validated;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertTimeout;

/**
 * Values in the ensemble that an application cannot take.
 */
@ExtendWith(OutputCaptureExtension.class)
@Tag("slow")
class ConfigRefusalTests {

	private static LocalEnsemble ensemble;

	private static CuratorFramework operator;

	@BeforeAll
	static void start() throws Exception {
		ensemble = LocalEnsemble.start(1);
		operator = CuratorFrameworkFactory.newClient(ensemble.connectString(), new RetryOneTime(100));
		operator.start();
	}

	@AfterAll
	static void stop() {
		operator.close();
		ensemble.close();
	}

	@AfterEach
	void deleteBuckets() throws Exception {
		operator.delete().quietly().deletingChildrenIfNeeded().forPath(ReportNode.ROOT);
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
			ride.price       | 3,20      | '3,20' is not a number
			ride.seats       | 0         | '0' must be greater than or equal to 1
			""")
	void anApplicationStartsWithABadValueAndUsesItsOwn(String property, String value, String reason,
			CapturedOutput output) throws Exception {
		assertStartsWithItsOwnValue(property, value, reason, output);
	}

	@ParameterizedTest
	@Tag("variant")
	@CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
			ride.seats       | many      | 'many' is not a whole number
			ride.pause       | soon      | 'soon' is not a duration such as 30s
			ride.color       | PURPLE    | 'PURPLE' is not one of RED, GREEN
			ride.stops[1]    | Harbour   | a list must be written as a whole
			tariff.night     | 3,20      | '3,20' is not a number
			tariff.night     | -1        | no negative tariff
			tariff.zones[1]  | B         | a list must be written as a whole
			sign.distance    | far       | 'far' is not a whole number
			own.basis        | 3,20      | '3,20' is not a whole number
			""")
	void anApplicationStartsWithOtherKindsOfBadValues(String property, String value, String reason,
			CapturedOutput output) throws Exception {
		assertStartsWithItsOwnValue(property, value, reason, output);
	}

	private static void assertStartsWithItsOwnValue(String property, String value, String reason, CapturedOutput output)
			throws Exception {
		String name = "start" + Math.abs((property + value).hashCode());
		write(name, property, value);
		write(name, "ride.label", "new");
		try (ConfigurableApplicationContext context = run(name)) {
			assertThat(state(context)).isEqualTo("new 2.50 4 PT5M RED [Zoo, Park] {} 1.10 [A] 300 300 7");
			assertThat(output.toString().lines().filter((line) -> line.contains("refuses " + property))).singleElement()
				.asString()
				.contains("ERROR", "/config/" + name, reason);
		}
	}

	@ParameterizedTest
	@Tag("variant")
	@CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
			ride.price       | ${basis}  | a placeholder in '${basis}' has no value
			sign.distance    | ${basis}  | the placeholder ${basis} has no value
			""")
	void aNewValueWithAMissingVariableFailsTheStart(String property, String value, String reason) throws Exception {
		String name = "missing-" + property.replace('.', '-');
		write(name, property, value);
		assertThatThrownBy(() -> run(name).close()).rootCause().hasMessageContainingAll("refuses " + property, reason);
	}

	@Test
	void aBadValueChangesNothingAndTheNextGoodOneIsTaken(CapturedOutput output) throws Exception {
		write("running", "ride.price", "2.75");
		write("running", "sign.distance", "310");
		try (ConfigurableApplicationContext context = run("running")) {
			assertThat(state(context)).isEqualTo("old 2.75 4 PT5M RED [Zoo, Park] {} 1.10 [A] 310 310 7");
			write("running", "ride.price", "3,20");
			write("running", "ride.seats", "0");
			write("running", "sign.distance", "far");
			write("running", "tariff.night", "x");
			write("running", "ride.label", "new");
			awaitState(context, "new 2.75 4 PT5M RED [Zoo, Park] {} 1.10 [A] 310 310 7");
			await().until(() -> output.toString().contains("refuses tariff.night"));
			write("running", "ride.price", "3.20");
			write("running", "sign.distance", "320");
			awaitState(context, "new 3.20 4 PT5M RED [Zoo, Park] {} 1.10 [A] 310 320 7");
			assertThat(output.toString().lines().filter((line) -> line.contains("refuses ride.seats"))).hasSize(1);
		}
	}

	@Test
	void aListIsTakenWholeOrNotAtAll(CapturedOutput output) throws Exception {
		write("lists", "ride.label", "0");
		try (ConfigurableApplicationContext context = run("lists")) {
			write("lists", "ride.stops[1]", "Harbour");
			write("lists", "ride.platforms[3]", "north");
			write("lists", "ride.label", "1");
			awaitState(context, "1 2.50 4 PT5M RED [Zoo, Park] {3=north} 1.10 [A] 300 300 7");
			write("lists", "ride.stops[0]", "Station");
			awaitState(context, "1 2.50 4 PT5M RED [Station, Harbour] {3=north} 1.10 [A] 300 300 7");
			operator.delete().forPath("/config/lists/ride.stops[0]");
			await().until(() -> output.toString().contains("deletion of ride.stops[0] in /config/lists"));
			write("lists", "ride.label", "2");
			awaitState(context, "2 2.50 4 PT5M RED [Station, Harbour] {3=north} 1.10 [A] 300 300 7");
			operator.delete().forPath("/config/lists/ride.stops[1]");
			awaitState(context, "2 2.50 4 PT5M RED [Zoo, Park] {3=north} 1.10 [A] 300 300 7");
		}
	}

	/** Two elements of the rest cannot be bound. */
	@Test
	@Tag("variant")
	void aListWithoutItsFirstElementIsTheLastGoodOne(CapturedOutput output) throws Exception {
		write("rest", "ride.stops[0]", "Station");
		write("rest", "ride.stops[1]", "Harbour");
		write("rest", "ride.stops[2]", "Market");
		try (ConfigurableApplicationContext context = run("rest")) {
			operator.delete().forPath("/config/rest/ride.stops[0]");
			await().until(() -> output.toString().contains("deletion of ride.stops[0] in /config/rest"));
			write("rest", "ride.label", "new");
			awaitState(context, "new 2.50 4 PT5M RED [Station, Harbour, Market] {} 1.10 [A] 300 300 7");
		}
	}

	/** A constructor names no value, and reports one defect at a time. */
	@Test
	@Tag("variant")
	void aBeanThatFailsWithSeveralValuesFailsTheStartAndSaysWhy() throws Exception {
		write("constructor", "fare.day", "-1");
		write("constructor", "fare.night", "-2");
		write("constructor", "fare.label", "new");
		write("constructor", "ride.label", "new");
		assertThatThrownBy(() -> run("constructor").close()).rootCause()
			.hasMessageContainingAll("fare.day in /config/constructor", "fails: no negative fare by day");
	}

	@Test
	@Tag("variant")
	void valuesThatRequireEachOtherAreAcceptedDespiteAnUnrelatedBadValue() throws Exception {
		write("pair", "fare.user", "desk");
		write("pair", "fare.day", "3");
		write("pair", "fare.night", "-2");
		write("pair", "fare.password", "secret");
		write("pair", "fare.label", "new");
		try (ConfigurableApplicationContext context = run("pair")) {
			assertThat(context.getBean(FareProperties.class))
				.isEqualTo(new FareProperties(3, 2, "desk", "secret", List.of(), "new"));
		}
	}

	@Test
	@Tag("variant")
	void anApplicationThatRefusesHundredsOfValuesFailsWithAShortMessage() throws Exception {
		for (int i = 0; i < 300; i++) {
			write("hundreds", "price.of[bad" + i + "]", "-1");
			write("hundreds", "price.of[good" + i + "]", "1");
		}
		assertTimeout(Duration.ofSeconds(30), () -> assertThatThrownBy(() -> run("hundreds").close()).rootCause()
			.hasMessageContainingAll("and 595 more", "no negative price"));
	}

	/** registry-server creates the buckets, maybe after the application has started. */
	@Test
	void refusalsAreStoredInTheEnsembleWhileTheInstanceRuns() throws Exception {
		write("published", "ride.price", "3,20");
		try (ConfigurableApplicationContext context = run("published")) {
			assertThat(operator.checkExists().forPath(ReportNode.ROOT)).isNull();
			ConfigOperator.createBuckets(operator);
			String refused = """
					[{"context":"/config/published","property":"ride.price",\
					"reason":"'3,20' is not a number such as 2.5",\
					"quoted":[{"context":"/config/published","property":"ride.price","text":"3,20"}]}]""";
			await().untilAsserted(() -> assertThat(refusals()).containsExactly(refused));
			Set<String> ofFirstSession = ConfigOperator.reports(operator).keySet();
			ensemble.closeSession(context.getBean(Coordination.class).sessionId().orElseThrow());
			await().until(() -> !ConfigOperator.reports(operator).keySet().equals(ofFirstSession));
			await().untilAsserted(() -> assertThat(refusals()).containsExactly(refused));
			write("published", "ride.price", "3.20");
			await().untilAsserted(() -> assertThat(refusals()).containsExactly("[]"));
		}
		assertThat(refusals()).isEmpty();
	}

	@Test
	@Tag("variant")
	void anApplicationThatMayNotPublishItsRefusalsTakesAllOtherChanges(CapturedOutput output) throws Exception {
		for (String bucket : ReportNode.BUCKETS) {
			operator.create().creatingParentsIfNeeded().withACL(Ids.READ_ACL_UNSAFE).forPath(bucket);
		}
		write("silent", "ride.price", "3,20");
		try (ConfigurableApplicationContext context = run("silent")) {
			write("silent", "ride.seats", "0");
			write("silent", "ride.label", "new");
			awaitState(context, "new 2.50 4 PT5M RED [Zoo, Park] {} 1.10 [A] 300 300 7");
			assertThat(refusals()).isEmpty();
		}
		assertThat(output).doesNotContain("NoAuth", ReportNode.ROOT);
	}

	private static List<String> refusals() throws Exception {
		return ConfigOperator.reports(operator)
			.values()
			.stream()
			.map((report) -> report.path("refused").toString())
			.toList();
	}

	private static void write(String application, String property, String value) throws Exception {
		operator.create()
			.orSetData()
			.creatingParentsIfNeeded()
			.forPath("/config/" + application + "/" + property, value.getBytes());
	}

	private static ConfigurableApplicationContext run(String name) {
		SpringApplication application = TestApplication.application(ensemble, TestApplication.NO_SERVER,
				"spring.cloud.config.enabled=false", "ride.label=old", "ride.stops[0]=Zoo", "ride.stops[1]=Park",
				"tariff.zones[0]=A", "sign.distance=300", "own.basis=7", "own.number=${own.basis}", Neighbours.FEW);
		application.addPrimarySources(List.of(Rides.class));
		return application.run("--spring.application.name=" + name, "--spring.config.import=zookeeper:",
				"--spring.cloud.zookeeper.config.enabled=true");
	}

	private static void awaitState(ConfigurableApplicationContext context, String state) {
		await().untilAsserted(() -> assertThat(state(context)).isEqualTo(state));
	}

	/** All that the beans of the application know. */
	private static String state(ConfigurableApplicationContext context) {
		RideProperties ride = context.getBean(RideProperties.class);
		TariffProperties tariff = context.getBean(TariffProperties.class);
		return String.join(" ", ride.label, ride.price.toString(), String.valueOf(ride.seats), ride.pause.toString(),
				ride.color.toString(), ride.stops.toString(), ride.platforms.toString(), tariff.night().toString(),
				tariff.zones().toString(), String.valueOf(context.getBean(Sign.class).distance),
				String.valueOf(context.getBean(RefreshedSign.class).distance()),
				String.valueOf(context.getBean(OwnProperties.class).number()));
	}

	@Configuration(proxyBeanMethods = false)
	@EnableConfigurationProperties({ RideProperties.class, TariffProperties.class, FareProperties.class,
			OwnProperties.class, PriceProperties.class })
	static class Rides {

		@Bean
		Sign sign() {
			return new Sign();
		}

		@Bean
		@RefreshScope
		RefreshedSign refreshedSign(@Value("${sign.distance}") int distance) {
			return new RefreshedSign(distance);
		}

	}

	enum Color {

		RED, GREEN

	}

	@Validated
	@ConfigurationProperties("ride")
	static class RideProperties {

		private String label = "";

		private BigDecimal price = new BigDecimal("2.50");

		@Min(1)
		private int seats = 4;

		private Duration pause = Duration.ofMinutes(5);

		private Color color = Color.RED;

		private List<String> stops = new ArrayList<>();

		private Map<Integer, String> platforms = new TreeMap<>();

		public String getLabel() {
			return this.label;
		}

		public void setLabel(String label) {
			this.label = label;
		}

		public BigDecimal getPrice() {
			return this.price;
		}

		public void setPrice(BigDecimal price) {
			this.price = price;
		}

		public int getSeats() {
			return this.seats;
		}

		public void setSeats(int seats) {
			this.seats = seats;
		}

		public Duration getPause() {
			return this.pause;
		}

		public void setPause(Duration pause) {
			this.pause = pause;
		}

		public Color getColor() {
			return this.color;
		}

		public void setColor(Color color) {
			this.color = color;
		}

		public List<String> getStops() {
			return this.stops;
		}

		public void setStops(List<String> stops) {
			this.stops = stops;
		}

		public Map<Integer, String> getPlatforms() {
			return this.platforms;
		}

		public void setPlatforms(Map<Integer, String> platforms) {
			this.platforms = platforms;
		}

	}

	@ConfigurationProperties("tariff")
	record TariffProperties(@DefaultValue("1.10") BigDecimal night, List<String> zones) {

		TariffProperties {
			if (night.signum() < 0) {
				throw new IllegalArgumentException("no negative tariff");
			}
		}

	}

	@ConfigurationProperties("fare")
	record FareProperties(@DefaultValue("1") int day, @DefaultValue("2") int night, @Nullable String user,
			@Nullable String password, @DefaultValue List<String> zones, @DefaultValue("old") String label) {

		FareProperties {
			Assert.isTrue(day >= 0, "no negative fare by day");
			Assert.isTrue((user == null) == (password == null), "a user needs a password");
			Assert.isTrue(night >= 0, "no negative fare by night");
		}

	}

	@ConfigurationProperties("price")
	record PriceProperties(@DefaultValue Map<String, Integer> of) {

		PriceProperties {
			Assert.isTrue(of.values().stream().allMatch((price) -> price >= 0), "no negative price");
		}

	}

	/** Its own file names another property. */
	@ConfigurationProperties("own")
	record OwnProperties(int number) {
	}

	static class Sign {

		@Value("${sign.distance}")
		private int distance;

	}

	static class RefreshedSign {

		private final int distance;

		RefreshedSign(int distance) {
			this.distance = distance;
		}

		int distance() {
			return this.distance;
		}

	}

}
