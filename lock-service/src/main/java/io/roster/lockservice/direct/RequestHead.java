package io.roster.lockservice.direct;

import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.Locale;
import java.util.Set;

import jakarta.servlet.http.HttpServletRequest;
import org.jspecify.annotations.Nullable;

import org.springframework.http.HttpHeaders;

/**
 * The first line and the headers of a request. This takes only the plainest form of
 * HTTP/1.1, and leaves all others to Tomcat. So both always agree where a request ends.
 *
 * @param path the path as it was sent, with the query
 * @param likeness the method and all headers by which filters may tell requests apart
 * @param length the bytes before the body
 * @param bodyLength the bytes of the body
 */
record RequestHead(String path, String likeness, int length, int bodyLength) {

	private static final String LENGTH = "content-length";

	private static final int MAX_LENGTH_DIGITS = 5;

	private static final String LINE_END = "\r\n";

	private static final String VERSION = " HTTP/1.1";

	/** Proxies and tracers give each request its own, and nothing here reads them. */
	private static final Set<String> UNREAD = Set.of("traceparent", "tracestate", "x-request-id");

	/**
	 * Reads the head of a request.
	 * @param bytes the beginning of a request
	 * @return {@code null} if the head is not complete, or has another form
	 */
	static @Nullable RequestHead parse(byte[] bytes) {
		String text = new String(bytes, StandardCharsets.ISO_8859_1);
		int end = lineEnd(text, 0);
		int space = text.indexOf(' ');
		int version = end - VERSION.length();
		if (space <= 0 || space >= version || !text.startsWith(VERSION, version)) {
			return null;
		}
		StringBuilder likeness = new StringBuilder(text.length()).append(text, 0, space);
		int bodyLength = -1;
		for (int begin = end + 2; !text.startsWith(LINE_END, begin); begin = end + 2) {
			end = lineEnd(text, begin);
			int colon = text.indexOf(':', begin);
			if (colon < 0 || colon > end) {
				return null;
			}
			String name = text.substring(begin, colon).toLowerCase(Locale.ROOT);
			String value = text.substring(colon + 1, end).strip();
			if (!name.equals(LENGTH)) {
				append(likeness, name, value);
			}
			else if (bodyLength < 0 && isLength(value)) {
				bodyLength = Integer.parseInt(value);
			}
			else {
				return null;
			}
		}
		return new RequestHead(text.substring(space + 1, version), likeness.toString(), end + 4,
				Math.max(bodyLength, 0));
	}

	/** Negative unless the line is complete, and has only printable ASCII characters. */
	private static int lineEnd(String text, int begin) {
		int end = begin;
		while (end < text.length() && text.charAt(end) >= ' ' && text.charAt(end) <= '~') {
			end++;
		}
		return text.startsWith(LINE_END, end) ? end : -1;
	}

	private static boolean isLength(String value) {
		return !value.isEmpty() && value.length() <= MAX_LENGTH_DIGITS && value.chars().allMatch(Character::isDigit);
	}

	/**
	 * The likeness of a request that Tomcat has parsed.
	 * @return {@code null} if a header changes how the request or its connection goes on
	 */
	static @Nullable String likeness(HttpServletRequest request) {
		if (!request.getProtocol().equals(VERSION.strip())) {
			return null;
		}
		StringBuilder likeness = new StringBuilder(request.getMethod());
		for (String sent : Collections.list(request.getHeaderNames())) {
			String name = sent.toLowerCase(Locale.ROOT);
			for (String value : Collections.list(request.getHeaders(sent))) {
				if (isOfTheConnection(name, value)) {
					return null;
				}
				if (!name.equals(LENGTH)) {
					append(likeness, name, value);
				}
			}
		}
		return likeness.toString();
	}

	private static boolean isOfTheConnection(String name, String value) {
		return name.equalsIgnoreCase(HttpHeaders.TRANSFER_ENCODING) || name.equalsIgnoreCase(HttpHeaders.EXPECT)
				|| name.equalsIgnoreCase(HttpHeaders.UPGRADE)
				|| (name.equalsIgnoreCase(HttpHeaders.CONNECTION) && !value.equalsIgnoreCase("keep-alive"));
	}

	private static void append(StringBuilder likeness, String name, String value) {
		likeness.append('\n').append(name).append(':').append(UNREAD.contains(name) ? "" : value);
	}

}
