package io.roster.registry.access.teams;

import io.swagger.v3.oas.annotations.media.Schema;

/**
 * The users of a team, with their new passwords.
 */
@Schema(description = "The ZooKeeper users of a team, with their new passwords.")
record NewPasswords(
		@Schema(description = "The ZooKeeper user of the servers of the team.", example = "team-a") String username,
		@Schema(description = "Its new password.", example = "PASSWORD") String password,
		@Schema(description = "The ZooKeeper user of the applications.", example = "team-a-apps") String clientUsername,
		@Schema(description = "Its new password.", example = "ANOTHER-PASSWORD") String clientPassword) {

	static NewPasswords of(TeamUsers users) {
		return new NewPasswords(users.servers().username(), users.servers().password(), users.applications().username(),
				users.applications().password());
	}

	/**
	 * Returns a description with only the name of the servers' user. It omits the
	 * passwords, because Spring MVC logs response bodies at DEBUG level.
	 */
	@Override
	public String toString() {
		return "NewPasswords[username=" + this.username + "]";
	}

}
