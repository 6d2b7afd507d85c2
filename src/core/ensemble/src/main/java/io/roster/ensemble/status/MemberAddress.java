package io.roster.ensemble.status;

import java.net.InetSocketAddress;
import java.util.List;
import java.util.stream.Stream;

/**
 * A host and a port, as a connect string names them.
 *
 * @param host a host name or an IP address, IPv6 without brackets
 * @param port the port, 1 to 65535
 */
public record MemberAddress(String host, int port) {

	/**
	 * The address that members listen on by default.
	 */
	public static final String LOOPBACK = "127.0.0.1";

	/**
	 * ZooKeeper's default client port.
	 */
	public static final int DEFAULT_CLIENT_PORT = 2181;

	/**
	 * Creates an address, rejecting a blank host and a port outside the range of 1 to
	 * 65535.
	 */
	public MemberAddress {
		if (host.isBlank()) {
			throw new IllegalArgumentException("An address needs a host, such as 127.0.0.1, but it is blank");
		}
		requirePort("port", port);
	}

	/**
	 * Parses {@code host:port}, {@code [ipv6]:port}, or a host without a port.
	 * @param address the text to parse
	 * @return the address, with port 2181 if none is specified
	 * @throws IllegalArgumentException if the text is malformed
	 */
	public static MemberAddress parse(String address) {
		String text = address.strip();
		int colon = text.lastIndexOf(':');
		boolean hasPort;
		if (text.startsWith("[")) {
			if (colon < 0 && !text.contains("]")) {
				throw new IllegalArgumentException(
						"The address '" + address + "' has no closing bracket; expected [ipv6]:port");
			}
			hasPort = colon >= text.indexOf(']');
		}
		else {
			// Several colons indicate an IPv6 address without a port.
			hasPort = colon >= 0 && text.indexOf(':') == colon;
		}
		if (!hasPort) {
			return new MemberAddress(withoutBrackets(text), DEFAULT_CLIENT_PORT);
		}
		return new MemberAddress(withoutBrackets(text.substring(0, colon)),
				parsePort("address '" + address + "'", text.substring(colon + 1)));
	}

	/**
	 * Parses a connect string of comma-separated addresses, ignoring any chroot suffix.
	 * @param connectString a string such as {@code 127.0.0.1:2181,127.0.0.1:2182/app}
	 * @return the addresses, never empty
	 * @throws IllegalArgumentException if there is no address, or an address is malformed
	 */
	public static List<MemberAddress> parseAll(String connectString) {
		int chroot = connectString.indexOf('/');
		String addresses = (chroot < 0) ? connectString : connectString.substring(0, chroot);
		List<MemberAddress> parsed = Stream.of(addresses.split(",", -1))
			.filter((address) -> !address.isBlank())
			.map(MemberAddress::parse)
			.toList();
		if (parsed.isEmpty()) {
			throw new IllegalArgumentException("The connect string '" + connectString
					+ "' names no member; expected host:port, separated by commas");
		}
		return parsed;
	}

	/**
	 * Resolves the host, which may block for a name lookup.
	 * @return the socket address, which is unresolved if the host name is unknown
	 */
	public InetSocketAddress resolve() {
		return new InetSocketAddress(this.host, this.port);
	}

	/**
	 * Returns whether the host stands for all interfaces, without resolving it.
	 * @return {@code true} for {@code 0.0.0.0}, {@code ::} and {@code 0:0:0:0:0:0:0:0}
	 */
	public boolean isWildcard() {
		return this.host.equals("0.0.0.0") || this.host.equals("::") || this.host.equals("0:0:0:0:0:0:0:0");
	}

	/**
	 * Throws an {@link IllegalArgumentException} that mentions the name unless the port
	 * is from 1 to 65535.
	 */
	static void requirePort(String name, int port) {
		if (port < 1 || port > 65535) {
			throw new IllegalArgumentException(name + " must be a port from 1 to 65535, but is " + port);
		}
	}

	/**
	 * Parses a port number without checking its range.
	 * @param source the origin of the text, for the error message
	 * @throws IllegalArgumentException if the text is not an integer
	 */
	static int parsePort(String source, String text) {
		try {
			return Integer.parseInt(text.strip());
		}
		catch (NumberFormatException ex) {
			throw new IllegalArgumentException(
					"The port in " + source + " must be a number from 1 to 65535, but is '" + text + "'", ex);
		}
	}

	public static String withoutBrackets(String host) {
		if (host.startsWith("[") && host.endsWith("]")) {
			return host.substring(1, host.length() - 1);
		}
		return host;
	}

	@Override
	public String toString() {
		return bracketed(this.host) + ":" + this.port;
	}

	/**
	 * Encloses an IPv6 address in brackets, and returns any other host unchanged.
	 */
	static String bracketed(String host) {
		return (host.indexOf(':') < 0) ? host : "[" + host + "]";
	}

}
