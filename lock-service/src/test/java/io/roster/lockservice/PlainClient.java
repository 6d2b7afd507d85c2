package io.roster.lockservice;

import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** One connection, on which a test says every byte. */
final class PlainClient implements AutoCloseable {

	private static final String LENGTH = "Content-Length: ";

	private final Socket socket;

	private final InputStream in;

	PlainClient(Socket socket) throws IOException {
		this.socket = socket;
		socket.setSoTimeout(60_000);
		socket.setTcpNoDelay(true);
		this.in = new BufferedInputStream(socket.getInputStream());
	}

	void send(String text) throws IOException {
		this.socket.getOutputStream().write(text.getBytes(StandardCharsets.ISO_8859_1));
	}

	Answer call(String request) throws IOException {
		send(request);
		return read();
	}

	Answer read() throws IOException {
		List<String> head = new ArrayList<>();
		int length = -1;
		for (String line = line(); !line.isEmpty(); line = line()) {
			head.add(line);
			length = line.startsWith(LENGTH) ? Integer.parseInt(line.substring(LENGTH.length())) : length;
		}
		return new Answer(head, (length >= 0) ? text(length) : chunks());
	}

	private String chunks() throws IOException {
		StringBuilder body = new StringBuilder();
		for (int size = -1; size != 0; line()) {
			size = Integer.parseInt(line(), 16);
			body.append(text(size));
		}
		return body.toString();
	}

	private String text(int length) throws IOException {
		return new String(this.in.readNBytes(length), StandardCharsets.ISO_8859_1);
	}

	private String line() throws IOException {
		StringBuilder line = new StringBuilder();
		for (int next = this.in.read(); next != '\n'; next = this.in.read()) {
			if (next < 0) {
				throw new EOFException(line.toString());
			}
			line.append((char) next);
		}
		return line.substring(0, line.length() - 1);
	}

	boolean isAtItsEnd() throws IOException {
		return this.in.read() < 0;
	}

	@Override
	public void close() throws IOException {
		this.socket.close();
	}

	record Answer(List<String> head, String body) {

		int status() {
			return Integer.parseInt(this.head.get(0).substring(9, 12));
		}

	}

}
