package io.roster.command;

import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

import io.roster.command.api.Api;
import io.roster.command.api.ServerOptions;
import io.roster.command.terminal.Terminal;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** The name of an installation: when the command prints it, and when it refuses. */
class InstallationTests {

	private static final String PROBE = "GET /config";

	private static final String CHANGE = "POST /ensemble/raise-tokens";

	@RegisterExtension
	final StubServer server = new StubServer();

	@RegisterExtension
	final StubServer other = new StubServer();

	@BeforeEach
	void prepare() {
		for (StubServer each : List.of(this.server, this.other)) {
			each.answer(PROBE, "{}");
			each.answer(CHANGE, "{}");
		}
	}

	@Test
	void aChangePrintsTheNameWithoutAFurtherRequestAndLeavesItsOutputAlone() {
		Run unnamed = this.server.run("raise-tokens");
		this.server.name("prod");
		Run named = this.server.run("raise-tokens");
		assertThat(unnamed.err()).isEmpty();
		assertThat(named.err().lines()).containsExactly("roster: installation prod");
		assertThat(named.lines()).isEqualTo(unnamed.lines());
		assertThat(this.server.calls()).containsExactly(CHANGE, CHANGE);
	}

	@Test
	void theExpectedInstallationIsChanged() {
		this.server.name("prod");
		Run run = this.server.run("raise-tokens", "--installation", "prod");
		assertThat(run.code()).isZero();
		assertThat(run.err().lines()).containsExactly("roster: installation prod");
		assertThat(this.server.calls()).containsExactly(PROBE, CHANGE);
	}

	@ParameterizedTest
	@ValueSource(strings = { "raise-tokens", "config set orders a 1", "config undo orders", "drain orders one",
			"drain --host one", "undrain --host one", "teams add shop", "revoke job --why test" })
	void anotherInstallationGetsNoChange(String command) {
		this.server.name("staging");
		this.server.run(("--installation prod " + command).split(" "))
			.assertFailed(1, "'prod' is expected", this.server.url() + " is the installation 'staging'");
		assertThat(this.server.calls()).allMatch((call) -> call.startsWith("GET "));
	}

	@Test
	void aServerWithoutANameGetsNoChange() {
		this.server.run("raise-tokens", "--installation", "prod").assertFailed(1, "states no name");
		assertThat(this.server.calls()).containsExactly(PROBE);
	}

	@Test
	void anErrorWithoutANameIsReportedAsItIsAndStopsTheChange() {
		this.server.answer(PROBE, 401, "{}");
		this.server.run("raise-tokens", "--installation", "prod").assertFailed(1, "needs a valid API key");
		this.server.answer(PROBE, 502, "{'detail':'bad gateway'}");
		this.server.run("raise-tokens", "--installation", "prod").assertFailed(69, "bad gateway");
		assertThat(this.server.calls()).containsExactly(PROBE, PROBE);
	}

	@Test
	void anEmptyOptionIsAnError() {
		this.server.run("raise-tokens", "--installation", "").assertFailed(64, "--installation is empty");
		assertThat(this.server.calls()).isEmpty();
	}

	@Test
	void aChangeFailsOverOnlyWithinTheInstallation() {
		String[] command = { "--url", this.server.url() + "," + this.other.url(), "--installation", "prod",
				"raise-tokens" };
		this.server.hangUp();
		this.other.name("staging");
		Run.of(command).assertFailed(1, this.other.url() + " is the installation 'staging'");
		this.other.name("prod");
		assertThat(Run.of(command).code()).isZero();
		assertThat(this.other.calls()).containsExactly(PROBE, PROBE, CHANGE);
	}

	@Test
	void anotherInstallationGivesNoBackup(@TempDir Path folder) {
		this.server.name("staging");
		this.server.answer("GET /ensemble/backup", "{}");
		this.server.run("--installation", "prod", "backup", folder.resolve("prod.snapshot").toString())
			.assertFailed(1, "is the installation 'staging'");
		assertThat(folder).isEmptyDirectory();
	}

	@Test
	void theLockClientGetsOnlyServersOfTheInstallation() {
		this.server.name("prod");
		assertThat(serversForLocks()).containsExactly(this.server.url());
		this.other.name("staging");
		assertThat(serversForLocks()).containsExactly(this.server.url());
		this.other.name("prod");
		assertThat(serversForLocks()).containsExactlyInAnyOrder(this.server.url(), this.other.url());
		this.other.hangUp();
		assertThat(serversForLocks()).containsExactly(this.server.url());
	}

	private List<String> serversForLocks() {
		ServerOptions options = new ServerOptions();
		options.installation = "prod";
		Api api = options.createApi(Stream.of(this.server.url(), this.other.url()).map(URI::create).toList(),
				new Terminal(System.out, System.err));
		return api.serversForChanges(api.read(Api.PROBE), Api.PROBE).stream().map(URI::toString).toList();
	}

}
