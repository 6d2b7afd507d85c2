package io.roster.command.locks;

import io.roster.command.Run;
import io.roster.command.StubServer;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** {@code roster lock} never takes an option of its command. */
class LockArgumentsTests {

	@RegisterExtension
	final StubServer server = new StubServer();

	@ParameterizedTest
	@ValueSource(strings = { "lock a df -h", "lock a ./report --json", "lock a ./job --wait 5s", "lock a ls --all",
			"lock a git log -- file", "lock a --wait 0s chown --owner=ann file" })
	void anOptionAfterTheCommandNeedsTheDelimiter(String line) {
		Run run = this.server.run(line.split(" "));
		run.assertFailed(64, "write -- before the command");
		assertThat(run.out()).isEmpty();
		assertThat(this.server.calls()).isEmpty();
	}

	@ParameterizedTest
	@ValueSource(strings = { "lock a -- df -h", "lock -- a df -h", "lock a --wait 0s ./job now", "lock a cat -",
			"lock a expr -1 + 2", "lock a -- git log -- file" })
	void anUnambiguousCommandIsAccepted(String line) {
		this.server.answer("GET /locks?limit=1", 400, "{'detail':'the call has arrived'}");
		// Other systems are rejected after the arguments, and before the first call.
		String expected = OS.LINUX.isCurrentOs() ? "the call has arrived" : "needs Linux with util-linux";
		assertThat(this.server.run(line.split(" ")).err()).contains(expected);
	}

}
