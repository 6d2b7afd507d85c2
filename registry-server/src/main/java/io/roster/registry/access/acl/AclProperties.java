package io.roster.registry.access.acl;

import java.time.Duration;
import java.util.List;
import java.util.Objects;

import io.roster.coordination.DigestCredentials;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Configuration properties for the znodes that registry-server protects with ACLs. No ACL
 * is changed unless {@code roster.zookeeper.username} is set.
 *
 * @param ownEnsemble whether only Roster uses this ensemble, or its chroot. If true, a
 * restore writes all trees of a backup. With ZooKeeper users, / and /zookeeper are
 * protected too, so that no other program can create znodes there
 * @param sharedRoots further root znodes that applications use, for example /root.
 * registry-server creates missing ones and protects them
 * @param teams the teams that have a part of this ensemble for themselves, each with
 * path, username and password. A team uses the path as the chroot of its connect string,
 * and the user for its own Roster servers
 * @param aclInterval the pause between two checks of all ACLs
 */
@ConfigurationProperties("roster.zookeeper")
public record AclProperties(@DefaultValue("false") boolean ownEnsemble, @DefaultValue List<String> sharedRoots,
		@DefaultValue List<Team> teams, @DefaultValue("10m") Duration aclInterval) {

	/**
	 * A team.
	 *
	 * @param path the znode of the team, for example /team-a
	 * @param username the ZooKeeper user of the team's own Roster servers
	 * @param password the password of this user
	 */
	public record Team(@Nullable String path, @Nullable String username, @Nullable String password) {

		/**
		 * Returns the path without surrounding whitespace, or an empty string if no path
		 * is set.
		 */
		public String strippedPath() {
			return (this.path != null) ? this.path.strip() : "";
		}

		/**
		 * Returns the ZooKeeper credentials of the team's own Roster servers. A missing
		 * user name or password is treated as empty.
		 * @throws IllegalArgumentException if the user name is blank or contains a colon,
		 * or if the password is empty and the user name is not a certificate subject
		 */
		public DigestCredentials user() {
			return new DigestCredentials(Objects.toString(this.username, ""), Objects.toString(this.password, ""));
		}

		/**
		 * Returns a description that omits the password.
		 */
		@Override
		public String toString() {
			return "Team[path=" + this.path + ", username=" + this.username + "]";
		}

	}

}
