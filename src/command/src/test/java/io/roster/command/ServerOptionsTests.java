package io.roster.command;

import java.io.IOException;
import java.net.URI;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.Base64;
import java.util.List;
import java.util.Map;

import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;

import io.roster.command.api.ServerOptions;
import io.roster.command.terminal.Failure;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.Timeout.ThreadMode;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** Addresses, keys and certificates, and the exit codes of calls that fail. */
class ServerOptionsTests {

	@RegisterExtension
	final StubServer server = new StubServer();

	@RegisterExtension
	final StubServer other = new StubServer();

	@TempDir
	private Path folder;

	@ParameterizedTest
	@CsvSource({ "roster.example, http://roster.example:8760", "roster.example:80, http://roster.example:80",
			"roster.example/a, http://roster.example:8760/a", "[::1], http://[::1]:8760",
			"https://roster.example//, https://roster.example" })
	void anAddressWithoutASchemeGetsHttpAndTheDefaultPort(String text, URI expected) {
		assertThat(ServerOptions.parse(text)).containsExactly(expected);
	}

	@Test
	void addressesAreSeparatedByCommas() {
		assertThat(ServerOptions.parse("b:1, a:2,")).containsExactly(URI.create("http://b:1"),
				URI.create("http://a:2"));
	}

	@ParameterizedTest
	@ValueSource(strings = { ",", "ftp://roster.example", "http://", "two words", "roster.example:port" })
	void aWrongAddressIsNamed(String text) {
		assertThatExceptionOfType(Failure.class).isThrownBy(() -> ServerOptions.parse(text))
			.withMessageContaining("'" + text + "'")
			.satisfies((failure) -> assertThat(failure.exitCode()).isEqualTo(64));
	}

	@ParameterizedTest
	@CsvSource({ "http://shop_roster:8760, has an underscore", "shop_roster, has an underscore",
			"roster:port/a_b, is not the address" })
	void anUnderscoreInTheHostIsNamed(String text, String message) {
		assertThatExceptionOfType(Failure.class).isThrownBy(() -> ServerOptions.parse(text))
			.withMessageContaining(message)
			.satisfies((failure) -> assertThat(failure.exitCode()).isEqualTo(64));
	}

	@Test
	void theNextAddressIsCalledIfTheFirstDoesNotAnswer() {
		this.other.hangUp();
		this.server.answer("GET /services", "{'services':[]}");
		assertThat(Run.of("--url", this.other.url() + "," + this.server.url(), "services").lines()).hasSize(1);
	}

	@Test
	void ifNoServerAnswersEachAddressIsNamed() {
		this.other.hangUp();
		this.server.hangUp();
		Run.of("--url", this.other.url() + "," + this.server.url(), "services")
			.assertFailed(69, this.other.url() + " does not answer", this.server.url() + " does not answer", "--url");
	}

	@Test
	void theKeyOfAFileIsSentAsABearerToken() throws IOException {
		this.server.run("--key-file", file(" rk_test\r\n"), "services");
		assertThat(this.server.lastRequest().header("Authorization")).containsExactly("Bearer rk_test");
	}

	/** As Notepad and PowerShell write files. */
	@ParameterizedTest
	@CsvSource({ "UTF-8, true", "UTF-8, false", "UTF-16LE, true", "UTF-16BE, true", "UTF-32LE, true" })
	void filesMayHaveAByteOrderMarkAndBeInUtf16(Charset charset, boolean hasMark) throws Exception {
		String mark = hasMark ? "\ufeff" : "";
		Path key = Files.writeString(this.folder.resolve("key"), mark + "rk_test\r\n", charset);
		this.server.run("--key-file", key.toString(), "services");
		assertThat(this.server.lastRequest().header("Authorization")).containsExactly("Bearer rk_test");
		ServerOptions secure = new ServerOptions();
		secure.cacert = Files.writeString(
				this.folder.resolve("ca"), mark + "-----BEGIN CERTIFICATE-----\r\n"
						+ Base64.getMimeEncoder().encodeToString(certificate()) + "\r\n-----END CERTIFICATE-----\r\n",
				charset);
		assertThat(secure.loadTrustedCertificates(ServerOptions.parse("https://roster.example"))).isNotNull();
	}

	@Test
	void aCertificateMayBeInDer() throws Exception {
		ServerOptions secure = new ServerOptions();
		secure.cacert = Files.write(this.folder.resolve("ca"), certificate());
		assertThat(secure.loadTrustedCertificates(ServerOptions.parse("https://roster.example"))).isNotNull();
	}

	/** One of those that Java trusts. */
	private static byte[] certificate() throws GeneralSecurityException {
		TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
		trust.init((KeyStore) null);
		return ((X509TrustManager) trust.getTrustManagers()[0]).getAcceptedIssuers()[0].getEncoded();
	}

	@Test
	@DisabledOnOs(value = OS.WINDOWS, disabledReason = "Windows has no mkfifo")
	@Timeout(value = 60, threadMode = ThreadMode.SEPARATE_THREAD)
	void aKeyFromAPipeServesAllCalls() throws Exception {
		ServerOptions piped = new ServerOptions();
		piped.keyFile = this.folder.resolve("pipe");
		assertThat(new ProcessBuilder("mkfifo", piped.keyFile.toString()).start().waitFor()).isZero();
		new ProcessBuilder("sh", "-c", "echo rk_test > \"$0\"", piped.keyFile.toString()).start();
		assertThat(List.of(piped.key(), piped.key())).containsOnly("rk_test");
	}

	@Test
	void aKeyWithAnInvisibleCharacterIsRejectedAndNotShown() throws IOException {
		Run run = this.server.run("--key-file", file("rk_test\u200b"), "services");
		run.assertFailed(64, "U+200B");
		assertThat(run.err()).doesNotContain("rk_");
	}

	@Test
	void withoutAKeyNoCredentialsAreSent() {
		this.server.run("services");
		assertThat(this.server.lastRequest().header("Authorization")).isEmpty();
	}

	@Test
	void aKeyWithTwoLinesIsRejectedAndNotShown() throws IOException {
		Run run = this.server.run("--key-file", file("rk_one\nrk_two"), "services");
		run.assertFailed(64, "more than one line");
		assertThat(run.err()).doesNotContain("rk_");
	}

	@Test
	void aMissingKeyFileIsNamed() {
		this.server.run("--key-file", this.folder.resolve("missing").toString(), "services")
			.assertFailed(64, "API key", "missing");
	}

	@Test
	void aKeyFileThatIsNotTextIsNamed() throws IOException {
		Path key = Files.write(this.folder.resolve("key"), new byte[] { 'r', 'k', (byte) 0xfc });
		Run run = this.server.run("--key-file", key.toString(), "services");
		run.assertFailed(64, key.toString(), "not valid UTF-8");
		assertThat(run.err()).doesNotContain("--encoding");
	}

	@Test
	void aFileWithoutCertificatesIsNamed() throws IOException {
		Run.of("--url", this.server.url().replace("http:", "https:"), "--cacert", file(""), "services")
			.assertFailed(64, "--cacert", "no certificates");
	}

	@Test
	void aRedirectIsNotFollowed() throws IOException {
		this.server.answer("GET /services", 302, new byte[0],
				Map.of("Location", this.other.url() + "/api/v1/services"));
		this.server.run("--key-file", file("rk_test"), "services").assertFailed(69, "302");
		assertThat(this.other.calls()).isEmpty();
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
			401 | {'detail':'Unknown key.'}  | 1  | $ROSTER_KEY or --key-file. Unknown key.
			403 | {'detail':'Needs a role.'} | 1  | Needs a role.
			409 | {'title':'Conflict'}       | 1  | Conflict
			429 | {}                         | 1  | status 429
			503 | {'detail':'No quorum.'}    | 69 | No quorum.
			502 | <html>Bad gateway</html>   | 69 | not a server of Roster: status 502
			200 | <html>Welcome</html>       | 69 | not a server of Roster: status 200
			""")
	void anErrorGoesToTheStandardErrorAlsoWithJson(int status, String body, int code, String message) {
		this.server.answer("GET /services", status, body);
		Run run = this.server.run("services", "--json");
		run.assertFailed(code, message);
		assertThat(run.out()).isEmpty();
	}

	@ParameterizedTest
	@CsvSource({ "404, not-found", "405, method-not-allowed" })
	void aRequestThatTheServerDoesNotKnowIsNamed(int status, String problem) {
		this.server.answer("GET /hosts", status, "{'type':'urn:roster:problem:" + problem + "'}");
		this.server.run("hosts").assertFailed(1, "does not know the request /api/v1/hosts", "not older");
	}

	@Test
	void controlCharactersInAnErrorAreEscaped() {
		this.server.answer("GET /services", 400, "{'detail':'a\\u001b[2Jb'}");
		this.server.run("services").assertFailed(1, "a\\u001b[2Jb");
	}

	private String file(String text) throws IOException {
		return Files.writeString(this.folder.resolve("file"), text).toString();
	}

}
