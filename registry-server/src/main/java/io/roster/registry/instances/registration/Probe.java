package io.roster.registry.instances.registration;

import java.time.Duration;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.roster.http.problem.InvalidRequestException;
import org.jspecify.annotations.Nullable;

/**
 * A call by which registry-server checks an instance; immutable. The address is always
 * that of the instance.
 *
 * @param address a host name or an IP address
 * @param port from 1 to 65535
 * @param secure whether the call uses TLS
 * @param path the path and the query of an HTTP request; {@code null} to open a
 * connection and nothing else
 * @param method GET or HEAD
 * @param headers more headers of the request
 * @param intervalMs the time from one call to the next one, in milliseconds
 * @param timeoutMs the longest time for a call, in milliseconds
 * @param successes after how many calls in a row the check passes
 * @param failures after how many calls in a row the check fails
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record Probe(String address, int port, boolean secure, @Nullable String path, String method,
		Map<String, String> headers, long intervalMs, long timeoutMs, int successes, int failures) {

	/** The shortest interval. */
	public static final Duration SHORTEST = Duration.ofSeconds(1);

	private static final int MOST_HEADERS = 20;

	/** RFC 9110, section 5.1. */
	private static final Pattern HEADER = Pattern.compile("[A-Za-z0-9!#$%&'*+.^_`|~-]{1,100}");

	/** Visible characters and blanks: a line break would begin another header. */
	private static final Pattern VALUE = Pattern.compile("[ -~]{0,4000}");

	/** These belong to the connection. */
	private static final Set<String> OWN_HEADERS = Set.of("connection", "content-length", "transfer-encoding",
			"upgrade", "expect", "te", "trailer");

	/**
	 * Checks the headers of a request. Those that control the connection are left out, as
	 * by Consul's HTTP client. {@code Host} changes no more than this header: the call
	 * goes to the address of the instance.
	 * @param headers the headers that somebody asks for
	 * @return the headers to send
	 * @throws InvalidRequestException if they would make another request
	 */
	public static Map<String, String> requireHeaders(Map<String, String> headers) {
		if (headers.size() > MOST_HEADERS) {
			throw new InvalidRequestException("headers", "A check has at most " + MOST_HEADERS + " headers.");
		}
		headers.forEach((name, value) -> {
			if (!HEADER.matcher(name).matches() || !VALUE.matcher(value).matches()) {
				throw new InvalidRequestException("headers", "A check cannot send the header '" + name + "'.");
			}
		});
		Map<String, String> sent = new HashMap<>(headers);
		sent.keySet().removeIf((name) -> OWN_HEADERS.contains(name.toLowerCase(Locale.ROOT)));
		return Map.copyOf(sent);
	}

	/**
	 * How much text the probe has.
	 * @return the number of characters
	 */
	int length() {
		return this.address.length() + ((this.path != null) ? this.path.length() : 0)
				+ this.headers.entrySet()
					.stream()
					.mapToInt((header) -> header.getKey().length() + header.getValue().length())
					.sum();
	}

	/**
	 * What the probe does, for people. The query is left out, because it can contain a
	 * password.
	 * @return {@code GET /health at 10.0.0.7:8080}, or {@code TCP at 10.0.0.7:8080}
	 */
	@Override
	public String toString() {
		return ((this.path != null) ? this.method + " " + this.path.split("\\?", 2)[0] : "TCP") + " at " + authority();
	}

	/** Returns the host and the port, as a URL has them. */
	public String authority() {
		return ((this.address.indexOf(':') >= 0) ? "[" + this.address + "]" : this.address) + ":" + this.port;
	}

}
