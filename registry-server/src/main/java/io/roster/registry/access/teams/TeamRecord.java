package io.roster.registry.access.teams;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.roster.coordination.DigestCredentials;
import io.roster.coordination.ZnodeAccess;
import org.apache.zookeeper.ZooDefs.Perms;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/**
 * What this server keeps of a team that was added over HTTP.
 *
 * @param owner the user of the team's servers, as an ACL names it
 * @param passwords the {@linkplain TeamUsers encrypted passwords}
 * @param removing the czxid of the team's znode once its removal has begun, because the
 * ACL then no longer names the owner
 * @param next the same for the new passwords, while the old ones are still valid
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
record TeamRecord(String owner, List<String> passwords, @Nullable Long removing, @Nullable TeamRecord next) {

	TeamRecord {
		Objects.requireNonNull(owner, "owner");
		passwords = List.copyOf(passwords);
	}

	static TeamRecord of(TeamUsers users, List<DigestCredentials> keys) {
		return new TeamRecord(users.servers().id().getId(), users.encrypt(keys), null, null);
	}

	/** Reads a znode; {@code null} if its data is no record. */
	static @Nullable TeamRecord read(byte @Nullable [] data) {
		try {
			return (data != null) ? JsonMapper.shared().readValue(data, TeamRecord.class) : null;
		}
		catch (JacksonException ex) {
			return null;
		}
	}

	byte[] bytes() {
		return JsonMapper.shared().writeValueAsBytes(this);
	}

	TeamRecord withRemoving(long czxid) {
		return new TeamRecord(this.owner, this.passwords, czxid, this.next);
	}

	TeamRecord withNext(TeamRecord other) {
		return new TeamRecord(this.owner, this.passwords, this.removing, other);
	}

	/** An equal record if all keys fit already, or none. */
	TeamRecord encryptedFor(TeamName team, List<DigestCredentials> keys) {
		boolean fits = this.passwords.size() == keys.size()
				&& keys.stream().allMatch((key) -> TeamUsers.decrypt(team, this.passwords, List.of(key)).isPresent());
		List<String> texts = fits ? this.passwords
				: TeamUsers.decrypt(team, this.passwords, keys)
					.map((users) -> users.encrypt(keys))
					.orElse(this.passwords);
		return new TeamRecord(this.owner, texts, this.removing,
				(this.next != null) ? this.next.encryptedFor(team, keys) : null);
	}

	/** The old and new users, as far as one of the keys fits. */
	List<DigestCredentials> users(TeamName team, List<DigestCredentials> keys) {
		return withItsNext().flatMap((record) -> TeamUsers.decrypt(team, record.passwords, keys).stream())
			.flatMap((users) -> users.both().stream())
			.toList();
	}

	/** The same users, as the team's own servers have them. */
	ZnodeAccess access(TeamName team, List<DigestCredentials> keys) {
		List<DigestCredentials> users = users(team, keys);
		Predicate<DigestCredentials> isServer = (user) -> user.username().equals(team.text());
		return new ZnodeAccess(users.stream().filter(isServer).toList(),
				users.stream().filter(isServer.negate()).toList(), List.of());
	}

	/** Whether the users of an ACL show that its znode is the team's. */
	boolean hasOwnerIn(List<Id> users) {
		return owners().anyMatch(users::contains);
	}

	private Stream<Id> owners() {
		return withItsNext().map((record) -> new Id("digest", record.owner));
	}

	private Stream<TeamRecord> withItsNext() {
		return Stream.concat(Stream.of(this), Stream.ofNullable(this.next));
	}

	/** The ACL of the team's znode. */
	List<ACL> acl(ZnodeAccess access) {
		return Stream.concat(access.own().stream().map(DigestCredentials::id), owners())
			.map((id) -> new ACL(Perms.ALL, id))
			// ZooKeeper's client asks whether the list contains null.
			.collect(Collectors.toCollection(ArrayList::new));
	}

}
