package io.roster.acceptance.command;

import java.io.IOException;
import java.nio.file.Path;

import io.roster.command.Subcommands;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.ClassOrderer;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestClassOrder;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs each subcommand against one {@code roster.jar}. The command reads JSON by the
 * names of its fields, and a wrong name gives a default value instead of an error. So the
 * tests stage data that differs from these defaults, and look for it in the output.
 * <p>
 * The features are nested classes, because separate classes would each start a server in
 * their own fork. Each test has its own names for its data.
 */
@Tag("command")
@TestClassOrder(ClassOrderer.OrderAnnotation.class)
class SubcommandsIT {

	private static SharedServer server;

	@BeforeAll
	static void start(@TempDir Path folder) throws IOException {
		server = new SharedServer(folder);
		server.awaitReady();
	}

	@AfterAll
	static void stop() {
		server.close();
	}

	/** Runs first, because the other tests leave findings behind. */
	@Nested
	@Order(1)
	class Status extends StatusCommands {

		Status() {
			super(SubcommandsIT.server);
		}

	}

	@Nested
	class Services extends ServiceCommands {

		Services() {
			super(SubcommandsIT.server);
		}

	}

	@Nested
	class Hosts extends HostCommands {

		Hosts() {
			super(SubcommandsIT.server);
		}

	}

	@Nested
	class Events extends EventCommands {

		Events() {
			super(SubcommandsIT.server);
		}

	}

	@Nested
	class Locks extends LockCommands {

		Locks() {
			super(SubcommandsIT.server);
		}

	}

	@Nested
	class Tasks extends TaskCommands {

		Tasks() {
			super(SubcommandsIT.server);
		}

	}

	@Nested
	class Config extends ConfigCommands {

		Config() {
			super(SubcommandsIT.server);
		}

	}

	@Nested
	class ConfigFiles extends ConfigFileCommands {

		ConfigFiles() {
			super(SubcommandsIT.server);
		}

	}

	@Nested
	class Administration extends AdministrationCommands {

		Administration() {
			super(SubcommandsIT.server);
		}

	}

	@Nested
	@Order(Integer.MAX_VALUE)
	class Completeness {

		@Test
		void eachSubcommandHasPrintedAResult() {
			assertThat(server.testedSubcommands()).containsExactlyInAnyOrderElementsOf(Subcommands.names());
		}

	}

}
