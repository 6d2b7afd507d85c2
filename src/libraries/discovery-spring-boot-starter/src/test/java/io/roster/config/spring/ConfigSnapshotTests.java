package io.roster.config.spring;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.roster.config.spring.beans.Verdict;
import io.roster.discovery.report.ReportOnConfig.Note;
import io.roster.discovery.spring.Neighbours;
import io.roster.discovery.spring.TestApplication;
import io.roster.ensemble.LocalEnsemble;
import io.roster.ensemble.RefusingPort;
import io.roster.ensemble.TcpProxy;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.RetryUntilElapsed;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.MapPropertySource;
import org.springframework.security.crypto.encrypt.Encryptors;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** An application starts while ZooKeeper does not answer, or has lost its data. */
@ExtendWith(OutputCaptureExtension.class)
@Tag("slow")
class ConfigSnapshotTests {

	private static final ConditionFactory AWAIT = Awaitility.await().atMost(Duration.ofSeconds(60));

	private static final String REQUIRED = "--spring.config.import=zookeeper:";

	private static final String OPTIONAL = "--spring.config.import=optional:zookeeper:";

	private static final String ADDRESS = "spring.cloud.zookeeper.connect-string=";

	private final LocalEnsemble ensemble = LocalEnsemble.start(1);

	private ConfigOperator operator = connect();

	private Path file;

	private String withFile;

	private String connectionTimeout = "30s";

	@BeforeEach
	void store(@TempDir Path folder) throws Exception {
		this.file = folder.resolve("state/values");
		this.withFile = "roster.config.snapshot-file=" + this.file;
		this.operator.write("price.cents=275", "database.url=production");
		ConfigOperator.createBuckets(this.operator.client());
	}

	@AfterEach
	void stop() {
		this.operator.client().close();
		this.ensemble.close();
	}

	@Test
	void anApplicationStartsWithItsSavedValuesAndThenFollowsZooKeeper(CapturedOutput output) throws Exception {
		try (ConfigurableApplicationContext running = start(REQUIRED, this.withFile)) {
			this.operator.push("price.cents=300");
			this.operator.push("price.cents=refused");
			assertThat(state(running)).isEqualTo("300 production");
		}
		assertThat(this.file).content().doesNotContain("refused");
		this.operator.write("price.cents=325");
		stopZooKeeper();
		start(REQUIRED, this.withFile).close();
		try (ConfigurableApplicationContext early = start(REQUIRED, this.withFile)) {
			assertThat(state(early)).isEqualTo("300 production");
			assertThat(output).contains(this.file + ", which were saved 0 h");
			startZooKeeper();
			assertThat(state(early)).isEqualTo("325 production");
			assertThat(this.operator.shown("price.cents")).isEqualTo("in use");
			assertThat(this.operator.shown("database.url")).isEqualTo("in use");
			this.operator.push("database.url=next");
			assertThat(this.operator.shown("database.url")).startsWith("restart");
			assertThat(missed()).isEmpty();
		}
	}

	@Test
	@Tag("variant")
	void aStartWithoutAValueIsReportedOnlyIfAnotherOneMayStillBeInUse() throws Exception {
		this.operator.write("database.user=shop", "nobody.reads=this");
		stopZooKeeper();
		try (ConfigurableApplicationContext early = start(OPTIONAL, "database.url=development", "database.user=shop")) {
			startZooKeeper();
			assertThat(state(early)).isEqualTo("275 development");
			assertThat(missed()).containsExactly("database.url");
		}
	}

	@Test
	@Tag("variant")
	void aStartWithADeletedValueIsReported() throws Exception {
		start(REQUIRED, this.withFile).close();
		this.operator.write("database.url");
		stopZooKeeper();
		try (ConfigurableApplicationContext early = start(OPTIONAL, this.withFile)) {
			startZooKeeper();
			assertThat(state(early)).isEqualTo("275 production");
			assertThat(missed()).containsExactly("database.url");
		}
	}

	@Test
	@Tag("variant")
	void anApplicationWithoutARefreshReportsEachMissedValueThatItReads() throws Exception {
		stopZooKeeper();
		try (ConfigurableApplicationContext early = start(OPTIONAL,
				"spring.cloud.zookeeper.config.watcher.enabled=false")) {
			startZooKeeper();
			assertThat(state(early)).isEqualTo("0 null");
			assertThat(missed()).containsExactlyInAnyOrder("price.cents", "database.url");
			// A starting instance must still see that this one has checked nothing.
			assertThat(this.operator.shown("price.cents")).endsWith(Verdict.NOT_REFRESHED.reason());
		}
	}

	@Test
	@Tag("variant")
	void aStartFromTheFileFailsIfItLacksAVariableOfAStep() throws Exception {
		this.operator.write("price.cents=${CENTS}", "database.url=next");
		start(REQUIRED, this.withFile, "CENTS=1").close();
		stopZooKeeper();
		assertThatThrownBy(() -> start(REQUIRED, this.withFile).close()).hasStackTraceContaining("CENTS");
	}

	@Test
	@DisabledOnOs(value = OS.WINDOWS, disabledReason = "Windows has no POSIX permissions")
	void theFileIsPrivateAndKeepsALastGoodValueEncrypted() throws Exception {
		String encrypted = "{cipher}" + Encryptors.text("key", "deadbeef").encrypt("s3cret");
		this.operator.write("database.url=" + encrypted);
		try (ConfigurableApplicationContext running = start(REQUIRED, this.withFile, "encrypt.key=key")) {
			this.operator.push("database.url={cipher}wrong", "price.cents=1");
			this.operator.push("price.cents=2");
			assertThat(state(running)).endsWith("s3cret");
		}
		assertThat(this.file).content().contains(encrypted).doesNotContain("s3cret", "wrong");
		assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(this.file))).isEqualTo("rw-------");
		stopZooKeeper();
		try (ConfigurableApplicationContext early = start(REQUIRED, this.withFile, "encrypt.key=key")) {
			assertThat(state(early)).isEqualTo("2 s3cret");
		}
	}

	@Test
	void aForeignOrDamagedFileIsNamedAndNotUsed(CapturedOutput output) throws Exception {
		start(REQUIRED, this.withFile).close();
		stopZooKeeper();
		assertThatThrownBy(() -> start(REQUIRED, this.withFile, "--spring.profiles.active=prod").close());
		assertThat(output).contains(this.file + " is not used: it lacks the imports");
		String saved = Files.readString(this.file);
		for (String content : List.of(saved.replace("\"shop\"", "\"mail\""), saved.substring(0, 99), "")) {
			Files.writeString(this.file, content);
			try (ConfigurableApplicationContext early = start(OPTIONAL, this.withFile)) {
				assertThat(state(early)).isEqualTo("0 null");
			}
			assertThat(this.file).hasContent(content);
		}
		assertThat(output).contains(this.file + " is not used: it belongs to the application mail",
				this.file + " is not used: it is damaged");
	}

	@Test
	@Tag("variant")
	void aFileThatCannotBeWrittenStopsNeitherTheStartNorAPush(CapturedOutput output) throws Exception {
		Files.createFile(this.file.getParent());
		try (ConfigurableApplicationContext running = start(REQUIRED, this.withFile)) {
			this.operator.push("price.cents=300");
			assertThat(state(running)).isEqualTo("300 production");
			AWAIT.untilAsserted(() -> assertThat(output).containsOnlyOnce(this.file + " cannot be written"));
			Files.delete(this.file.getParent());
			AWAIT.untilAsserted(() -> assertThat(this.file).content().contains("\"300\""));
		}
	}

	@Test
	@Tag("variant")
	void aFileSuppliesItsOwnPathsAfterALossButNoOthers() throws Exception {
		this.operator.client().create().forPath("/config/emptied", new byte[0]);
		String paths = REQUIRED + "/config/emptied;/config/shop";
		start(paths, this.withFile).close();
		loseAllData();
		try (ConfigurableApplicationContext early = start(paths, this.withFile)) {
			assertThat(state(early)).isEqualTo("275 production");
		}
		assertThatThrownBy(() -> start(paths + ";/config/comon", this.withFile).close())
			.hasMessageContaining("names /config/comon, which");
	}

	@Test
	void aFileCountsOnlyForItsOwnEnsemble() throws Exception {
		start(REQUIRED, this.withFile).close();
		stopZooKeeper();
		String own = this.ensemble.connectString();
		for (String other : List.of(own + "/production", RefusingPort.address())) {
			assertThatThrownBy(() -> start(REQUIRED, this.withFile, ADDRESS + other).close())
				.hasMessageContaining(this.file + " is not used: it belongs to the ensemble at " + own);
		}
		assertThat(stateAtStart(ADDRESS + RefusingPort.address() + "," + own + "/")).isEqualTo("275 production");
	}

	@Test
	void aFileWithoutHostsCountsUntilZooKeeperAnswersWithAValue() throws Exception {
		this.operator.write("price.cents");
		writeFileWithoutHosts();
		stopZooKeeper();
		try (ConfigurableApplicationContext early = start(REQUIRED, this.withFile)) {
			assertThat(state(early)).isEqualTo("300 null");
			startZooKeeper();
			assertThat(early.getEnvironment().getProperty("price.cents")).isNull();
		}
		assertThat(this.file).content().contains("hosts").doesNotContain("price.cents");
	}

	@Test
	@Tag("variant")
	void aFileWithoutHostsWinsOnlyIfNoImportHasAValue() throws Exception {
		this.operator.client().delete().deletingChildrenIfNeeded().forPath("/config/shop");
		writeFileWithoutHosts();
		assertThat(stateAtStart()).isEqualTo("300 null");
		assertThat(this.file).content().contains("price.cents").doesNotContain("hosts");
		new ConfigOperator(this.ensemble, this.operator.client(), "application").write("database.url=shared");
		assertThat(stateAtStart()).isEqualTo("0 shared");
		writeFileWithoutHosts();
		assertThat(stateAtStart()).isEqualTo("0 shared");
		assertThat(this.file).content().contains("hosts").doesNotContain("price.cents");
	}

	private void writeFileWithoutHosts() throws Exception {
		Files.createDirectories(this.file.getParent());
		Files.writeString(this.file, """
				{"format":"roster-config-1","application":"shop","savedAt":1,"treeMarkers":["3 at 1"],
				"contexts":["/config/shop,default","/config/application,default","/config/shop","/config/application"],
				"values":[{"context":"/config/shop","property":"price.cents","text":"300","zxid":5,"time":1}]}""");
	}

	@Test
	void afterALossOfAllDataTheFileWinsUntilTheImportHasValues(CapturedOutput output) throws Exception {
		new ConfigOperator(this.ensemble, this.operator.client(), "application").write("database.user=shared");
		start(REQUIRED, this.withFile).close();
		loseAllData();
		assertThat(stateAtStart()).isEqualTo("275 production");
		assertThat(output).contains("ZooKeeper has lost its data",
				"[/config/application, /config/shop] in " + this.file, "delete the file");
		this.operator.client().create().creatingParentsIfNeeded().forPath("/config/shop");
		assertThat(stateAtStart("spring.profiles.active=added")).isEqualTo("275 production");
		this.operator.write("database.url=restored");
		try (ConfigurableApplicationContext next = start(REQUIRED, this.withFile)) {
			assertThat(next.getBean(Database.class)).isEqualTo(new Database("restored", "shared"));
			assertThat(next.getBean(Price.class).getCents()).isZero();
		}
		Files.delete(this.file);
		try (ConfigurableApplicationContext next = start(REQUIRED, this.withFile)) {
			assertThat(next.getBean(Database.class).user()).isNull();
		}
	}

	@Test
	@Tag("variant")
	void theValuesThatARunningInstanceHasKeptSurviveItsRestart() throws Exception {
		try (ConfigurableApplicationContext running = start(REQUIRED, this.withFile,
				"spring.cloud.zookeeper.session-timeout=4s")) {
			loseAllData();
			AWAIT.until(() -> this.operator.shown("database.url").contains("lost"));
			assertThat(state(running)).isEqualTo("275 production");
		}
		assertThat(stateAtStart()).isEqualTo("275 production");
	}

	@Test
	void deletedValuesDoNotComeBackFromTheFile() throws Exception {
		assertValuesStayDeleted("/config/shop/price.cents", "/config/shop/database.url");
	}

	@ParameterizedTest
	@Tag("variant")
	@ValueSource(strings = { "/config/shop", "/config" })
	void theValuesOfADeletedTreeDoNotComeBackFromTheFile(String path) throws Exception {
		assertValuesStayDeleted(path);
	}

	private void assertValuesStayDeleted(String... paths) throws Exception {
		start(REQUIRED, this.withFile).close();
		for (String path : paths) {
			this.operator.client().delete().deletingChildrenIfNeeded().forPath(path);
		}
		assertThat(stateAtStart()).isEqualTo("0 null");
		assertThat(this.file).content().doesNotContain("production");
	}

	@Test
	@Tag("variant")
	void valuesThatWereDeletedAfterARestoreDoNotComeBackFromTheFile() throws Exception {
		start(REQUIRED, this.withFile).close();
		loseAllData();
		this.operator.write("price.cents=275", "database.url=production");
		this.operator.write("price.cents", "database.url");
		assertThat(stateAtStart()).isEqualTo("0 null");
	}

	@Test
	@Tag("variant")
	void aStartFromTheFileFailsOnABadValueBecauseItsHistoryIsUnknown() throws Exception {
		this.operator.write("price.cents=free");
		start(REQUIRED, this.withFile, "price.cents=1").close();
		stopZooKeeper();
		assertThatThrownBy(this::stateAtStart).hasStackTraceContaining("refuses price.cents")
			.hasStackTraceContaining("the last good values are unknown");
		assertThat(stateAtStart("roster.config.fallback=always")).isEqualTo("0 production");
	}

	@Test
	@Tag("variant")
	@Timeout(60)
	void anApplicationStartsFromItsFileIfOnlyHandshakesAreAnswered() throws Exception {
		try (TcpProxy proxy = new TcpProxy(this.ensemble.connectString())) {
			String address = ADDRESS + proxy.connectString();
			start(REQUIRED, this.withFile, address).close();
			proxy.passOnlyHandshakes();
			this.connectionTimeout = "4s";
			assertThat(stateAtStart(address, "spring.cloud.zookeeper.session-timeout=4s")).isEqualTo("275 production");
		}
	}

	private String stateAtStart(String... settings) {
		String[] all = Stream.concat(Stream.of(REQUIRED, this.withFile), Stream.of(settings)).toArray(String[]::new);
		try (ConfigurableApplicationContext context = start(all)) {
			return state(context);
		}
	}

	private ConfigurableApplicationContext start(String... settings) {
		SpringApplication application = TestApplication.application(this.ensemble, TestApplication.NO_SERVER,
				"spring.cloud.config.enabled=false", Neighbours.FEW);
		application.addPrimarySources(List.of(Beans.class));
		Stream<String> common = Stream.of("spring.application.name=shop", "spring.cloud.zookeeper.config.enabled=true",
				"spring.cloud.zookeeper.connection-timeout=" + this.connectionTimeout,
				"roster.discovery.startup-wait=0s");
		application.addInitializers((context) -> context.getEnvironment()
			.getPropertySources()
			.addLast(new MapPropertySource("own", ownValues(settings))));
		return application.run(Stream.concat(common, Stream.of(settings))
			.filter((setting) -> !setting.startsWith("database."))
			.map((setting) -> setting.startsWith("--") ? setting : "--" + setting)
			.toArray(String[]::new));
	}

	/** Arguments would override the stored values, unlike the application's own file. */
	private static Map<String, Object> ownValues(String... settings) {
		return Stream.of(settings)
			.filter((setting) -> setting.startsWith("database."))
			.map((setting) -> setting.split("="))
			.collect(Collectors.toMap((parts) -> parts[0], (parts) -> parts[1]));
	}

	private ConfigOperator connect() {
		CuratorFramework client = CuratorFrameworkFactory.newClient(this.ensemble.connectString(),
				new RetryUntilElapsed(60_000, 100));
		client.start();
		return new ConfigOperator(this.ensemble, client, "shop");
	}

	private void loseAllData() throws Exception {
		this.operator.client().close();
		this.ensemble.stop(1);
		this.ensemble.start(1, true);
		this.ensemble.awaitQuorum(Duration.ofSeconds(60));
		this.operator = connect();
		ConfigOperator.createBuckets(this.operator.client());
	}

	private void stopZooKeeper() throws Exception {
		AWAIT.until(() -> this.operator.report().isMissingNode());
		this.ensemble.stop(1);
		this.connectionTimeout = "200ms";
	}

	/** Returns when the running application has reported on the stored values. */
	private void startZooKeeper() {
		this.ensemble.start(1, false);
		this.connectionTimeout = "30s";
		AWAIT.until(() -> this.operator.revision() > 0);
	}

	private List<String> missed() throws Exception {
		return this.operator.report()
			.path("notes")
			.valueStream()
			.filter((note) -> note.path("reason").asString().equals(Note.MISSED_AT_START))
			.map((note) -> note.path("property").asString())
			.toList();
	}

	private static String state(ConfigurableApplicationContext context) {
		return context.getBean(Price.class).getCents() + " " + context.getBean(Database.class).url();
	}

	@EnableConfigurationProperties({ Price.class, Database.class })
	static class Beans {

	}

	@ConfigurationProperties("database")
	record Database(String url, String user) {
	}

	@ConfigurationProperties("price")
	public static class Price {

		private int cents;

		public int getCents() {
			return this.cents;
		}

		public void setCents(int cents) {
			this.cents = cents;
		}

	}

}
