package io.roster.ensemble.status;

import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

/**
 * A {@code server.N} line of a ZooKeeper configuration, which holds the addresses of one
 * member.
 *
 * @param id the member's id (the N). ZooKeeper documents a range of 1 to 255, but its
 * {@code QuorumPeerConfig} accepts any number
 * @param host the host name or address that the member listens on and other members
 * connect to
 * @param quorumPort the port that followers connect to while the member is the leader
 * @param electionPort the port for leader elections
 * @param observer whether the member follows without voting
 * @param client the client address, or {@code null} if only the member's own
 * configuration specifies it
 */
public record ServerEntry(int id, String host, int quorumPort, int electionPort, boolean observer,
		@Nullable MemberAddress client) {

	private static final String HOST = "(\\[[^\\]]+]|[^:;|\\[\\]]+)";

	private static final Pattern LINE = Pattern
		.compile(HOST + ":(\\d+):(\\d+)(?::(participant|observer))?(?:;(?:" + HOST + ":)?(\\d+))?");

	/**
	 * Creates an entry, rejecting a negative id, a blank host and invalid port numbers.
	 */
	public ServerEntry {
		if (id < 0) {
			throw new IllegalArgumentException("A member's id must not be negative, but is " + id);
		}
		if (host.isBlank()) {
			throw new IllegalArgumentException("server." + id + " needs a host, but it is blank");
		}
		MemberAddress.requirePort("The quorum port of server." + id, quorumPort);
		MemberAddress.requirePort("The election port of server." + id, electionPort);
	}

	/**
	 * Reads the value of a {@code server.N} line, converting host names to lower case. A
	 * client port without a host gets the wildcard address.
	 * @param id the N
	 * @param value
	 * {@code host:quorumPort:electionPort[:participant|observer][;[host:]clientPort]}
	 * @return the entry
	 * @throws IllegalArgumentException if the value has another form
	 */
	public static ServerEntry parse(int id, String value) {
		Matcher line = LINE.matcher(value.strip().toLowerCase(Locale.ROOT));
		if (!line.matches()) {
			throw new IllegalArgumentException("server." + id
					+ " must be host:quorumPort:electionPort[:participant|observer][;[host:]clientPort], but is '"
					+ value + "'");
		}
		String host = MemberAddress.withoutBrackets(line.group(1));
		String source = "server." + id;
		return new ServerEntry(id, host, MemberAddress.parsePort(source, line.group(2)),
				MemberAddress.parsePort(source, line.group(3)), "observer".equals(line.group(4)),
				parseClientAddress(source, line));
	}

	private static @Nullable MemberAddress parseClientAddress(String source, Matcher line) {
		if (line.group(6) == null) {
			return null;
		}
		String host = "0.0.0.0";
		if (line.group(5) != null) {
			host = MemberAddress.withoutBrackets(line.group(5));
		}
		return new MemberAddress(host, MemberAddress.parsePort(source, line.group(6)));
	}

	/**
	 * Returns the address that clients can connect to. A wildcard address is only valid
	 * for listening, so it is replaced by the member's host.
	 * @return the address, or {@code null} if the entry has no client port
	 */
	public @Nullable MemberAddress reachableClient() {
		if (this.client == null || !this.client.isWildcard()) {
			return this.client;
		}
		return new MemberAddress(this.host, this.client.port());
	}

	/**
	 * Returns the address that clients can connect to, assuming the given port if the
	 * entry has no client port. Most ensembles use the same client port on all hosts.
	 * @param port the client port of another member
	 * @return the known or assumed address
	 */
	public MemberAddress reachableClient(int port) {
		MemberAddress known = reachableClient();
		if (known != null) {
			return known;
		}
		return new MemberAddress(this.host, port);
	}

	/**
	 * Returns the member's host with its quorum port.
	 */
	public MemberAddress quorum() {
		return new MemberAddress(this.host, this.quorumPort);
	}

	/**
	 * Returns the member's host with its election port.
	 */
	public MemberAddress election() {
		return new MemberAddress(this.host, this.electionPort);
	}

	/**
	 * Formats this entry as the value of a {@code server.N} line.
	 * @return text that {@link #parse} accepts
	 */
	public String value() {
		String roleSuffix = this.observer ? ":observer" : ":participant";
		String value = MemberAddress.bracketed(this.host) + ":" + this.quorumPort + ":" + this.electionPort
				+ roleSuffix;
		if (this.client == null) {
			return value;
		}
		return value + ";" + this.client;
	}

}
