package io.roster.quickstart;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import io.roster.ensemble.PortHolder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatNoException;

class PortsTests {

	@Test
	void everyPortInUseIsReportedWithItsProcess() throws IOException {
		String holder = OS.LINUX.isCurrentOs() ? " by pid " + ProcessHandle.current().pid() : "";
		try (ServerSocket first = listen(); ServerSocket second = listen()) {
			assertThatExceptionOfType(DemoException.class)
				.isThrownBy(() -> Ports.requireFree(List.of(first.getLocalPort(), second.getLocalPort())))
				.withMessageContaining("port " + first.getLocalPort() + " is in use" + holder)
				.withMessageContaining("port " + second.getLocalPort() + " is in use" + holder);
		}
	}

	@Test
	void aPortThatAnotherProcessWillTakeOnAllAddressesIsInUseToo() throws IOException {
		try (ServerSocket everywhere = new ServerSocket(0)) {
			assertThat(PortHolder.isFree(everywhere.getLocalPort())).isFalse();
		}
	}

	@Test
	void freePortsPass() {
		assertThatNoException().isThrownBy(() -> Ports.requireFree(Ports.free(1).all()));
	}

	@Test
	void portsSurviveARoundTripThroughTheirFile(@TempDir Path folder) throws IOException {
		Ports ports = Ports.standard(3, 7);
		ports.write(folder.resolve("ports.properties"));
		assertThat(Ports.read(folder.resolve("ports.properties"))).isEqualTo(ports);
	}

	@Test
	void aTruncatedFileIsRejectedWithTheMissingKey(@TempDir Path folder) throws IOException {
		Path file = Files.writeString(folder.resolve("ports.properties"), "members=1,2,3");
		assertThatExceptionOfType(IOException.class).isThrownBy(() -> Ports.read(file)).withMessageContaining("quorum");
	}

	private static ServerSocket listen() throws IOException {
		return new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
	}

}
