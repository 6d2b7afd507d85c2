package io.roster.ensemble.status;

import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.regex.Pattern;

import javax.net.ssl.SSLContext;

import org.jspecify.annotations.Nullable;

/**
 * Compares the data of the members by the command {@code hash}, which lists a checksum of
 * all znodes at every 128th zxid.
 */
public final class DataComparison {

	private static final Pattern CHECKSUM = Pattern.compile("(?m)^([0-9a-f]{1,15}): *(-?\\d+)\\R");

	/** A single checksum can come from replaying the log over a fuzzy snapshot. */
	private static final int COMPARED_CHECKSUMS = 2;

	/** Keeps refused commands from filling a member's log. */
	private static final Duration PAUSE_AFTER_REFUSAL = Duration.ofHours(1);

	private final Map<MemberAddress, Long> refusedAt = new ConcurrentHashMap<>();

	private final LongSupplier ticker;

	/**
	 * Creates a comparison.
	 * @param ticker the source of elapsed time, in nanoseconds
	 */
	public DataComparison(LongSupplier ticker) {
		this.ticker = ticker;
	}

	/**
	 * Queries the serving members, and blocks until they have answered. Compares only
	 * members of the same version, because the answer does not name its algorithm.
	 * @param status the current status of the members
	 * @param timeout the maximum time to wait
	 * @param tls the TLS context, or {@code null} without TLS
	 * @return whether two members are known to differ; missing answers do not count
	 */
	public boolean differs(EnsembleStatus status, Duration timeout, @Nullable Supplier<SSLContext> tls) {
		List<MemberStatus> serving = status.members()
			.stream()
			.filter((member) -> member.isServing() && member.role() != MemberStatus.Role.STANDALONE)
			.toList();
		// A member that restarts may allow the command afterwards.
		this.refusedAt.keySet().retainAll(serving.stream().map(MemberStatus::address).toList());
		this.refusedAt.values().removeIf((time) -> this.ticker.getAsLong() - time > PAUSE_AFTER_REFUSAL.toNanos());
		long deadline = System.nanoTime() + timeout.toNanos();
		List<Checksums> all = EnsembleSurvey.queryAll(serving, deadline, (member) -> query(member, deadline, tls),
				(member, problem) -> Checksums.NONE);
		return all.stream().anyMatch((checksums) -> all.stream().anyMatch(checksums::differFrom));
	}

	private Checksums query(MemberStatus member, long deadline, @Nullable Supplier<SSLContext> tls) {
		if (this.refusedAt.containsKey(member.address())) {
			return Checksums.NONE;
		}
		try {
			FourLetterWord.CommandResponse response = FourLetterWord.send(member.address(), "hash", deadline, tls);
			if (!response.isAllowed()) {
				this.refusedAt.put(member.address(), this.ticker.getAsLong());
			}
			return Checksums.parse(member.version(), response.text());
		}
		catch (IOException ex) {
			// The survey reports members that do not answer.
			return Checksums.NONE;
		}
	}

	record Checksums(@Nullable String version, Map<Long, String> byZxid) {

		static final Checksums NONE = new Checksums(null, Map.of());

		static Checksums parse(@Nullable String version, String text) {
			Map<Long, String> byZxid = new HashMap<>();
			CHECKSUM.matcher(text)
				.results()
				.forEach((line) -> byZxid.put(Long.parseLong(line.group(1), 16), line.group(2)));
			return new Checksums(version, byZxid);
		}

		boolean differFrom(Checksums other) {
			long different = this.byZxid.keySet()
				.stream()
				.filter(other.byZxid::containsKey)
				.sorted(Comparator.reverseOrder())
				.limit(COMPARED_CHECKSUMS)
				.filter((zxid) -> !Objects.equals(this.byZxid.get(zxid), other.byZxid.get(zxid)))
				.count();
			return different == COMPARED_CHECKSUMS && Objects.equals(this.version, other.version);
		}

	}

}
