package io.roster.discovery.spring.loadbalancer;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.net.URI;

import io.roster.discovery.spring.HttpMessage;
import org.springframework.http.HttpMethod;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

/**
 * Calls a gateway from outside. It repeats nothing and follows nothing.
 */
final class Browser implements AutoCloseable {

	private static final int PATIENCE_MS = 30_000;

	private final Socket connection;

	Browser(URI uri) throws IOException {
		this.connection = new Socket(uri.getHost(), uri.getPort());
		this.connection.setSoTimeout(PATIENCE_MS);
	}

	/**
	 * Sends a request and waits for the whole answer.
	 * @return the answer, which is no error
	 */
	static HttpMessage exchange(HttpMethod method, URI uri, String body) {
		try (Browser browser = new Browser(uri)) {
			browser.send(method, uri, body.length(), body);
			HttpMessage answer = HttpMessage.read(browser.connection.getInputStream());
			if (answer.status() >= 400) {
				throw new IOException("The gateway answers " + answer);
			}
			return answer;
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	/** Waits for the beginning of the answer. */
	void awaitAnswer() throws IOException {
		this.connection.getInputStream().read();
	}

	/** Sends a request, or the beginning of one. */
	void send(HttpMethod method, URI uri, int length, String body) throws IOException {
		String head = String.join("\r\n", method + " " + uri.getRawPath() + " HTTP/1.1", "Host: " + uri.getAuthority(),
				"Connection: close", "Content-Type: text/plain", "Content-Length: " + length, "", "");
		this.connection.getOutputStream().write((head + body).getBytes(ISO_8859_1));
	}

	@Override
	public void close() throws IOException {
		this.connection.close();
	}

}
