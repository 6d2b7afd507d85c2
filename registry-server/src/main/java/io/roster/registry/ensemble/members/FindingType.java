package io.roster.registry.ensemble.members;

import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import io.roster.registry.shared.findings.Level;
import lombok.RequiredArgsConstructor;

/**
 * The codes of the findings about the ensemble, each with its cause and its remedy. The
 * commands and the console show these texts. The console's translations use the same
 * codes and placeholders.
 */
@RequiredArgsConstructor
enum FindingType {

	NO_QUORUM(Level.CRITICAL,
			"ZooKeeper has no quorum: too few members serve (needed: {needed} of {all}). Nothing can be written.",
			"Repair the members that do not serve, and delete no data. See 'Check the members' in 'Operate Roster'."),

	QUORUM_UNKNOWN(Level.CRITICAL,
			"ZooKeeper does not serve this server, and the quorum is unknown: too few members report their state.",
			"Run 'roster status' on another machine. If Roster works there, check the network of this machine."),

	NOT_CONNECTED(Level.CRITICAL, "ZooKeeper has a quorum, but this server is not connected to it.",
			"Use another server meanwhile. Repair the member that this server connects to, or read this server's log."),

	SERVER_REFUSED(Level.CRITICAL, "This server cannot read from ZooKeeper: {reason}.",
			"Remove the cause. If you change a setting of this server, restart it."),

	CHROOT_MISSING(Level.CRITICAL,
			"The chroot {path} does not exist in ZooKeeper, and could not be created. Nothing can be registered or locked.",
			"Create it, with all permissions for Roster: no restart is needed. Or correct spring.cloud.zookeeper.connect-string."),

	CERTIFICATE_EXPIRED(Level.CRITICAL, "The certificate '{subject}' of {place} expired at {date}.",
			"Renew it before you restart anything: new connections fail. See 'RosterServerCertificateExpires' in 'Operate Roster'."),

	DATA_DIFFERS(Level.WARNING, "The data of the ZooKeeper members differs.",
			"Restart no member yet. See 'A member has missed writes' in 'Operate Roster'."),

	MEMBER_ALONE(Level.WARNING, "ZooKeeper member {member} runs alone, with data and locks of its own.",
			"Stop it at once, give it the list of members, and replace its data."),

	PORT_BLOCKED(Level.WARNING,
			"ZooKeeper member {member} runs, but another member cannot reach its port {port}. If it is elected, the quorum can be lost.",
			"Open port {port} of that machine to all other members in the firewall. No restart is needed."),

	MEMBER_DOWN(Level.WARNING, "ZooKeeper member {member} is down: it refuses connections.",
			"Read its log, and start it. If it runs, check that no firewall rejects its port."),

	/**
	 * The remedy is part of the reason that the member itself reports.
	 */
	MEMBER_WAITING(Level.WARNING, "ZooKeeper member {member} does not serve.", "{reason}"),

	MEMBER_WITHOUT_MAJORITY(Level.WARNING, "ZooKeeper member {member} runs, and waits for a majority.",
			"First repair the other members."),

	MEMBER_WITHOUT_LEADER(Level.WARNING, "ZooKeeper member {member} runs, and waits for a leader.",
			"First open the port that cannot be reached."),

	MEMBER_READ_ONLY(Level.WARNING, "ZooKeeper member {member} is read-only, because it has no quorum.",
			"Check that a majority of the voting members runs, and that this member reaches them."),

	MEMBER_CANNOT_JOIN(Level.WARNING, "ZooKeeper member {member} runs, but has not joined the other members.",
			"If this lasts, read its log. Compare the list of members and the TLS settings. "
					+ "Check that the members reach each other by name, at the ports 2888 and 3888."),

	MEMBER_CANNOT_LOG_IN(Level.WARNING, "ZooKeeper member {member} runs, but has not joined the other members.",
			"If this lasts, check that roster.zookeeper.password and roster.zookeeper.username are the same on all "
					+ "machines: the members log in to each other with them. Then compare the list of members and "
					+ "the TLS settings, and check the ports 2888 and 3888."),

	MEMBER_UNREACHABLE(Level.WARNING, "ZooKeeper member {member} is in an unknown state: it {reason}.",
			"Check that its machine runs, and that the name and the firewall let this server reach that port."),

	MEMBER_CLOSING(Level.WARNING,
			"ZooKeeper member {member} is in an unknown state: it closes new connections without an answer.",
			"See maxClientCnxns in 'Run many applications'. If that limit is not reached, compare the TLS settings."),

	MEMBER_UNTRUSTED(Level.WARNING,
			"ZooKeeper member {member} is in an unknown state: this server does not accept its certificate.",
			"Check the certificate's names, dates and issuer, or set the same roster.embedded.tls-secret on all machines."),

	MEMBER_HIDING(Level.WARNING, "ZooKeeper member {member} is in an unknown state: it does not allow srvr.",
			"Add srvr and conf to its 4lw.commands.whitelist."),

	DISK_LOW(Level.WARNING, "ZooKeeper member {member} has only {freeMb} MB free on the disk of {path}.",
			"Make room, or enlarge the disk: a member with a full disk stops serving. Delete no files of ZooKeeper by hand."),

	ADDRESS_UNLISTED(Level.WARNING,
			"ZooKeeper does not serve at {member}, and the members' own list does not have this address.",
			"If it is not another name of a member, remove it from spring.cloud.zookeeper.connect-string."),

	CERTIFICATE_EXPIRES(Level.NOTICE, "The certificate '{subject}' of {place} expires at {date}.",
			"Renew it. See 'RosterServerCertificateExpires' in 'Operate Roster'."),

	VOTERS_UNKNOWN(Level.NOTICE, "The voting members of ZooKeeper are unknown: this server knows only observers.",
			"To see them, add conf to the observers' 4lw.commands.whitelist, or add the voting members to "
					+ "spring.cloud.zookeeper.connect-string."),

	MEMBER_INDIRECT(Level.NOTICE,
			"ZooKeeper member {member} cannot be reached from this server, but still has a session in the ensemble.",
			"If this lasts, open that port to the other members in the firewall.");

	private static final Pattern PLACEHOLDER = Pattern.compile("\\{(\\w+)}");

	private final Level level;

	private final String detail;

	private final String action;

	/**
	 * Returns the code of this type in the API, such as {@code member-down}.
	 */
	String code() {
		return name().toLowerCase(Locale.ROOT).replace('_', '-');
	}

	/** Creates a finding. The values replace the placeholders in the texts. */
	EnsembleFinding toFinding(Map<String, String> values) {
		return new EnsembleFinding(code(), this.level, replacePlaceholders(this.detail, values),
				replacePlaceholders(this.action, values), new TreeMap<>(values));
	}

	private static String replacePlaceholders(String text, Map<String, String> values) {
		return PLACEHOLDER.matcher(text)
			.replaceAll((found) -> Matcher.quoteReplacement(values.getOrDefault(found.group(1), found.group())));
	}

}
