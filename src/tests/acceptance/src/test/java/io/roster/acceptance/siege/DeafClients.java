package io.roster.acceptance.siege;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.UUID;

/**
 * Connections on which a client asks again and again, and never reads an answer. The
 * client has an address of its own. It keeps in step with the service: a flood would only
 * show how many processors this machine has.
 */
final class DeafClients implements Attack {

	private static final int CONNECTIONS = 200;

	private static final int TEXT = 0x81;

	/** The payload is longer than a byte can say: two bytes follow, or eight. */
	private static final int TWO_BYTES = 126;

	private static final int MASKED = 0x80;

	private static final int MOST_CALLS = 10;

	private static final byte[] STEP = "GET /actuator/health/liveness HTTP/1.0\r\n\r\n"
		.getBytes(StandardCharsets.US_ASCII);

	private final Target service;

	private final int port;

	private final byte[] opening;

	private final Message message;

	private final List<SocketChannel> open = new ArrayList<>();

	private DeafClients(Target service, int port, byte[] opening, Message message) {
		this.service = service;
		this.port = port;
		this.opening = opening;
		this.message = message;
	}

	/** Asks a DNS server over TCP. */
	static DeafClients ofDns(Target registryServer, int port) {
		return new DeafClients(registryServer, port, new byte[0],
				(random) -> Dns.query(RegularClients.SERVICE + ".roster"));
	}

	/** Makes calls on the WebSocket of the lock service. */
	static DeafClients ofLocks(Target lockService) {
		String handshake = RawHttp.head("GET", "/api/v1/connection", lockService.key("client"))
			.replace("Connection: close", "Connection: Upgrade")
				+ "Upgrade: websocket\r\nSec-WebSocket-Version: 13\r\nSec-WebSocket-Key: c2llZ2Utc2llZ2Utc2llZw==\r\n\r\n";
		return new DeafClients(lockService, lockService.port(), handshake.getBytes(StandardCharsets.US_ASCII),
				DeafClients::callsOfLocks);
	}

	private static byte[] callsOfLocks(Random random) {
		StringBuilder calls = new StringBuilder("[");
		for (int i = random.nextInt(MOST_CALLS); i >= 0; i--) {
			calls.append("{\"id\":%d,\"method\":\"%s\",\"path\":\"/api/v1/locks/siege-%d/leases/%s\",\"body\":%s}%s"
				.formatted(i, random.nextBoolean() ? "PUT" : "DELETE", random.nextInt(3),
						new UUID(1, random.nextInt(MOST_CALLS)),
						random.nextBoolean() ? "{\"ttl\":\"1s\",\"wait\":\"5s\"}" : "null", (i > 0) ? "," : "]"));
		}
		byte[] text = calls.toString().getBytes(StandardCharsets.US_ASCII);
		// The mask is zero.
		return ByteBuffer.allocate(text.length + 8)
			.put((byte) TEXT)
			.put((byte) (MASKED | TWO_BYTES))
			.putShort((short) text.length)
			.putInt(0)
			.put(text)
			.array();
	}

	@Override
	public void strike(Random random) throws IOException {
		RawHttp.send(this.service.port(), STEP);
		if (this.open.size() < CONNECTIONS) {
			SocketChannel channel = SocketChannel.open().bind(new InetSocketAddress("127.0.0.2", 0));
			this.open.add(channel);
			channel.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), this.port));
			channel.write(ByteBuffer.wrap(this.opening));
			channel.configureBlocking(false);
		}
		SocketChannel next = this.open.remove(random.nextInt(this.open.size()));
		try {
			// The buffer may take a part of it: the rest is nonsense to the service.
			next.write(ByteBuffer.wrap(this.message.of(random)));
			this.open.add(next);
		}
		catch (IOException ex) {
			next.close();
		}
	}

	@Override
	public void close() throws IOException {
		for (SocketChannel each : this.open) {
			each.close();
		}
	}

	/** What a client sends at a time. */
	@FunctionalInterface
	private interface Message {

		byte[] of(Random random);

	}

}
