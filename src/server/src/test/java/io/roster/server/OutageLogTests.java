package io.roster.server;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.Isolated;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The lock service tries to connect many times in a second, so no try may be logged.
 */
@ExtendWith(OutputCaptureExtension.class)
@Isolated("each start of an application sets the log levels anew")
@Tag("slow")
@Tag("variant")
class OutageLogTests {

	@Test
	void triesToConnectAreNotLogged(CapturedOutput output) {
		// No name server is asked for this name.
		RosterServer.application()
			.run("--server.port=0", "--spring.cloud.zookeeper.connect-string=[::unknown]:2181")
			.close();
		assertThat(output.getOut()).contains("No ensemble answers at")
			.doesNotContain("Unable to resolve address", "Closing socket connection");
	}

}
