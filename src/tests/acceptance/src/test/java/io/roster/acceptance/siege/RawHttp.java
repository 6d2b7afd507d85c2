package io.roster.acceptance.siege;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Locale;

/**
 * HTTP by hand, because no client library sends what an attacker sends.
 */
final class RawHttp {

	/** What an answer that is an error has at most. */
	private static final int MOST_BYTES = 64 * 1024;

	/** CR LF CR LF. */
	private static final int END_OF_HEADERS = 0x0D0A0D0A;

	private static final int CONNECT_MS = 2_000;

	private static final int READ_MS = 3_000;

	private RawHttp() {
	}

	static Socket connect(int port) throws IOException {
		return connect(port, CONNECT_MS, READ_MS);
	}

	private static Socket connect(int port, int connectMs, int readMs) throws IOException {
		Socket socket = new Socket();
		try {
			socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), connectMs);
			socket.setSoTimeout(readMs);
			return socket;
		}
		catch (IOException ex) {
			socket.close();
			throw ex;
		}
	}

	/** The beginning of a request, without the empty line that ends the headers. */
	static String head(String method, String target, String key) {
		return "%s %s HTTP/1.1\r\nHost: localhost\r\nAuthorization: Bearer %s\r\nConnection: close\r\n"
			.formatted(method, target, key);
	}

	/** The whole of a request with a body in JSON. */
	static byte[] request(String method, String target, String key, String json) {
		byte[] body = json.getBytes(StandardCharsets.UTF_8);
		byte[] head = (head(method, target, key)
				+ "Content-Type: application/json\r\nContent-Length: %d\r\n\r\n".formatted(body.length))
			.getBytes(StandardCharsets.UTF_8);
		ByteArrayOutputStream request = new ByteArrayOutputStream(head.length + body.length);
		request.writeBytes(head);
		request.writeBytes(body);
		return request.toByteArray();
	}

	/**
	 * Sends a request on a connection of its own.
	 * @throws IOException where no answer came in time, or the connection broke
	 */
	static Answer send(int port, byte[] request) throws IOException {
		return send(port, request, CONNECT_MS, READ_MS);
	}

	/**
	 * Sends a request on a connection of its own.
	 * @param connectMs the timeout of the connection, in milliseconds
	 * @param readMs the timeout of each read, in milliseconds
	 * @throws IOException where no answer came in time, or the connection broke
	 */
	static Answer send(int port, byte[] request, int connectMs, int readMs) throws IOException {
		try (Socket socket = connect(port, connectMs, readMs)) {
			socket.getOutputStream().write(request);
			return read(new BufferedInputStream(socket.getInputStream()));
		}
	}

	/** Reads the headers, and the body where it explains an error. */
	static Answer read(InputStream in) throws IOException {
		ByteArrayOutputStream read = new ByteArrayOutputStream();
		for (int last = 0; last != END_OF_HEADERS;) {
			int next = in.read();
			if (next < 0 || read.size() > MOST_BYTES) {
				throw new IOException("no headers of an answer: " + read.toString(StandardCharsets.ISO_8859_1));
			}
			read.write(next);
			last = (last << 8) | next;
		}
		String head = read.toString(StandardCharsets.ISO_8859_1);
		int status = Integer.parseInt(head.split(" ", 3)[1]);
		String type = head.toLowerCase(Locale.ROOT)
			.lines()
			.filter((line) -> line.startsWith("content-type:"))
			.map((line) -> line.substring("content-type:".length()).strip())
			.findFirst()
			.orElse("");
		return new Answer(status, type,
				(status < 400) ? "" : new String(in.readNBytes(MOST_BYTES), StandardCharsets.UTF_8));
	}

	/**
	 * An answer.
	 *
	 * @param status the status code
	 * @param type the media type of the body in lower case, empty where there is none
	 * @param body the body of an error
	 */
	record Answer(int status, String type, String body) {

		/** Whether the services may answer so, whatever the request was. */
		boolean isDocumented(boolean hasBody) {
			return this.status < 400 || ((this.status < 500 || this.status == 503)
					&& (!hasBody || (this.type.startsWith("application/problem+json")
							&& this.body.contains("urn:roster:problem:"))));
		}

	}

}
