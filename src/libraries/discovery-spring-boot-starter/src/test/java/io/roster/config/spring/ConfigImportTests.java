package io.roster.config.spring;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import io.roster.discovery.spring.RosterDiscoveryClient;
import io.roster.discovery.spring.TestApplication;
import io.roster.ensemble.LocalEnsemble;
import io.roster.ensemble.RefusingPort;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.RetryOneTime;
import org.apache.zookeeper.KeeperException.NoNodeException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cloud.context.refresh.ContextRefresher;
import org.springframework.cloud.zookeeper.discovery.ZookeeperDiscoveryClient;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.test.context.support.TestPropertySourceUtils;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;
import static org.awaitility.Awaitility.await;

/**
 * Configuration that is imported from the ensemble.
 */
@ExtendWith(OutputCaptureExtension.class)
@Tag("slow")
class ConfigImportTests {

	private static final String NOWHERE = RefusingPort.address();

	private static LocalEnsemble ensemble;

	private static CuratorFramework observer;

	@BeforeAll
	static void start() throws Exception {
		ensemble = LocalEnsemble.start(1);
		observer = CuratorFrameworkFactory.newClient(ensemble.connectString(), new RetryOneTime(100));
		observer.start();
		write("/config/importing/ride/price", "2.50");
		write("/config/application/ride/price", "9.99");
		write("/config/importing,prod/ride/tax", "0.19");
	}

	private static void write(String path, String value) throws Exception {
		observer.create().orSetData().creatingParentsIfNeeded().forPath(path, value.getBytes());
	}

	@AfterAll
	static void stop() {
		observer.close();
		ensemble.close();
	}

	@Test
	void theConnectStringMayComeFromAProfileSpecificFile(@TempDir Path folder) throws Exception {
		Files.writeString(folder.resolve("application.yml"), """
				spring.config.import: "zookeeper:"
				ride.price: 1.00
				""");
		Files.writeString(folder.resolve("application-prod.yml"),
				"spring.cloud.zookeeper.connect-string: " + ensemble.connectString());
		try (ConfigurableApplicationContext context = start(NOWHERE, "--spring.profiles.active=prod",
				"--spring.config.location=" + folder + "/")) {
			assertThat(context.getEnvironment().getProperty("ride.price")).isEqualTo("2.50");
			assertThat(context.getEnvironment().getProperty("ride.tax")).isEqualTo("0.19");
			assertThat(context.getBeansOfType(CuratorFramework.class)).hasSize(1);
			write("/config/importing/ride/price", "2.75");
			await().until(() -> "2.75".equals(context.getEnvironment().getProperty("ride.price")));
		}
		finally {
			write("/config/importing/ride/price", "2.50");
		}
	}

	@Test
	@Tag("variant")
	void theImportItselfMayNameTheAddress() throws IOException {
		try (ConfigurableApplicationContext context = start(NOWHERE,
				"--spring.config.import=zookeeper:" + ensemble.connectString())) {
			assertThat(context.getEnvironment().getProperty("ride.price")).isEqualTo("2.50");
		}
	}

	@Test
	@Tag("variant")
	void anApplicationStartsWithoutAnOptionalImport(CapturedOutput output) {
		try (ConfigurableApplicationContext context = start(NOWHERE, "--spring.config.import=optional:zookeeper:",
				"--spring.profiles.active=a,b,c", "--spring.cloud.zookeeper.connection-timeout=1s",
				"--roster.discovery.startup-wait=0s")) {
			assertThat(context.getEnvironment().getProperty("ride.price")).isNull();
			assertThat(output).containsOnlyOnce("was not read").containsPattern("ERROR.*was not read");
		}
	}

	@Test
	void anImportThatIsNeededNamesTheAddressThatDoesNotAnswer() {
		assertThatException()
			.isThrownBy(() -> start(NOWHERE, "--spring.config.import=zookeeper:",
					"--spring.cloud.zookeeper.connection-timeout=1s"))
			.withStackTraceContaining(NOWHERE)
			.withStackTraceContaining("roster.config.snapshot-file");
	}

	@Test
	void aPathThatIsWrittenOutMustExist() {
		assertThatException()
			.isThrownBy(() -> start(ensemble.connectString(),
					"--spring.config.import=zookeeper:/config/importing;/config/comon;/config/mial,zookeeper:"))
			.withMessageContainingAll("names /config/comon and /config/mial, which", ensemble.connectString(),
					"roster config set", "optional:zookeeper:/config/comon;/config/mial");
	}

	@Test
	void aPathIsLookedUpBelowTheChroot() throws Exception {
		write("/team/config/own/price", "1");
		assertThatException()
			.isThrownBy(() -> start(ensemble.connectString() + "/team",
					"--spring.config.import=zookeeper:/config/own;/config/importing"))
			.withMessageContaining("names /config/importing, which ZooKeeper at " + ensemble.connectString() + "/team");
	}

	@Test
	void anEmptyPathAnOptionalPathAndAProfileWithoutValuesDoNotStopTheStart() throws Exception {
		write("/config/emptied", "");
		try (ConfigurableApplicationContext context = start(ensemble.connectString(), "--spring.profiles.active=eu",
				"--spring.config.import=zookeeper:/config/emptied,optional:zookeeper:/config/comon,zookeeper:")) {
			assertThat(context.getEnvironment().getProperty("ride.price")).isEqualTo("2.50");
			observer.delete().forPath("/config/emptied");
			assertThat(context.getBean(ContextRefresher.class).refresh()).doesNotContain("ride.price");
		}
	}

	@Test
	@Tag("variant")
	void aTestStartsWithoutThePath() {
		SpringApplication application = TestApplication.application(ensemble, TestApplication.NO_SERVER,
				"spring.cloud.config.enabled=false");
		StandardEnvironment environment = new StandardEnvironment();
		TestPropertySourceUtils.addInlinedPropertiesToEnvironment(environment, "spring.application.name=importing",
				"spring.cloud.zookeeper.config.enabled=true",
				"spring.config.import=zookeeper:/config/comon,zookeeper:");
		application.setEnvironment(environment);
		try (ConfigurableApplicationContext context = application.run()) {
			assertThat(context.getEnvironment().getProperty("ride.price")).isEqualTo("2.50");
		}
	}

	@Test
	void aConfigServerIsFoundByItsNameAndBothImportsWorkTogether() {
		SpringApplication server = TestApplication.application(ensemble, "spring.application.name=configserver");
		server.addPrimarySources(List.of(ConfigServer.class));
		try (ConfigurableApplicationContext running = server.run()) {
			CuratorFramework client = running.getBean(CuratorFramework.class);
			await().ignoreException(NoNodeException.class)
				.until(() -> !client.getChildren().forPath("/servers").isEmpty());
			for (String imports : List.of("configserver:", "configserver:,zookeeper:", "zookeeper:,configserver:")) {
				try (ConfigurableApplicationContext context = start(ensemble.connectString(),
						"--spring.cloud.config.enabled=true", "--spring.cloud.config.discovery.enabled=true",
						"--spring.config.import=" + imports)) {
					assertThat(context.getEnvironment().getProperty("ride.color")).as(imports).isEqualTo("red");
					assertThat(context.getEnvironment().getProperty("ride.price")).as(imports)
						.isEqualTo(imports.contains("zookeeper") ? "2.50" : null);
					assertThat(context.getBeansOfType(CuratorFramework.class)).hasSize(1);
					assertThat(context.getBeansOfType(ZookeeperDiscoveryClient.class).values())
						.hasOnlyElementsOfType(RosterDiscoveryClient.class);
				}
			}
		}
	}

	@Test
	@Tag("variant")
	void theConfigClientWithoutDiscoveryLeavesTheOtherImportAlone() {
		try (ConfigurableApplicationContext context = start(ensemble.connectString(),
				"--spring.cloud.config.enabled=true", "--spring.config.import=optional:configserver:,zookeeper:",
				"--spring.cloud.config.uri=http://" + NOWHERE)) {
			assertThat(context.getEnvironment().getProperty("ride.price")).isEqualTo("2.50");
		}
	}

	/** Answers as Spring Cloud's config server does. */
	@RestController
	static class ConfigServer {

		@GetMapping("/{application}/{profile}")
		Map<String, Object> configuration(@PathVariable String application, @PathVariable String profile) {
			return Map.of("name", application, "profiles", List.of(profile), "propertySources",
					List.of(Map.of("name", "served", "source", Map.of("ride.color", "red"))));
		}

	}

	private static ConfigurableApplicationContext start(String address, String... arguments) {
		SpringApplication application = TestApplication.application(ensemble, TestApplication.NO_SERVER,
				"spring.cloud.zookeeper.connect-string=" + address, "spring.application.name=importing",
				"spring.cloud.config.enabled=false", "spring.cloud.zookeeper.config.import-check.enabled=false");
		return application
			.run(Stream.concat(Stream.of("--spring.cloud.zookeeper.config.enabled=true"), Stream.of(arguments))
				.toArray(String[]::new));
	}

}
