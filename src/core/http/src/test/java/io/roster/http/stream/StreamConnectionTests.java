package io.roster.http.stream;

import java.io.IOException;
import java.nio.channels.SocketChannel;

import org.apache.coyote.http11.Http11NioProtocol;
import org.apache.tomcat.util.net.NioChannel;
import org.apache.tomcat.util.net.NioEndpoint;
import org.apache.tomcat.util.net.NioEndpoint.NioSocketWrapper;
import org.apache.tomcat.util.net.SocketBufferHandler;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.Timeout.ThreadMode;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThatIOException;

class StreamConnectionTests {

	@Test
	@Timeout(value = 60, threadMode = ThreadMode.SEPARATE_THREAD)
	void aWriteEndsIfTheReaderHasJustLeft() throws IOException {
		NioEndpoint endpoint = new NioEndpoint();
		// It gives the endpoint the handler that releases connections.
		Http11NioProtocol unused = new Http11NioProtocol(endpoint);
		NioChannel channel = new NioChannel(new SocketBufferHandler(1024, 1024, false));
		NioSocketWrapper socket = new NioSocketWrapper(channel, endpoint);
		channel.reset(SocketChannel.open(), socket);
		StreamConnection connection = new StreamConnection();
		connection
			.prepare(new StreamConnection.Setup(JsonMapper.shared(), new StreamWriters(Runnable::run, 1), (output) -> {
			}, socket::close));
		connection.setSocketWrapper(socket);
		socket.close();
		assertThatIOException().isThrownBy(() -> connection.write(new StreamEvent("heartbeat", null, () -> 1)));
	}

}
