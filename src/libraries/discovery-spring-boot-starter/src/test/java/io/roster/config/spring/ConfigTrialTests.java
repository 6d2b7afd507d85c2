package io.roster.config.spring;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;

import io.roster.coordination.Coordination;
import io.roster.discovery.Instance;
import io.roster.discovery.InstanceEdit;
import io.roster.discovery.InstanceEditor;
import io.roster.discovery.directory.Directory;
import io.roster.discovery.spring.TestApplication;
import io.roster.ensemble.LocalEnsemble;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.RetryOneTime;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.logging.LogLevel;
import org.springframework.boot.logging.LoggingSystem;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cloud.context.config.annotation.RefreshScope;
import org.springframework.cloud.context.environment.EnvironmentChangeEvent;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.core.env.Environment;
import org.springframework.core.env.PropertySource;
import org.springframework.util.Assert;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/** A web application that starts with an imported file, and then gets changes. */
@ExtendWith(OutputCaptureExtension.class)
@Tag("slow")
class ConfigTrialTests {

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
		operator.write("limits.number=40", "greeting=hello");
		shop = operator.run(Shop.class, "--spring.main.web-application-type=servlet", "logging.level.of.till=INFO");
	}

	@AfterAll
	static void stop() {
		shop.close();
		client.close();
		ensemble.close();
	}

	@Test
	void propertiesOfTheRefreshScopeStartWithTheStoredValuesAndChange() throws Exception {
		assertThat(shop.getBean(Limits.class).getNumber()).isEqualTo(40);
		operator.push("limits.number=41");
		assertThat(operator.shown("limits.number")).isEqualTo("in use");
		operator.push("limits.number=many");
		assertThat(operator.shown("limits.number")).startsWith("refused");
		assertThat(shop.getBean(Limits.class).getNumber()).isEqualTo(41);
	}

	@Test
	void aValueOfTheRefreshScopeIsInUse() throws Exception {
		operator.push("express=true");
		assertThat(shop.getBean(Flag.class).isExpress()).isTrue();
		assertThat(operator.shown("express")).isEqualTo("in use");
	}

	@Test
	void aBeanThatCannotBeCopiedGetsItsValuesUnchecked(CapturedOutput output) throws Exception {
		operator.push("single.number=1");
		operator.push("single.number=2");
		assertThat(shop.getBean("single", ConfigBeans.Plain.class).getNumber()).isEqualTo(2);
		assertThat(operator.shown("single.number")).startsWith("unknown: it could not be checked");
		assertThat(output).containsOnlyOnce("exists already");
	}

	@Test
	void aValueThatCodeRejectsStaysRefusedWhenAnotherValueOfTheBeanChanges() throws Exception {
		operator.push("sum.by-code=250");
		operator.push("sum.injected=5");
		assertThat(operator.shown("sum.by-code")).startsWith("refused");
		assertThat(shop.getBean(ConfigBeans.Client.class).number()).isEqualTo(5);
	}

	@Test
	void theEffectOfAPropertyOfALibraryIsUnknown() throws Exception {
		String key = "spring.cloud.zookeeper.discovery.metadata.weight";
		operator.push(key + "=3");
		assertThat(operator.shown(key)).startsWith("unknown");
	}

	@Test
	void aPushedWeightIsRegisteredUnlessAnOperatorHasSetAnother() throws Exception {
		String metadata = "spring.cloud.zookeeper.discovery.metadata.";
		operator.push(metadata + "weight=2");
		Instance pushed = awaitShop((instance) -> instance.weight() == 2);
		new InstanceEditor(shop.getBean(Coordination.class)).edit(pushed, new InstanceEdit(null, Map.of("weight", "7")))
			.get(30, TimeUnit.SECONDS);
		operator.push(metadata + "weight=4", metadata + "rack=r1");
		assertThat(awaitShop((instance) -> instance.metadata().containsKey("rack")).weight()).isEqualTo(7);
	}

	private static Instance awaitShop(Predicate<Instance> condition) {
		Directory directory = shop.getBean(Directory.class);
		return await()
			.until(() -> directory.instances("shop").instances().stream().filter(condition).findFirst(),
					Optional::isPresent)
			.orElseThrow();
	}

	@Test
	void theLogLevelOfAnOperatorStaysUntilThisLevelIsPushed() throws Exception {
		LoggingSystem logging = shop.getBean(LoggingSystem.class);
		logging.setLogLevel("of.till", LogLevel.WARN);
		operator.push("unrelated=1", "logging.level.of.other=DEBUG");
		assertThat(levelOfTill(logging)).isEqualTo(LogLevel.WARN);
		operator.push("logging.level.of.till=ERROR");
		assertThat(levelOfTill(logging)).isEqualTo(LogLevel.ERROR);
		operator.push("logging.level.of.till");
		assertThat(levelOfTill(logging)).isEqualTo(LogLevel.INFO);
	}

	@Test
	void aChangeOfTheEnvironmentByOthersStillSetsAllLogLevels() {
		LoggingSystem logging = shop.getBean(LoggingSystem.class);
		logging.setLogLevel("of.till", LogLevel.WARN);
		shop.publishEvent(new EnvironmentChangeEvent(this, Set.of("unrelated")));
		assertThat(levelOfTill(logging)).isEqualTo(LogLevel.INFO);
	}

	@Test
	void theSourcesHaveTheOrderOfTheManual(@TempDir Path folder) throws Exception {
		Files.writeString(folder.resolve("application.properties"), """
				spring.config.import=zookeeper:
				#---
				spring.config.activate.on-profile=prod
				number=1
				""");
		Files.writeString(folder.resolve("application-prod.properties"), "number=2");
		try (ConfigurableApplicationContext yard = TestApplication.application(ensemble, TestApplication.NO_SERVER)
			.run("--spring.application.name=yard", "--spring.profiles.active=prod",
					"--spring.cloud.zookeeper.config.enabled=true",
					"--spring.config.additional-location=" + folder.toUri())) {
			assertThat(yard.getEnvironment()
				.getPropertySources()
				.stream()
				.map(PropertySource::getName)
				.toList()
				.toString()).containsSubsequence("commandLineArgs", "systemEnvironment", "config/yard,prod",
						"config/application,prod", "application-prod.properties", "document #1", "config/yard, ",
						"config/application, ", "document #0");
		}
	}

	private static LogLevel levelOfTill(LoggingSystem logging) {
		return Objects.requireNonNull(logging.getLoggerConfiguration("of.till")).getEffectiveLevel();
	}

	@Import({ Limits.class, Flag.class })
	static class Shop {

		private final AtomicBoolean created = new AtomicBoolean();

		@Bean
		@ConfigurationProperties("single")
		ConfigBeans.Plain single() {
			Assert.state(!this.created.getAndSet(true), "exists already");
			return new ConfigBeans.Plain();
		}

		@Bean
		@RefreshScope
		ConfigBeans.Client sum(@Value("${sum.injected:0}") int injected, Environment environment) {
			return new ConfigBeans.Client(injected + environment.getProperty("sum.by-code", int.class, 0));
		}

	}

	@RefreshScope
	@ConfigurationProperties("limits")
	static class Limits extends ConfigBeans.Plain {

	}

	@RefreshScope
	static class Flag {

		@Value("${express:false}")
		private boolean express;

		boolean isExpress() {
			return this.express;
		}

	}

}
