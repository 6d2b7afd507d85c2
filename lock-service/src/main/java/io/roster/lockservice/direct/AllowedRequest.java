package io.roster.lockservice.direct;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.Set;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.apache.tomcat.util.http.FastHttpDateFormat;

import org.springframework.http.HttpHeaders;

/**
 * A request that all filters have let pass, and what they have put into its answer.
 */
final class AllowedRequest {

	/** Then the filters look again: the issuer of a token may have withdrawn its key. */
	private static final Duration LIFETIME = Duration.ofSeconds(10);

	/** Tomcat closes the connection after these. */
	private static final Set<Integer> LAST_ANSWERS = Set.of(400, 408, 411, 413, 414, 500, 501, 503);

	private final String likeness;

	/** The limit for bodies is not known here, so a longer one takes the whole way. */
	private final long longestBody;

	private final String answerHeaders;

	private final String keepAliveHeaders;

	private final DirectRoute route;

	private final long end = System.nanoTime() + LIFETIME.toNanos();

	AllowedRequest(String likeness, HttpServletRequest request, HttpServletResponse response, int keepAliveMillis,
			DirectRoute route) {
		this.likeness = likeness;
		this.longestBody = Math.max(request.getContentLengthLong(), 0);
		StringBuilder headers = new StringBuilder();
		response.getHeaderNames()
			.stream()
			.distinct()
			.forEach((name) -> response.getHeaders(name).forEach((value) -> append(headers, name, value)));
		this.answerHeaders = headers.toString();
		this.keepAliveHeaders = (request.getHeader(HttpHeaders.CONNECTION) != null && keepAliveMillis > 0)
				? "Keep-Alive: timeout=" + keepAliveMillis / 1000 + "\r\nConnection: keep-alive\r\n" : "";
		this.route = route;
	}

	boolean isLike(RequestHead head) {
		return head.bodyLength() <= this.longestBody && head.likeness().equals(this.likeness) && !isOver();
	}

	/** Whether this entry allows all requests that an older entry allows. */
	boolean covers(AllowedRequest older) {
		return older.longestBody <= this.longestBody && older.likeness.equals(this.likeness);
	}

	boolean isOver() {
		return System.nanoTime() - this.end > 0;
	}

	DirectRoute route() {
		return this.route;
	}

	static boolean isLast(int status) {
		return LAST_ANSWERS.contains(status);
	}

	/** The bytes of an answer, as Tomcat would write them. */
	byte[] answer(int status, HttpHeaders headers, byte[] body) {
		StringBuilder head = new StringBuilder(1024).append("HTTP/1.1 ").append(status).append(" \r\n");
		head.append(this.answerHeaders);
		headers.forEach((name, values) -> values.forEach((value) -> append(head, name, value)));
		append(head, HttpHeaders.CONTENT_LENGTH, Integer.toString(body.length));
		append(head, HttpHeaders.DATE, FastHttpDateFormat.getCurrentDate());
		head.append(isLast(status) ? "Connection: close\r\n" : this.keepAliveHeaders).append("\r\n");
		byte[] whole = Arrays.copyOf(head.toString().getBytes(StandardCharsets.ISO_8859_1),
				head.length() + body.length);
		System.arraycopy(body, 0, whole, head.length(), body.length);
		return whole;
	}

	private static void append(StringBuilder head, String name, String value) {
		head.append(name).append(": ").append(value).append("\r\n");
	}

}
