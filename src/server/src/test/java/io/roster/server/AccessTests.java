package io.roster.server;

import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

import io.roster.ensemble.FreePorts;
import io.roster.http.access.EndpointCalls;
import io.roster.http.access.EndpointDeeds;
import io.roster.http.access.TokenIssuer;
import io.roster.http.problem.ProblemException;
import io.roster.http.stream.OpenRequestLimit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.context.ConfigurableApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Who may call what, where both services share a port and their access rules.
 */
@Tag("slow")
class AccessTests {

	@TempDir
	private Path folder;

	@Test
	void everyEndpointAsksForTheRoleThatTheDocumentationSays() throws Exception {
		try (TokenIssuer issuer = TokenIssuer.start(); ConfigurableApplicationContext context = start(issuer)) {
			new EndpointCalls(context, issuer).verifyMinimumRoles(deeds());
			assertThat(context.containsBean("rosterLockClient")).as("a client of another lock service").isFalse();
			URI unknown = URI.create(context.getEnvironment()
				.resolvePlaceholders("http://127.0.0.1:${local.server.port}/v3/api-docs/unknown"));
			assertThat(((HttpURLConnection) unknown.toURL().openConnection()).getResponseCode())
				.as("an unknown document")
				.isEqualTo(404);
			assertThatOnePrincipalGetsHalf(context.getBean(OpenRequestLimit.class));
		}
	}

	private static void assertThatOnePrincipalGetsHalf(OpenRequestLimit limit) {
		for (int i = 0; i < limit.max() / 2; i++) {
			assertThat(limit.admit("shop", CompletableFuture::new)).isNotDone();
		}
		assertThatExceptionOfType(ProblemException.class).isThrownBy(() -> limit.admit("shop", CompletableFuture::new));
		assertThat(limit.admit("billing", CompletableFuture::new)).isNotDone();
	}

	@Test
	@Tag("variant")
	void everyEndpointAndMethodAsksForTheRoleThatTheDocumentationSays() throws Exception {
		try (TokenIssuer issuer = TokenIssuer.start(); ConfigurableApplicationContext context = start(issuer)) {
			new EndpointCalls(context, issuer).verify(deeds());
		}
	}

	private static Map<String, String> deeds() {
		Map<String, String> deeds = EndpointDeeds.ofLockService();
		deeds.putAll(EndpointDeeds.ofRegistryServer());
		// Each service has a description of its own.
		deeds.put("GET /v3/api-docs/{group}", "health, info and pages without data: view");
		deeds.put("GET /v3/api-docs.yaml/{group}", "health, info and pages without data: view");
		return deeds;
	}

	private ConfigurableApplicationContext start(TokenIssuer issuer) {
		Stream<String> own = Stream.of("server.port=0", "server.address=127.0.0.1", "roster.console.lock-service=",
				"roster.embedded.client-port=" + FreePorts.next(), "roster.embedded.data-dir=" + this.folder);
		Stream<String> all = Stream.concat(own, Stream.of(issuer.properties()));
		return RosterServer.application().run(all.map((property) -> "--" + property).toArray(String[]::new));
	}

}
