package io.roster.benchmark;

import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Locale;

import javax.net.SocketFactory;
import javax.net.ssl.SSLSocketFactory;

/**
 * A connection that is kept, with one request at a time on it. No client library: the
 * processors are the ones that are measured, and a library takes more of them than the
 * service.
 */
final class HttpConnection implements AutoCloseable {

	private static final int OK = 200;

	private static final String VERSION = "HTTP/1.1 ";

	static final String JSON = "Content-Type: application/json\r\n";

	private final URI service;

	private final String headers;

	/** The last one that the service has set: a header, or nothing. */
	private String cookie = "";

	private final StringBuilder line = new StringBuilder();

	private Socket socket;

	private InputStream input;

	HttpConnection(URI service) throws IOException {
		this(service, JSON);
	}

	/**
	 * Connects.
	 * @param service where to
	 * @param headers what each request has besides {@code Host} and
	 * {@code Content-Length}, each header with the end of its line
	 */
	HttpConnection(URI service, String headers) throws IOException {
		this.service = service;
		this.headers = headers;
		this.socket = connect();
		this.input = new BufferedInputStream(this.socket.getInputStream());
	}

	private Socket connect() throws IOException {
		SocketFactory sockets = this.service.getScheme().equals("https") ? SSLSocketFactory.getDefault()
				: SocketFactory.getDefault();
		Socket connected = sockets.createSocket(InetAddress.getByName(this.service.getHost()), this.service.getPort());
		connected.setTcpNoDelay(true);
		return connected;
	}

	Answer send(String method, String path, String body) throws IOException {
		return exchange(head(method, path) + "Content-Length: " + body.length() + "\r\n\r\n" + body);
	}

	/** Sends a request without {@code Content-Length}, as a browser does. */
	Answer get(String path) throws IOException {
		return exchange(head("GET", path) + "\r\n");
	}

	private String head(String method, String path) {
		return method + " " + path + " HTTP/1.1\r\nHost: " + this.service.getAuthority() + "\r\n" + this.headers
				+ this.cookie;
	}

	private Answer exchange(String request) throws IOException {
		try {
			this.socket.getOutputStream().write(request.getBytes(StandardCharsets.ISO_8859_1));
			return read();
		}
		catch (IOException ex) {
			reconnect();
			throw ex;
		}
	}

	private void reconnect() throws IOException {
		this.socket.close();
		this.socket = connect();
		this.input = new BufferedInputStream(this.socket.getInputStream());
	}

	private Answer read() throws IOException {
		String begin = line();
		if (!begin.startsWith(VERSION)) {
			throw new IOException("an answer begins with '" + begin + "'");
		}
		int status = Integer.parseInt(begin.substring(VERSION.length(), VERSION.length() + 3));
		int length = -1;
		boolean last = false;
		boolean chunked = false;
		Charset charset = StandardCharsets.UTF_8;
		for (String header = line(); !header.isEmpty(); header = line()) {
			String lower = header.toLowerCase(Locale.ROOT);
			if (lower.startsWith("content-length:")) {
				length = Integer.parseInt(lower.substring("content-length:".length()).strip());
			}
			chunked |= lower.equals("transfer-encoding: chunked");
			last |= lower.equals("connection: close");
			if (lower.startsWith("set-cookie:")) {
				this.cookie = header.substring("set-".length()).split(";", 2)[0] + "\r\n";
			}
			charset = lower.equals("content-encoding: gzip") ? StandardCharsets.ISO_8859_1 : charset;
		}
		String body = chunked ? chunks(charset) : text(Math.max(length, 0), charset);
		if (last) {
			reconnect();
		}
		return new Answer(status, body);
	}

	private String chunks(Charset charset) throws IOException {
		StringBuilder body = new StringBuilder();
		for (int size = Integer.parseInt(line(), 16);; size = Integer.parseInt(line(), 16)) {
			body.append(text(size, charset));
			line();
			if (size == 0) {
				return body.toString();
			}
		}
	}

	private String text(int length, Charset charset) throws IOException {
		byte[] bytes = this.input.readNBytes(length);
		if (bytes.length < length) {
			throw new EOFException("the service has closed the connection in an answer");
		}
		return new String(bytes, charset);
	}

	private String line() throws IOException {
		this.line.setLength(0);
		for (int next = this.input.read(); next != '\n'; next = this.input.read()) {
			if (next < 0) {
				throw new EOFException("the service has closed the connection");
			}
			if (next != '\r') {
				this.line.append((char) next);
			}
		}
		return this.line.toString();
	}

	@Override
	public void close() throws IOException {
		this.socket.close();
	}

	/**
	 * An answer.
	 *
	 * @param body the text, or a character for each byte if it is compressed
	 */
	record Answer(int status, String body) {

		boolean ok() {
			return this.status == OK;
		}

	}

}
