package io.roster.acceptance.siege;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/**
 * DNS over TCP by hand (RFC 1035, section 4).
 */
public final class Dns {

	private static final int HEADER = 12;

	private static final int TYPE_A = 1;

	private static final int CLASS_IN = 1;

	private Dns() {
	}

	/** Asks for the addresses of a name, with the length in front. */
	static byte[] query(String name) {
		int length = HEADER + name.length() + 2 + 4;
		ByteBuffer query = ByteBuffer.allocate(length + 2).putShort((short) length);
		// An id, no flags, and one question.
		query.putShort((short) 1).putShort((short) 0).putShort((short) 1).putShort((short) 0).putInt(0);
		for (String label : name.split("\\.", -1)) {
			query.put((byte) label.length()).put(label.getBytes(StandardCharsets.US_ASCII));
		}
		return query.put((byte) 0).putShort((short) TYPE_A).putShort((short) CLASS_IN).array();
	}

	/**
	 * Asks for the addresses of a name.
	 * @param port the port of the server on this machine
	 * @param name the name, without a dot at its end
	 * @return the number of answers
	 * @throws IOException if there is no answer in time
	 */
	public static int ask(int port, String name) throws IOException {
		try (Socket socket = RawHttp.connect(port)) {
			socket.getOutputStream().write(query(name));
			byte[] answer = new byte[HEADER];
			DataInputStream in = new DataInputStream(socket.getInputStream());
			in.readUnsignedShort();
			in.readFully(answer);
			return ByteBuffer.wrap(answer).getShort(6);
		}
	}

}
