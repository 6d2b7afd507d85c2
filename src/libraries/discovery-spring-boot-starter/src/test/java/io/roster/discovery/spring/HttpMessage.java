package io.roster.discovery.spring;

import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

/**
 * A request or an answer, as it stands on the connection.
 *
 * @param start the words of the first line
 * @param headers by their names, in any case
 */
public record HttpMessage(List<String> start, Map<String, List<String>> headers, String body) {

	/**
	 * Reads the next one.
	 * @throws EOFException if the other side goes away before the end
	 */
	public static HttpMessage read(InputStream in) throws IOException {
		List<String> start = List.of(readLine(in).split(" ", 3));
		Map<String, List<String>> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
		for (String line = readLine(in); !line.isEmpty(); line = readLine(in)) {
			String[] header = line.split(":", 2);
			headers.computeIfAbsent(header[0], (name) -> new ArrayList<>()).add(header[1].strip());
		}
		return new HttpMessage(start, headers, readBody(in, headers));
	}

	private static String readBody(InputStream in, Map<String, List<String>> headers) throws IOException {
		if (!headers.containsKey("Transfer-Encoding")) {
			return read(in, Integer.parseInt(headers.getOrDefault("Content-Length", List.of("0")).get(0)));
		}
		StringBuilder body = new StringBuilder();
		String chunk;
		do {
			chunk = read(in, Integer.parseInt(readLine(in), 16));
			readLine(in);
			body.append(chunk);
		}
		while (!chunk.isEmpty());
		return body.toString();
	}

	private static String read(InputStream in, int length) throws IOException {
		byte[] bytes = in.readNBytes(length);
		if (bytes.length < length) {
			throw new EOFException("It ends after " + bytes.length + " of " + length + " bytes");
		}
		return new String(bytes, ISO_8859_1);
	}

	private static String readLine(InputStream in) throws IOException {
		ByteArrayOutputStream line = new ByteArrayOutputStream();
		for (int read = in.read(); read != '\n'; read = in.read()) {
			if (read < 0) {
				throw new EOFException("It ends after '" + line + "'");
			}
			line.write(read);
		}
		return line.toString(ISO_8859_1).strip();
	}

	public String method() {
		return this.start.get(0);
	}

	public String path() {
		return this.start.get(1);
	}

	public int status() {
		return Integer.parseInt(this.start.get(1));
	}

}
