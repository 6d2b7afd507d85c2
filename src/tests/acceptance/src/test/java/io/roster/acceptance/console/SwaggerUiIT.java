package io.roster.acceptance.console;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;

import io.roster.acceptance.ApiKeys;
import io.roster.acceptance.Http;
import io.roster.acceptance.RunningApplication;
import io.roster.ensemble.FreePorts;
import io.roster.ensemble.LocalEnsemble;
import io.roster.ensemble.TestCertificates;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Executes the prefilled examples of Swagger UI in a browser, in the order of the page.
 */
@Tag("console")
class SwaggerUiIT {

	private static final String KEY = ApiKeys.random();

	private static final String NGINX = """
			daemon off;
			master_process off;
			pid nginx.pid;
			events {}
			http {
			  access_log off;
			  client_body_temp_path body;
			  proxy_temp_path proxy;
			  fastcgi_temp_path fastcgi;
			  uwsgi_temp_path uwsgi;
			  scgi_temp_path scgi;
			  server {
			    listen 127.0.0.1:%d ssl;
			    ssl_certificate tls.pem;
			    ssl_certificate_key tls.key;
			    location /roster/ { proxy_pass %s; }
			  }
			}
			""";

	@AutoClose
	private final Chromium chromium = new Chromium();

	@TempDir
	Path folder;

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void examplesWorkOnTheSeparateServices(boolean withKey) {
		try (LocalEnsemble ensemble = LocalEnsemble.start(1)) {
			String zooKeeper = "spring.cloud.zookeeper.connect-string=" + ensemble.connectString();
			try (RunningApplication locks = launch("lock-service", withKey, zooKeeper);
					RunningApplication registry = launch("registry-server", withKey, zooKeeper)) {
				try (SwaggerPage page = open(locks.awaitReady().uri(""))) {
					useLocks(page, withKey);
				}
				try (SwaggerPage page = open(registry.awaitReady().uri(""))) {
					useRegistry(page, withKey);
				}
			}
		}
	}

	@Test
	void examplesWorkOnRosterJarAndItsDocumentsAreComplete() {
		try (RunningApplication server = launchRosterJar(false, "")) {
			useBothServices(server.awaitReady().uri(""), false);
			for (String group : new String[] { "", "/locks", "/registry" }) {
				JsonNode document = Http.get(server.uri("/v3/api-docs" + group)).json();
				assertThat(document.findValuesAsString("$ref"))
					.allMatch((reference) -> document.at(reference.substring(1)).isObject());
				assertThat(document.path("paths").findValues("responses"))
					.allSatisfy((responses) -> assertThat(responses.propertyNames()).contains("default")
						.anyMatch((status) -> status.startsWith("2")));
				boolean hasLocks = !group.equals("/registry");
				assertThat(document.at("/components/schemas/Problem/properties").has("holders")).isEqualTo(hasLocks);
				assertThat(document.at("/paths/~1api~1v1~1stream/get/parameters")
					.findValuesAsString("name")
					.contains("locks")).isEqualTo(hasLocks);
			}
		}
	}

	@Test
	void examplesWorkOnRosterJarWithAKeyBehindTlsAndBelowAContextPath() throws IOException {
		try (RunningApplication server = launchRosterJar(true, "/roster")) {
			int port = FreePorts.next();
			Process nginx = startNginx(port, server.uri(""));
			try {
				Awaitility.await()
					.atMost(Duration.ofMinutes(3))
					.until(() -> Files.exists(this.folder.resolve("nginx.pid"))
							&& Http.get(server.uri("/roster/actuator/health/readiness")).is(200));
				useBothServices(URI.create("https://127.0.0.1:" + port + "/roster"), true);
			}
			finally {
				nginx.destroyForcibly().onExit().join();
			}
		}
	}

	private void useBothServices(URI server, boolean withKey) {
		try (SwaggerPage page = open(server)) {
			useLocks(page, withKey);
		}
		try (SwaggerPage page = open(server)) {
			page.selectDocument("registry");
			useRegistry(page, withKey);
		}
	}

	private static void useLocks(SwaggerPage page, boolean withKey) {
		if (withKey) {
			page.execute("lockLocks", 401);
			page.authorize(KEY);
		}
		assertThat(page.operationIds()).startsWith("leaseAcquire")
			.containsSubsequence("leaseRenew", "leaseRelease", "leaseAcquireAnonymously", "multiLockAcquire",
					"multiLockRenew", "multiLockRelease");
		page.execute("leaseAcquire", 200);
		page.execute("leaseRenew", 200);
		assertThat(page.execute("leaseRelease", 200).path("state").asString()).isEqualTo("RELEASED");
		page.execute("leaseAcquireAnonymously", 201);
		page.execute("multiLockAcquire", 200);
		page.execute("multiLockRenew", 200);
		assertThat(page.execute("multiLockRelease", 200).path("state").asString()).isEqualTo("RELEASED");
	}

	private static void useRegistry(SwaggerPage page, boolean withKey) {
		if (withKey) {
			page.execute("servicesServices", 401);
			page.authorize(KEY);
		}
		String id = page.execute("registrationRegister", 201).path("id").asString();
		assertThat(page.operationIds()).startsWith("registrationRegister", "registrationHeartbeat", "servicesService",
				"registrationDeregister");
		page.executeWithId("registrationHeartbeat", id, 200);
		assertThat(page.execute("servicesService", 200).findValuesAsString("id")).containsExactly(id);
		page.executeWithId("registrationDeregister", id, 204);
	}

	private SwaggerPage open(URI server) {
		return new SwaggerPage(this.chromium.browser(), server.toString());
	}

	private Process startNginx(int port, URI server) throws IOException {
		TestCertificates certificate = TestCertificates.create(this.folder, "proxy");
		Files.writeString(this.folder.resolve("tls.pem"), TestCertificates.certificatesPem(certificate));
		Files.writeString(this.folder.resolve("tls.key"), certificate.keyPem());
		Files.writeString(this.folder.resolve("nginx.conf"), NGINX.formatted(port, server));
		return new ProcessBuilder("nginx", "-p", this.folder.toString(), "-c", "nginx.conf", "-e", "stderr")
			.redirectError(ProcessBuilder.Redirect.INHERIT)
			.start();
	}

	private RunningApplication launchRosterJar(boolean withKey, String contextPath) {
		return launch("src/server", withKey, "server.servlet.context-path=" + contextPath,
				"roster.embedded.data-dir=" + this.folder.resolve("data"),
				"roster.embedded.client-port=" + FreePorts.next());
	}

	private RunningApplication launch(String module, boolean withKey, String... properties) {
		Stream<String> access = withKey ? ApiKeys.properties(0, "ann", "client", KEY) : Stream.empty();
		return RunningApplication.launch(module, FreePorts.next(), this.folder,
				Stream.concat(access, Stream.of(properties)).toArray(String[]::new));
	}

}
