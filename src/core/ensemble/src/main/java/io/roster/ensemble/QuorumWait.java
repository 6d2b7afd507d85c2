package io.roster.ensemble;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

import javax.net.ssl.SSLContext;

import io.roster.ensemble.status.EnsembleStatus;
import io.roster.ensemble.status.MemberAddress;
import io.roster.ensemble.status.ServerEntry;
import org.jspecify.annotations.Nullable;

/**
 * Waits for a quorum by polling the members. Each poll has its own timeout, so the wait
 * exceeds the overall timeout by at most one poll.
 *
 * @param members the client addresses of the members to poll
 * @param requiredMember a member that must be serving clients, or {@code null} if any
 * majority is sufficient
 * @param tls the SSL context supplier if the members require TLS, otherwise {@code null}
 */
record QuorumWait(List<MemberAddress> members, @Nullable MemberAddress requiredMember,
		@Nullable Supplier<SSLContext> tls) {

	private static final Duration POLL_TIMEOUT = Duration.ofSeconds(1);

	/**
	 * The poll timeout with TLS, which allows for many handshakes on a busy machine.
	 */
	private static final Duration TLS_POLL_TIMEOUT = Duration.ofSeconds(15);

	private static final Duration POLL_INTERVAL = Duration.ofMillis(25);

	/**
	 * Creates a wait that ends when the member's ensemble has a quorum and the member
	 * itself serves clients. The wait polls the member and all other servers whose
	 * entries have a client address.
	 * @param config the member's configuration
	 * @param self the client address at which to poll the member
	 * @param tls the SSL context supplier if the member requires TLS, otherwise
	 * {@code null}
	 * @return the new instance
	 */
	static QuorumWait of(MemberConfig config, MemberAddress self, @Nullable Supplier<SSLContext> tls) {
		List<MemberAddress> members = new ArrayList<>();
		for (ServerEntry server : config.servers()) {
			MemberAddress client = (server.id() == config.id()) ? self : server.reachableClient();
			if (client != null) {
				members.add(client);
			}
		}
		if (members.isEmpty()) {
			return new QuorumWait(List.of(self), self, tls);
		}
		return new QuorumWait(members, self, tls);
	}

	/**
	 * Blocks until there is a quorum and the required member, if any, serves clients.
	 * @throws QuorumTimeoutException if the wait times out
	 */
	void await(Duration timeout) throws InterruptedException {
		long deadline = System.nanoTime() + timeout.toNanos();
		for (EnsembleStatus status = pollStatus(); !isReached(status); status = pollStatus()) {
			if (System.nanoTime() - deadline >= 0) {
				String prefix = "No quorum after ";
				if (status.quorum()) {
					prefix = this.requiredMember + " has not joined the quorum after ";
				}
				throw new QuorumTimeoutException(prefix + formatDuration(timeout) + ": " + status.describe());
			}
			Thread.sleep(POLL_INTERVAL.toMillis());
		}
	}

	private EnsembleStatus pollStatus() {
		Duration pollTimeout = (this.tls != null) ? TLS_POLL_TIMEOUT : POLL_TIMEOUT;
		return EnsembleStatus.of(this.members, List.of(), pollTimeout, this.tls);
	}

	private boolean isReached(EnsembleStatus status) {
		if (!status.quorum()) {
			return false;
		}
		if (this.requiredMember == null) {
			return true;
		}
		return status.members()
			.stream()
			.anyMatch((member) -> member.isServing() && member.address().equals(this.requiredMember));
	}

	private static String formatDuration(Duration timeout) {
		if (timeout.toMillis() % 1000 == 0) {
			return timeout.toSeconds() + " s";
		}
		return timeout.toMillis() + " ms";
	}

}
