package io.roster.acceptance.console;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.Request;
import com.microsoft.playwright.assertions.LocatorAssertions.IsVisibleOptions;
import com.microsoft.playwright.options.AriaRole;
import io.roster.acceptance.ApiKeys;
import io.roster.acceptance.RunningApplication;
import io.roster.ensemble.FreePorts;
import io.roster.ensemble.LocalEnsemble;
import org.assertj.core.api.Assertions;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

/**
 * People sign in to the console at Spring Authorization Server.
 */
@Tag("console")
class SignInIT {

	private static final String CLIENT = "spring.security.oauth2.authorizationserver.client.roster.registration.";

	private static final String LOGIN = "spring.security.oauth2.client.";

	private static final String SESSION_KEY = "roster.access.session.key=" + ApiKeys.random();

	/**
	 * The server accepts a session for this time after its end, because clocks differ.
	 */
	private static final Duration TOLERANCE = Duration.ofMinutes(1);

	private static final String KEY = ApiKeys.random();

	@TempDir
	static Path folder;

	private static LocalEnsemble ensemble;

	private static RunningApplication issuer;

	private static RunningApplication locks;

	private static RunningApplication server;

	/** Its issuer is away. */
	private static RunningApplication alone;

	/** Its sessions are short. */
	private static RunningApplication brief;

	private static Chromium chromium;

	@BeforeAll
	static void start() {
		ensemble = LocalEnsemble.start(1);
		int port = FreePorts.next();
		int briefPort = FreePorts.next();
		String console = "http://127.0.0.1:" + port + "/,http://127.0.0.1:" + briefPort + "/";
		issuer = startIssuer(FreePorts.next(), console);
		String connect = "spring.cloud.zookeeper.connect-string=" + ensemble.connectString();
		locks = RunningApplication.launch("lock-service", FreePorts.next(), folder, connect, SESSION_KEY);
		server = RunningApplication.launch("registry-server", port, folder,
				properties(connect, issuer.uri("").toString()));
		alone = RunningApplication.launch("registry-server", FreePorts.next(), folder,
				properties(connect, "http://127.0.0.1:" + FreePorts.next()));
		brief = RunningApplication.launch("registry-server", briefPort, folder,
				properties(connect, issuer.uri("").toString(), "roster.access.session.length=2s"));
		chromium = new Chromium();
		List.of(issuer, locks, server, alone, brief).forEach(RunningApplication::awaitReady);
	}

	private static String[] properties(String connect, String issuer, String... more) {
		return Stream
			.of(Stream.of(connect, SESSION_KEY, "roster.console.lock-service=" + locks.uri(""),
					"roster.access.jwt.roles-claim=groups", "roster.access.jwt.groups.operator=platform team",
					LOGIN + "registration.sso.client-id=roster", LOGIN + "registration.sso.client-secret=secret",
					LOGIN + "registration.sso.client-name=Example", LOGIN + "provider.sso.issuer-uri=" + issuer),
					ApiKeys.properties(0, "admin", "operator", KEY), Stream.of(more))
			.flatMap((part) -> part)
			.toArray(String[]::new);
	}

	private static RunningApplication startIssuer(int port, String console) {
		return RunningApplication.launch("src/tests/test-clients/issuer", port, folder, CLIENT + "client-id=roster",
				CLIENT + "client-secret={noop}secret", CLIENT + "client-authentication-methods=client_secret_basic",
				CLIENT + "authorization-grant-types=authorization_code", CLIENT + "scopes=openid,profile,email",
				CLIENT + "redirect-uris=" + console, CLIENT + "post-logout-redirect-uris=" + console,
				"spring.security.oauth2.authorizationserver.issuer=http://127.0.0.1:" + port);
	}

	@AfterAll
	static void stop() {
		try (LocalEnsemble first = ensemble;
				RunningApplication second = issuer;
				RunningApplication third = locks;
				RunningApplication fourth = server;
				RunningApplication fifth = alone;
				RunningApplication sixth = brief;
				Chromium seventh = chromium) {
			// Each is closed, whatever happens to the others.
		}
	}

	@Test
	void aUserInTheOperatorGroupCanUseBothServicesUntilSignOut() {
		try (ConsolePage console = ConsolePage.open(chromium.browser(), server.uri(""))) {
			signIn(console.go("locks"), "ada");
			assertThat(console.page()).hasURL(server.uri("/#/locks").toString());
			assertThat(console.page().locator("header .who")).containsText("ada operator");
			assertThat(console.main()).containsText("No lock is in use.");
			console.go("tree");
			console.button("Create below").click();
			console.dialog().getByLabel("Name below").fill("hers");
			console.agree("Create");
			String line = "POST /api/v1/znodes by ada (operator)";
			Awaitility.await("the audit log")
				.atMost(Chromium.BOUND)
				.untilAsserted(() -> Assertions.assertThat(server.output()).contains(line));

			console.button("Sign out").click();
			assertThat(console.button("Sign in with Example")).isVisible();
			console.button("Sign in with Example").click();
			assertThat(console.page().getByLabel("Username")).isVisible();
		}
	}

	@Test
	void aSessionThatHasEndedLeadsToTheFormAndBack() {
		try (ConsolePage console = ConsolePage.open(chromium.browser(), server.uri(""))) {
			signIn(console.go("tree"), "ada");
			assertThat(console.button("Create below")).isVisible();
			console.page().evaluate("() => sessionStorage.setItem('roster.token', 'rs_ended')");
			console.page().reload();
			assertThat(console.page().getByRole(AriaRole.ALERT)).containsText("You are signed out.");
			// The issuer still knows her.
			console.button("Sign in with Example").click();
			assertThat(console.button("Create below")).isVisible();
		}
	}

	@Test
	void aSessionThatExpiresEndsItsStreamsAndBeginsAgain() {
		try (ConsolePage console = ConsolePage.open(chromium.browser(), brief.uri(""))) {
			Page page = console.page();
			page.clock().install();
			Set<Request> streams = openStreams(page);
			signIn(console.go("tree"), "ada");
			assertTheTreeIsLive(console, streams);

			// Nobody touches the page.
			assertThat(page.getByRole(AriaRole.ALERT).getByText("You are signed out."))
				.isVisible(new IsVisibleOptions().setTimeout(TOLERANCE.plus(Chromium.BOUND).toMillis()));
			page.waitForCondition(streams::isEmpty);
			assertThat(console.button("Sign in with Example")).isVisible();
			Assertions.assertThat(callsWithinAMinute(page)).isEmpty();

			console.signIn(KEY);
			assertTheTreeIsLive(console, streams);
			console.button("Sign out").click();
			console.button("Sign in with Example").click();
			assertThat(page.locator("header .who")).containsText("ada operator");
			assertThat(page.locator("header .pill.live")).isVisible();
		}
	}

	private static Set<Request> openStreams(Page page) {
		Set<Request> open = new HashSet<>();
		page.onResponse((response) -> {
			if (response.ok() && response.url().contains("/stream")) {
				open.add(response.request());
			}
		});
		page.onRequestFinished(open::remove);
		page.onRequestFailed(open::remove);
		return open;
	}

	/** The console has one stream, and the znode that is shown has another. */
	private static void assertTheTreeIsLive(ConsolePage console, Set<Request> streams) {
		assertThat(console.page().locator(".pill.live[role=status]")).hasCount(2);
		console.page().waitForCondition(() -> streams.size() == 2);
	}

	/**
	 * Moves the clock of the page. A call of the test comes after all that this causes.
	 */
	private static List<String> callsWithinAMinute(Page page) {
		List<String> calls = new ArrayList<>();
		Consumer<Request> listener = (request) -> calls.add(request.url());
		page.onRequest(listener);
		page.clock().runFor(Duration.ofMinutes(1).toMillis());
		page.waitForResponse((response) -> response.url().endsWith("?last"),
				() -> page.evaluate("() => { fetch('assets/icon.svg?last'); }"));
		page.offRequest(listener);
		return calls.stream().filter((url) -> url.contains("/api/")).toList();
	}

	@Test
	void anApiKeySignsInWhileTheIssuerIsUnavailable() {
		try (ConsolePage console = ConsolePage.open(chromium.browser(), alone.uri(""))) {
			assertThat(console.go("").page().getByRole(AriaRole.ALERT))
				.containsText("The description of the issuer cannot be read");
			console.signIn(KEY);
			assertThat(console.page().locator("header .who")).containsText("admin operator");
		}
	}

	@Test
	void aUserWithoutARoleSeesAnError() {
		try (ConsolePage console = ConsolePage.open(chromium.browser(), server.uri(""))) {
			signIn(console.go(""), "bob");
			assertThat(console.page().getByRole(AriaRole.ALERT)).containsText("'bob' has no role here");
			console.signIn(KEY);
			assertThat(console.page().locator("header .who")).containsText("admin operator");
		}
	}

	private static void signIn(ConsolePage console, String name) {
		console.button("Sign in with Example").click();
		Page page = console.page();
		page.getByLabel("Username").fill(name);
		page.getByLabel("Password").fill(name);
		console.button("Sign in").click();
	}

}
