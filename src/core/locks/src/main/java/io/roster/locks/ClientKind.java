package io.roster.locks;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * The kind of client that created a place in a lock's queue.
 */
public enum ClientKind {

	/** A lease of the lock service. */
	@JsonProperty("rest")
	REST,

	/**
	 * A znode that belongs to a client's own ZooKeeper session and follows the naming of
	 * Curator's recipes.
	 */
	@JsonProperty("curator")
	CURATOR,

	/**
	 * A znode created by any other client.
	 */
	@JsonProperty("foreign")
	FOREIGN

}
