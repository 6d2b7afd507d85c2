package io.roster.ensemble;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

import javax.net.ssl.SSLContext;

import io.roster.ensemble.status.EnsembleStatus;
import io.roster.ensemble.status.MemberAddress;
import org.jspecify.annotations.Nullable;

/**
 * Waits for a quorum by asking the members. Each look is bounded, so the whole wait ends
 * at most one look after its bound.
 *
 * @param members the members to ask
 * @param serving the member that must serve clients too, or null if any majority will do
 * @param tls how to ask members that require TLS; null for others
 */
record QuorumWait(List<MemberAddress> members, @Nullable MemberAddress serving, @Nullable Supplier<SSLContext> tls) {

	private static final Duration LOOK = Duration.ofSeconds(1);

	/** A busy machine needs its time for many handshakes. */
	private static final Duration LOOK_BY_TLS = Duration.ofSeconds(15);

	private static final Duration PAUSE = Duration.ofMillis(25);

	/**
	 * The wait of one member: for its ensemble and for itself.
	 * @param config the member
	 * @param self where it is asked
	 * @param tls how to ask it if it requires TLS, or null
	 * @return the wait
	 */
	static QuorumWait of(MemberConfig config, MemberAddress self, @Nullable Supplier<SSLContext> tls) {
		List<MemberAddress> members = new ArrayList<>();
		config.servers().forEach((server) -> {
			MemberAddress client = (server.id() == config.id()) ? self : server.reachableClient();
			if (client != null) {
				members.add(client);
			}
		});
		return new QuorumWait(members.isEmpty() ? List.of(self) : members, self, tls);
	}

	void await(Duration bound) throws InterruptedException {
		long deadline = System.nanoTime() + bound.toNanos();
		for (EnsembleStatus status = look(); !isReached(status); status = look()) {
			if (System.nanoTime() - deadline >= 0) {
				throw new QuorumTimeoutException(
						(status.quorum() ? this.serving + " has not joined the quorum after " : "No quorum after ")
								+ readable(bound) + ": " + status.describe());
			}
			Thread.sleep(PAUSE.toMillis());
		}
	}

	private EnsembleStatus look() {
		return EnsembleStatus.of(this.members, List.of(), (this.tls != null) ? LOOK_BY_TLS : LOOK, this.tls);
	}

	private boolean isReached(EnsembleStatus status) {
		return status.quorum() && (this.serving == null || status.members()
			.stream()
			.anyMatch((member) -> member.isServing() && member.address().equals(this.serving)));
	}

	private static String readable(Duration bound) {
		return (bound.toMillis() % 1000 == 0) ? bound.toSeconds() + " s" : bound.toMillis() + " ms";
	}

}
