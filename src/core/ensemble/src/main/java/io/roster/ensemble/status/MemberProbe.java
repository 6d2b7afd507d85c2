package io.roster.ensemble.status;

import java.io.EOFException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.security.cert.CertificateException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import javax.net.ssl.SSLContext;

import io.roster.ensemble.status.FourLetterWord.Answer;
import io.roster.ensemble.status.MemberStatus.Role;
import org.jspecify.annotations.Nullable;

/**
 * Asks one member. {@code srvr} is always allowed and suffices; {@code conf} adds the id
 * and the list of servers; {@code mntr} stands in where a server was built without
 * {@code srvr}.
 */
record MemberProbe(MemberAddress address, long deadline, @Nullable Supplier<SSLContext> tls) {

	private static final Pattern OTHER_ADDRESSES = Pattern.compile("\\|[^|;]*:\\d+:\\d+");

	private static final Pattern NOT_PRINTABLE = Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}]+");

	/** Java has no types for these failures. */
	private static final Pattern CLOSED = Pattern.compile("Connection reset|Broken pipe");

	private static final int MAX_TEXT = 1_000;

	/**
	 * What a member said.
	 *
	 * @param status its status
	 * @param servers the members that it knows; empty where it does not tell
	 */
	record Reply(MemberStatus status, List<ServerEntry> servers) {
	}

	Reply ask() {
		try {
			Answer srvr = ask("srvr");
			if (srvr.isUseful()) {
				return withConf(fromSrvr(fields(srvr.text(), ':')));
			}
			if (srvr.text().isEmpty()) {
				return unreachable(MemberStatus.CLOSING);
			}
			if (!srvr.isServing()) {
				return new Reply(MemberStatus.notServing(this.address, reason(srvr)), List.of());
			}
			Answer mntr = ask("mntr");
			if (mntr.isUseful()) {
				return withConf(fromMntr(fields(mntr.text(), '\t')));
			}
			return unreachable(mntr.isServing() ? MemberStatus.HIDING : MemberStatus.LOOKING);
		}
		catch (IOException ex) {
			return unreachable(explain(ex));
		}
		catch (IllegalArgumentException ex) {
			return unreachable("answers as no ZooKeeper member does (" + ex.getMessage() + ")");
		}
	}

	private Answer ask(String word) throws IOException {
		return FourLetterWord.ask(this.address, word, this.deadline, this.tls);
	}

	private Reply unreachable(String problem) {
		return new Reply(MemberStatus.unreachable(this.address, printable(problem)), List.of());
	}

	/** A member of Roster adds the line "Reason: ..." to ZooKeeper's usual answer. */
	private static @Nullable String reason(Answer srvr) {
		String reason = printable(fields(srvr.text(), ':').getOrDefault("Reason", ""));
		return reason.isEmpty() ? null : reason;
	}

	/** Limits a text from the network, and removes its control characters. */
	private static String printable(String text) {
		String line = NOT_PRINTABLE.matcher(text).replaceAll(" ").strip();
		if (line.codePointCount(0, line.length()) <= MAX_TEXT) {
			return line;
		}
		return line.substring(0, line.offsetByCodePoints(0, MAX_TEXT)) + "...";
	}

	private static String explain(IOException ex) {
		if (ex instanceof SocketTimeoutException) {
			return EnsembleStatus.TOO_LATE;
		}
		if (ex instanceof UnknownHostException) {
			return "has a host name that is not known";
		}
		if (ex.getCause() instanceof CertificateException) {
			return MemberStatus.UNTRUSTED;
		}
		String message = String.valueOf(ex.getMessage());
		if (ex instanceof ConnectException && message.contains("refused")) {
			return MemberStatus.REFUSING;
		}
		boolean isClosed = ex.getCause() instanceof EOFException || CLOSED.matcher(message).find();
		return isClosed ? MemberStatus.CLOSING : "cannot be reached (" + message + ")";
	}

	private MemberStatus fromSrvr(Map<String, String> fields) {
		String latency = fields.getOrDefault("Latency min/avg/max", "0/0/0");
		return status(fields.get("Mode"), Long.decode(fields.getOrDefault("Zxid", "0x0")),
				fields.get("Zookeeper version"), fields.getOrDefault("Connections", "0"), latency.split("/", -1)[1]);
	}

	/** Only the leader's mntr tells a zxid. */
	private MemberStatus fromMntr(Map<String, String> fields) {
		return status(fields.get("zk_server_state"), null, fields.get("zk_version"),
				fields.getOrDefault("zk_num_alive_connections", "0"), fields.getOrDefault("zk_avg_latency", "0"));
	}

	private MemberStatus status(@Nullable String mode, @Nullable Long zxid, @Nullable String version,
			String connections, String latency) {
		Role role = Stream.of(Role.values())
			.filter((each) -> each.text().equalsIgnoreCase(mode))
			.findFirst()
			.orElse(Role.UNREACHABLE);
		if (role == Role.UNREACHABLE) {
			return MemberStatus.unreachable(this.address, printable("answers with the unknown mode '" + mode + "'"));
		}
		return new MemberStatus(null, this.address, role, role != Role.OBSERVER,
				(zxid != null) ? Long.valueOf(zxid >>> 32) : null, zxid, shortVersion(version),
				Math.max(0, Integer.parseInt(connections) - 1), Double.valueOf(latency), null);
	}

	/** The version without the commit and the date of its build. */
	private static @Nullable String shortVersion(@Nullable String version) {
		return (version != null) ? version.split("-", 2)[0].strip() : null;
	}

	private Reply withConf(MemberStatus status) {
		try {
			Answer conf = ask("conf");
			Map<String, String> fields = conf.isUseful() ? fields(conf.text(), '=') : Map.of();
			List<ServerEntry> servers = servers(fields);
			int id = Integer.parseInt(fields.getOrDefault("serverId", "0"));
			// A standalone member says 0, too, and has no list.
			boolean known = id > 0 || servers.stream().anyMatch((server) -> server.id() == id);
			return new Reply(known ? status.withId(id) : status, servers);
		}
		catch (IOException | IllegalArgumentException ex) {
			// No answer, or an id or an address that only ZooKeeper understands.
			return new Reply(status, List.of());
		}
	}

	private static List<ServerEntry> servers(Map<String, String> fields) {
		List<ServerEntry> servers = new ArrayList<>();
		fields.forEach((name, value) -> {
			if (name.startsWith("server.")) {
				// Of a server with several addresses the first will do.
				String first = OTHER_ADDRESSES.matcher(value).replaceAll("");
				servers.add(ServerEntry.parse(Integer.parseInt(name.substring("server.".length())), first));
			}
		});
		return servers;
	}

	static Map<String, String> fields(String text, char separator) {
		Map<String, String> fields = new HashMap<>();
		text.lines().forEach((line) -> {
			int end = line.indexOf(separator);
			if (end > 0) {
				fields.put(line.substring(0, end).strip(), line.substring(end + 1).strip());
			}
		});
		return fields;
	}

}
