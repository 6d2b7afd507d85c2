package io.roster.config.spring;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.IntSupplier;
import java.util.stream.IntStream;

import io.roster.ensemble.LocalEnsemble;
import jakarta.annotation.PostConstruct;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.RetryOneTime;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.bind.Name;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;

import static org.assertj.core.api.Assertions.assertThat;

/** A value is reported as in use only if the beans really have it. */
@Tag("slow")
@ExtendWith(OutputCaptureExtension.class)
class ConfigUncertainUseTests {

	private static LocalEnsemble ensemble;

	private static CuratorFramework client;

	private static ConfigOperator operator;

	private static ConfigurableApplicationContext context;

	@BeforeAll
	static void start() throws Exception {
		ensemble = LocalEnsemble.start(1);
		client = CuratorFrameworkFactory.newClient(ensemble.connectString(), new RetryOneTime(100));
		client.start();
		operator = new ConfigOperator(ensemble, client, "uncertain");
		operator.write("growing.hosts=a", "derived.number=1", "decoded.text=YSBi", "v.maxSize=1", "v.max-size=3",
				"v.min-size=3", "v.oneSize=4", "plain.hidden[0]=a", "plain.hidden[1]=b", "late.number=1");
		context = operator.run(Beans.class, "v.minSize=2", "--plain.hidden[0]=own");
	}

	@AfterAll
	static void stop() {
		context.close();
		client.close();
		ensemble.close();
	}

	@Test
	void aListThatGrowsWithEachInitializationIsUnknown() throws Exception {
		operator.push("growing.number=2");
		assertThat(operator.shown("growing.hosts")).startsWith("unknown");
	}

	@Test
	void aValueIsUnknownWhileAFieldDerivedFromItIsStale() throws Exception {
		operator.push("derived.number=2");
		assertThat(operator.shown("derived.number")).startsWith("unknown");
		operator.push("derived.number=1");
		assertThat(operator.shown("derived.number")).isEqualTo("in use");
	}

	@Test
	void aValueNeedsARestartWhileASingletonHasAnotherCopy() throws Exception {
		operator.push("ride.number=8", "ride.label=new");
		assertThat(context.getBean("invoices", ConfigBeans.Client.class).number()).isEqualTo(7);
		assertThat(operator.shown("ride.number")).startsWith("restart: bean 'invoices' has copied it at the start");
		assertThat(operator.shown("ride.label")).isEqualTo("in use");
		operator.push("ride.number");
		assertThat(operator.shown("ride.number")).isEqualTo("in use");
	}

	@Test
	void aLazySingletonHasTheValueOfItsFirstUse() throws Exception {
		operator.push("late.number=8");
		assertThat(context.getBean("receipts", ConfigBeans.Client.class).number()).isEqualTo(8);
		operator.push("late.label=new");
		assertThat(operator.shown("late.number")).isEqualTo("in use");
		operator.push("late.number=1");
		assertThat(operator.shown("late.number")).startsWith("restart: bean 'receipts'");
	}

	@ParameterizedTest
	@CsvSource({ "orders.report.folder, in use", "orders.report.pageSize, in use", "orders.report.titles.de, in use",
			"orders.report.readers[0], in use", "orders.report.format, restart", "orders.maxSize, restart",
			"orders.default, restart", "orders.limits.new, restart", "orders.limits[a.b], restart",
			"orders.stages[0].format, restart", "region, restart", "orders.report.foldr, unread" })
	void aBeanCountsOnlyForThePropertiesThatItBinds(String key, String state) throws Exception {
		operator.push(key + "=5");
		assertThat(operator.shown(key)).startsWith(state);
		operator.push(key);
		assertThat(operator.shown(key)).isEqualTo("in use");
	}

	@Test
	void aValueThatARecordLacksIsNotLoggedAsTaken(CapturedOutput output) throws Exception {
		operator.push("orders.report.folder=out", "orders.max-size=9");
		assertThat(context.getBean(OrderReport.class).folder).isEqualTo("out");
		assertThat(output.getAll()).contains("has taken the changes of [orders.report.folder]",
				"needs a restart for the changes of [orders.max-size]");
		operator.push("orders.report.folder", "orders.max-size");
		assertThat(output.getAll()).contains("has taken the changes of [orders.max-size, orders.report.folder]");
	}

	@Test
	void aFailedInitializationIsNotLoggedAsSuccess(CapturedOutput output) throws Exception {
		operator.push("decoded.number=2");
		assertThat(operator.shown("decoded.number")).startsWith("restart");
		assertThat(output.getAll()).doesNotContain("has taken the changes of [decoded.number]")
			.contains("Restart the application to be sure of the changes of [decoded.number]");
	}

	@Test
	void aPlaceholderInCamelCaseReadsOnlyItsOwnSpelling() throws Exception {
		assertThat(context.getBean(Beans.class).sizes).isEqualTo("1 2 4");
		assertThat(operator.shown("v.maxSize")).startsWith("unknown");
		assertThat(operator.shown("v.max-size")).startsWith("unknown");
		assertThat(operator.shown("v.min-size")).startsWith("unknown");
		assertThat(operator.shown("v.oneSize")).isEqualTo("in use");
	}

	@Test
	void hiddenElementsOfAListAreUnknown() throws Exception {
		operator.push("plain.names[0]=NEW");
		assertThat(operator.shown("plain.names[0]")).isEqualTo("in use");
		operator.push("plain.names=p,q");
		assertThat(context.getBean(Plain.class).getNames()).containsExactly("p", "q");
		assertThat(operator.shown("plain.names")).isEqualTo("in use");
		assertThat(operator.shown("plain.names[0]")).startsWith("unknown");
		assertThat(context.getBean(Plain.class).getHidden()).containsExactly("own");
		assertThat(operator.shown("plain.hidden[1]")).startsWith("unknown");
	}

	@Test
	void aDeletionThatDoesNotReachTheBeanIsUnknown() throws Exception {
		operator.push("timeout.seconds=5");
		assertThat(operator.shown("timeout.seconds")).isEqualTo("in use");
		operator.push("timeout.seconds");
		assertThat(operator.shown("timeout.seconds")).startsWith("unknown");
	}

	@Test
	void aListInAMapKeepsItsOrder() throws Exception {
		List<String> numbers = IntStream.range(0, 12).mapToObj(Integer::toString).toList();
		operator.push(numbers.stream().map((i) -> "plain.map.list[" + i + "]=" + i).toArray(String[]::new));
		Map<?, ?> list = (Map<?, ?>) context.getBean(Plain.class).getMap().get("list");
		assertThat(List.copyOf(Objects.requireNonNull(list).values())).isEqualTo(numbers);
	}

	@Configuration(proxyBeanMethods = false)
	@EnableConfigurationProperties({ Growing.class, Derived.class, Decoded.class, Plain.class, Timeout.class,
			Orders.class, OrderReport.class, Root.class })
	static class Beans {

		@Value("${v.maxSize} ${v.minSize} ${v.oneSize}")
		String sizes;

		@Bean
		@ConfigurationProperties("ride")
		ConfigBeans.Plain ride() {
			return new ConfigBeans.Plain();
		}

		@Bean
		IntSupplier view(ConfigBeans.Plain ride) {
			return ride::getNumber;
		}

		@Bean
		ConfigBeans.Client invoices(ConfigBeans.Plain ride) {
			return new ConfigBeans.Client(ride.getNumber());
		}

		@Bean
		@ConfigurationProperties("late")
		ConfigBeans.Plain late() {
			return new ConfigBeans.Plain();
		}

		@Bean
		@Lazy
		ConfigBeans.Client receipts(ConfigBeans.Plain late) {
			return new ConfigBeans.Client(late.getNumber());
		}

	}

	@ConfigurationProperties
	record Root(String region) {
	}

	@ConfigurationProperties("orders")
	record Orders(int maxSize, @Name("default") String standard, Map<String, Integer> limits, List<Layout> stages,
			Layout report) {

		record Layout(String format) {
		}

	}

	@ConfigurationProperties("orders.report")
	public static class OrderReport {

		String folder = "";

		int pageSize;

		private final Map<String, String> titles = new LinkedHashMap<>();

		private final List<String> readers = new ArrayList<>();

		public void setFolder(String folder) {
			this.folder = folder;
		}

		public void setPageSize(int pageSize) {
			this.pageSize = pageSize;
		}

		public Map<String, String> getTitles() {
			return this.titles;
		}

		public List<String> getReaders() {
			return this.readers;
		}

	}

	@ConfigurationProperties("growing")
	public static class Growing {

		private int number;

		private List<String> hosts = new ArrayList<>();

		public int getNumber() {
			return this.number;
		}

		public void setNumber(int number) {
			this.number = number;
		}

		public List<String> getHosts() {
			return this.hosts;
		}

		public void setHosts(List<String> hosts) {
			this.hosts = hosts;
		}

		@PostConstruct
		void init() {
			this.hosts.add("local");
		}

	}

	@ConfigurationProperties("derived")
	public static class Derived {

		Integer twice;

		private int number;

		public int getNumber() {
			return this.number;
		}

		public void setNumber(int number) {
			this.number = number;
		}

		@PostConstruct
		void init() {
			if (this.twice == null) {
				this.twice = this.number * 2;
			}
		}

	}

	@ConfigurationProperties("decoded")
	public static class Decoded {

		private int number;

		private String text = "";

		public int getNumber() {
			return this.number;
		}

		public void setNumber(int number) {
			this.number = number;
		}

		public String getText() {
			return this.text;
		}

		public void setText(String text) {
			this.text = text;
		}

		@PostConstruct
		void init() {
			this.text = new String(Base64.getDecoder().decode(this.text), StandardCharsets.UTF_8);
		}

	}

	@ConfigurationProperties("plain")
	public static class Plain {

		private List<String> names = List.of();

		private List<String> hidden = List.of();

		private Map<String, Object> map = new LinkedHashMap<>();

		public List<String> getNames() {
			return this.names;
		}

		public void setNames(List<String> names) {
			this.names = names;
		}

		public List<String> getHidden() {
			return this.hidden;
		}

		public void setHidden(List<String> hidden) {
			this.hidden = hidden;
		}

		public Map<String, Object> getMap() {
			return this.map;
		}

		public void setMap(Map<String, Object> map) {
			this.map = map;
		}

	}

	@ConfigurationProperties("timeout")
	public static class Timeout {

		Duration duration = Duration.ZERO;

		public void setSeconds(int seconds) {
			this.duration = Duration.ofSeconds(seconds);
		}

	}

}
