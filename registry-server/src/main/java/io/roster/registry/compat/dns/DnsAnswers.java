package io.roster.registry.compat.dns;

import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.roster.discovery.Instance;
import io.roster.discovery.directory.Directory;
import lombok.extern.slf4j.Slf4j;
import org.jspecify.annotations.Nullable;
import org.xbill.DNS.AAAARecord;
import org.xbill.DNS.ARecord;
import org.xbill.DNS.Address;
import org.xbill.DNS.CNAMERecord;
import org.xbill.DNS.DClass;
import org.xbill.DNS.ExtendedFlags;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Header;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.OPTRecord;
import org.xbill.DNS.Opcode;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.SOARecord;
import org.xbill.DNS.SRVRecord;
import org.xbill.DNS.Section;
import org.xbill.DNS.TextParseException;
import org.xbill.DNS.Type;

/**
 * Answers queries from the directory: authoritative for one zone, and for nothing else.
 * Only instances that are UP are told. Blocks nowhere; safe for use by many threads.
 *
 * @see <a href="https://www.rfc-editor.org/rfc/rfc1035">RFC 1035</a>,
 * <a href="https://www.rfc-editor.org/rfc/rfc2782">RFC 2782 (SRV)</a>,
 * <a href="https://www.rfc-editor.org/rfc/rfc2308">RFC 2308 (negative answers)</a>,
 * <a href="https://www.rfc-editor.org/rfc/rfc6891">RFC 6891 (EDNS)</a>
 */
@Slf4j
final class DnsAnswers {

	/** The size for queries. It avoids fragments, as the DNS flag day 2020 advises. */
	private static final int ADVERTISED_UDP = 1232;

	/** Limits the traffic that a query with a forged sender can cause. */
	private static final int LARGEST_UDP = 8192;

	private static final int SMALLEST_UDP = 512;

	static final int LARGEST_TCP = 65_535;

	/** With their addresses they fit into 64 kB. */
	private static final int MOST_INSTANCES = 500;

	/** An SRV record has 16 bits for it. */
	private static final int HIGHEST_WEIGHT = 65_535;

	private static final int HOUR = 3600;

	private final Directory directory;

	private final Name zone;

	private final DnsQuestion questions;

	private final long ttl;

	private final SOARecord soa;

	DnsAnswers(Directory directory, DnsProperties properties) {
		this.directory = directory;
		this.ttl = properties.ttl().toSeconds();
		try {
			this.zone = Name.fromString(properties.zone());
			this.soa = new SOARecord(this.zone, DClass.IN, this.ttl, this.zone,
					Name.fromString("hostmaster", this.zone), 1, HOUR, HOUR, HOUR, this.ttl);
		}
		catch (TextParseException ex) {
			throw new IllegalArgumentException(
					"roster.dns.zone must be a name of DNS, and not '" + properties.zone() + "'", ex);
		}
		this.questions = new DnsQuestion(directory, this.zone);
	}

	/**
	 * Answers a query that came by UDP.
	 * @param query what was received
	 * @return the answer, cut off and marked so (TC) where the asker takes less;
	 * {@code null} for what is to be ignored
	 */
	byte @Nullable [] udp(byte[] query) {
		return answer(query, (read) -> {
			OPTRecord edns = read.getOPT();
			return (edns != null) ? Math.max(SMALLEST_UDP, Math.min(edns.getPayloadSize(), LARGEST_UDP)) : SMALLEST_UDP;
		});
	}

	/**
	 * Answers a query that came by TCP.
	 * @param query what was received
	 * @return the answer; {@code null} for what is to be ignored
	 */
	byte @Nullable [] tcp(byte[] query) {
		return answer(query, (read) -> LARGEST_TCP);
	}

	/**
	 * As BIND, unbound and CoreDNS do: whoever sends a query that cannot be read learns
	 * it, if there is a header. An answer is never answered, because two servers could
	 * send each other errors for ever.
	 */
	private byte @Nullable [] answer(byte[] query, ToIntFunction<Message> takes) {
		Header asked = header(query);
		if (asked == null || asked.getFlag(Flags.QR)) {
			return null;
		}
		Message answer = answerTo(asked);
		try {
			Message read = new Message(query);
			return DnsTruncation.toWire(answer(answer, read), takes.applyAsInt(read));
		}
		catch (IOException ex) {
			log.debug("no query of DNS", ex);
			answer.getHeader().setRcode((asked.getOpcode() == Opcode.QUERY) ? Rcode.FORMERR : Rcode.NOTIMP);
			return answer.toWire();
		}
	}

	private static @Nullable Header header(byte[] query) {
		try {
			return new Header(query);
		}
		catch (IOException ex) {
			log.debug("no message of DNS", ex);
			return null;
		}
	}

	private static Message answerTo(Header asked) {
		Message answer = new Message(asked.getID());
		answer.getHeader().setFlag(Flags.QR);
		answer.getHeader().setOpcode(asked.getOpcode());
		if (asked.getFlag(Flags.RD)) {
			answer.getHeader().setFlag(Flags.RD);
		}
		return answer;
	}

	private Message answer(Message answer, Message query) {
		Record question = query.getQuestion();
		if (question != null) {
			answer.addRecord(question, Section.QUESTION);
		}
		OPTRecord edns = query.getOPT();
		if (edns != null && edns.getVersion() != 0) {
			// BADVERS is 16: its upper bits stand in the OPT record, and the lower ones
			// are those of NOERROR.
			answer.addRecord(new OPTRecord(ADVERTISED_UDP, 1, 0), Section.ADDITIONAL);
			return answer;
		}
		answer.getHeader().setRcode(fill(answer, query, question));
		if (edns != null) {
			// RFC 3225: a resolver that finds another DO bit may ask without EDNS.
			answer.addRecord(new OPTRecord(ADVERTISED_UDP, 0, 0, edns.getFlags() & ExtendedFlags.DO),
					Section.ADDITIONAL);
		}
		return answer;
	}

	private int fill(Message answer, Message query, @Nullable Record question) {
		Header asked = query.getHeader();
		if (asked.getOpcode() != Opcode.QUERY) {
			return Rcode.NOTIMP;
		}
		// RFC 6891 has at most one OPT record.
		long edns = query.getSection(Section.ADDITIONAL).stream().filter(OPTRecord.class::isInstance).count();
		if (question == null || asked.getCount(Section.QUESTION) != 1 || edns > 1) {
			return Rcode.FORMERR;
		}
		boolean ours = question.getName().subdomain(this.zone) && question.getDClass() == DClass.IN
				&& question.getType() != Type.AXFR && question.getType() != Type.IXFR;
		if (!ours) {
			return Rcode.REFUSED;
		}
		if (!this.directory.loaded()) {
			return Rcode.SERVFAIL;
		}
		answer.getHeader().setFlag(Flags.AA);
		Optional<DnsQuestion.Found> found = this.questions.find(question.getName());
		found.ifPresent((each) -> records(answer, question, each));
		if (answer.getSection(Section.ANSWER).isEmpty()) {
			answer.addRecord(this.soa, Section.AUTHORITY);
		}
		return found.isPresent() ? Rcode.NOERROR : Rcode.NXDOMAIN;
	}

	private void records(Message answer, Record question, DnsQuestion.Found found) {
		Name name = question.getName();
		int type = question.getType();
		// Who takes the first one takes another one each time.
		List<Instance> all = new ArrayList<>(found.instances());
		Collections.shuffle(all);
		List<Instance> up = all.stream().filter(Instance::routable).limit(MOST_INSTANCES).toList();
		boolean any = type == Type.ANY;
		if (name.equals(this.zone)) {
			if (type == Type.SOA || any) {
				answer.addRecord(this.soa, Section.ANSWER);
			}
			return;
		}
		if (type == Type.A || type == Type.AAAA || any) {
			up.stream()
				.flatMap((instance) -> address(name, instance).stream())
				.filter((record) -> any || record.getType() == type)
				.distinct()
				.forEach((record) -> answer.addRecord(record, Section.ANSWER));
		}
		if (type == Type.A || type == Type.AAAA || type == Type.CNAME) {
			alias(name, up).ifPresent((record) -> answer.addRecord(record, Section.ANSWER));
		}
		if ((type == Type.SRV || any) && found.service()) {
			up.forEach((instance) -> service(answer, name, instance));
		}
	}

	/**
	 * Returns a CNAME record for the first host name, as Consul does. In a resolver's
	 * cache, this record hides all others of its name. So there is none if an instance
	 * has an IP address, or if the name is meant for SRV queries.
	 */
	private Optional<Record> alias(Name name, List<Instance> instances) {
		boolean hasIpAddress = instances.stream().anyMatch((instance) -> address(name, instance).isPresent());
		if (hasIpAddress || name.getLabelString(0).startsWith("_")) {
			return Optional.empty();
		}
		for (Instance instance : instances) {
			Name host = target(instance);
			if (host != null && !host.equals(name)) {
				return Optional.of(new CNAMERecord(name, DClass.IN, this.ttl, host));
			}
		}
		return Optional.empty();
	}

	private void service(Message answer, Name name, Instance instance) {
		Name target = target(instance);
		Integer port = instance.port();
		if (target == null || port == null) {
			return;
		}
		int weight = Math.min(instance.weight(), HIGHEST_WEIGHT);
		answer.addRecord(new SRVRecord(name, DClass.IN, this.ttl, 0, weight, port, target), Section.ANSWER);
		if (target.subdomain(this.zone)) {
			address(target, instance).ifPresent((record) -> answer.addRecord(record, Section.ADDITIONAL));
		}
	}

	/** An address that is a name stands for itself; the others get names of their own. */
	private @Nullable Name target(Instance instance) {
		String address = instance.address();
		if (address == null) {
			return null;
		}
		try {
			if (literal(address).isEmpty()) {
				return Name.fromString(address.endsWith(".") ? address : address + ".");
			}
			String service = Stream.of(instance.name().split("\\.", -1))
				.map(DnsAnswers::escape)
				.collect(Collectors.joining("."));
			return Name.fromString(escape(DnsQuestion.label(instance)) + "." + service + "." + this.zone);
		}
		catch (TextParseException ex) {
			// A service whose name does not fit into DNS is not in it.
			log.debug("{} has no name in DNS", instance.path(), ex);
			return null;
		}
	}

	private static String escape(String label) {
		StringBuilder escaped = new StringBuilder();
		for (byte each : label.toLowerCase(Locale.ROOT).getBytes(StandardCharsets.UTF_8)) {
			int code = each & 0xff;
			boolean plain = (code < 0x80 && Character.isLetterOrDigit(code)) || code == '-' || code == '_';
			escaped.append(plain ? Character.toString(code) : "\\%03d".formatted(code));
		}
		return escaped.toString();
	}

	private Optional<Record> address(Name name, Instance instance) {
		return Optional.ofNullable(instance.address())
			.flatMap(DnsAnswers::literal)
			.map((address) -> (address instanceof Inet4Address) ? new ARecord(name, DClass.IN, this.ttl, address)
					: new AAAARecord(name, DClass.IN, this.ttl, address));
	}

	/** Asks nobody. */
	private static Optional<InetAddress> literal(String address) {
		try {
			return Optional.of(Address.getByAddress(address));
		}
		catch (UnknownHostException ex) {
			return Optional.empty();
		}
	}

}
