package io.roster.acceptance.console;

import java.io.IOException;
import java.net.http.HttpRequest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import io.roster.acceptance.ApiKeys;
import io.roster.acceptance.Http;
import io.roster.acceptance.RunningApplication;
import io.roster.acceptance.cluster.PageCommands;
import io.roster.ensemble.FreePorts;
import io.roster.ensemble.LocalEnsemble;
import org.assertj.core.api.Assertions;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

/** Both services have the settings of login.md, and people sign in at Keycloak. */
@Tag("keycloak")
class KeycloakIT {

	private static final PageCommands PAGE = PageCommands.read("login.md");

	private static final String SECRET = UUID.randomUUID().toString();

	private static final String SESSION_KEY = ApiKeys.random();

	private static final String KEY = ApiKeys.random();

	@TempDir
	static Path folder;

	private static Keycloak keycloak;

	private static LocalEnsemble ensemble;

	private static RunningApplication locks;

	private static RunningApplication server;

	private static Chromium chromium;

	@BeforeAll
	static void start() throws IOException {
		keycloak = new Keycloak(folder);
		ensemble = LocalEnsemble.start(1);
		String connect = "spring.cloud.zookeeper.connect-string=" + ensemble.connectString();
		String signIn = PAGE.block("Sign in to the console", "client-id");
		locks = RunningApplication.launch("lock-service", FreePorts.next(), folder,
				settings(connect, PAGE.block("Sign in to the console", "session.key").replaceAll("spring.*\n", ""),
						ApiKeys.properties(0, "ann", "client", KEY).collect(Collectors.joining("\n"))));
		server = RunningApplication.launch("registry-server", FreePorts.next(), folder,
				settings(connect, "roster.console.lock-service=" + locks.uri(""), signIn,
						PAGE.block("Keycloak", "issuer-uri"), PAGE.block("JSON Web Tokens", "audiences")));
		chromium = new Chromium();
		keycloak.awaitReady();
		// Each refresh token is good for one use, and ID tokens have ES256.
		keycloak.admin("POST", "",
				"""
						{"realm": "company", "enabled": true, "revokeRefreshToken": true, "users": [%s],
						 "groups": [{"name": "platform-team"}, {"name": "developers"}, {"name": "sales"}],
						 "clients": [{"clientId": "roster", "secret": "%s", "redirectUris": ["%s"], "directAccessGrantsEnabled": true,
						  "attributes": {"post.logout.redirect.uris": "+", "id.token.signed.response.alg": "ES256"},
						  "protocolMappers": [
						   {"name": "groups", "protocol": "openid-connect", "protocolMapper": "oidc-group-membership-mapper", "config":
						    {"claim.name": "groups", "full.path": "true", "id.token.claim": "true", "access.token.claim": "true"}},
						   {"name": "audience", "protocol": "openid-connect", "protocolMapper": "oidc-audience-mapper", "config":
						    {"included.client.audience": "roster", "access.token.claim": "true"}}]}]}
						"""
					.formatted(String.join(",", user("ann", "/platform-team"), user("bob", "/sales"),
							user("eve", "/platform-team\", \"/developers")), SECRET, server.uri("/")));
		List.of(locks, server).forEach(RunningApplication::awaitReady);
	}

	private static String[] settings(String... blocks) {
		return Stream.of(blocks)
			.flatMap(String::lines)
			.filter((line) -> !line.isBlank())
			.map((line) -> line.replace("https://login.example.com", keycloak.url())
				.replace("=SECRET", "=" + SECRET)
				.replace("OUTPUT-OF-openssl-rand-hex-32", SESSION_KEY))
			.toArray(String[]::new);
	}

	private static String user(String name, String groups) {
		return """
				{"username": "%1$s", "groups": ["%2$s"], "enabled": true, "email": "%1$s@example.com", "firstName": "x",
				 "lastName": "x", "credentials": [{"type": "password", "value": "%3$s"}]}""".formatted(name, groups,
				SECRET);
	}

	@AfterAll
	static void stop() {
		try (Keycloak first = keycloak;
				LocalEnsemble second = ensemble;
				RunningApplication third = locks;
				RunningApplication fourth = server;
				Chromium fifth = chromium) {
			// Each is closed, whatever happens to the others.
		}
	}

	@Test
	void aSignOutEndsTheSessionAtBothServicesAndAtKeycloak() {
		try (ConsolePage console = signIn("ann")) {
			assertThat(console.page().locator("header .who")).containsText("ann operator");
			String token = token(console.page());
			String lease = "/api/v1/locks/a/leases/" + UUID.randomUUID();
			Assertions.assertThat(status(locks, "PUT", lease, token)).isEqualTo(200);
			Assertions.assertThat(status(locks, "DELETE", lease, KEY)).as("a key with her name").isEqualTo(403);

			console.button("Sign out").click();
			console.button("Sign in with Example").click();
			assertThat(console.page().locator("#username")).isVisible();
			Assertions.assertThat(status(server, "GET", "/api/v1/caller", token)).isEqualTo(401);
			Awaitility.await().until(() -> status(locks, "DELETE", lease, token) == 401);
		}
	}

	@Test
	void aSessionFollowsTheGroupsAndEndsForADisabledPerson() {
		try (ConsolePage console = signIn("eve")) {
			Page page = console.page();
			assertThat(page.locator("header .who")).containsText("eve operator");
			String eve = "/company/users/" + id("/company/users?username=eve");
			keycloak.admin("DELETE", eve + "/groups/" + id("/company/groups?search=platform-team"), "");
			callAfterSomeMinutes(page);
			assertThat(page.locator("header .who")).containsText("eve viewer");

			String before = token(page);
			callAfterSomeMinutes(page);
			page.waitForCondition(() -> !token(page).equals(before));

			keycloak.admin("PUT", eve, "{\"enabled\": false}");
			callAfterSomeMinutes(page);
			assertThat(page.getByRole(AriaRole.ALERT)).containsText("You are signed out. The issuer says");
		}
	}

	@Test
	void aUserWithoutARoleSeesTheGroupsOfTheToken() {
		try (ConsolePage console = signIn("bob")) {
			assertThat(console.page().getByRole(AriaRole.ALERT))
				.containsText("'bob' has no role here: the claim 'groups' has '/sales'");
		}
	}

	@Test
	void anAccessTokenOpensTheApiAndAnIdTokenDoesNot() {
		JsonNode tokens = keycloak.tokens("company",
				"grant_type=password&scope=openid&client_id=roster&client_secret=%s&username=ann&password=%s"
					.formatted(SECRET, SECRET));
		Assertions.assertThat(status(server, "GET", "/api/v1/caller", tokens.get("access_token").asString()))
			.isEqualTo(200);
		Assertions.assertThat(status(server, "GET", "/api/v1/caller", tokens.get("id_token").asString()))
			.isEqualTo(401);
	}

	private static ConsolePage signIn(String name) {
		ConsolePage console = ConsolePage.open(chromium.browser(), server.uri(""));
		console.page().clock().install();
		console.go("").button("Sign in with Example").click();
		console.page().locator("#username").fill(name);
		console.page().locator("#password").fill(SECRET);
		console.page().locator("#kc-login").click();
		return console;
	}

	/** The console misses the heartbeats of its stream, and connects again. */
	private static void callAfterSomeMinutes(Page page) {
		assertThat(page.locator("header .pill.live")).isVisible();
		page.clock().fastForward(Duration.ofMinutes(5).toMillis());
	}

	private static String token(Page page) {
		return String.valueOf(page.evaluate("() => sessionStorage.getItem('roster.token')"));
	}

	private static String id(String search) {
		return keycloak.admin("GET", search, "").get(0).get("id").asString();
	}

	private static int status(RunningApplication service, String method, String path, String token) {
		return Http
			.send(HttpRequest.newBuilder(service.uri(path))
				.header("Authorization", "Bearer " + token)
				.method(method, HttpRequest.BodyPublishers.noBody()))
			.status();
	}

}
