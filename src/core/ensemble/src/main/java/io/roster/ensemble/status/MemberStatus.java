package io.roster.ensemble.status;

import java.util.Locale;

import org.jspecify.annotations.Nullable;

/**
 * The status that a member reports. The epoch, zxid, version, connections and latency are
 * {@code null} unless the member is serving clients.
 *
 * @param id the member's id, or {@code null} if unknown
 * @param address the address at which the member was queried
 * @param role the member's role in the ensemble
 * @param voter whether the member has a vote. An unreachable member counts as a voter
 * unless it is known to be an observer
 * @param epoch the epoch of the member's last zxid, or the epoch of the only leader if
 * that is higher
 * @param zxid the id of the member's last transaction
 * @param version the ZooKeeper version
 * @param connections the number of open client connections, excluding that of the status
 * query
 * @param latencyMs the average request latency since the member started, in milliseconds
 * @param problem the cause of the role {@link Role#UNREACHABLE}, as a phrase that follows
 * the member's name, such as "refuses connections"; {@code null} for other roles
 * @param reason the cause and the remedy that a Roster member reports while it is not
 * serving, as one line of limited length; {@code null} if none was reported
 */
public record MemberStatus(@Nullable Integer id, MemberAddress address, Role role, boolean voter, @Nullable Long epoch,
		@Nullable Long zxid, @Nullable String version, @Nullable Integer connections, @Nullable Double latencyMs,
		@Nullable String problem, @Nullable String reason) {

	public static final String LOOKING = "answers, but has found no leader";

	public static final String READ_ONLY = "is read-only, because it has no quorum";

	public static final String COMMANDS_DISABLED = "answers, but allows neither srvr nor mntr";

	public static final String REFUSING = "refuses connections";

	public static final String CLOSING = "closes the connection without an answer";

	public static final String UNTRUSTED = "has a certificate that is not trusted";

	/** Creates the status of a member that gives no reason. */
	public MemberStatus(@Nullable Integer id, MemberAddress address, Role role, boolean voter, @Nullable Long epoch,
			@Nullable Long zxid, @Nullable String version, @Nullable Integer connections, @Nullable Double latencyMs,
			@Nullable String problem) {
		this(id, address, role, voter, epoch, zxid, version, connections, latencyMs, problem, null);
	}

	/**
	 * Creates the status of a member that responds but does not serve: a voter without an
	 * id, with the role {@link Role#UNREACHABLE}, the problem {@link #LOOKING} and the
	 * given reason.
	 */
	public static MemberStatus notServing(MemberAddress address, @Nullable String reason) {
		return new MemberStatus(null, address, Role.UNREACHABLE, true, null, null, null, null, null, LOOKING, reason);
	}

	/**
	 * Creates the status of an unreachable voter with the given problem and without an
	 * id.
	 */
	public static MemberStatus unreachable(MemberAddress address, String problem) {
		return new MemberStatus(null, address, Role.UNREACHABLE, true, null, null, null, null, null, problem);
	}

	public MemberStatus withId(@Nullable Integer newId) {
		return new MemberStatus(newId, this.address, this.role, this.voter, this.epoch, this.zxid, this.version,
				this.connections, this.latencyMs, this.problem, this.reason);
	}

	/**
	 * Returns a copy that is not a voter. The role is unchanged.
	 */
	MemberStatus withoutVote() {
		return new MemberStatus(this.id, this.address, this.role, false, this.epoch, this.zxid, this.version,
				this.connections, this.latencyMs, this.problem, this.reason);
	}

	MemberStatus withEpoch(long newEpoch) {
		return new MemberStatus(this.id, this.address, this.role, this.voter, newEpoch, this.zxid, this.version,
				this.connections, this.latencyMs, this.problem, this.reason);
	}

	/**
	 * Returns whether the member's process responds to queries, even if it does not serve
	 * clients.
	 * @return {@code true} if the member serves, or its problem is {@link #LOOKING},
	 * {@link #READ_ONLY} or {@link #COMMANDS_DISABLED}
	 */
	public boolean answers() {
		return this.role != Role.UNREACHABLE || LOOKING.equals(this.problem) || READ_ONLY.equals(this.problem)
				|| COMMANDS_DISABLED.equals(this.problem);
	}

	/**
	 * Returns whether the member serves clients.
	 * @return {@code true} for every role except {@link Role#UNREACHABLE}
	 */
	public boolean isServing() {
		return this.role != Role.UNREACHABLE;
	}

	/**
	 * Returns a phrase with the member's id and address, followed by its problem or its
	 * role.
	 */
	String describe() {
		String kind = this.voter ? "member" : "observer";
		String name = "the " + kind;
		if (this.id != null) {
			name = kind + " " + this.id;
		}
		if (this.problem != null) {
			return name + " at " + this.address + " " + this.problem;
		}
		return name + " at " + this.address + " is " + this.role.text();
	}

	/**
	 * The role of a member in its ensemble.
	 */
	public enum Role {

		/**
		 * The member that orders all writes.
		 */
		LEADER,

		/**
		 * A member that follows the leader and votes.
		 */
		FOLLOWER,

		/**
		 * A member that follows the leader without voting.
		 */
		OBSERVER,

		/**
		 * A member that runs without an ensemble.
		 */
		STANDALONE,

		/**
		 * A member that serves no clients, because it cannot be reached or has no leader.
		 */
		UNREACHABLE;

		/**
		 * Returns the name of the role as it appears in API responses and in ZooKeeper's
		 * output.
		 * @return the name in lower case
		 */
		public String text() {
			return name().toLowerCase(Locale.ROOT);
		}

	}

}
