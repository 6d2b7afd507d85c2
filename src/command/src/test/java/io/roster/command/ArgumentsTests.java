package io.roster.command;

import java.io.IOException;
import java.io.OutputStream;

import io.roster.command.terminal.Terminal;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;

import static org.assertj.core.api.Assertions.assertThat;

/** The help, and command lines that are rejected before any call. */
class ArgumentsTests {

	@RegisterExtension
	final StubServer server = new StubServer();

	@Test
	void withoutArgumentsTheHelpIsShown() {
		assertThat(Run.of().lines()).anyMatch((line) -> line.startsWith("Usage: roster")).contains("Exit codes:");
	}

	@ParameterizedTest
	@MethodSource("io.roster.command.Subcommands#names")
	void eachCommandHasAHelp(String command) {
		assertThat(this.server.run((command + " --help").split(" ")).lines()).first()
			.asString()
			.startsWith("Usage: roster " + command);
		assertThat(this.server.calls()).isEmpty();
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			--help status      | undrain
			config --help      | rollback
			config --help get  | history
			--help config get  | undrain
			tasks --help       | resume
			lanes --help       | share
			teams --help add   | passwords
			""")
	void theHelpListsSubcommandsThatNoArgumentNames(String line, String subcommand) {
		assertThat(this.server.run(line.split(" ")).lines())
			.anyMatch((each) -> each.startsWith("  " + subcommand + " "));
	}

	@Test
	void aRunBuildsOnlyTheSubcommandsThatItNames() {
		CommandLine line = Roster.commandLineFor(new Terminal(), "--json", "config", "get", "shop");
		assertThat(line.getSubcommands()).containsOnlyKeys("config");
		assertThat(line.getSubcommands().values()).flatMap((config) -> config.getSubcommands().keySet())
			.containsExactly("get");
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			servces                              | roster services
			servces status                       | roster services
			config histori get                   | config history
			services --colour                    | --colour
			services one two                     | two
			drain bikesvc                        | INSTANCE
			undrain                              | SERVICE
			drain bikesvc --host a               | either SERVICE and INSTANCE, or --host
			undrain bikesvc a --host a           | either SERVICE and INSTANCE, or --host
			drain bikesvc a --dry-run            | --dry-run works only with --host
			drain bikesvc a --fingerprint p      | --fingerprint works only with --host
			undrain bikesvc a --dry-run          | --dry-run works only with --host
			undrain bikesvc a --out-of-service   | --out-of-service works only with --host
			events maps --host a                 | either NAME or --host
			drain --host=                        | --host needs an address
			drain --host ..                      | --host needs an address
			drain --host a --host b              | only once
			services bikesvc --host a            | either SERVICE or --host
			services --host a --watch            | --watch does not work with --host
			config rollback bikesvc              | VERSION
			config rollback bikesvc yesterday    | the number of a step
			config undo bikesvc price            | roster config revert
			revoke invoices                      | --why
			config                               | subcommand
			config set bikesvc price             | VALUE
			events --since yesterday             | yesterday
			lock invoices                        | COMMAND
			lock invoices --wait 5 -- true       | not a duration
			lock invoices --ttl 9s -- true       | --ttl must be at least 10s
			lock a --wait 0s --keep 1m -- true   | --keep cannot be longer than --ttl
			teams add a --max-data much          | not a size
			teams add a --max-znodes many        | --max-znodes
			""")
	void aWrongCommandLineExitsWith64(String line, String message) {
		Run run = this.server.run(line.split(" "));
		run.assertFailed(64, message);
		assertThat(run.out()).isEmpty();
		assertThat(this.server.calls()).isEmpty();
	}

	@Test
	void anArgumentThatIsNotUtf8IsRejected() {
		this.server.run("services", "Z\ufffdrich").assertFailed(64, "UTF-8");
	}

	@Test
	void theLocaleIsNamedUnlessItHasUtf8() {
		assertThat(Roster.describeUnreadableArgument("ANSI_X3.4-1968")).contains("locale", "ANSI_X3.4-1968",
				"LC_ALL=C.UTF-8");
		assertThat(Roster.describeUnreadableArgument("UTF-8")).isEqualTo("an argument is not in UTF-8");
	}

	@Test
	void commonOptionsMayFollowTheCommand() throws Exception {
		this.server.answer("GET /services", "{'services':[]}");
		assertThat(Run.of("services", "--json", "--url", this.server.url()).json()).containsKey("services");
	}

	@Test
	void theCompletionHasCommandsAndOptions() {
		assertThat(String.join("\n", this.server.run("completion").lines())).contains("undrain", "--key-file", "--ttl",
				"--host", "undo");
	}

	@Test
	void anOutputThatCannotBeWrittenExitsWith1() throws IOException {
		OutputStream closed = OutputStream.nullOutputStream();
		closed.close();
		assertThat(Roster.run(new Terminal(closed, OutputStream.nullOutputStream()), "completion")).isOne();
	}

}
