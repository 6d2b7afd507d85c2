package io.roster.ensemble.status;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;

import javax.net.ssl.SSLContext;

import io.roster.ensemble.status.FourLetterWord.Answer;
import org.jspecify.annotations.Nullable;

/**
 * The settings of an ensemble as its members tell them. Nothing is guessed: what a member
 * does not tell is not there.
 *
 * @param members one for each that is known
 */
public record EnsembleSettings(List<MemberSettings> members) {

	private static final String SERVER = "server.";

	/** ZooKeeper keeps its files in a folder of this name below the configured ones. */
	private static final String VERSION_FOLDER = "/version-2";

	public EnsembleSettings {
		members = List.copyOf(members);
	}

	/**
	 * Asks every member that answers, all at the same time, and blocks until they have
	 * answered or the bound has passed.
	 * @param status which members there are
	 * @param bound the longest wait
	 * @param tls gives the trusted certificates, and a key if the members want one; null
	 * to ask without TLS
	 * @return what they tell
	 */
	public static EnsembleSettings of(EnsembleStatus status, Duration bound, @Nullable Supplier<SSLContext> tls) {
		long deadline = System.nanoTime() + bound.toNanos();
		return new EnsembleSettings(EnsembleSurvey.askAll(status.members(), deadline,
				(member) -> ask(member, deadline, tls), (member, problem) -> silent(member)));
	}

	private static MemberSettings silent(MemberStatus member) {
		return new MemberSettings(member.id(), member.address(), false, Map.of(), Map.of());
	}

	private static MemberSettings ask(MemberStatus member, long deadline, @Nullable Supplier<SSLContext> tls) {
		if (!member.answers()) {
			return silent(member);
		}
		try {
			Answer conf = FourLetterWord.ask(member.address(), "conf", deadline, tls);
			return conf.isUseful() ? parse(member, conf.text()) : silent(member);
		}
		catch (IOException ex) {
			// It may have gone since the survey; the status says why.
			return silent(member);
		}
	}

	static MemberSettings parse(MemberStatus member, String conf) {
		Map<String, String> values = new TreeMap<>();
		Map<Integer, String> servers = new TreeMap<>();
		MemberProbe.fields(conf, '=').forEach((name, value) -> {
			if (name.matches("server\\.\\d{1,9}")) {
				servers.put(Integer.parseInt(name.substring(SERVER.length())), value);
			}
			else {
				values.put(name, name.endsWith("Dir") ? configured(value) : value);
			}
		});
		return new MemberSettings(member.id(), member.address(), !values.isEmpty(), values, servers);
	}

	private static String configured(String folder) {
		return folder.endsWith(VERSION_FOLDER) ? folder.substring(0, folder.length() - VERSION_FOLDER.length())
				: folder;
	}

}
