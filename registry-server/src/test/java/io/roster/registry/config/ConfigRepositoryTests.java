package io.roster.registry.config;

import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

import io.roster.registry.AbstractServerTests;
import io.roster.registry.ApiClient;
import io.roster.registry.Problems;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.context.config.ConfigDataEnvironmentPostProcessor;
import org.springframework.cloud.context.encrypt.EncryptorFactory;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.Environment;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.mock.env.MockEnvironment;
import org.springframework.test.context.TestPropertySource;

import static org.assertj.core.api.Assertions.assertThat;

/** Checks the moves from Config Server and from Nacos with applications that start. */
@Tag("slow")
@TestPropertySource(properties = "test.own=services-and-config-repository")
class ConfigRepositoryTests extends AbstractServerTests {

	private static final String KEY = "of-all-applications";

	private static final String ON_PROFILE = "\n---\nspring.config.activate.on-profile: ";

	/** Has a key for each combination of the six sources on the page. */
	@Test
	void exactlyTheValuesThatDifferFromConfigServerAreRefusedAtFirstAndLaterGetAWarning(@TempDir Path folder)
			throws Exception {
		Map<String, String> shared = Map.of("application.yml", source(0) + ON_PROFILE + "docker\n" + source(1),
				"application-docker.yml", source(3));
		Map<String, String> files = new HashMap<>(shared);
		files.put("vets-service.yml", source(2) + ON_PROFILE + "docker\n" + source(4));
		files.put("vets-service-docker.yml", source(5));
		apply("application", shared);
		HttpResponse<String> refusal = diff("vets-service", files, true);
		Problems.assertProblem(refusal, 400, "invalid-request");
		this.nodes.write("/config/vets-service,other/earlier", "1");
		String warnings = apply("vets-service", files).get("warnings").toString();
		Environment expected = asConfigServer(folder, files, "vets-service", "docker");
		try (ConfigurableApplicationContext application = start("vets-service", "docker")) {
			for (int combination = 1; combination < 64; combination++) {
				String key = "k" + combination;
				boolean differs = !Objects.equals(application.getEnvironment().getProperty(key),
						expected.getProperty(key));
				assertThat(warnings.contains(key + " of")).as(key).isEqualTo(differs);
				assertThat(refusal.body().contains(key + " of")).as(key).isEqualTo(differs);
			}
		}
	}

	@ParameterizedTest
	@CsvSource(delimiter = ';', value = { "''", "dev", "test", "dev,canary", "default,canary" })
	void theFilesOfAnApplicationMeanTheSameAsInConfigServer(String profiles, @TempDir Path folder) throws Exception {
		Map<String, String> files = Map.of("orders.yaml", "a: yaml\nb: yaml", "orders.properties", "b=properties",
				"orders.yml", "\ufeffa: yml\r\nb: yml" + ON_PROFILE + "default\nc: 1\nd: 1" + ON_PROFILE
						+ "dev | test\nb: 2\nc: 2\nd: 2",
				"orders-dev.yml", "c: 3", "orders-canary.yml", "d: 4");
		apply("orders", files);
		Environment expected = asConfigServer(folder, files, "orders", profiles);
		try (ConfigurableApplicationContext application = start("orders", profiles)) {
			for (String key : List.of("a", "b", "c", "d")) {
				assertThat(application.getEnvironment().getProperty(key)).as(key)
					.isEqualTo(expected.getRequiredProperty(key));
			}
		}
	}

	@Test
	void secretsReachTheApplicationButNoViewer() throws Exception {
		String encrypted = new EncryptorFactory().create(KEY).encrypt("s3cret of the file");
		apply("secrets", Map.of("secrets.yml", "a.password: ${DB_PASSWORD}\nb.password: '{cipher}" + encrypted + "'"));
		try (ConfigurableApplicationContext application = start("secrets", "")) {
			assertThat(application.getEnvironment().getProperty("a.password")).isEqualTo("s3cret of the instance");
			assertThat(application.getEnvironment().getProperty("b.password")).isEqualTo("s3cret of the file");
			assertThat(this.api.json("/api/v1/config/secrets").toString()).doesNotContain("s3cret");
		}
	}

	@Test
	void aSharedDataIdOfNacosIsReadBelowTheOwnValues(@TempDir Path folder) throws Exception {
		apply("common", Map.of("common.yaml", "shared: common\nboth: common"));
		apply("invoices", Map.of("invoices.yaml", "both: own"));
		List<String> imports = Files.readAllLines(Path.of("../src/docs/how-to/move-from-nacos.md"))
			.stream()
			.filter((line) -> line.contains("spring.config.import=") && !line.contains("nacos:"))
			.toList();
		Path file = Files.write(folder.resolve("application.properties"), imports);
		try (ConfigurableApplicationContext application = new SpringApplicationBuilder(Object.class)
			.web(WebApplicationType.NONE)
			.run("--spring.config.location=" + file.toUri(), "--spring.application.name=invoices",
					"--spring.cloud.zookeeper.connect-string=" + connectString())) {
			assertThat(application.getEnvironment().getProperty("shared")).isEqualTo("common");
			assertThat(application.getEnvironment().getProperty("both")).isEqualTo("own");
		}
	}

	@Test
	void pruningReachesAllProfilesAndNoOtherApplication() throws Exception {
		for (String path : List.of("pruned/kept", "pruned/old", "pruned,dev/gone", "pruned-api/other")) {
			this.nodes.write("/config/" + path, "1");
		}
		Map<String, String> files = Map.of("pruned.yml", "kept: 1");
		assertThat(ApiClient.json(diff("pruned", files, false)).get("changes")).isEmpty();
		assertThat(apply("pruned", files).get("changes").findValuesAsString("key")).containsExactly("old", "gone");
	}

	@Test
	void aPropertyThatSelectsFilesGetsAWarning() throws Exception {
		assertThat(diff("groups", Map.of("groups.yml", "spring.profiles.include: [db]"), false).body())
			.contains("selects no files or profiles");
	}

	@ParameterizedTest
	@CsvSource({ "spring.profiles.include, true", "spring.profiles.active, true", "spring.application.name, false" })
	void aSingleFileAndAStoredValueGetTheSameWarningUntilItIsDeleted(String key, boolean hasWarning) throws Exception {
		String warning = key + " of single selects no files or profiles";
		String path = "/api/v1/config/single";
		String diff = this.api.send("POST", path + "/file/diff", ApiClient.body("text", key + ": db")).body();
		assertThat(diff.contains(warning)).as(diff).isEqualTo(hasWarning);
		this.api.send("PUT", path + "/" + key, ApiClient.body("value", "db"));
		assertThat(this.api.get(path).body().contains(warning)).isEqualTo(hasWarning);
		this.api.send("DELETE", path + "/" + key);
		assertThat(this.api.get(path).body()).doesNotContain(warning);
	}

	@ParameterizedTest
	@CsvSource(delimiter = ';', textBlock = """
			bad.yml         ; a: [                                     ; bad.yml: The file cannot be read
			bad.yml         ; spring.config.activate.on-profile: a & b ; a & b
			bad-dev.yml     ; spring.config.activate.on-profile: test  ; two profiles at once
			bad.txt         ; a: 1                                     ; does not end with
			other.yml       ; a: 1                                     ; not a file of bad
			application.yml ; a: 1                                     ; no file of bad
			""")
	void aBadFileIsRejectedWithItsCause(String name, String text, String cause) throws Exception {
		HttpResponse<String> answer = diff("bad", Map.of(name, text), true);
		Problems.assertProblem(answer, 400, "invalid-request");
		assertThat(answer.body()).contains(cause);
	}

	@Test
	void allProblemsAreListedWithFileAndLine() throws Exception {
		Map<String, String> files = Map.of("many.yml",
				"a: ${a}\nb: '{cipher}00'" + ON_PROFILE + "a & b\n---\nspring.profiles: old", "many-dev.properties",
				"good=1\nx..y=1", "many-test.yml", "a: [");
		HttpResponse<String> answer = diff("many", files, true);
		Problems.assertProblem(answer, 400, "invalid-request");
		assertThat(ApiClient.json(answer).get("detail").asString()).hasLineCount(6)
			.contains("many.yml:1: The placeholders", "many.yml:2: The value of 'b'", "many.yml:4: ", "many.yml:6: ",
					"many-dev.properties:2: key", "many-test.yml: The file cannot be read");
	}

	private static String source(int number) {
		StringBuilder text = new StringBuilder();
		for (int combination = 1; combination < 64; combination++) {
			if ((combination & (1 << number)) != 0) {
				text.append("k%d: %d\n".formatted(combination, number));
			}
		}
		return text.toString();
	}

	/** Config Server's NativeEnvironmentRepository calls Spring Boot in this way. */
	private static Environment asConfigServer(Path folder, Map<String, String> files, String name, String profiles)
			throws Exception {
		for (Map.Entry<String, String> file : files.entrySet()) {
			Files.writeString(folder.resolve(file.getKey()), file.getValue());
		}
		MockEnvironment environment = new MockEnvironment().withProperty("spring.config.name", "application," + name)
			.withProperty("spring.config.location", folder.toUri().toString())
			.withProperty("spring.profiles.active", profiles);
		ConfigDataEnvironmentPostProcessor.applyTo(environment);
		return environment;
	}

	private ConfigurableApplicationContext start(String name, String profiles) {
		StandardEnvironment environment = new StandardEnvironment();
		environment.getPropertySources()
			.addLast(new SystemEnvironmentPropertySource(StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME,
					Map.of("DB_PASSWORD", "s3cret of the instance", "ENCRYPT_KEY", KEY)));
		return new SpringApplicationBuilder(Object.class).web(WebApplicationType.NONE)
			.environment(environment)
			.run("--spring.config.name=imports-zookeeper", "--spring.application.name=" + name,
					"--spring.profiles.active=" + profiles,
					"--spring.cloud.zookeeper.connect-string=" + connectString());
	}

	private HttpResponse<String> diff(String application, Map<String, String> files, boolean prune) throws Exception {
		return this.api.send("POST", "/api/v1/config/" + application + "/files/diff",
				JsonMapper.shared().writeValueAsString(Map.of("files", files, "prune", prune)));
	}

	private JsonNode apply(String application, Map<String, String> files) throws Exception {
		JsonNode diff = ApiClient.json(diff(application, files, true));
		JsonNode changes = diff.get("changes");
		changes.forEach((change) -> ((ObjectNode) change).put("delete", !change.has("value")).remove("before"));
		if (!changes.isEmpty()) {
			assertThat(this.api.send("POST", "/api/v1/config/" + application, "{\"changes\":" + changes + "}")
				.statusCode()).isEqualTo(200);
		}
		return diff;
	}

}
