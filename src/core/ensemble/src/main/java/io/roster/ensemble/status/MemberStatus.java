package io.roster.ensemble.status;

import java.util.Locale;

import org.jspecify.annotations.Nullable;

/**
 * What one member says of itself.
 *
 * @param id its id; null where it does not tell and no other one does
 * @param address where it was asked
 * @param role what it is in the ensemble
 * @param voter whether it has a vote; an unreachable one has, unless it is known to be an
 * observer
 * @param epoch the epoch that it serves in: that of its last zxid, or of the only leader
 * where that is ahead of it; null unless it serves
 * @param zxid its last zxid; null unless it serves
 * @param version ZooKeeper's version; null unless it serves
 * @param connections its open client connections, without the one that asked; null unless
 * it serves
 * @param latencyMs the average time in milliseconds that its requests took since it
 * started; null unless it serves
 * @param problem why the role is {@link Role#UNREACHABLE}, to follow the member's name in
 * a sentence, such as "refuses connections"; null for other roles
 * @param reason why a member of Roster does not serve, and what to do, in the member's
 * own words: one line of limited length. Null if the member gives no reason
 */
public record MemberStatus(@Nullable Integer id, MemberAddress address, Role role, boolean voter, @Nullable Long epoch,
		@Nullable Long zxid, @Nullable String version, @Nullable Integer connections, @Nullable Double latencyMs,
		@Nullable String problem, @Nullable String reason) {

	public static final String LOOKING = "answers, but has found no leader";

	public static final String HIDING = "answers, but allows neither srvr nor mntr";

	public static final String REFUSING = "refuses connections";

	public static final String CLOSING = "closes the connection without an answer";

	public static final String UNTRUSTED = "has a certificate that is not trusted";

	/** Creates the status of a member that gives no reason. */
	public MemberStatus(@Nullable Integer id, MemberAddress address, Role role, boolean voter, @Nullable Long epoch,
			@Nullable Long zxid, @Nullable String version, @Nullable Integer connections, @Nullable Double latencyMs,
			@Nullable String problem) {
		this(id, address, role, voter, epoch, zxid, version, connections, latencyMs, problem, null);
	}

	/** Creates the status of a member that answers that it does not serve. */
	public static MemberStatus notServing(MemberAddress address, @Nullable String reason) {
		return new MemberStatus(null, address, Role.UNREACHABLE, true, null, null, null, null, null, LOOKING, reason);
	}

	public static MemberStatus unreachable(MemberAddress address, String problem) {
		return new MemberStatus(null, address, Role.UNREACHABLE, true, null, null, null, null, null, problem);
	}

	public MemberStatus withId(@Nullable Integer known) {
		return new MemberStatus(known, this.address, this.role, this.voter, this.epoch, this.zxid, this.version,
				this.connections, this.latencyMs, this.problem, this.reason);
	}

	MemberStatus withoutVote() {
		return new MemberStatus(this.id, this.address, this.role, false, this.epoch, this.zxid, this.version,
				this.connections, this.latencyMs, this.problem, this.reason);
	}

	MemberStatus withEpoch(long agreed) {
		return new MemberStatus(this.id, this.address, this.role, this.voter, agreed, this.zxid, this.version,
				this.connections, this.latencyMs, this.problem, this.reason);
	}

	/**
	 * Whether the member's process answers, though it may serve nobody.
	 * @return false if nothing came back
	 */
	public boolean answers() {
		return this.role != Role.UNREACHABLE || LOOKING.equals(this.problem) || HIDING.equals(this.problem);
	}

	/**
	 * Whether clients get answers from this member.
	 * @return true for every role but {@link Role#UNREACHABLE}
	 */
	public boolean isServing() {
		return this.role != Role.UNREACHABLE;
	}

	String describe() {
		String kind = this.voter ? "member" : "observer";
		String name = (this.id != null) ? kind + " " + this.id : "the " + kind;
		return name + " at " + this.address + " " + ((this.problem != null) ? this.problem : "is " + this.role.text());
	}

	/** What a member is in its ensemble. */
	public enum Role {

		/** It orders all writes. */
		LEADER,

		/** It follows the leader and votes. */
		FOLLOWER,

		/** It follows the leader without a vote. */
		OBSERVER,

		/** It is alone. */
		STANDALONE,

		/** It serves nobody: it cannot be reached, or it has found no leader. */
		UNREACHABLE;

		/**
		 * The role as the wire and ZooKeeper name it.
		 * @return the name in lower case
		 */
		public String text() {
			return name().toLowerCase(Locale.ROOT);
		}

	}

}
