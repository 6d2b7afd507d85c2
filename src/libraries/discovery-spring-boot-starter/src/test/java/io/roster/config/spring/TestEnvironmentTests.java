package io.roster.config.spring;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Objects;
import java.util.function.Consumer;

import io.roster.ensemble.LocalEnsemble;
import io.roster.ensemble.RefusingPort;
import io.roster.ensemble.TcpProxy;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.RetryOneTime;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.autoconfigure.json.JsonTest;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.boot.webmvc.test.autoconfigure.WebMvcTest;
import org.springframework.cloud.zookeeper.config.ZookeeperPropertySourceLocator;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.test.context.ActiveProfiles;
import org.springframework.test.context.ContextConfiguration;
import org.springframework.test.context.TestContext;
import org.springframework.test.context.TestContextManager;
import org.springframework.test.context.TestPropertySource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The import in the tests of an application, which Spring's test framework starts.
 */
@Timeout(120)
@Tag("slow")
class TestEnvironmentTests {

	private static final String FOLDER = "test-environment.folder";

	private static final String IMPORT = "zookeeper:";

	@TempDir
	static Path folder;

	private static LocalEnsemble ensemble;

	@BeforeAll
	static void start() throws Exception {
		System.setProperty(FOLDER, folder.toString());
		ensemble = LocalEnsemble.start(1);
		try (CuratorFramework client = CuratorFrameworkFactory.newClient(ensemble.connectString(),
				new RetryOneTime(100))) {
			client.start();
			client.create()
				.creatingParentsIfNeeded()
				.forPath("/config/shop/database", "stored".getBytes(StandardCharsets.UTF_8));
		}
	}

	@AfterAll
	static void stop() {
		System.clearProperty(FOLDER);
		ensemble.close();
	}

	@ParameterizedTest
	@CsvSource({ "optional:zookeeper:,enabled", "zookeeper:,config.enabled" })
	void aProfileSwitchesTheImportOff(String location, String property) throws IOException {
		writeFiles(location, "", "spring.cloud.zookeeper." + property + "=false");
		run(Full.class, hasDatabase("own"));
	}

	@Test
	@Tag("variant")
	void aProfileSwitchesTheImportOn() throws IOException {
		writeFiles(IMPORT, "spring.cloud.zookeeper.enabled=false", "spring.cloud.zookeeper.enabled=true");
		run(Full.class, hasDatabase("stored"));
	}

	@ParameterizedTest
	@Tag("variant")
	@CsvSource({ "zookeeper:", "optional:zookeeper:no-port" })
	void anImportThatIsSwitchedOffDoesNotFail(String location) throws IOException {
		writeFiles(location, "spring.cloud.zookeeper.enabled=false", "");
		run(JsonSlice.class, hasDatabase("own"));
	}

	@ParameterizedTest
	@Tag("variant")
	@CsvSource({ "zookeeper:", "optional:zookeeper:" })
	void aTestStartsAndStopsWhenTheConnectionIsRefused(String location) throws IOException {
		try (RefusingPort refusing = RefusingPort.open()) {
			writeFiles(location, "spring.cloud.zookeeper.connection-timeout=1h",
					"spring.cloud.zookeeper.connect-string=127.0.0.1:" + refusing.port());
			run(Full.class, hasDatabase("own"));
		}
	}

	@Test
	@Tag("variant")
	void aTestStartsWhenTheServerIsSilent() throws IOException {
		try (TcpProxy proxy = new TcpProxy(ensemble.connectString())) {
			proxy.keepRequests();
			writeFiles(IMPORT, "spring.cloud.zookeeper.connection-timeout=200ms",
					"spring.cloud.zookeeper.connect-string=" + proxy.connectString());
			run(JsonSlice.class, hasDatabase("own").andThen((context) -> proxy.mend()));
		}
	}

	@Test
	void aTestLeavesTheSnapshotFileAlone() throws IOException {
		writeFiles(IMPORT, "roster.config.snapshot-file=${" + FOLDER + "}/values.json", "");
		run(Full.class, hasDatabase("stored"));
		assertThat(folder.resolve("values.json")).doesNotExist();
	}

	@ParameterizedTest
	@CsvSource({ "zookeeper:", "optional:zookeeper:" })
	void slicesDoNotConnect(String location) throws IOException {
		writeFiles(location, "", "");
		run(WebSlice.class, (context) -> assertThat(context.getBeansOfType(CuratorFramework.class)).isEmpty());
		run(JsonSlice.class, hasDatabase("own"));
	}

	@Test
	@Tag("variant")
	void aSliceReadsFromItsOwnEnsemble() throws IOException {
		writeFiles(IMPORT, "", "spring.cloud.zookeeper.connect-string=" + ensemble.connectString());
		run(JsonSlice.class, hasDatabase("stored"));
		writeFiles(IMPORT, "ensemble=" + ensemble.connectString(), "");
		run(SliceWithAddress.class, hasDatabase("stored"));
	}

	@Test
	@Tag("variant")
	void aSliceWithABootstrapContextDoesNotConnect() throws IOException {
		writeBootstrapFiles(IMPORT, "");
		run(SliceWithBootstrap.class, hasDatabase("own").andThen((context) -> {
			var bootstrap = (ConfigurableApplicationContext) Objects.requireNonNull(context.getParent());
			assertThat(bootstrap.getBeanFactory().getSingletonNames()).noneMatch((name) -> name.endsWith("Framework"));
			assertThat(context.getBean(ZookeeperPropertySourceLocator.class).getContexts()).isEmpty();
		}));
	}

	@ParameterizedTest
	@Tag("variant")
	@CsvSource({ "optional:zookeeper:", "zookeeper:" })
	void aProfileSwitchesTheImportOfABootstrapContextOff(String location) throws IOException {
		writeBootstrapFiles(location, "spring.cloud.zookeeper.enabled=false");
		run(FullWithBootstrap.class, hasDatabase("own").andThen(TestEnvironmentTests::assertNoClient));
	}

	@Test
	@Tag("variant")
	void otherTestsReadTheImportOfABootstrapContext() throws IOException {
		writeBootstrapFiles(IMPORT, "");
		run(FullWithBootstrap.class, hasDatabase("stored"));
		writeBootstrapFiles(IMPORT, "spring.cloud.zookeeper.connect-string=" + ensemble.connectString());
		run(SliceWithBootstrap.class, hasDatabase("stored"));
	}

	@Test
	@Tag("variant")
	void aSliceReadsFromTheEnsembleInItsOwnBootstrapProfile() throws IOException {
		writeBootstrapFiles(IMPORT, "");
		String address = "spring.cloud.zookeeper.connect-string=" + ensemble.connectString();
		Files.writeString(folder.resolve("application.properties"), address);
		Path own = Files.writeString(folder.resolve("bootstrap-test.properties"), address);
		try {
			run(SliceWithBootstrap.class, hasDatabase("stored"));
		}
		finally {
			Files.delete(own);
		}
	}

	private static void assertNoClient(ApplicationContext context) {
		assertThat(context.getParent()).isNotNull();
		assertThat(BeanFactoryUtils.beanNamesForTypeIncludingAncestors(context, CuratorFramework.class)).isEmpty();
	}

	private static void writeBootstrapFiles(String location, String forTests) throws IOException {
		writeFiles(location, "", forTests);
		Files.move(folder.resolve("application.properties"), folder.resolve("bootstrap.properties"),
				StandardCopyOption.REPLACE_EXISTING);
	}

	private static void writeFiles(String location, String forAllProfiles, String forTests) throws IOException {
		Files.writeString(folder.resolve("application.properties"), """
				spring.application.name=shop
				spring.config.import=%s
				spring.cloud.zookeeper.config.enabled=true
				spring.cloud.zookeeper.connect-string=%s
				spring.cloud.zookeeper.discovery.instance-host=127.0.0.1
				server.address=127.0.0.1
				roster.discovery.drain-grace=0s
				database=own
				%s
				""".formatted(location, ensemble.connectString(), forAllProfiles));
		Files.writeString(folder.resolve("application-test.properties"), forTests);
	}

	private static Consumer<ApplicationContext> hasDatabase(String expected) {
		return (context) -> assertThat(context.getEnvironment().getProperty("database")).isEqualTo(expected);
	}

	private static void run(Class<?> testClass, Consumer<ApplicationContext> assertions) {
		TestContext test = new TestContextManager(testClass).getTestContext();
		ApplicationContext context = test.getApplicationContext();
		try {
			assertions.accept(context);
		}
		finally {
			test.markApplicationContextDirty(null);
			if (context.getParent() instanceof ConfigurableApplicationContext bootstrap) {
				bootstrap.close();
			}
		}
	}

	@EnableAutoConfiguration
	static class Shop {

	}

	@ActiveProfiles("test")
	@ContextConfiguration(classes = Shop.class)
	@TestPropertySource(properties = "spring.config.additional-location=file:${" + FOLDER + "}/")
	abstract static class WithFiles {

	}

	@SpringBootTest(webEnvironment = WebEnvironment.RANDOM_PORT)
	static class Full extends WithFiles {

	}

	@WebMvcTest
	static class WebSlice extends WithFiles {

	}

	@JsonTest
	static class JsonSlice extends WithFiles {

	}

	@TestPropertySource(properties = { "spring.cloud.bootstrap.enabled=true", "spring.cloud.config.enabled=false",
			"spring.cloud.bootstrap.additional-location=file:${" + FOLDER + "}/" })
	abstract static class WithBootstrap extends WithFiles {

	}

	@SpringBootTest
	static class FullWithBootstrap extends WithBootstrap {

	}

	@JsonTest
	static class SliceWithBootstrap extends WithBootstrap {

	}

	@JsonTest(properties = "spring.cloud.zookeeper.connect-string=${ensemble}")
	static class SliceWithAddress extends WithFiles {

	}

}
