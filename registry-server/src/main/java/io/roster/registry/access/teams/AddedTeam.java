package io.roster.registry.access.teams;

import io.swagger.v3.oas.annotations.media.Schema;

/**
 * The connection settings, credentials and quota of a newly added team.
 */
@Schema(description = "What the processes of the team need. The passwords are shown only once.")
record AddedTeam(@Schema(description = "The name of the team.", example = "team-a") String name,
		@Schema(description = "The addresses by which this server reaches ZooKeeper, with the znode of the team.",
				example = "zk1:2181,zk2:2181,zk3:2181/team-a") String connectString,
		@Schema(description = "Whether this server reaches ZooKeeper by TLS.", example = "false") boolean tls,
		@Schema(description = "The ZooKeeper user of the servers of the team.", example = "team-a") String username,
		@Schema(description = "Its password.", example = "PASSWORD") String password,
		@Schema(description = "The ZooKeeper user of the applications.", example = "team-a-apps") String clientUsername,
		@Schema(description = "Its password.", example = "ANOTHER-PASSWORD") String clientPassword,
		@Schema(description = "The quota of znodes.", example = "100000") long maxZnodes,
		@Schema(description = "The quota of data in bytes.", example = "100000000") long maxBytes) {

	/**
	 * Returns a description that omits the passwords, because Spring MVC logs response
	 * bodies at DEBUG level.
	 */
	@Override
	public String toString() {
		return "AddedTeam[name=" + this.name + "]";
	}

}
