package io.roster.config.spring;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import io.roster.config.spring.ConfigBeans.Mutable;
import io.roster.config.spring.report.PeerReports;
import io.roster.discovery.report.ReportOnConfig;
import io.roster.discovery.spring.TestApplication;
import io.roster.ensemble.LocalEnsemble;
import io.roster.ensemble.RefusingPort;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.RetryOneTime;
import org.apache.curator.utils.CloseableUtils;
import org.apache.zookeeper.ZooDefs;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.bootstrap.BootstrapContext;
import org.springframework.boot.builder.ParentContextApplicationContextInitializer;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cloud.config.client.ConfigServerInstanceProvider;
import org.springframework.cloud.context.encrypt.EncryptorFactory;
import org.springframework.cloud.context.refresh.ContextRefresher;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.security.crypto.encrypt.TextEncryptor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;
import static org.awaitility.Awaitility.await;

/**
 * Pushed values in an application with a bootstrap context, with a parent context, or
 * without a refresh.
 */
@ExtendWith(OutputCaptureExtension.class)
@Tag("slow")
class ConfigShapesTests {

	private static final String IMPORT = "spring.config.import: ['optional:zookeeper:']";

	private static final String UNCHECKED = "The values in ZooKeeper are not checked";

	private static final TextEncryptor ENCRYPTOR = new OwnEncryptor();

	private static LocalEnsemble ensemble;

	private static CuratorFramework client;

	private final ClassLoader classLoader = Thread.currentThread().getContextClassLoader();

	private final List<AutoCloseable> leftOpen = new ArrayList<>();

	@TempDir
	private Path folder;

	@BeforeAll
	static void start() throws Exception {
		ensemble = LocalEnsemble.start(1);
		client = CuratorFrameworkFactory.newClient(ensemble.connectString(), new RetryOneTime(100));
		client.start();
		ConfigOperator.createBuckets(client);
	}

	@AfterAll
	static void stop() {
		client.close();
		ensemble.close();
	}

	@AfterEach
	void cleanUp() throws Exception {
		Thread.currentThread().setContextClassLoader(this.classLoader);
		for (AutoCloseable resource : this.leftOpen) {
			resource.close();
		}
	}

	@Test
	void anImportInBootstrapYmlIsCheckedAndReportedOnce(CapturedOutput output) throws Exception {
		ConfigOperator operator = operator("early");
		operator.write("mutable.number=8");
		try (ConfigurableApplicationContext context = bootstrap("early", List.of(address(), IMPORT),
				List.of("mutable.number: 1"), "--spring.main.web-application-type=servlet")) {
			assertThat(bean(context).getNumber()).isEqualTo(8);
			operator.push("mutable.number=9");
			assertThat(bean(context).getNumber()).isEqualTo(9);
			assertThat(operator.shown("mutable.number")).isEqualTo("in use");
			operator.push("mutable.number=x");
			assertThat(operator.shown("mutable.number")).startsWith("refused");
			context.getBean(ContextRefresher.class).refresh();
			assertThat(bean(context).getNumber()).isEqualTo(9);
			operator.push("mutable.number=10");
			assertThat(bean(context).getNumber()).isEqualTo(10);
			operator.push("mutable.number");
			assertThat(bean(context).getNumber()).isEqualTo(1);
			assertThat(reports("early")).hasSize(1);
			assertThat(output).doesNotContain(UNCHECKED);
			await().ignoreExceptions()
				.untilAsserted(() -> assertThat(client.getChildren().forPath("/servers"))
					.filteredOn((name) -> name.startsWith("early"))
					.hasSize(1));
		}
	}

	@ParameterizedTest
	@Tag("variant")
	@ValueSource(booleans = { true, false })
	void anApplicationThatInheritsNoImportIsWarnedOnce(boolean isHidden, CapturedOutput output) throws Exception {
		ConfigOperator operator = operator("unaware-" + isHidden);
		operator.write("mutable.number=8");
		try (ConfigurableApplicationContext context = startBootstrap(application(), operator.application(),
				List.of(address(), isHidden ? IMPORT : ""), "--spring.config.import=optional:configtree:/missing/")) {
			assertThat(bean(context).getNumber()).isEqualTo(8);
			context.getBean(ContextRefresher.class).refresh();
			assertThat(output).containsOnlyOnce(UNCHECKED).contains("remove spring-cloud-starter-bootstrap");
			assertThat(reports(operator.application())).isEmpty();
		}
	}

	@Test
	@Tag("variant")
	void aParentDoesNotReportForAChildThatInheritsNoImport(CapturedOutput output) throws Exception {
		operator("orphan").write("mutable.number=8");
		List<String> bootstrapYml = List.of(address(), IMPORT);
		try (ConfigurableApplicationContext parent = startBootstrap(new SpringApplication(Parent.class), "orphan",
				bootstrapYml, "--" + TestApplication.NO_SERVER)) {
			await().until(() -> !reports("orphan").isEmpty());
			SpringApplication childApplication = application();
			childApplication.addInitializers(new ParentContextApplicationContextInitializer(parent));
			try (ConfigurableApplicationContext child = startBootstrap(childApplication, "orphan", bootstrapYml)) {
				assertThat(bean(child).getNumber()).isEqualTo(8);
				assertThat(output).containsOnlyOnce(UNCHECKED);
				await().until(() -> reports("orphan").get(0).contexts().isEmpty());
			}
		}
	}

	@Test
	@Tag("variant")
	void theBootstrapContextKeepsItsPrioritiesAndTheZnodesThatAreNotImported() throws Exception {
		ConfigOperator operator = operator("located");
		operator.write("mutable.number=8");
		operator("common").write("mutable.label=first");
		try (ConfigurableApplicationContext context = bootstrap("located",
				List.of(address(), "spring.config.import: zookeeper:/config/located",
						"spring.cloud.zookeeper.config.default-context: common"),
				List.of(), "--mutable.number=1")) {
			assertThat(bean(context).getLabel() + bean(context).getNumber()).isEqualTo("first8");
			operator.push("mutable.number=9");
			assertThat(operator.shown("mutable.number")).isEqualTo("in use");
			operator("common").write("mutable.label=second");
			await().until(() -> (bean(context).getLabel() + bean(context).getNumber()).equals("second9"));
		}
	}

	@Test
	@Tag("variant")
	void aRefreshOfABootstrapImportSurvivesTheDeletionOfItsPath() throws Exception {
		ConfigOperator operator = operator("vanishing");
		operator.write("mutable.number=8");
		try (ConfigurableApplicationContext context = bootstrap("vanishing",
				List.of(address(), "spring.config.import: zookeeper:/config/vanishing"), List.of())) {
			operator.client().delete().deletingChildrenIfNeeded().forPath("/config/vanishing");
			context.getBean(ContextRefresher.class).refresh();
			await().until(() -> context.getEnvironment().getProperty("mutable.number") == null);
		}
	}

	@Test
	@Tag("variant")
	void aRefreshBySpringCloudTakesTheValuesOfABootstrapImportWithoutAWatcher() throws Exception {
		ConfigOperator operator = operator("manual");
		try (ConfigurableApplicationContext context = bootstrap("manual",
				List.of(address(), IMPORT, "spring.cloud.zookeeper.config.watcher.enabled: false"), List.of())) {
			operator.push("mutable.number=9");
			assertThat(operator.shown("mutable.number")).startsWith("restart");
			context.getBean(ContextRefresher.class).refresh();
			assertThat(bean(context).getNumber()).isEqualTo(9);
			await().until(() -> operator.shown("mutable.number").equals("in use"));
		}
	}

	@Test
	@Tag("variant")
	void theEncryptorOfTheBootstrapContextDecryptsStoredAndPushedValues() throws Exception {
		ConfigOperator operator = new ConfigOperator(ensemble, client, "sealed", true);
		operator.write("mutable.number={cipher}" + ENCRYPTOR.encrypt("8"));
		List<String> bootstrapYml = List.of(address(), IMPORT, bootstrapSource(OwnEncryptor.class));
		try (ConfigurableApplicationContext running = bootstrap("sealed", bootstrapYml, List.of())) {
			assertThat(bean(running).getNumber()).isEqualTo(8);
			operator.push("mutable.number={cipher}" + ENCRYPTOR.encrypt("9"));
			assertThat(bean(running).getNumber()).isEqualTo(9);
			assertThat(operator.shown("mutable.number")).isEqualTo("in use");
			running.getBean(ContextRefresher.class).refresh();
			try (ConfigurableApplicationContext next = bootstrap("sealed", bootstrapYml, List.of())) {
				assertThat(List.of(running, next)).allMatch((each) -> bean(each).getNumber() == 9);
			}
		}
	}

	@Test
	@Tag("variant")
	void theKeyOfTheApplicationPrecedesTheEncryptorOfTheBootstrapContext() throws Exception {
		String encrypted = new EncryptorFactory().create("example").encrypt("stored");
		operator("keyed").write("mutable.label={cipher}" + encrypted);
		try (ConfigurableApplicationContext context = bootstrap("keyed",
				List.of(address(), IMPORT, bootstrapSource(OwnEncryptor.class)), List.of("encrypt.key: example"))) {
			assertThat(bean(context).getLabel()).isEqualTo("stored");
		}
	}

	@Test
	@Tag("variant")
	void theLoginOfTheBootstrapContextReadsAProtectedZnode(CapturedOutput output) throws Exception {
		operator("closed").write("mutable.number=8");
		protect("/config/closed/mutable.number", "/config/closed");
		try (ConfigurableApplicationContext context = bootstrap("closed",
				List.of(address(), IMPORT, bootstrapSource(OwnLogin.class)), List.of())) {
			assertThat(bean(context).getNumber()).isEqualTo(8);
			assertThat(output).containsOnlyOnce("neither pushed nor checked");
			context.getBean(ContextRefresher.class).refresh();
			assertThat(bean(context).getNumber()).isEqualTo(8);
		}
	}

	@ParameterizedTest
	@Tag("variant")
	@ValueSource(booleans = { true, false })
	void theValuesBesideAProtectedValueAreStillPushed(boolean logsIn) throws Exception {
		String name = "partly-" + logsIn;
		ConfigOperator operator = operator(name);
		operator.write("mutable.number=8", "mutable.label=stored");
		protect("/config/" + name + "/mutable.label");
		try (ConfigurableApplicationContext context = bootstrap(name,
				List.of(address(), IMPORT, logsIn ? bootstrapSource(OwnLogin.class) : ""),
				List.of("mutable.number: 1", "mutable.label: own"))) {
			assertThat(bean(context).getLabel()).isEqualTo(logsIn ? "stored" : "own");
			operator.push("mutable.number=9");
			assertThat(bean(context).getNumber()).isEqualTo(9);
			operator.push("mutable.number");
			assertThat(bean(context).getNumber()).isEqualTo(1);
		}
	}

	@Test
	@Tag("variant")
	void aValueThatACopyOfSpringCloudHidesIsOverridden() throws Exception {
		ConfigOperator operator = operator("frozen");
		operator.write("mutable.number=8");
		Thread.currentThread().setContextClassLoader(new FilteredClassLoader(ConfigServerInstanceProvider.class));
		// In this file, the property switches on a bootstrap context only for a refresh.
		Path file = Files.write(this.folder.resolve("application.yml"),
				List.of(IMPORT, "spring.cloud.bootstrap.enabled: true"));
		try (ConfigurableApplicationContext context = application().run("--spring.application.name=frozen",
				"--spring.config.additional-location=" + file, "--spring.cloud.config.enabled=false",
				"--spring.cloud.bootstrap.additional-location=optional:classpath:bootstrap.yml",
				"--spring.cloud.zookeeper.config.enabled=true",
				"--spring.cloud.zookeeper.connect-string=" + ensemble.connectString())) {
			context.getBean(ContextRefresher.class).refresh();
			operator.push("mutable.number=9");
			assertThat(bean(context).getNumber()).isEqualTo(8);
			assertThat(operator.shown("mutable.number")).startsWith("overridden");
		}
	}

	@Test
	@Tag("variant")
	void anOwnPropertySourceNamedBootstrapDoesNotStopPushes() throws Exception {
		StandardEnvironment environment = new StandardEnvironment();
		environment.getPropertySources().addLast(new MapPropertySource("bootstrap", Map.of()));
		SpringApplication application = application();
		application.setEnvironment(environment);
		try (ConfigurableApplicationContext context = application.run("--spring.application.name=named",
				"--spring.config.import=zookeeper:", "--spring.cloud.zookeeper.config.enabled=true")) {
			operator("named").push("mutable.number=9");
			assertThat(bean(context).getNumber()).isEqualTo(9);
		}
	}

	@ParameterizedTest
	@Tag("variant")
	@ValueSource(booleans = { true, false })
	void anImportThatTheBootstrapContextDoesNotSeeIsExplained(boolean hasAddress, CapturedOutput output)
			throws Exception {
		operator("split").write("mutable.number=8");
		String early = "spring.cloud.zookeeper.connect-string: "
				+ (hasAddress ? ensemble.connectString() : RefusingPort.address());
		assertThatException().isThrownBy(() -> bootstrap("split",
				List.of(early, "spring.cloud.zookeeper.max-retries: 0",
						"spring.cloud.zookeeper.connection-timeout: " + (hasAddress ? "10s" : "100ms")),
				List.of(address(), IMPORT)));
		assertThat(output).contains("APPLICATION FAILED TO START", "remove spring-cloud-starter-bootstrap")
			.doesNotContain("roster config revert");
	}

	@ParameterizedTest
	@ValueSource(classes = { Parent.class, AutoConfiguredParent.class })
	void anApplicationWithAParentContextReportsOnce(Class<?> parentClass) throws Exception {
		ConfigOperator operator = operator(parentClass.getSimpleName());
		operator.write("mutable.number=8");
		SpringApplication parentApplication = new SpringApplication(parentClass);
		SpringApplication childApplication = application();
		String[] arguments = { "--spring.application.name=" + operator.application(),
				"--spring.config.import=zookeeper:", "--spring.cloud.zookeeper.config.enabled=true",
				"--spring.cloud.zookeeper.connect-string=" + ensemble.connectString(),
				"--" + TestApplication.NO_SERVER };
		try (ConfigurableApplicationContext parent = parentApplication.run(arguments)) {
			childApplication.addInitializers(new ParentContextApplicationContextInitializer(parent));
			try (ConfigurableApplicationContext child = childApplication
				.run(Stream.concat(Stream.of(arguments), Stream.of("--spring.profiles.active=web"))
					.toArray(String[]::new))) {
				await().until(() -> operator.report().isObject() && operator.shown("mutable.number").equals("in use"));
				operator.push("mutable.number=9", "shared.number=9");
				assertThat(child.getBean(Mutable.class).getNumber()).isEqualTo(9);
				assertThat(operator.shown("mutable.number")).isEqualTo("in use");
				boolean parentRefreshes = parentClass == AutoConfiguredParent.class;
				assertThat(parent.getBean(Shared.class).getNumber()).isEqualTo(parentRefreshes ? 9 : 7);
				assertThat(operator.shown("shared.number")).startsWith(parentRefreshes ? "in use" : "restart");
				long version = operator(operator.application() + ",web").write("mutable.number=x");
				await().until(() -> operator.revision() >= version);
				assertThat(operator.shown("mutable.number")).startsWith("refused");
				assertThat(reports(operator.application())).hasSize(1);
			}
			await().until(() -> operator.report().path("refused").isEmpty());
		}
	}

	@Test
	void anApplicationWithoutARefreshTakesAChangeOnlyAtARestart() throws Exception {
		ConfigOperator operator = operator("fixed");
		operator.write("mutable.number=8", "mutable.label=old");
		try (ConfigurableApplicationContext context = operator.run(Beans.class, "spring.cloud.refresh.enabled=false")) {
			operator.push("mutable.number=9");
			assertThat(operator.shown("mutable.number")).startsWith("restart: the application does not refresh");
			assertThat(operator.shown("mutable.label")).isEqualTo("in use");
			assertThat(context.getEnvironment().getProperty("mutable.number")).isEqualTo("8");
			operator.push("mutable.number=8", "mutable.label");
			assertThat(operator.shown("mutable.number")).isEqualTo("in use");
			assertThat(operator.shown("mutable.label")).startsWith("restart");
		}
	}

	@Test
	@Tag("variant")
	void anInstanceWithoutARefreshDoesNotVouchForABadValue() throws Exception {
		ConfigOperator operator = new ConfigOperator(ensemble, client, "unchecked", true);
		operator.write("mutable.number=8");
		try (ConfigurableApplicationContext running = operator.run(Beans.class, "spring.cloud.refresh.enabled=false")) {
			operator.push("mutable.number=x", "mutable.label=new");
			assertThatException().isThrownBy(() -> operator.run(Beans.class).close())
				.withStackTraceContaining("no running instance reports the same refusal");
			assertThat(running.getBean(Mutable.class).getNumber()).isEqualTo(8);
		}
	}

	private ConfigurableApplicationContext bootstrap(String name, List<String> bootstrapYml,
			List<String> applicationYml, String... own) throws Exception {
		Path late = Files.write(this.folder.resolve("application.yml"), applicationYml);
		ConfigurableApplicationContext context = startBootstrap(
				application("spring.config.additional-location=" + late), name, bootstrapYml, own);
		await().until(() -> !reports(name).isEmpty());
		return context;
	}

	private ConfigurableApplicationContext startBootstrap(SpringApplication application, String name,
			List<String> bootstrapYml, String... own) throws Exception {
		// Beside the config client, Spring Cloud ZooKeeper cannot refresh a bootstrap
		// context that a property has switched on.
		ClassLoader withoutConfigClient = new FilteredClassLoader(ConfigServerInstanceProvider.class);
		Thread.currentThread().setContextClassLoader(withoutConfigClient);
		Path early = Files.write(this.folder.resolve("bootstrap.yml"), bootstrapYml);
		Stream<String> arguments = Stream.of("--spring.cloud.bootstrap.enabled=true",
				"--spring.cloud.bootstrap.additional-location=" + early, "--spring.application.name=" + name,
				"--spring.cloud.config.enabled=false", "--spring.cloud.zookeeper.config.enabled=true");
		application.addInitializers(new BootstrapCloser());
		application.addBootstrapRegistryInitializer((registry) -> this.leftOpen.add(() -> CloseableUtils
			.closeQuietly(((BootstrapContext) registry).getOrElse(CuratorFramework.class, null))));
		return application.run(Stream.concat(arguments, Stream.of(own)).toArray(String[]::new));
	}

	private static String bootstrapSource(Class<?> configuration) {
		return "spring.cloud.bootstrap.sources: " + configuration.getName();
	}

	private static void protect(String... paths) throws Exception {
		logIn(client);
		for (String path : paths) {
			client.setACL().withACL(ZooDefs.Ids.CREATOR_ALL_ACL).forPath(path);
		}
	}

	private static void logIn(CuratorFramework curator) throws Exception {
		curator.getZookeeperClient()
			.getZooKeeper()
			.addAuthInfo("digest", "shop:example".getBytes(StandardCharsets.UTF_8));
	}

	private static Mutable bean(ConfigurableApplicationContext context) {
		return context.getBean(Mutable.class);
	}

	private static SpringApplication application(String... properties) {
		SpringApplication application = TestApplication.application(ensemble,
				Stream.concat(Stream.of(TestApplication.NO_SERVER), Stream.of(properties)).toArray(String[]::new));
		application.addPrimarySources(List.of(Beans.class));
		return application;
	}

	private static String address() {
		return "spring.cloud.zookeeper.connect-string: " + ensemble.connectString();
	}

	private static ConfigOperator operator(String application) {
		return new ConfigOperator(ensemble, client, application);
	}

	private static List<ReportOnConfig> reports(String application) {
		return new PeerReports(client).read(application);
	}

	/** Runs as soon as the bootstrap context is the parent, also if the start fails. */
	@Order(Ordered.HIGHEST_PRECEDENCE + 6)
	private final class BootstrapCloser implements ApplicationContextInitializer<ConfigurableApplicationContext> {

		@Override
		public void initialize(ConfigurableApplicationContext context) {
			ConfigShapesTests.this.leftOpen.add((ConfigurableApplicationContext) context.getParent());
		}

	}

	@Configuration(proxyBeanMethods = false)
	@EnableConfigurationProperties(Mutable.class)
	static class Beans {

	}

	@Configuration(proxyBeanMethods = false)
	static class OwnEncryptor implements TextEncryptor {

		@Override
		public String encrypt(String text) {
			return "sealed-" + text;
		}

		@Override
		public String decrypt(String text) {
			return text.substring("sealed-".length());
		}

	}

	@Configuration(proxyBeanMethods = false)
	static class OwnLogin {

		OwnLogin(CuratorFramework curator) throws Exception {
			logIn(curator);
		}

	}

	@ConfigurationProperties("shared")
	static class Shared extends ConfigBeans.Plain {

	}

	@Configuration(proxyBeanMethods = false)
	@EnableConfigurationProperties(Shared.class)
	static class Parent {

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@EnableConfigurationProperties(Shared.class)
	static class AutoConfiguredParent {

	}

}
