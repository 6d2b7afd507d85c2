package io.roster.http.access;

import java.net.InetAddress;
import java.util.List;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.actuate.autoconfigure.web.server.ManagementServerProperties;
import org.springframework.boot.diagnostics.FailureAnalyzedException;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.boot.web.server.autoconfigure.ServerProperties;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

/**
 * A service that knows no credentials.
 */
@ExtendWith(OutputCaptureExtension.class)
class WithoutCredentialsTests {

	@Test
	void onLoopbackEverybodyIsAnonymousWithAllRolesAndTheLogSaysSo(CapturedOutput output) throws Exception {
		try (TestService service = TestService.start()) {
			assertThat(service.get("/who", null).body()).isEqualTo("anonymous viewer:true client:true operator:true");
			assertThat(service.get("/who", "not-looked-at").statusCode()).isEqualTo(200);
			assertThat(service.post("/closed", null).statusCode()).isEqualTo(200);
			assertThat(service.post("/later/200", null).body()).isEqualTo("anonymous");
			assertThat(service.get("/stream", null).body()).contains("data: two");
			assertThat(service.get("/nothing", null).statusCode()).isEqualTo(404);
			assertThat(service.fromSite("cross-site").statusCode()).isEqualTo(403);
			assertThat(service.fromSite("cross-site").body()).contains("urn:roster:problem:cross-site");
			assertThat(service.fromSite("same-origin").statusCode()).isEqualTo(200);
		}
		assertThat(output.getOut()).containsOnlyOnce("No credentials are configured")
			.contains("POST /closed by anonymous (operator)")
			.doesNotContain("Using generated security password");
	}

	@Test
	@Tag("slow")
	void aPageOfASiteWhoseNameResolvesToThisMachineIsRefusedOnEachPort() throws Exception {
		try (TestService service = TestService.start("management.server.port=0", "management.server.address=127.0.0.1",
				"roster.access.allowed-hosts=roster.test,Other.test")) {
			for (String port : List.of("local.server.port", "local.management.port")) {
				for (String host : List.of("attacker.example", "attacker.example:8760", "localhost.attacker.example",
						"127.0.0.1.attacker.example", "192.0.2.1", "[2001:db8::1]:80", "roster.test.attacker.example",
						"")) {
					assertThat(service.fromHost(port, host)).as("%s at %s", host, port)
						.startsWith("HTTP/1.1 403")
						.contains("urn:roster:problem:foreign-host", "roster.access.allowed-hosts");
				}
				for (String host : List.of("localhost", "LocalHost:8760", "console.localhost:1", "127.0.0.1",
						"127.0.0.1:8760", "[::1]:8760", "roster.test", "other.test:80", "localhost.")) {
					assertThat(service.fromHost(port, host)).as("%s at %s", host, port)
						.doesNotContain("urn:roster:problem");
				}
			}
		}
	}

	/** Without TLS, browsers send no Sec-Fetch-Site to a name such as an alias. */
	@Test
	@Tag("slow")
	void aPageOfAnotherOriginChangesNothing() throws Exception {
		try (TestService service = TestService.start("roster.access.allowed-hosts=roster.test")) {
			String host = "Host: roster.test:8760";
			for (String origin : List.of("http://attacker.example", "http://roster.test", "http://roster.test:3000",
					"http://roster.test:8760.attacker.example", "null", "")) {
				assertThat(service.fromPage(host, "Origin: " + origin)).as(origin)
					.startsWith("HTTP/1.1 403")
					.contains("urn:roster:problem:cross-site");
			}
			assertThat(service.fromPage(host, "Origin: http://roster.test:8760")).startsWith("HTTP/1.1 200");
			assertThat(service.fromPage(host)).startsWith("HTTP/1.1 200");
			// Behind a proxy.
			assertThat(service.fromPage("Host: 127.0.0.1:8760", "X-Forwarded-Host: console.example",
					"Origin: https://console.example"))
				.startsWith("HTTP/1.1 200");
			// Behind two.
			String forwarded = "X-Forwarded-Host: console.example:8080, inner.example";
			assertThat(service.fromPage("Host: 127.0.0.1:8760", forwarded, "Origin: http://console.example:8080"))
				.startsWith("HTTP/1.1 200");
			for (String origin : List.of("http://console.example:3000", "http://inner.example")) {
				assertThat(service.fromPage("Host: 127.0.0.1:8760", forwarded, "Origin: " + origin)).as(origin)
					.startsWith("HTTP/1.1 403");
			}
			// Behind one that leaves out the port.
			assertThat(service.fromPage("Host: roster.test", "Origin: http://roster.test:8080"))
				.startsWith("HTTP/1.1 200");
			assertThat(service.fromPage("Host: roster.test", "Origin: http://attacker.example:8080"))
				.startsWith("HTTP/1.1 403");
			assertThat(service.fromPage("Host: 127.0.0.1:8760", "Origin: https://console.example",
					"Sec-Fetch-Site: same-origin"))
				.startsWith("HTTP/1.1 200");
		}
	}

	@Test
	void theStartFailsOnANonLoopbackAddress(CapturedOutput output) {
		assertThatThrownBy(() -> TestService.listeningOn("0.0.0.0"))
			.hasRootCauseInstanceOf(FailureAnalyzedException.class);
		assertThat(output.getOut() + output.getErr()).contains("APPLICATION FAILED TO START")
			.contains("server.address=0.0.0.0", "roster.access.api-keys", "issuer-uri");
	}

	@ParameterizedTest
	@ValueSource(strings = { "127.0.0.1", "127.5.5.5", "::1" })
	void loopbackAddressesAreAccepted(String address) {
		assertThatCode(() -> AccessMode.requireLoopback(server(address), null)).doesNotThrowAnyException();
	}

	@Test
	void anUnsetServerAddressIsRejected() {
		FailureAnalyzedException refusal = catchThrowableOfType(FailureAnalyzedException.class,
				() -> AccessMode.requireLoopback(new ServerProperties(), null));
		assertThat(refusal).hasMessageContaining("server.address=");
	}

	@Test
	void aManagementPortOfItsOwnIsOnLoopbackToo() {
		assertThatThrownBy(() -> AccessMode.requireLoopback(server("127.0.0.1"), new ManagementServerProperties()))
			.hasMessageContaining("management.server.address");
	}

	private static ServerProperties server(String address) throws java.net.UnknownHostException {
		ServerProperties server = new ServerProperties();
		server.setAddress(InetAddress.getByName(address));
		return server;
	}

}
