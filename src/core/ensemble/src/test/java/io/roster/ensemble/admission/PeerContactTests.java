package io.roster.ensemble.admission;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;

import io.roster.ensemble.RefusingPort;
import io.roster.ensemble.admission.Greeting.Activity;
import io.roster.ensemble.status.ServerEntry;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

@Tag("slow")
class PeerContactTests {

	private static final Greeting GREETING = new Greeting(1, Activity.RUNS, Content.ENSEMBLE, 7);

	private long now;

	@Test
	void aDroppedConnectionCountsForAShortTimeAndARefusalEndsIt() throws IOException {
		assumeTrue("Linux".equals(System.getProperty("os.name")), "only Linux is known to drop at a full backlog");
		InetAddress loopback = InetAddress.getByName("127.0.0.1");
		PeerContact contact;
		try (ServerSocket port = new ServerSocket(0, 1, loopback);
				Socket first = new Socket(loopback, port.getLocalPort());
				Socket second = new Socket(loopback, port.getLocalPort())) {
			contact = new PeerContact(
					new ServerEntry(2, "127.0.0.1", port.getLocalPort(), RefusingPort.shared(), false, null),
					() -> this.now);
			contact.greet(GREETING);
		}
		assertThat(contact.isQuorumPortSilent()).isTrue();

		this.now = Duration.ofSeconds(6).toNanos();
		assertThat(contact.isQuorumPortSilent()).isFalse();

		this.now = 0;
		try (RefusingPort follower = RefusingPort.open(contact.server().quorumPort())) {
			contact.greet(GREETING);
		}
		assertThat(contact.isQuorumPortSilent()).isFalse();
	}

}
