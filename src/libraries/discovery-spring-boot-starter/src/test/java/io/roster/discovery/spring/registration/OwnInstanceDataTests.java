package io.roster.discovery.spring.registration;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;

import io.roster.discovery.Instance;
import io.roster.discovery.directory.Directory;
import io.roster.discovery.spring.TestApplication;
import io.roster.ensemble.LocalEnsemble;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cloud.context.environment.EnvironmentChangeEvent;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.MapPropertySource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * What an application's instance says about itself, by the application's configuration.
 */
@ExtendWith(OutputCaptureExtension.class)
@Tag("slow")
class OwnInstanceDataTests {

	private static LocalEnsemble ensemble;

	private static ConfigurableApplicationContext consumer;

	@BeforeAll
	static void start() {
		ensemble = LocalEnsemble.start(1);
		consumer = TestApplication.startConsumer(ensemble);
	}

	@AfterAll
	static void stop() {
		consumer.close();
		ensemble.close();
	}

	@Test
	void anApplicationWithServerSslIsRegisteredAsHttps(@TempDir Path folder) throws Exception {
		Path store = folder.resolve("server.p12");
		Process keytool = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "keytool").toString(),
				"-genkeypair", "-alias", "server", "-keyalg", "EC", "-dname", "CN=localhost", "-storetype", "PKCS12",
				"-keystore", store.toString(), "-storepass", "changeit")
			.redirectErrorStream(true)
			.redirectOutput(folder.resolve("keytool.log").toFile())
			.start();
		assertThat(keytool.waitFor()).as(Files.readString(folder.resolve("keytool.log"))).isZero();
		try (ConfigurableApplicationContext context = TestApplication.start(ensemble, "encrypted",
				"server.ssl.key-store=" + store, "server.ssl.key-store-password=changeit",
				"management.server.port=0")) {
			await().until(() -> instances("encrypted").size() == 1);
			assertThat(instances("encrypted").get(0)).returns(true, Instance::secure)
				.returns(Integer.valueOf(TestApplication.port(context)), Instance::port);
			Map<String, String> metadata = instances("encrypted").get(0).metadata();
			assertThat(get(metadata.getOrDefault("management.port", ""), "/actuator/health").body())
				.contains("requires TLS");
			assertThat(metadata).containsEntry("management.scheme", "https");
		}
	}

	@Test
	void anActuatorWithAPortOfItsOwnIsNamed() {
		try (ConfigurableApplicationContext context = TestApplication.start(ensemble, "managed",
				"management.server.port=0", "management.server.base-path=/admin",
				"management.endpoints.web.base-path=/manage")) {
			await().until(() -> instances("managed").size() == 1);
			assertThat(instances("managed").get(0).metadata())
				.containsEntry("management.port", context.getEnvironment().getProperty("local.management.port"))
				.containsEntry("management.scheme", "http")
				.containsEntry("management.context-path", "/admin/manage");
		}
		try (ConfigurableApplicationContext context = TestApplication.start(ensemble, "usual")) {
			await().until(() -> instances("usual").size() == 1);
			assertThat(instances("usual").get(0).metadata()).isEmpty();
		}
	}

	@Test
	@Tag("variant")
	void publishedPortsReplaceThoseOfTheContainer() {
		try (ConfigurableApplicationContext context = TestApplication.start(ensemble, "published",
				"management.server.port=0", "spring.cloud.zookeeper.discovery.instance-port=18080",
				"spring.cloud.zookeeper.discovery.metadata.management.port=19090")) {
			await().until(() -> instances("published").size() == 1);
			assertThat(instances("published").get(0).port()).isEqualTo(18080);
			assertThat(instances("published").get(0).metadata()).containsEntry("management.port", "19090");
		}
	}

	@ParameterizedTest
	@Tag("variant")
	@CsvSource({ "slash, server.servlet.context-path=/shop/, spring.mvc.servlet.path=/api/, /shop/api/actuator/health",
			"relative, management.server.port=0, management.server.base-path=admin/, /admin/actuator/health",
			"mapped, server.servlet.context-path=/, management.endpoints.web.path-mapping.health=ping, /actuator/ping" })
	void theMetadataLeadsToTheHealthEndpoint(String service, String first, String second, String path)
			throws Exception {
		try (ConfigurableApplicationContext context = TestApplication.start(ensemble, service, first, second)) {
			await().until(() -> instances(service).size() == 1);
			String port = context.getEnvironment().getRequiredProperty("local.management.port");
			assertThat(get(port, path).body()).contains("\"UP\"");
			Map<String, String> metadata = instances(service).get(0).metadata();
			assertThat(metadata.getOrDefault("management.context-path", "/actuator") + "/"
					+ metadata.getOrDefault("health.path", "health"))
				.isEqualTo(path);
		}
	}

	@Test
	void metadataThatIsChangedByPushedConfigurationFollows() {
		try (ConfigurableApplicationContext context = TestApplication.start(ensemble, "weighted",
				"spring.cloud.zookeeper.discovery.metadata.weight=1",
				"spring.cloud.zookeeper.discovery.metadata.zone=east")) {
			await().until(() -> instances("weighted").size() == 1);
			String id = instances("weighted").get(0).id();
			context.getEnvironment()
				.getPropertySources()
				.addFirst(new MapPropertySource("pushed", Map.of("spring.cloud.zookeeper.discovery.metadata.weight",
						"5", "spring.cloud.zookeeper.discovery.metadata.team", "rides")));
			context.publishEvent(
					new EnvironmentChangeEvent(context, Set.of("spring.cloud.zookeeper.discovery.metadata.weight")));
			await().until(() -> instances("weighted").get(0).weight() == 5);
			assertThat(instances("weighted").get(0)).returns(id, Instance::id)
				.returns(Map.of("weight", "5", "zone", "east", "team", "rides"), Instance::metadata);
			context.getEnvironment().getPropertySources().remove("pushed");
			context.publishEvent(new EnvironmentChangeEvent(context, Set.of()));
			await().untilAsserted(() -> assertThat(instances("weighted").get(0).metadata())
				.isEqualTo(Map.of("weight", "1", "zone", "east")));
		}
	}

	@Test
	@Tag("variant")
	void aNameThatIsNoHostNameIsWarnedOf(CapturedOutput output) {
		try (ConfigurableApplicationContext context = TestApplication.start(ensemble, "bike_svc")) {
			await().until(() -> instances("bike_svc").size() == 1);
		}
		assertThat(output).contains("spring.application.name=bike_svc").contains("bike-svc");
	}

	@Test
	@Tag("variant")
	void aGracefulStopWarnsOfNothing(CapturedOutput output) {
		ConfigurableApplicationContext context = TestApplication.start(ensemble, "quiet");
		await().until(() -> instances("quiet").size() == 1);
		int before = output.getOut().length();
		context.close();
		assertThat(output.getOut().substring(before)).contains("deregistered quiet").doesNotContain("WARN");
	}

	private static HttpResponse<String> get(String port, String path) throws Exception {
		HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path)).build();
		return HttpClient.newHttpClient().send(request, HttpResponse.BodyHandlers.ofString());
	}

	private static List<Instance> instances(String service) {
		return consumer.getBean(Directory.class).instances(service).instances();
	}

}
