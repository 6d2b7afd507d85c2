package io.roster.ensemble;

import java.io.IOException;
import java.net.BindException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

class RefusingPortTests {

	private final InetSocketAddress address = new InetSocketAddress("127.0.0.1", RefusingPort.shared());

	@Test
	void aConnectionIsRefused() throws IOException {
		try (Socket socket = new Socket()) {
			assertThatExceptionOfType(ConnectException.class).isThrownBy(() -> socket.connect(this.address, 20_000));
		}
	}

	@Test
	void anotherSocketCannotTakeThePort() throws IOException {
		try (Socket socket = new Socket()) {
			assertThatExceptionOfType(BindException.class).isThrownBy(() -> socket.bind(this.address));
		}
	}

}
