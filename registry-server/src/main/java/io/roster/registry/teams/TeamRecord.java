package io.roster.registry.teams;

import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.roster.coordination.DigestCredentials;
import io.roster.coordination.Node;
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
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
record TeamRecord(String owner, List<String> passwords, @Nullable Long removing) {

	TeamRecord {
		Objects.requireNonNull(owner, "owner");
		passwords = List.copyOf(passwords);
	}

	/** Reads a znode; {@code null} if its data is no record. */
	static @Nullable TeamRecord read(Node node) {
		byte[] data = node.data();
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

	Id ownerId() {
		return new Id("digest", this.owner);
	}

	/** The ACL of the team's znode. */
	List<ACL> acl(ZnodeAccess access) {
		return Stream.concat(access.own().stream().map(DigestCredentials::id), Stream.of(ownerId()))
			.map((id) -> new ACL(Perms.ALL, id))
			.toList();
	}

}
